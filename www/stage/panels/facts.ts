// Building blocks of the inspector: rows with a name and a value, and answers to questions.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Answer } from '../../run/explain/why-not.ts';
import type { Dispatch } from '../state/actions.ts';

export type Fact = readonly [name: string, value: TemplateResult | string | number];

/** A question about the selection with its answer. Renders nothing if there is no answer. */
export function answer(
  question: string,
  given: Answer | string | null,
  dispatch?: Dispatch,
): TemplateResult | typeof nothing {
  if (given === null) return nothing;
  const { text, seq } = typeof given === 'string' ? { text: given, seq: null } : given;
  const show = () => dispatch?.({ type: 'eventSelected', seq: seq ?? 0 });
  return html`<div class="inspect-answer"><h3>${question}</h3>
    <p>${text} ${seq !== null && dispatch ? html`<button type="button" class="link" @click=${show}>${t('Show the event')}</button>` : nothing}</p></div>`;
}

export const notAvailable = (): TemplateResult =>
  html`<p class="soft">${t('This does not exist at the current time.')}</p>`;

export const facts = (rows: readonly Fact[]): TemplateResult =>
  html`<dl class="inspect-facts">${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;
