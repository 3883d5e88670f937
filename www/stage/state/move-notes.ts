// What the list of moves shows besides the run itself. Each variation has its own notes.

import type { RunEdit, UnplayedMoves } from '../moves/edits.ts';
import type { MoveOutcome } from '../moves/list/outcome.ts';
import type { RuleSet } from '../moves/rule-sets.ts';

export interface MoveNotes {
  readonly unplayed: UnplayedMoves | null;
  /** The edit that has just made this run. The next move clears it. */
  readonly edit: RunEdit | null;
  /** The run before the rules were changed. */
  readonly earlier: EarlierRun | null;
  /** The writes to which `edit` has given another value. */
  readonly renumbered?: readonly (readonly [before: string, after: string])[];
}

export interface EarlierRun {
  readonly rules: RuleSet;
  /** The last outcome covers the run until this time. */
  readonly untilUs: number;
  readonly rows: readonly EarlierRow[];
}

export interface EarlierRow {
  /** The time of the move in the present run; `null` for the start. */
  readonly atUs: number | null;
  /** The outcome's `lengthUs` is that of the matching period in the present run. */
  readonly outcome: MoveOutcome;
  /** For each server of the earlier run, the one that takes its part in this move. A missing server keeps its part. */
  readonly servers: ReadonlyMap<string, string>;
}

export const NO_MOVE_NOTES: MoveNotes = { unplayed: null, edit: null, earlier: null };
