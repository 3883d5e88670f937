// Describes the events that events.ts does not cover: timers, log and configuration changes, refusals and the network.

import { type EventLookup, packetOf } from '../../base/engine/causes.ts';
import { t } from '../../base/translations/t.ts';
import type { Configuration, Event, IgnoredBecause, Note, TraceEvent } from '../../generated/engine.ts';
import { type Explanation, undescribed } from './explanation.ts';
import { clientName, duration, entries, list, serverName } from './format.ts';
import { type Delivery, deliveryClause, interventionText, orderNoteClause } from './interventions.ts';
import { messageNoun } from './message-names.ts';
import { describeMessage, readModeSummary } from './messages.ts';
import { queuedOperation, wanted } from './operation.ts';
import { whyChangeRefused, whyOrdered, whyRecovered } from './orders.ts';
import { refusal } from './refusals.ts';
import { isSound } from './rule-history.ts';
import { ifOn, offText } from './rule-sentences.ts';
import type { RulesOff } from './rules-off.ts';
import { describeServerEvent } from './server-events.ts';
import { twoPhaseEvent } from './two-phase.ts';
import { inEnglish } from './wording.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

/** Describes any event that `describeEvent` does not describe itself. */
export function describeDetail(
  event: Exclude<Event, Of<'Began' | 'Committed' | 'Noted' | 'Returned' | 'Said' | 'Ended'>>,
  { seq, atUs, cause }: TraceEvent,
  off: RulesOff,
  lookup: EventLookup,
): Explanation {
  switch (event.type) {
    case 'TimerSet':
    case 'TimerMoved':
    case 'TimerStopped':
    case 'TimerFired':
      return describeTimer(event, atUs);
    case 'Applied':
    case 'Restored':
      return describeStateMachine(event);
    case 'Ordered':
      return { what: interventionText(event), why: whyOrdered(event, off) };
    case 'OrderLost':
      return { what: interventionText(event), why: 'Admin commands are not retried: issue it again later.' };
    case 'Recovered':
      return { what: interventionText(event), why: whyRecovered(event) };
    case 'Sent':
      return describeMessage(event.packet, off, lookup, lookup.purpose(seq));
    case 'Duplicated':
    case 'Delivered':
    case 'Lost':
    case 'Held':
    case 'Hastened':
      return describeDelivery(event, cause, lookup);
    case 'Queued':
      return {
        what: `${clientName(event.client)} also wants to ${wanted(queuedOperation(event, atUs, lookup))}.`,
        why: 'The client is still waiting for the results of earlier operations, so this one begins later.',
      };
    case 'Invoked':
      return {
        what: `${clientName(event.client)} wants to ${wanted(lookup.operation(event.op) ?? event.operation)}.`,
        why: event.operation.type === 'Read' ? readModeSummary(event.operation.mode, off) : null,
      };
    case 'Partitioned':
    case 'Healed':
    case 'LinkCut':
    case 'LinkMended':
    case 'Planned':
      return describeNetwork(event);
    case 'ServersAdded':
      return {
        what: interventionText(event),
        why: 'A new server has an empty disk, and is no member until a leader adds it (§6).',
      };
    case 'ClientsAdded':
      return {
        what: interventionText(event),
        why: null,
      };
    case 'SettingChanged':
      return { what: `A setting changed: ${event.setting}.`, why: null };
    case 'Steered':
      return { what: event.on ? 'The steps hold the election timers.' : 'All timers run again.', why: null };
    case 'ProtocolChosen':
    case 'ReminderSet':
    case 'ReminderFired':
    case 'TwoPhaseNoted':
      return twoPhaseEvent(event, atUs);
    default:
      return describeServerEvent(event, off, isSound(lookup), cause !== null);
  }
}

function describeTimer(
  event: Of<'TimerSet' | 'TimerMoved' | 'TimerStopped' | 'TimerFired'>,
  atUs: number,
): Explanation {
  const server = serverName(event.server);
  const isElection = event.timer === 'election';
  switch (event.type) {
    case 'TimerSet':
      return {
        what: `${server} set its ${event.timer} timer to ${duration(event.deadlineUs - atUs)}.`,
        why: isElection
          ? 'A voter that does not hear from a leader in this time tries to become the leader. The timeout is randomised, so servers rarely start elections at the same time (§5.2).'
          : 'A leader sends regular heartbeats, so that no other server starts an election (§5.2).',
      };
    case 'TimerMoved':
      return {
        what: `${server}’s ${event.timer} timer will expire in ${duration(Math.max(0, event.deadlineUs - atUs))}.`,
        why: 'A timer follows its server’s own clock, and that clock has changed.',
      };
    case 'TimerStopped':
      return isElection
        ? { what: `${server} stopped its election timer.`, why: 'A leader does not wait for another leader.' }
        : { what: `${server} stopped its heartbeat timer.`, why: 'Only a leader sends heartbeats.' };
    case 'TimerFired':
      return {
        what: `${server}’s heartbeat timer expired.`,
        why: 'The leader now sends heartbeats, so that no other server starts an election (§5.2).',
      };
    default:
      return undescribed(event);
  }
}

/** `voters S1 and S4; old voters S1, S2 and S3; learner S5` */
function members({ voters, outgoing, learners }: Configuration): string {
  const group = (noun: string, ids: readonly number[]) =>
    `${noun}${ids.length === 1 ? '' : 's'} ${list(ids.map(serverName))}`;
  return [
    group('voter', voters),
    ...(outgoing.length > 0 ? [group('old voter', outgoing)] : []),
    ...(learners.length > 0 ? [group('learner', learners)] : []),
  ].join('; ');
}

function describeStateMachine(event: Of<'Applied' | 'Restored'>): Explanation {
  const server = serverName(event.server);
  return event.type === 'Applied'
    ? {
        what: `${server} applied entry ${event.index} to its state machine.`,
        why: 'A server applies an entry after it has marked it as committed (§5.3).',
      }
    : {
        what: interventionText(event),
        why: 'The snapshot replaces all entries through this one. The log continues after them (§7).',
      };
}

/** Describes any note of a server that `describeEvent` does not describe itself. */
export function describeNote(
  server: string,
  note: Exclude<Note, { type: 'Became' | 'VoteGranted' | 'VoteCounted' }>,
  off: RulesOff,
): Explanation {
  switch (note.type) {
    case 'VoteRefused':
      return {
        what: `${server} refuses to vote for ${serverName(note.candidate)}.`,
        why: refusal(note.because, off, offText),
      };
    case 'PreVoteGranted':
      return {
        what: `${server} would vote for ${serverName(note.candidate)}.`,
        why: `${ifOn(
          off,
          ['pre-vote-stickiness', 'up-to-date-vote', 'term-before-index'],
          'It is not hearing from a leader, and the candidate’s log is at least as up to date as its own.',
        )} This is not yet a vote (thesis 9.6).`,
      };
    case 'LeaderKnown':
      return serverName(note.leader) === server
        ? { what: `${server} knows that it is the leader.`, why: null }
        : {
            what: `${server} follows ${serverName(note.leader)}.`,
            why: 'Only a leader sends entries and heartbeats (§5.2).',
          };
    case 'Truncated':
    case 'AppendRefused':
    case 'Progress':
      return describeReplication(server, note, off);
    case 'ConfigurationChanged':
      return {
        what: `${server} uses the configuration of entry ${note.index}: ${members(note.configuration)}.`,
        why:
          note.configuration.outgoing.length > 0
            ? ifOn(
                off,
                ['both-majorities'],
                'Until the change is complete, every decision needs a majority of the voters and a majority of the old voters (§6, thesis 4.3).',
              )
            : ifOn(
                off,
                ['effective-when-appended', 'roll-back-configuration', 'configuration-from-disk'],
                'In the paper, a server uses the latest configuration in its log, committed or not (§6, thesis 4.1).',
              ),
      };
    case 'ChangeRefused':
      return { what: inEnglish(orderNoteClause(server, note)), why: whyChangeRefused(note.because) };
    case 'TransferStarted':
    case 'TransferRefused':
    case 'TransferAborted':
      return describeTransfer(server, note, off);
    case 'QuorumLost':
      return {
        what: `${server} has had no replies from a majority for too long.`,
        why: 'Another server may already be the leader. So it steps down, and its clients can look for that leader (thesis 6.2).',
      };
    case 'Ignored':
      return {
        what: `${server} ignores a message from ${serverName(note.from)}.`,
        why: whyIgnored(note.because),
      };
    default:
      return undescribed(note);
  }
}

type NoteOf<T extends Note['type']> = Extract<Note, { type: T }>;

function describeReplication(
  server: string,
  note: NoteOf<'Truncated' | 'AppendRefused' | 'Progress'>,
  off: RulesOff,
): Explanation {
  switch (note.type) {
    case 'Truncated':
      return {
        what: `${server} removed ${entries(note.from, note.through)} from its log.`,
        why: ifOn(
          off,
          ['truncate-on-conflict'],
          'A follower removes entries that conflict with the leader’s log (§5.3).',
        ),
      };
    case 'AppendRefused':
      return {
        what: `${server} refuses AppendEntries from ${serverName(note.leader)}.`,
        why: refusal(note.because, off, offText),
      };
    case 'Progress':
      return {
        what: `${server} notes that ${serverName(note.follower)}’s log matches its own through entry ${note.matchIndex}.`,
        why: `The next entry to send is ${note.nextIndex} (matchIndex and nextIndex, §5.3).`,
      };
  }
}

function describeTransfer(
  server: string,
  note: NoteOf<'TransferStarted' | 'TransferRefused' | 'TransferAborted'>,
  off: RulesOff,
): Explanation {
  const what = inEnglish(orderNoteClause(server, note));
  switch (note.type) {
    case 'TransferStarted':
      return {
        what,
        why: ifOn(
          off,
          ['transfer-refuses-proposals'],
          'A leader accepts no commands during the transfer, so that the other server can catch up with its log (thesis 3.10).',
        ),
      };
    case 'TransferRefused':
      return {
        what,
        why:
          note.because === 'notLeader'
            ? 'It is not the leader.'
            : 'Only another voter can become the leader (thesis 3.10).',
      };
    case 'TransferAborted':
      return {
        what,
        why: `It did not hear of a successor within the minimum election timeout. ${ifOn(
          off,
          ['transfer-refuses-proposals'],
          'The leader accepts commands again (thesis 3.10).',
        )}`,
      };
  }
}

function whyIgnored(because: IgnoredBecause): string {
  switch (because) {
    case 'staleTerm':
      return 'The message belongs to an earlier term (§5.1).';
    case 'notWaiting':
      return 'The server is no longer waiting for this reply.';
    case 'nothingNew':
      return 'The message says nothing new: it is a duplicate, a later one overtook it, or it answers an old request.';
    case 'impossible':
      return 'Such a message cannot occur while every server follows the rules.';
    case 'stranger':
      return 'The sender is not a member of the cluster.';
    default:
      return undescribed(because);
  }
}

/** Describes what happened to a message after it was sent. */
function describeDelivery(event: Delivery, cause: number | null, lookup: EventLookup): Explanation {
  const what = inEnglish(deliveryClause(event, cause, lookup));
  if (event.type === 'Held')
    return { what, why: 'The message waits on the link until it is delivered or dropped.' };
  const packet = packetOf(cause, lookup);
  return {
    what,
    why: event.type === 'Lost' ? whyLost(event.because, packet ? messageNoun(packet).to : '') : null,
  };
}

export function whyLost(because: Of<'Lost'>['because'], to: string): string {
  switch (because) {
    case 'loss':
      return t('The network loses some messages at random.');
    case 'cut':
      return t('A partition or a cut link blocked it.');
    case 'receiverDown':
      return t('# was down.', to || 'Its receiver');
    case 'linkFull':
      return t('The link was full: too many messages were already on it.');
    case 'dropped':
      return t('A command dropped it.');
    case 'suppressed':
      return t('It is not part of the current step.');
    default:
      return undescribed(because);
  }
}

function describeNetwork(
  event: Of<'Partitioned' | 'Healed' | 'LinkCut' | 'LinkMended' | 'Planned'>,
): Explanation {
  switch (event.type) {
    case 'Partitioned':
      return {
        what: interventionText(event),
        why: 'No message gets from one group to another. At most one group can contain a majority.',
      };
    case 'Healed':
      return {
        what: interventionText(event),
        why: 'The partition is healed and all cut links are restored.',
      };
    case 'LinkCut':
      return {
        what: `The link from ${event.from} to ${event.to} is cut.`,
        why: 'Messages in this direction are lost. The other direction is not affected.',
      };
    case 'LinkMended':
      return { what: `The link from ${event.from} to ${event.to} works again.`, why: null };
    case 'Planned':
      return describePlan(event);
    default:
      return undescribed(event);
  }
}

/** Describes a command that applies to the next message of a kind. */
function describePlan({ handling, kind, from, to }: Of<'Planned'>): Explanation {
  const action: Record<typeof handling, string> = {
    drop: 'dropped',
    hold: 'held',
    deliver: 'delivered at once',
    duplicate: 'duplicated',
  };
  return {
    what: `The next ${kind ?? 'message'} from ${from} to ${to} will be ${action[handling]}.`,
    why: null,
  };
}
