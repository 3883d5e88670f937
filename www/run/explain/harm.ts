// Says in a few words what a run that violates a property does.

import { translatable } from '../../base/translations/t.ts';
import type { Property } from '../../generated/engine.ts';
import type { FoundRun } from '../../generated/search.ts';

/** The harm in plain words, by the property that is violated. */
export const HEADLINES: Readonly<Record<Property, string>> = {
  ElectionSafety: translatable('Two leaders in one term'),
  LogMatching: translatable('Two logs contradict each other'),
  LeaderCompleteness: translatable('A committed entry is lost'),
  StateMachineSafety: translatable('Two servers commit conflicting entries'),
  QuorumDurability: translatable('A committed entry is not stored safely'),
  ReadFreshness: translatable('A read is served from stale state'),
  ExactlyOnce: translatable('One command takes effect twice'),
  Progress: translatable('The cluster no longer works'),
  OneVotePerTerm: translatable('A server votes twice'),
  MonotonicTerm: translatable('A term decreases'),
  MonotonicCommit: translatable('A commit index decreases'),
  LeaderAppendOnly: translatable('A leader removes entries from its log'),
  Durability: translatable('A server promises what is not on its disk'),
  ConfigurationOverlap: translatable('Two groups of voters can decide without each other'),
  Atomicity: translatable('One server commits what another aborts'),
  Linearizability: translatable('Clients see what no single copy could show'),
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
