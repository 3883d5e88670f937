// Finds the sequence diagram of a row of Compare reads, and keeps it as long as the row.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Sequence } from '../../diagrams/sequence/types.ts';
import { sequenceOf } from '../../diagrams/trace-queries/sequence/model.ts';
import type { ReadRow } from '../../run/explain/five-reads.ts';
import type { Scene } from '../../stage/scene/scene.ts';
import { inCopy } from './five-ways.ts';
import { goToColumn } from './rehearsal.ts';
import { chosenCase, columnOf } from './shown-reads.ts';
import type { FiveReads, ReadColumn, StateWithReads } from './state.ts';

/** A row of Compare reads, played in a copy of the run. */
export interface PlayedRead {
  readonly sequence: Sequence;
  /** The scenario with this read, and the field that selects it. */
  readonly text: string;
  readonly follow: Scene['follow'];
}

const ofRows = new WeakMap<ReadRow, PlayedRead | null>();

/** The read whose messages the scene shows. */
export function shownRead(session: SessionView, state: StateWithReads): PlayedRead | null {
  const reads = state.fiveReads;
  const column = reads && columnOf(reads, chosenCase(state));
  const row = column?.rows.find(({ way }) => way === state.scene.messagesOf);
  if (!reads || !column || !row) return null;
  if (!ofRows.has(row))
    ofRows.set(
      row,
      atMomentOf(reads, session, (copy) => playRow(copy, column, row)),
    );
  return ofRows.get(row) ?? null;
}

function playRow(copy: SessionView, column: ReadColumn, { commands }: ReadRow): PlayedRead | null {
  goToColumn(copy, column);
  // The row's own times may not fit this copy. A read at a scenario's `end` begins 1 µs after it, and playing a row removes that `end`.
  const { beganUs, endedUs } = copy.tryRead(commands);
  if (beganUs === null) return null;
  copy.branchWith(commands);
  copy.seek(endedUs);
  const op = copy
    .lanes(beganUs, beganUs)
    .ops.findLast(({ client, invokedUs }) => client === column.question.client && invokedUs === beganUs);
  if (!op) return null;
  const sequence = sequenceOf(copy, { follow: { seq: op.seq }, range: { fromUs: beganUs, toUs: endedUs } });
  return { sequence, text: copy.text(), follow: { client: op.client, nth: op.nth } };
}

/** Uses a copy of the moment of the rows, even if the run has since begun to play one of them. */
function atMomentOf<Result>(
  { atUs, seq, played }: FiveReads,
  session: SessionView,
  use: (copy: SessionView) => Result,
): Result {
  if (played === null && session.atUs() === atUs) return inCopy(session, use);
  return inCopy(session, (earlier) => {
    earlier.seek(atUs);
    // The commands of that row can have the same time. A second copy, made before them, does not have them.
    while (earlier.seq() > seq && earlier.stepBack());
    return inCopy(earlier, (copy) => {
      if (copy.atUs() < atUs) copy.seek(atUs);
      return use(copy);
    });
  });
}
