// Says in a few words what a run that violates a property does.

import type { FoundRun } from '../generated/search.ts';
import { withSpaces } from './violations.ts';

/** The harm in plain words, by the property that is violated. */
const HEADLINES: Readonly<Record<string, string>> = {
  ElectionSafety: 'Two leaders in one term',
  LogMatching: 'Two logs contradict each other',
  LeaderCompleteness: 'A committed entry is lost',
  StateMachineSafety: 'Two servers apply different commands',
  QuorumDurability: 'A committed entry is not stored safely',
  ReadFreshness: 'A read returns an old value',
  ExactlyOnce: 'One command takes effect twice',
  Progress: 'The cluster no longer works',
  OneVotePerTerm: 'A server votes twice',
  MonotonicTerm: 'A term goes back',
  MonotonicCommit: 'A commit index goes back',
  LeaderAppendOnly: 'A leader removes entries from its log',
  Durability: 'A server promises what is not on its disk',
};

/** The harm in plain words. */
export function headline({ harm, property }: FoundRun): string {
  if (harm.startsWith('clients')) return 'Clients get no answer';
  if (harm.startsWith('a leadership')) return 'A leadership transfer fails';
  return HEADLINES[property] ?? `${withSpaces(property)} is violated`;
}
