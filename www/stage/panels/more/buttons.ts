// The buttons of results that are no commands of the scenario language.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { Action } from '../../state/actions.ts';
import type { ControlsProps } from '../controls/panel.ts';

export const actionButton = (
  label: string,
  action: Action,
  { dispatch }: ControlsProps,
  isPossible = true,
): TemplateResult =>
  html`<button type="button" class="button" ?disabled=${!isPossible} @click=${() => dispatch(action)}>${t(label)}</button>`;

/** A control, and beside it what it does. */
export const explained = (control: unknown, description: unknown): TemplateResult =>
  html`<div class="told">${control}<div class="says"><p>${description}</p></div></div>`;

/** Several controls below what they do. */
export const explainedRow = (controls: unknown, description: unknown): TemplateResult =>
  html`<p class="soft">${description}</p><div class="row wrap">${controls}</div>`;
