// Describes two-phase commit: its messages and its events.

import type { EventLookup } from '../../base/engine/causes.ts';
import type {
  Event,
  TwoPhaseMessage,
  TwoPhaseNote,
  TwoPhaseReason,
  TwoPhaseRefusal,
} from '../../generated/engine.ts';
import { type Explanation, undescribed } from './explanation.ts';
import { duration, serverName } from './format.ts';
import { transactionName } from './two-phase-messages.ts';
import { changeText } from './two-phase-names.ts';

/** Describes a message at the moment when it is sent. */
export function describeTwoPhaseMessage({ from, to, transaction, body }: TwoPhaseMessage): Explanation {
  const [sender, receiver, name] = [serverName(from), serverName(to), transactionName(transaction)];
  switch (body.type) {
    case 'Prepare':
      return {
        what: `${sender} asks ${receiver} to vote on ${name}: ${changeText(body.change)}.`,
        why: 'This is the first phase. The coordinator commits a transaction only if every server votes for it.',
      };
    case 'Vote':
      return body.refused === null
        ? {
            what: `${sender} tells ${receiver} that it votes for ${name}.`,
            why: 'Its vote is on disk. From now on it must not decide alone: it waits for the decision.',
          }
        : {
            what: `${sender} tells ${receiver} that it votes against ${name}.`,
            why: whyVotedAgainst(body.refused),
          };
    case 'Decided':
      return body.decision === 'commit'
        ? {
            what: `${sender} tells ${receiver} to commit ${name}.`,
            why: 'This is the second phase. Every server voted for it, and the decision was on disk before the first server was told.',
          }
        : {
            what: `${sender} tells ${receiver} to abort ${name}.`,
            why: 'This message needs no acknowledgement: a server that misses it asks for the decision.',
          };
    case 'Acknowledged':
      return {
        what: `${sender} tells ${receiver} that it has committed ${name}.`,
        why: 'The decision is on its disk, so it never has to ask for it again.',
      };
    case 'Inquiry':
      return {
        what: `${sender} asks ${receiver} for the decision on ${name}.`,
        why: 'It voted for the transaction, so it must not decide alone. Another server may know the decision, or may not have voted yet.',
      };
    case 'Uncertain':
      return {
        what: `${sender} tells ${receiver} that it does not know the decision on ${name}.`,
        why: 'It also voted for the transaction, and has not received the decision.',
      };
    default:
      return undescribed(body);
  }
}

function whyVotedAgainst(because: TwoPhaseRefusal): string {
  switch (because.type) {
    case 'Locked':
      return `${transactionName(because.by)} has locked the key.`;
    case 'Over':
      return 'That server has already aborted the transaction.';
    default:
      return undescribed(because);
  }
}

function whyAborted(because: TwoPhaseReason): string {
  switch (because.type) {
    case 'VotedNo':
      return `${serverName(because.by)} voted against it, and one such vote is enough. ${whyVotedAgainst(because.because)}`;
    case 'TimeIsUp':
      return 'Some votes did not arrive in time.';
    case 'Presumed':
      return 'Its disk has no decision, so the transaction counts as aborted (presumed abort).';
    default:
      return undescribed(because);
  }
}

function describeNote(server: string, note: TwoPhaseNote): Explanation {
  const name = transactionName(note.transaction);
  switch (note.type) {
    case 'Began':
      return {
        what: `${server} starts transaction ${name}: ${changeText(note.change)}.`,
        why: 'Every server takes part and must vote for it.',
      };
    case 'VoteCounted':
      return {
        what: `${server} counts ${serverName(note.from) === server ? 'its own vote' : `the vote from ${serverName(note.from)}`} for ${name}.`,
        why: 'The coordinator needs the vote of every server. A majority is not enough.',
      };
    case 'GaveUp':
      return { what: `${server} decides to abort ${name}.`, why: whyAborted(note.because) };
    case 'AcknowledgementCounted':
      return serverName(note.from) === server
        ? {
            what: `${server}’s decision to commit ${name} is on disk.`,
            why: 'From this moment the transaction is committed, whatever fails later.',
          }
        : {
            what: `${server} knows that ${serverName(note.from)} has committed ${name}.`,
            why: 'The coordinator can forget the transaction when every server has committed it.',
          };
    case 'Blocked':
      return {
        what: `${server} is blocked: it voted for ${name} and has not received the decision.`,
        why: 'It cannot commit, because another server may have voted against it. It cannot abort, because others may have committed. The key stays locked until it learns the decision.',
      };
    case 'ReadWaits':
      return {
        what: `${server} delays a read of ${note.key}.`,
        why: `${name} has locked the key, and this server does not know the decision yet.`,
      };
    default:
      return undescribed(note);
  }
}

type TwoPhaseEvent = Extract<
  Event,
  { type: 'ProtocolChosen' | 'ReminderSet' | 'ReminderFired' | 'TwoPhaseNoted' }
>;

/** Describes an event that occurs only with two-phase commit. */
export function twoPhaseEvent(event: TwoPhaseEvent, atUs: number): Explanation {
  switch (event.type) {
    case 'ProtocolChosen':
      return {
        what: 'The servers run two-phase commit.',
        why: 'S1 is the coordinator. Every server takes part in every transaction, and one that votes against it is enough to abort it.',
      };
    case 'ReminderSet':
      return {
        what: `${serverName(event.server)} set a retry timer to ${duration(event.deadlineUs - atUs)}.`,
        why: 'Messages can be lost, so unanswered ones are sent again.',
      };
    case 'ReminderFired':
      return {
        what: `${serverName(event.server)}’s retry timer expired.`,
        why: 'It checks for missing replies and sends those messages again.',
      };
    case 'TwoPhaseNoted':
      return describeNote(serverName(event.server), event.note);
    default:
      return undescribed(event);
  }
}

/** The reason for an event that both protocols have, but for a different reason. `undefined` for other events and for servers that run Raft. */
export function twoPhaseReason(event: Event, lookup: EventLookup): string | null | undefined {
  if (lookup.event(1)?.event.type !== 'ProtocolChosen') return undefined;
  switch (event.type) {
    case 'Began':
      return null;
    case 'Restarted':
      return 'It reads its votes and the known decisions from its log. It asks other servers for the missing decisions.';
    case 'Written':
      return 'A record has no effect until it is synced.';
    case 'Synced':
      return 'These records are now durable, so the server can tell others about them.';
    case 'Applied':
      return 'The transaction is committed, and the decision is on disk.';
    case 'Invoked':
      return event.operation.type === 'Get'
        ? 'Any server answers from its own store, unless the key is locked.'
        : 'This is a transaction: S1 coordinates it, and every server must vote for it.';
    case 'Returned':
      if (event.outcome.type === 'Failed') return 'The transaction is aborted, so it never takes effect.';
      return event.outcome.type === 'Ok' ? null : undefined;
    default:
      return undefined;
  }
}
