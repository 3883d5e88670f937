// The text fields of a form of the controls.

import { html, type TemplateResult } from 'lit-html';
import type { Entered } from '../../../run/scenario/entered.ts';
import { errorOf, fieldError } from '../field-error.ts';
import { type ControlsProps, field } from './panel.ts';

export type TextField = (name: string, label: string, initial: string) => TemplateResult;

/** The commands of a form, and a function that draws its text fields. `names` are those fields. */
export function textForm(
  panel: ControlsProps,
  names: readonly string[],
  commandsOf: (panel: ControlsProps) => Entered,
): { commands: Entered; textField: TextField } {
  const commands = commandsOf(panel);
  // Fields get their initial texts back until the form gives commands. The last of them has caused the last refusal.
  const fields = { ...panel.state.fields };
  let wrong: { name: string; error: string } | undefined;
  for (const name of errorOf(commands, panel.state) === null ? [] : names.toReversed()) {
    const error = commandsOf({ ...panel, state: { ...panel.state, fields } });
    if (typeof error !== 'string') break;
    wrong = { name, error };
    delete fields[name];
  }
  const textField: TextField = (name, label, initial) => {
    const error = wrong?.name === name ? wrong.error : null;
    const edit = (event: Event) =>
      panel.dispatch({ type: 'fieldEdited', name, value: (event.target as HTMLInputElement).value });
    return html`<label>${label}<input class="field mono" aria-label=${label} aria-invalid=${error !== null} .value=${field(panel, name, initial)}
      autocomplete="off" autocapitalize="off" spellcheck="false" @input=${edit} /></label>${fieldError(error)}`;
  };
  return { commands, textField };
}
