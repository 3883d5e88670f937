// Describes what the operator tells servers to do, and why nobody does it.

import type { Change, ChangeRefusal, Event, Order } from '../generated/engine.ts';
import { type Explanation, undescribed } from './explanation.ts';
import { list, serverName } from './format.ts';
import { ifOn, type RulesOff } from './rules-off.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

function changeText(change: Change): string {
  switch (change.type) {
    case 'addVoter':
      return `make ${serverName(change.servers)} a voter`;
    case 'addLearner':
      return `make ${serverName(change.servers)} a learner`;
    case 'remove':
      return `remove ${serverName(change.servers)} from the cluster`;
    case 'voters':
      return `make ${list(change.servers.map(serverName))} the only ${change.servers.length === 1 ? 'voter' : 'voters'}`;
    default:
      return undescribed(change);
  }
}

export function describeOrder({ server, order }: Of<'Ordered'>, off: RulesOff): Explanation {
  const name = serverName(server);
  switch (order.type) {
    case 'Snapshot':
      return {
        what: `${name} is told to take a snapshot.`,
        why: 'The snapshot stores the state that the applied entries produced, so the log no longer needs these entries (§7).',
      };
    case 'Change':
      return {
        what: `${name} is told to ${changeText(order.change)}.`,
        why: `A membership change is an entry in the log. ${ifOn(off, ['effective-when-appended'], 'In the paper, a server uses it as soon as its log has the entry (§6, thesis 4.1).')}`,
      };
    case 'Transfer':
      return {
        what: `${name} is told to transfer its leadership to ${serverName(order.to)}.`,
        why: 'The new leader then takes over without waiting for an election timeout (thesis 3.10).',
      };
    case 'Stop':
      return { what: `${name} is told to stop.`, why: '' };
    case 'Command':
      return { what: `${name} gets the command “${order.command}”.`, why: '' };
    default:
      return undescribed(order);
  }
}

/** Describes an order that reached no server. */
export function describeLostOrder({ order, because }: Of<'OrderLost'>): Explanation {
  const action = lostAction(order);
  const why = 'Nobody repeats an order: give it again later.';
  switch (because.type) {
    case 'NoLeader':
      return { what: `Nobody leads, so nobody ${action.replace(/^\w+/, '$&s')}.`, why };
    case 'Down':
      return { what: `${serverName(because.server)} is down, so it does not ${action}.`, why };
    case 'Paused':
      return { what: `${serverName(because.server)} is paused, so it does not ${action}.`, why };
    case 'NoBackup':
      return { what: `${serverName(because.server)} has no backup, so it does not ${action}.`, why };
    case 'IsLeader':
      return { what: `${serverName(because.server)} is the leader itself, so it does not ${action}.`, why };
    default:
      return undescribed(because);
  }
}

/** Describes that the operator gives up a majority of the servers. */
export function describeRecovery({ voters, from }: Of<'Recovered'>): Explanation {
  const names = list(voters.map(serverName));
  const log =
    voters.length === 1 ? 'It keeps its log' : `All get the log of ${serverName(from)}, the most up to date`;
  return {
    what: `${names} ${voters.length === 1 ? 'becomes' : 'become'} a new cluster.`,
    why: `The operator gives up the other servers. ${log}. Committed entries that only the others had are lost.`,
  };
}

/** What would have happened. Begins with a verb. */
function lostAction(order: Order): string {
  if (order.type === 'Snapshot') return 'take a snapshot';
  if (order.type === 'Stop') return 'stop';
  if (order.type === 'Command') return `get the command “${order.command}”`;
  if (order.type === 'Transfer') return `transfer its leadership to ${serverName(order.to)}`;
  const { change } = order;
  switch (change.type) {
    case 'addVoter':
      return `add ${serverName(change.servers)}`;
    case 'addLearner':
      return `add ${serverName(change.servers)} as a learner`;
    default:
      return changeText(change);
  }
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
