// Explains what the operator tells servers to do, and why a server refuses.

import type { ChangeRefusal, Event } from '../../generated/engine.ts';
import { undescribed } from './explanation.ts';
import { serverName } from './format.ts';
import { ifOn } from './rule-sentences.ts';
import type { RulesOff } from './rules-off.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

export function whyOrdered({ order }: Of<'Ordered'>, off: RulesOff): string {
  switch (order.type) {
    case 'Snapshot':
      return 'The snapshot stores the state that the applied entries produced, so the log no longer needs these entries (§7).';
    case 'Change':
      return `A membership change is an entry in the log. ${ifOn(off, ['effective-when-appended'], 'In the paper, a server uses it as soon as its log has the entry (§6, thesis 4.1).')}`;
    case 'Transfer':
      return 'The new leader then takes over without waiting for an election timeout (thesis 3.10).';
    case 'Stop':
    case 'Command':
      return '';
    default:
      return undescribed(order);
  }
}

/** What it means that the operator gives up a majority of the servers. */
export function whyRecovered({ voters, from }: Of<'Recovered'>): string {
  const log =
    voters.length === 1
      ? 'It keeps its log'
      : `They all get the log of ${serverName(from)}, the most up to date`;
  return `The operator abandons the other servers. ${log}. Committed entries that only the others had are lost.`;
}

export function whyChangeRefused(because: ChangeRefusal): string {
  switch (because) {
    case 'notLeader':
      return 'It is not the leader.';
    case 'handingOver':
      return 'It is transferring its leadership (thesis 3.10).';
    case 'changeUnderWay':
      return 'The previous change is not complete, and only one can be in progress (thesis 4.1).';
    case 'nothingCommitted':
      return 'It has not committed an entry of its own term yet, so an earlier leader’s change may still be in progress (erratum to thesis 4.1).';
    case 'noVoters':
      return 'The cluster would have no voters.';
    case 'nothingToChange':
      return 'The cluster already has these members.';
    case 'notCaughtUp':
      return 'That learner does not have all committed entries yet (thesis 4.2.1).';
    default:
      return undescribed(because);
  }
}
