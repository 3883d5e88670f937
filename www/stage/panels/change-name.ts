// What *Undo* and *Redo* call a move: the same as the list of moves does.

import { isMoveByMove } from '../../base/engine/scenario.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { titleText } from '../../diagrams/moves/heading.ts';
import { nameOfMove, nameOfUnseenMove } from '../moves/move-name.ts';
import { movesOf } from '../moves/run-moves.ts';
import { type Change, type RunHistory, variationsOf } from '../state/history/history.ts';
import { scenarioOf } from '../state/history/scenarios.ts';
import type { ViewModel } from '../state/view-model.ts';

/** The page asks in each frame. */
const known = new WeakMap<Change, { readonly text: string; readonly name: string }>();

/** `change` is what *Undo* or *Redo* would do next. */
export function changeName(change: Change, history: RunHistory, viewModel: ViewModel): string {
  const { text } = viewModel;
  if (known.get(change)?.text !== text) known.set(change, { text, name: nameIn(history, change, viewModel) });
  return known.get(change)?.name ?? '';
}

/** The name of the move that the run has made at this time. Empty for a command of its start. */
export function nameOfMoveAt(atUs: number, { scenario, ui, query }: ViewModel): string {
  const move = movesOf(scenario).moves.findLast((one) => one.atUs <= atUs);
  return move
    ? titleText(
        ui,
        query((session) => nameOfMove(move, session)),
      )
    : '';
}

/** Other variations can have other moves at the same time, so only those count that the change has made or extended. */
function changedTexts({ present, undo, redo }: RunHistory, change: Change): string[] {
  const redone = redo.at(-1);
  const [before, after] =
    redone?.change === change ? [present, redone.version] : [undo.at(-1)?.version, present];
  const unchanged = new Set(before && variationsOf(before).map(({ text }) => text));
  return variationsOf(after).flatMap(({ text }) => (unchanged.has(text) ? [] : text));
}

function nameIn(history: RunHistory, change: Change, viewModel: ViewModel): string {
  const { moveUs, label } = change;
  const quoted = (name: Phrase): string => `“${titleText(viewModel.ui, name)}”`;
  for (const text of changedTexts(history, change)) {
    const scenario = scenarioOf(text);
    const move = movesOf(scenario).moves.find(({ atUs }) => atUs === moveUs);
    if (!move) continue;
    // The roles of the servers are known if the run on the page has got to the move.
    const name =
      text === viewModel.text && viewModel.reachedUs >= move.atUs
        ? viewModel.query((session) => nameOfMove(move, session))
        : nameOfUnseenMove(move, scenario.servers);
    return quoted(name);
  }
  // A change that is no single move is named by its commands.
  const { lastCommands, scenario } = viewModel;
  if (isMoveByMove(scenario) || lastCommands.length === 0) return label;
  return quoted(nameOfUnseenMove({ atUs: 0, commands: lastCommands }, scenario.servers));
}
