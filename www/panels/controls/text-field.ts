// A text field in a form of the controls.

import { html, type TemplateResult } from 'lit-html';
import { type ControlsProps, field } from './panel.ts';

export function textField(
  panel: ControlsProps,
  name: string,
  label: string,
  initial: string,
  kind = '',
): TemplateResult {
  const edit = (event: Event) =>
    panel.dispatch({ type: 'fieldEdited', name, value: (event.target as HTMLInputElement).value });
  return html`<label class=${kind}>${label}<input class="field mono" aria-label=${label} .value=${field(panel, name, initial)} autocomplete="off" autocapitalize="off"
    spellcheck="false" @input=${edit} /></label>`;
}
