// Counts votes without the engine, to check what the stage says about majorities.

import type { Frame } from '../../generated/engine.ts';
import { type Decision, isMajority, majorities } from '../../run/explain/quorum.ts';
import { rulesOffIn } from '../../run/explain/rules-off.ts';

/** Whether one of these servers would get enough votes from the others. */
export function canDecide(frame: Frame, ids: readonly string[], decision: Decision): boolean {
  const servers = frame.servers.filter(({ id }) => ids.includes(id));
  const comparesLogs = !rulesOffIn(frame).has('up-to-date-vote');
  return servers.some(({ up, configuration, lastTerm, lastIndex }) => {
    const voters = servers.filter(
      (other) => !comparesLogs || (other.lastTerm - lastTerm || other.lastIndex - lastIndex) <= 0,
    );
    return (
      up &&
      isMajority(
        majorities(
          configuration,
          voters.map(({ id }) => id),
          decision,
        ),
      )
    );
  });
}
