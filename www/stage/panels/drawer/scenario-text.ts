// The panel with the scenario's text. Changes run after a pause in typing. If the text has errors, the panel lists them, and the last valid
// scenario continues. The editor loads when the panel first opens. If it cannot be loaded, a plain text field replaces it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { outlineOf } from '../../../base/engine/outline.ts';
import { identityOf } from '../../../base/engine/scenario.ts';
import type { ParseErrorFrame } from '../../../generated/engine.ts';
import { drawerOf } from '../../scene/screen.ts';
import type { Dispatch } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { viewSlots } from '../slots.ts';
import type { EditorModel } from './editor-model.ts';

export function scenarioStatus(state: State, dispatch: Dispatch): TemplateResult {
  const { draft, errors } = state;
  return html`<span class="standing ${errors.length > 0 ? 'bad' : 'soft'} ${draft !== null && errors.length === 0 ? 'pending' : ''}" role="status">${statusText(state)}</span>
    ${errors.length > 0 ? html`<button type="button" class="button small" title="Discard the changes and show the running scenario" @click=${() => dispatch({ type: 'draftDiscarded' })}>Discard changes</button>` : nothing}`;
}

export function scenarioEditor(
  { text, scenario, frame }: ViewModel,
  state: State,
  dispatch: Dispatch,
): TemplateResult {
  const { written, draft, errors } = state;
  const editor = viewSlots.textEditor;
  const model: EditorModel = {
    written,
    currentText: text,
    scenario,
    draft,
    errors,
    isEditing: drawerOf(state) === 'script',
    atUs: frame.atUs,
    servers: frame.servers.length,
    clients: frame.clients.length,
    dispatch,
  };
  return html`${
    editor.request() !== null
      ? html`<raft-scenario class="editor" .model=${model}></raft-scenario>`
      : editor.failures > 0
        ? plainField(model)
        : html`<p class="soft panel">Loading the editor…</p>`
  }
    ${errors.length > 0 ? html`<ul class="mistakes scroll" tabindex="0" aria-label="Errors">${errors.map((one, n) => errorItem(one, n, editor.value ? null : draft, dispatch))}</ul>` : nothing}`;
}

/** The status of the text. It stays the same while a valid change waits to run, so that screen readers do not announce every word. */
const statusText = ({ errors }: State): string =>
  errors.length === 0
    ? 'This text is running'
    : `${errors.length === 1 ? '1 error' : `${errors.length} errors`}: the last valid text is running`;

/** A plain text field that replaces the editor if it could not be loaded. */
function plainField({ written, currentText, draft, errors, dispatch }: EditorModel): TemplateResult {
  const shown = draft ?? (currentText === written.canonical ? written.text : currentText);
  const edit = (event: Event) =>
    dispatch({ type: 'draftEdited', text: (event.target as HTMLTextAreaElement).value });
  return html`<p class="soft note">The editor could not be loaded, so this is a plain text field. <button type="button" class="link" @click=${() => viewSlots.textEditor.load().catch(() => {})}>Try again</button></p>
    <textarea class="field mono plain" aria-label="Scenario" spellcheck="false" autocapitalize="off" autocomplete="off" wrap="off"
      aria-invalid=${errors.length > 0} .value=${shown} @input=${edit}></textarea>`;
}

/** One error. The editor offers its correction below its line, so only the `plainText` of the plain field gets a button here. */
function errorItem(
  { message, correction }: ParseErrorFrame,
  n: number,
  plainText: string | null,
  dispatch: Dispatch,
): TemplateResult {
  const item = html`<p id=${n === 0 ? 'mistake' : nothing}>${message}</p>`;
  if (correction === null || plainText === null) return html`<li>${item}</li>`;
  const text = plainText.slice(0, correction.from) + correction.text + plainText.slice(correction.to);
  // Until the page has read the latest keys, the correction is about an older text.
  const correct = () =>
    outlineOf(plainText).errors.some((one) => identityOf(one.correction ?? {}) === identityOf(correction)) &&
    dispatch({ type: 'draftEdited', text });
  return html`<li>${item}
    <button type="button" class="button small" @click=${correct}>${correction.label === '' ? 'Delete the line' : html`Write <span class="mono">${correction.label}</span>`}</button></li>`;
}
