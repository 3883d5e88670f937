// Links to the page "Break Raft". They exist only on the playground's own website.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { State } from '../state/state.ts';

interface Options {
  readonly rule?: string | undefined;
  readonly look?: string;
  /** What screen readers say, if the label alone is not clear. */
  readonly name?: string;
}

/** A link to a run that does harm without this rule. */
export const breakLink = (
  { home }: State,
  label: string,
  { rule = '', look = 'link', name }: Options = {},
): TemplateResult | typeof nothing =>
  home === ''
    ? nothing
    : html`<a class=${look} aria-label=${name ?? nothing} href=${rule === '' ? '?break' : `?break=${rule}`} title=${t('See a short run that violates a property without #', rule === '' ? t('a rule of Raft') : t('this rule'))}>${label}</a>`;
