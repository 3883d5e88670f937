// Says in a few words what a run that violates a property does.

import type { Property } from '../generated/engine.ts';
import type { FoundRun } from '../generated/search.ts';

/** The harm in plain words, by the property that is violated. */
export const HEADLINES: Readonly<Record<Property, string>> = {
  ElectionSafety: 'Two leaders in one term',
  LogMatching: 'Two logs contradict each other',
  LeaderCompleteness: 'A committed entry is lost',
  StateMachineSafety: 'Two servers commit conflicting entries',
  QuorumDurability: 'A committed entry is not stored safely',
  ReadFreshness: 'A read is served from stale state',
  ExactlyOnce: 'One command takes effect twice',
  Progress: 'The cluster no longer works',
  OneVotePerTerm: 'A server votes twice',
  MonotonicTerm: 'A term decreases',
  MonotonicCommit: 'A commit index decreases',
  LeaderAppendOnly: 'A leader removes entries from its log',
  Durability: 'A server promises what is not on its disk',
  ConfigurationOverlap: 'Two groups of voters can decide without each other',
  Atomicity: 'One server commits what another aborts',
  Linearizability: 'Clients see what no single copy could show',
};

/** The harm in plain words. */
export function headline({ harm, property }: FoundRun): string {
  switch (harm) {
    case 'noService':
      return 'Clients get no answer';
    case 'noHandover':
      return 'A leadership transfer fails';
    case 'violation':
    case null:
      return property === null ? 'The run does not reach its goal' : HEADLINES[property];
  }
}
