// Links to the pages of the topics. They exist only on the playground's own website.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { type Topic, topicUrl } from '../../run/scenario/topics.ts';
import type { Host } from '../state/state.ts';

/** A link if the topic's page exists, and otherwise only its text. */
export function topicLink(
  { home }: Pick<Host, 'home'>,
  { slug, title }: Topic,
  label = title,
): TemplateResult | string {
  if (home === '') return t(label);
  return html`<a class="link topic-link" href=${topicUrl(slug)} title=${t('Everything on “#”', t(title))}>${t(label)}</a>`;
}
