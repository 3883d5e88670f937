// The rule for a move that cannot be played, in a replay on the stage and in *What if…?*. The moves before it stay, and the reader is told why.

import { isRefusal } from '../../base/engine/engine.ts';
import type { Scenario, StepResultFrame } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import { joinerOf, type Move, namedIn } from './typed/kinds.ts';

/** Why a typed move cannot be played. */
export type MoveObstacle = 'impossible' | 'tooLong';

/** Why a replay stops before a move. The other reasons come from adapting the move. `stage/panels/flow/notice.ts` explains each. */
export type StopReason = MoveObstacle | 'noLeader' | 'messageNumber' | 'noServer' | 'needsTime';

/** The result of the step at which a run stops early. */
export const stopOf = ({ steps }: Scenario): StepResultFrame | null =>
  steps.find(({ result }) => result?.stopsRun)?.result ?? null;

/**
 * `null` if the moves can be played in a cluster of this size. `play` returns the scenario with them, and may throw a refusal.
 * Without `moves`, it plays steps that were written by hand.
 */
export function obstacleTo(
  moves: readonly Move[],
  servers: number,
  play: () => Scenario,
): MoveObstacle | null {
  if (!fitsSize(servers, moves)) return 'impossible';
  try {
    if (!stopOf(play())) return null;
  } catch (thrown) {
    if (isRefusal(thrown)) return 'impossible';
    throw thrown;
  }
  // The steps of a typed move may fail, so only a limit stops them.
  return moves.length > 0 ? 'tooLong' : 'impossible';
}

/** Whether the moves name only servers that exist by then, each joining server is new, and each split has two sides. */
function fitsSize(servers: number, moves: readonly Move[]): boolean {
  for (const move of moves) {
    const [kind] = move;
    const joiner = joinerOf(move, servers);
    if (joiner) servers += 1;
    if (joiner && joiner !== serverName(servers)) return false;
    const named = namedIn(move);
    if (named.some((id) => Number(id.slice(1)) > servers)) return false;
    if ((kind === 'split' || kind === 'regroup') && named.length >= servers) return false;
  }
  return true;
}
