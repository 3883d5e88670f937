// The variations in *Present*: a button for each alternative to the current move, and the way back to the prepared run.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { t } from '../../../base/translations/t.ts';
import { titleText } from '../../../diagrams/moves/heading.ts';
import type { ListedAlternative, ListedMove } from '../../../diagrams/moves/types.ts';
import { phrase } from '../../moves/list/phrases.ts';
import { nameOfUnseenMove } from '../../moves/move-name.ts';
import { movesOf, type RunMove } from '../../moves/run-moves.ts';
import type { Action } from '../../state/actions.ts';
import { alternativesOf } from '../../state/history/alternatives.ts';
import { keptOthers, type Variation, wayBack } from '../../state/history/history.ts';
import { scenarioOf } from '../../state/history/scenarios.ts';
import { preparedVariations } from '../../state/talk/prepared.ts';
import { backToPrepared } from '../../state/talk/route.ts';
import type { PageProps } from '../card.ts';
import { replacing } from '../flow/instead.ts';

/** The row has room for no more. The list of moves has them all. */
const MOST_BUTTONS = 2;

/** An author's caption usually tells the outcome, so a move that the class has not seen is named by its steps. */
export const withoutCaption = (move: RunMove): RunMove =>
  move.typed ? { ...move, typed: { ...move.typed, caption: '' } } : move;

/** `number` is that of the move in the title, or `null` while that move is only announced. */
export function variationButtons(
  number: number | null,
  { viewModel, state, dispatch }: PageProps,
): TemplateResult[] {
  function button(label: string, action: Action, hasKey: boolean): TemplateResult {
    return html`<button type="button" class="link" aria-keyshortcuts=${hasKey ? 'Backspace' : nothing}
      @click=${() => dispatch(action)}>${label}${hasKey ? html` <kbd>Backspace</kbd>` : nothing}</button>`;
  }
  const back = backToPrepared(state);
  if (back) return [button(t('Back to the prepared moves'), back, true)];

  const { present } = state.history;
  const others = keptOthers(present);
  const prepared = preparedVariations(state.history);
  const buttons: TemplateResult[] = [];
  for (const row of alternativesOf({ ...present, others })) {
    const { id, below, goesOn } = row;
    // A prepared continuation would give the next move away.
    if (below !== number || (goesOn && prepared.some((one) => one.id === id))) continue;
    const label = titleText(viewModel.ui, headingOf(row, others));
    buttons.push(button(label, { type: 'branchChosen', id }, id === wayBack(present)?.id));
  }
  return buttons.slice(0, MOST_BUTTONS);
}

function headingOf({ id, below, goesOn, heading }: ListedAlternative, others: readonly Variation[]): Phrase {
  const variation = others.find((one) => one.id === id);
  if (!variation || variation.name !== null || goesOn) return heading;
  const scenario = scenarioOf(variation.text);
  const move = movesOf(scenario).moves[below - 1];
  return move?.typed?.caption
    ? phrase('or: #', nameOfUnseenMove(withoutCaption(move), scenario.servers))
    : heading;
}

/** Pauses just before the move, so that the next click makes another one in its place. */
export function insteadButton(move: ListedMove, { viewModel, dispatch }: PageProps): TemplateResult {
  const isDisabled = move.number === 0;
  function press(): void {
    const action = replacing(move, viewModel);
    dispatch({ type: 'stepChosen', atUs: action.replacing.atUs, playing: false });
    dispatch(action);
  }
  return html`<button type="button" class="button" aria-disabled=${isDisabled} @click=${() => isDisabled || press()}>${t('Instead…')}</button>`;
}
