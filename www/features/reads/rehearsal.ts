// A copy of the run in which moves are tried out. It remembers them, so that the run itself can make the same moves later.

import { clusterState } from '../../base/engine/cluster-state.ts';
import type { SessionView } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import type { Command, Frame } from '../../generated/engine.ts';

/** For how many election timeouts a copy waits for something, and how often it looks within each. */
const ELECTIONS = 8;
const LOOKS_PER_ELECTION = 10;

/** Commands, and where the playhead was when they were given. */
export interface RehearsedMove {
  readonly atUs: number;
  readonly commands: readonly Command[];
}

/** Takes a session from the moment of the table to that of a column, by the moves that were rehearsed for it. */
export function goToColumn(
  session: SessionView,
  column: { readonly moves: readonly RehearsedMove[]; readonly atUs: number },
): void {
  if (column.moves.length === 0) return;
  for (const { atUs, commands } of column.moves) {
    session.seek(atUs);
    session.branchWith(commands);
  }
  if (session.atUs() < column.atUs) session.seek(column.atUs);
}

export class Rehearsal {
  readonly copy: SessionView;
  readonly moves: RehearsedMove[];

  /** The caller frees `copy`. */
  constructor(session: SessionView, earlierMoves: readonly RehearsedMove[] = []) {
    this.copy = session.copy();
    this.moves = [...earlierMoves];
    // A copy begins at its last event.
    if (this.copy.atUs() < session.atUs()) this.copy.seek(session.atUs());
  }

  get frame(): Frame {
    return clusterState(this.copy);
  }

  give(commands: readonly Command[]): void {
    if (commands.length === 0) return;
    this.moves.push({ atUs: this.copy.atUs(), commands });
    this.copy.branchWith(commands);
  }

  wait(us: number): void {
    this.copy.seek(this.copy.atUs() + us);
  }

  /** `null` if it takes too long. */
  *waitUntil(holds: (frame: Frame) => boolean): Sliced<Frame | null> {
    let { frame } = this;
    const stepUs = Math.ceil(settingValue(frame.settings, 'election-timeout').maxUs / LOOKS_PER_ELECTION);
    for (let look = 0; !holds(frame); look += 1) {
      if (look === ELECTIONS * LOOKS_PER_ELECTION) return null;
      this.wait(stepUs);
      frame = this.frame;
      yield 0;
    }
    return frame;
  }
}
