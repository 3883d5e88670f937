// The button that undoes the reader's last change.

import { html, type TemplateResult } from 'lit-html';
import type { Dispatch } from '../state/actions.ts';
import type { ViewModel } from '../state/view-model.ts';
import { icons } from './icons.ts';

/** A button that undoes the last command or change. It never moves, so that the reader can press it several times. */
export function undoButton({ undoable }: ViewModel, dispatch: Dispatch): TemplateResult {
  const label = undoable === null ? 'Nothing to undo' : `Undo ${undoable}`;
  return html`<button type="button" class="tool" aria-label=${label} title="${label} (Z)" aria-disabled=${undoable === null}
    @click=${() => undoable !== null && dispatch({ type: 'undoRequested' })}>${icons.undo}</button>`;
}
