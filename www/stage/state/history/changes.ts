// How a change of the run enters its history. Whatever the change, no move is lost that the visitor has not deleted.

import { movesOf, type RunMove } from '../../moves/run-moves.ts';
import { beginsWith, dropsMoves, hasSameMoves, sharedMoves } from '../../moves/shared-moves.ts';
import { type MoveNotes, NO_MOVE_NOTES } from '../move-notes.ts';
import {
  type Change,
  keptOthers,
  newVariation,
  nextId,
  type RunHistory,
  switchedTo,
  undoneVariations,
  type Variation,
  type Version,
  variationsOf,
  withChange,
} from './history.ts';
import { scenarioOf } from './scenarios.ts';

/** The current variation gets another text, and the others stay. */
export function withText(version: Version, text: string, notes: MoveNotes): Version {
  return { ...version, current: { ...version.current, text, notes, seenUs: 0, question: null } };
}

/** Records a change that leads to `next`. It empties the stack of *Redo*, so the moves there become variations first. */
export function afterChange(
  history: RunHistory,
  change: Change,
  next: (present: Version) => Version,
): RunHistory {
  const rescued = undoneVariations(history);
  // A preview hides the later moves. They return as a variation if the visitor goes on from it.
  const last = history.undo.at(-1);
  if (last?.change.kind === 'preview' && change.kind !== 'preview') rescued.push(last.version.current);
  // Whoever undoes a move and makes it again does not expect two of them.
  const made = scenarioOf(next(history.present).current.text);
  const present = withOthers(
    history.present,
    rescued.filter(({ text }) => !hasSameMoves(scenarioOf(text), made)),
  );
  return withChange({ ...history, present }, change, next(present));
}

/** Adds variations behind the others. One that is only the beginning of another adds nothing, unless it has a name. */
export function withOthers(version: Version, added: readonly Variation[]): Version {
  let result = version;
  for (const variation of added) {
    const known = variationsOf(result);
    if (variation.name === null && isContained(variation, known)) continue;
    const id = known.some((one) => one.id === variation.id) ? nextId(result) : variation.id;
    result = { ...result, others: [...result.others, { ...variation, id }] };
  }
  return result;
}

/** A detour does not contain a prepared variation, because the talk returns to that. */
export function isContained({ text, inTalk }: Variation, others: readonly Variation[]): boolean {
  const candidates = inTalk === 'detour' ? others : others.filter((other) => other.inTalk !== 'detour');
  return candidates.some((other) => beginsWith(scenarioOf(other.text), scenarioOf(text)));
}

/** The run has become `text` by a move or by the switch *Move by move*. If that drops moves, it starts a variation. */
export function withMove(version: Version, text: string): Version {
  const { current } = version;
  const [before, after] = [scenarioOf(current.text), scenarioOf(text)];
  let next = withText(version, text, { ...current.notes, edit: null });
  if (dropsMoves(before, after)) next = switchedTo(version, newVariation(nextId(version), text));
  next = {
    ...next,
    others: next.others.filter((one) => one.name !== null || !isContained(one, [next.current])),
  };

  // If another variation parts from this one at the new move, its later moves can be played here.
  const kept = sharedMoves(before, after) ?? Infinity;
  for (const other of keptOthers(next)) {
    const shared = sharedMoves(after, scenarioOf(other.text)) ?? -1;
    const made = movesOf(after).moves[shared];
    if (shared < kept || !made) continue;
    const moves = movesAfter(made, movesOf(scenarioOf(other.text)).moves.slice(shared));
    if (moves.length === 0) break;
    return withText(next, text, {
      ...NO_MOVE_NOTES,
      unplayed: { moves, reason: 'replaced', text: other.text },
    });
  }
  return next;
}

/** A new move takes the place of the first of `later`, unless it only decides what happens to an earlier message. */
function movesAfter(made: RunMove, later: readonly RunMove[]): readonly RunMove[] {
  const handlesMessage = made.commands.some(({ type }) => type === 'handle');
  const isInserted = handlesMessage && !made.typed && made.atUs < (later[0]?.atUs ?? 0);
  return isInserted ? later : later.slice(1);
}
