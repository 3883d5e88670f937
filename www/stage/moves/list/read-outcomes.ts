// Reads the outcomes of all moves at once, to keep them when a replay replaces the run.

import type { SessionView } from '../../../base/engine/engine.ts';
import { type Sliced, simulate } from '../../../base/engine/sliced.ts';
import { firstSeqAt } from '../../../diagrams/trace-queries/excerpt.ts';
import { readerOf } from '../../../diagrams/trace-queries/flow/live.ts';
import type { RunMove } from '../run-moves.ts';
import { type MoveOutcome, outcomeOf, START } from './outcome.ts';

/** The outcome of the start, and then that of each move; `null` for a move after `seenUs`. What the stage has read is not read again. */
export function* readOutcomes(
  session: SessionView,
  moves: readonly RunMove[],
  seenUs: number,
): Sliced<(MoveOutcome | null)[]> {
  yield* simulate(session, seenUs);
  const reader = readerOf(session, session.scenario());
  const endSeq = firstSeqAt(session, seenUs + 1);
  while (reader.readChunk(endSeq, moves)) yield reader.seq / endSeq;
  return [START, ...moves].map((move, i) => {
    const toUs = Math.min(seenUs, (moves[i]?.atUs ?? Infinity) - 1);
    return move.atUs > seenUs ? null : outcomeOf(reader.journal, move, toUs);
  });
}
