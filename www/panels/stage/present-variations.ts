// The variations in *Present*: a button for each alternative to the current move, and the way back to the prepared run.

import { html, nothing, type TemplateResult } from 'lit-html';
import { titleText } from '../../diagrams/moves/heading.ts';
import type { ListedMove } from '../../diagrams/moves/types.ts';
import { alternativesOf } from '../../state/history/alternatives.ts';
import { keptOthers, wayBack } from '../../state/history/history.ts';
import type { PageProps } from '../card.ts';
import { replacing } from '../flow/instead.ts';
import { stageWords } from './words.ts';

/** The row has room for no more. The list of moves has them all. */
const MOST_BUTTONS = 2;

export function variationButtons(
  move: ListedMove,
  { viewModel, state, dispatch }: PageProps,
): TemplateResult[] {
  const { present } = state.history;
  const back = wayBack(present);
  const words = stageWords(state);
  function button(id: number, label: string): TemplateResult {
    const hasKey = id === back?.id;
    return html`<button type="button" class="link" aria-keyshortcuts=${hasKey ? 'Backspace' : nothing}
      @click=${() => dispatch({ type: 'branchChosen', id })}>${label}${hasKey ? html` <kbd>Backspace</kbd>` : nothing}</button>`;
  }
  // A continuation would give the next move away.
  const rows = alternativesOf({ ...present, others: keptOthers(present) });
  const shown = rows.filter(({ below, goesOn }) => below === move.number && !goesOn).slice(0, MOST_BUTTONS);
  const buttons = shown.map(({ id, heading }) => button(id, titleText(viewModel.ui, heading)));
  if (back && back.id < present.current.id && !shown.some(({ id }) => id === back.id))
    buttons.push(button(back.id, words('Back to the prepared moves')));
  return buttons;
}

/** Pauses just before the current move, so that the next click makes another one in its place. */
export function insteadButton(
  move: ListedMove,
  { viewModel, state, dispatch }: PageProps,
): TemplateResult | typeof nothing {
  if (move.number === 0) return nothing;
  function press(): void {
    const action = replacing(move, viewModel);
    dispatch({ type: 'stepChosen', atUs: action.replacing.atUs, playing: false });
    dispatch(action);
  }
  return html`<button type="button" class="button" @click=${press}>${stageWords(state)('Instead…')}</button>`;
}
