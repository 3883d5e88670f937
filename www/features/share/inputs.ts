// The inputs of *Share* and of the editor.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';

export function selectOption<Value>(
  label: string,
  chosen: Value,
  options: readonly (readonly [value: Value, label: string])[],
  choose: (value: Value) => void,
): TemplateResult {
  const changed = ({ target }: Event) => {
    const option = options[(target as HTMLSelectElement).selectedIndex];
    if (option) choose(option[0]);
  };
  return html`<label class="share-choice">${label} <select class="field" @change=${changed}>${options.map(
    ([value, text]) => html`<option value=${value ?? ''} .selected=${value === chosen}>${text}</option>`,
  )}</select></label>`;
}

/** For options whose labels are constants. */
export const withTranslations = <Value>(
  options: readonly (readonly [value: Value, label: string])[],
): [Value, string][] => options.map(([value, label]) => [value, t(label)]);

export const checkbox = (
  label: string | TemplateResult,
  isOn: boolean,
  choose: (isOn: boolean) => void,
): TemplateResult =>
  html`<label class="share-check"><input type="checkbox" .checked=${isOn} @change=${(event: Event) => choose((event.target as HTMLInputElement).checked)} /> ${label}</label>`;

export const toggle = (label: string, isOn: boolean, press: () => void): TemplateResult =>
  html`<button type="button" class="share-button" aria-pressed=${isOn} @click=${press}>${label}</button>`;

export function radioGroup<Value>(
  label: string,
  chosen: Value,
  options: readonly (readonly [value: Value, label: string])[],
  choose: (value: Value) => void,
): TemplateResult {
  return html`<div class="share-choices" role="radiogroup" aria-label=${label}>${options.map(
    ([value, text]) =>
      html`<label class="share-check"><input type="radio" name=${label} .checked=${value === chosen} @change=${() => choose(value)} /> ${text}</label>`,
  )}</div>`;
}
