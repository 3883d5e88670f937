// The buttons *Undo* and *Redo*.

import { html, type TemplateResult } from 'lit-html';
import { Lazy } from '../../base/engine/lazy.ts';
import { t } from '../../base/translations/t.ts';
import type { Change } from '../state/history/history.ts';
import type { State } from '../state/state.ts';
import type { PageProps } from './card.ts';
import { icons } from './icons.ts';

/** The names of moves need the whole table of the language, and nothing can be undone at first. */
export const CHANGE_NAME = new Lazy(() => import('./change-name.ts'));

export const canRedo = (state: State): boolean => state.history.redo.length > 0;

/** A move's label is a line of the scenario, which the visitor has never seen. */
function nameOf(change: Change, { viewModel, state }: PageProps): string {
  const isMove = change.kind === 'command' || change.kind === 'preview';
  if (!isMove) return t(change.label);
  return CHANGE_NAME.request()?.changeName(change, state.history, viewModel) ?? t('your last move');
}

export function undoButton(props: PageProps): TemplateResult {
  const { viewModel, dispatch } = props;
  const { undoable } = viewModel;
  const label = undoable ? t('Undo #', nameOf(undoable, props)) : t('Nothing to undo');
  return html`<button type="button" class="tool undo" data-repeats="undo" aria-label=${label} title="${label} (Z)" aria-disabled=${undoable === null}
    @click=${() => undoable !== null && dispatch({ type: 'undoRequested' })}>${icons.undo}<span>${t('Undo')}</span></button>${redoButton(props)}`;
}

/** The button stays when there is nothing left to redo, so that it keeps the focus and its neighbours do not move. */
function redoButton(props: PageProps): TemplateResult {
  const { state, dispatch } = props;
  const step = state.history.redo.at(-1);
  const label = step ? t('Redo #', nameOf(step.change, props)) : t('Nothing to redo');
  return html`<button type="button" class="tool redo" data-repeats="redo" aria-label=${label} title="${label} (Shift+Z)" aria-disabled=${!step}
    @click=${() => step && dispatch({ type: 'redoRequested' })}>${icons.undo}</button>`;
}
