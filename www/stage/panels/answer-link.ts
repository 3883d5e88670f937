// Links to the answers to questions. They exist only on the playground's own website.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { answerUrl } from '../../run/scenario/answer-url.ts';
import type { Host } from '../state/state.ts';

/** `name` is for screen readers and the tooltip, if the label alone is not clear. It must contain the label. The answers are in English. */
export function answerLink(
  { home }: Pick<Host, 'home'>,
  slug: string,
  label: string,
  name?: string,
): TemplateResult | typeof nothing {
  if (home === '') return nothing;
  const marked = (text: string): string => t('#|english', text);
  return html`<a class="link answer-link" href=${answerUrl(slug)} hreflang="en" aria-label=${name ? marked(name) : nothing} title=${name ? marked(name) : nothing}>${name ? label : marked(label)}</a>`;
}
