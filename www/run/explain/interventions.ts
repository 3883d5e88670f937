// Says in one sentence what an operator or a scenario does to a cluster. The stage and the event list use the same sentences. Only the
// list explains them, so a first visit loads no explanations.

import { type EventLookup, sendingOf } from '../../base/engine/causes.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { translatable } from '../../base/translations/t.ts';
import type { Change, Event, Note, Order } from '../../generated/engine.ts';
import { undescribed } from './explanation.ts';
import { duration, isServer, serverName, verb } from './format.ts';
import { messageNoun } from './message-names.ts';
import { named, phraseOf } from './phrases.ts';
import { entriesOf, inEnglish, namesOf } from './wording.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

export type Delivery = Of<'Duplicated' | 'Delivered' | 'Lost' | 'Held' | 'Hastened'>;
export type Intervention =
  | Of<'Ordered' | 'OrderLost' | 'Recovered' | 'Restored' | 'ClockJumped' | 'DiskStalled'>
  | Of<'Partitioned' | 'Healed' | 'ServersAdded' | 'ClientsAdded'>;

export const interventionText = (event: Intervention, isFreeze = false): string =>
  inEnglish(interventionClause(event, isFreeze));

const server = (id: number): Phrase => named(serverName(id));

/** `isFreeze`: the event belongs to a machine that stands still. */
export function interventionClause(event: Intervention, isFreeze = false): Phrase {
  switch (event.type) {
    case 'Ordered':
      return event.order.type === 'Command'
        ? phraseOf('# gets the command “#”', server(event.server), event.order.command)
        : phraseOf('# is told to #', server(event.server), actionOf(event.order));
    case 'OrderLost': {
      const { order, because } = event;
      if (because.type === 'NoLeader') return phraseOf('with no leader, nobody #', actionOf(order, true));
      return phraseOf(OBSTACLES[because.type], server(because.server), actionOf(order));
    }
    case 'Recovered': {
      const names = event.voters.map(serverName);
      return phraseOf(verb(names, '# becomes a new cluster', '# become a new cluster'), namesOf(names));
    }
    case 'Restored':
      return phraseOf(
        '# set its state machine to the state in the snapshot, after #',
        server(event.server),
        entriesOf(event.through),
      );
    case 'ClockJumped': {
      const [name, by] = [server(event.server), duration(Math.abs(event.byUs))];
      if (isFreeze) return phraseOf('#’s clock is behind by #', name, by);
      return phraseOf(
        event.byUs < 0 ? '#’s clock jumped back by #' : '#’s clock jumped forward by #',
        name,
        by,
      );
    }
    case 'DiskStalled':
      return phraseOf('#’s disk stalls for #', server(event.server), duration(event.byUs));
    case 'Partitioned':
      return partitionClause(event.groups);
    case 'Healed':
      return phraseOf('the network is healed');
    case 'ServersAdded':
      return phraseOf('there are # servers now', event.servers);
    case 'ClientsAdded':
      return phraseOf(
        event.clients === 1 ? 'there is a client now' : 'there are # clients now',
        event.clients,
      );
    default:
      return undescribed(event);
  }
}

/** A partition replaces the one before it. So one that separates only clients reunites the servers. */
function partitionClause(groups: readonly (readonly string[])[]): Phrase {
  const [side, other] = groups.filter((group) => group.some(isServer));
  if (other)
    return phraseOf(
      'the network is split: #',
      groups.map(namesOf).reduce((left, right) => phraseOf('# | #', left, right)),
    );
  const clients = groups.filter((group) => group !== side).flat();
  return side && clients.length > 0
    ? phraseOf('the partition separates only # from #', namesOf(clients), namesOf(side.filter(isServer)))
    : phraseOf('no partition separates the servers');
}

/** What an order asks for: `take a snapshot`, or as the predicate of a sentence, `takes a snapshot`. */
function actionOf(order: Order, isPredicate = false): Phrase {
  switch (order.type) {
    case 'Snapshot':
      return phraseOf(isPredicate ? 'takes a snapshot' : 'take a snapshot');
    case 'Stop':
      return phraseOf(isPredicate ? 'stops|order' : 'stop|order');
    case 'Command':
      return phraseOf(isPredicate ? 'gets the command “#”' : 'get the command “#”', order.command);
    case 'Transfer':
      return phraseOf(
        isPredicate ? 'transfers its leadership to #' : 'transfer its leadership to #',
        server(order.to),
      );
    case 'Change':
      return changeOf(order.change, isPredicate);
    default:
      return undescribed(order);
  }
}

function changeOf(change: Change, isPredicate: boolean): Phrase {
  switch (change.type) {
    case 'addVoter':
      return phraseOf(isPredicate ? 'makes # a voter' : 'make # a voter', server(change.servers));
    case 'addLearner':
      return phraseOf(isPredicate ? 'makes # a learner' : 'make # a learner', server(change.servers));
    case 'remove':
      return phraseOf(
        isPredicate ? 'removes # from the cluster' : 'remove # from the cluster',
        server(change.servers),
      );
    case 'voters': {
      const names = change.servers.map(serverName);
      return phraseOf(
        isPredicate
          ? verb(names, 'makes # the only voter', 'makes # the only voters')
          : verb(names, 'make # the only voter', 'make # the only voters'),
        namesOf(names),
      );
    }
    default:
      return undescribed(change);
  }
}

const OBSTACLES = {
  Down: translatable('# is down, so it does not #'),
  Paused: translatable('# is paused, so it does not #'),
  NoBackup: translatable('# has no backup, so it does not #'),
  IsLeader: translatable('# is the leader itself, so it does not #'),
};

export type OrderNote = Extract<
  Note,
  { type: 'ChangeRefused' | 'TransferStarted' | 'TransferRefused' | 'TransferAborted' }
>;

const TRANSFERS = {
  TransferStarted: translatable('# starts to transfer its leadership to #'),
  TransferRefused: translatable('# does not transfer its leadership to #'),
  TransferAborted: translatable('# cancels the transfer of its leadership to #'),
};

/** What a server does with an order. */
export function orderNoteClause(name: string, note: OrderNote): Phrase {
  if (note.type === 'ChangeRefused') return phraseOf('# refuses to change the cluster', named(name));
  return phraseOf(TRANSFERS[note.type], named(name), server(note.to));
}

/** What happens to a message after it was sent. */
export function deliveryClause(event: Delivery, cause: number | null, lookup: EventLookup): Phrase {
  const sent = sendingOf(cause, lookup);
  const { the: message, to } = sent
    ? messageNoun(sent.event.packet, lookup, lookup.purpose(sent.seq))
    : { the: phraseOf('Message #|number', event.message), to: '' };
  const messageTo = to ? phraseOf('# to #|message', message, named(to)) : message;
  switch (event.type) {
    case 'Duplicated':
      return phraseOf('the network duplicated #', messageTo);
    case 'Delivered':
      return to ? phraseOf('# received #', named(to), message) : phraseOf('# arrived', message);
    case 'Lost':
      return phraseOf('# was lost', messageTo);
    case 'Held':
      return to
        ? phraseOf('the network holds back # on its way to #', message, named(to))
        : phraseOf('the network holds back #', message);
    case 'Hastened':
      return phraseOf('the network now delivers #', messageTo);
    default:
      return undescribed(event);
  }
}
