// The ways to change a run as a whole. Each is one step of *Undo*.

import type { Correspondence } from './adapt.ts';
import type { StopReason } from './obstacles.ts';
import type { RuleSet } from './rule-sets.ts';
import type { RunMove } from './run-moves.ts';

export type RunEdit =
  | { readonly type: 'leaveOut'; readonly atUs: number }
  | { readonly type: 'rules'; readonly rules: RuleSet }
  /** Only move by move. `id` names a system's preset, and `null` is Raft as in the paper. */
  | { readonly type: 'system'; readonly id: string | null }
  /** Only move by move. */
  | { readonly type: 'size'; readonly servers: number }
  /** Appends the unplayed moves to the run. */
  | { readonly type: 'playAgain' }
  /** Removes all moves. The start, the rules and *Move by move* stay. */
  | { readonly type: 'startOver' };

/** Moves that the run could go on with. */
export interface UnplayedMoves {
  readonly moves: readonly RunMove[];
  /** Why the first of them was not played. With `replaced`, the visitor has changed the run before them, and another variation still has them. */
  readonly reason: StopReason | 'replaced';
  /** The scenario in which they were made. It tells which role each server had. */
  readonly text: string;
  /** How the replay that stopped had mapped that scenario's servers. */
  readonly correspondence?: Correspondence | undefined;
}

/** The moves that `playAgain` plays. Later moves can bring a leader, but they remove no other obstacle. */
export const movesToRetry = ({ moves, reason }: UnplayedMoves): readonly RunMove[] =>
  reason === 'replaced' || reason === 'noLeader' ? moves : moves.slice(1);
