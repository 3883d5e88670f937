// The error of a text field. The text stays in the field, and the error stands below it.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Entered } from '../../run/scenario/entered.ts';
import { REFUSED, type State } from '../state/state.ts';

/** The refusal, once the reader has tried to apply it. A text that is still being typed gets none. */
export const errorOf = (commands: Entered | null, { fields }: State): string | null =>
  typeof commands === 'string' && commands === fields[REFUSED] ? commands : null;

export const fieldError = (error: string | null): TemplateResult | typeof nothing =>
  error === null ? nothing : html`<span class="field-error" role="alert">${error}</span>`;
