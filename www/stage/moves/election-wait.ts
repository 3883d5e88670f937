// The stage plays slowly, so a visitor often clicks a few simulated milliseconds after an election. The same election can take longer in a
// replay, by luck or by the extra round of PreVote. The move then waits for it, or the visitor would blame the rules for a failed write.

import type { SessionView } from '../../base/engine/engine.ts';
import { leaderWait } from '../../base/engine/settings.ts';
import { type Sliced, seekInSlices } from '../../base/engine/sliced.ts';
import type { Frame } from '../../generated/engine.ts';
import { leaderOf, leadersOf, reachOf } from '../../run/explain/quorum.ts';
import { roundUs } from '../../run/scenario/read-question.ts';
import { positionBefore, type RecordedPosition } from './position.ts';
import { lastingLeader, renameBy, type ServerMapping } from './server-mapping.ts';

/** Enough for two split votes. A longer election is a finding, which the replay should not hide. */
const MOST_TIMEOUTS = 4;
const LOOKS_PER_TIMEOUT = 4;

/** How long the next move has to wait until the replay has a leader, as the earlier run had; 0 if none comes. The session does not change. */
export function* electionWaitUs(
  session: SessionView,
  earlier: RecordedPosition,
  now: Frame,
  mapping: ServerMapping,
): Sliced<number> {
  const expected = leaderOf(earlier);
  if (!expected || lastingLeader(now)) return 0;
  if (leadersOf(now).some(({ id }) => id === renameBy(mapping)(expected.id))) return 0;
  if (!now.servers.some(({ id, up }) => up && reachOf(now.reach, id).canElect)) return 0;

  const stepUs = Math.ceil(leaderWait(now.settings).maxUs / LOOKS_PER_TIMEOUT);
  const copy = session.copy();
  try {
    for (let look = 1; look <= MOST_TIMEOUTS * LOOKS_PER_TIMEOUT; look++) {
      yield* seekInSlices(copy, now.atUs + look * stepUs);
      const leader = leaderOf(positionBefore(copy, copy.atUs()));
      if (!leader || leader.ageUs > look * stepUs) continue;
      // The new leader gets as much time as the earlier one had, up to a round in which it commits its first entry.
      return look * stepUs - leader.ageUs + Math.min(expected.ageUs, roundUs(now));
    }
    return 0;
  } finally {
    copy.free();
  }
}
