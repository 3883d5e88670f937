// Describes a trace event in one or two sentences: what happened, and why. This file covers commits and client operations, elections.ts
// covers elections, and event-details.ts all other events. The compiler checks that every type of event is described.

import { type EventLookup, packetOf } from '../../base/engine/causes.ts';
import { withLabels } from '../../base/translations/t.ts';
import type { Event, TraceEvent } from '../../generated/engine.ts';
import { describeElectionTimeout, describeRole, describeVote } from './elections.ts';
import { describeDetail, describeNote } from './event-details.ts';
import { type Explanation, undescribed } from './explanation.ts';
import { clientName, count, serverName } from './format.ts';
import { LEADER_ALONE } from './messages.ts';
import { operation, wanted } from './operation.ts';
import { rulesOffAt } from './rule-history.ts';
import { ifOn } from './rule-sentences.ts';
import type { RuleName, RulesOff } from './rules-off.ts';
import { shownCaption } from './say-lines.ts';
import { twoPhaseReason } from './two-phase.ts';

type Of<T extends Event['type']> = Extract<Event, { type: T }>;

/** Describes an event. `lookup` finds earlier events, because some events only name a message or an operation by its number. */
export function describeEvent(event: TraceEvent, lookup: EventLookup): Explanation {
  // Most events have no translation, so the few that share their words with a card stay English too.
  const explanation = withLabels(undefined, () => describe(event, lookup));
  const why = twoPhaseReason(event.event, lookup);
  return why === undefined ? explanation : { what: explanation.what, why };
}

/** Whether no server begins the run with data on its disk. The events about such disks come directly after the start. */
const hasEmptyDisks = ({ seq }: TraceEvent, lookup: EventLookup): boolean =>
  lookup.event(seq + 1)?.event.type !== 'BeganWith';

function describe(traceEvent: TraceEvent, lookup: EventLookup): Explanation {
  const { event, cause } = traceEvent;
  const off = rulesOffAt(traceEvent, lookup);
  switch (event.type) {
    case 'Began':
      return {
        what: `The cluster starts: ${count(event.servers, 'server')}${hasEmptyDisks(traceEvent, lookup) ? ' with empty disks' : ''} and ${count(event.clients, 'client')}.`,
        why: 'Every server starts as a follower and waits to hear from a leader (§5.2).',
      };
    case 'TimerFired':
      if (event.timer === 'election') return describeElectionTimeout(traceEvent, event.server, lookup);
      break;
    case 'Committed':
      return describeCommit(event, cause, off, lookup);
    case 'Noted':
      switch (event.note.type) {
        case 'Became':
          return describeRole(traceEvent, event.server, event.note, off, lookup);
        case 'VoteGranted':
        case 'VoteCounted':
          return describeVote(traceEvent, event.server, event.note, off, lookup);
        default:
          return describeNote(serverName(event.server), event.note, off);
      }
    case 'Invoked':
      if (event.operation.type === 'Read') break;
      return {
        what: `${clientName(event.client)} wants to ${wanted(lookup.operation(event.op) ?? event.operation)}.`,
        why: 'Only a leader accepts commands, so the client must find it (§8).',
      };
    case 'Returned':
      return describeResult(event, cause, lookup);
    case 'Said':
      return {
        what:
          shownCaption(lookup.scenario(), { atUs: traceEvent.atUs, said: event.text }).text ||
          'The previous caption no longer describes the run.',
        why: null,
      };
    case 'Ended':
      return { what: 'The scenario has ended.', why: null };
  }
  return describeDetail(event, traceEvent, off, lookup);
}

function describeCommit(
  event: Of<'Committed'>,
  cause: number | null,
  off: RulesOff,
  lookup: EventLookup,
): Explanation {
  const packet = packetOf(cause, lookup);
  const kind = packet?.type === 'Raft' ? packet.message.body.type : null;
  return {
    what: `${serverName(event.server)} marks all entries through entry ${event.through} as committed.`,
    why:
      kind === 'AppendEntries'
        ? ifOn(
            off,
            ['commit-what-was-sent', 'commit-after-check'],
            'The leader sends its commit index in AppendEntries (§5.3).',
          )
        : kind === 'InstallSnapshot'
          ? 'A snapshot covers only committed entries (§7).'
          : ifOn(
              off,
              COMMIT_RULES,
              'A leader commits an entry of its own term, and all entries before it, once a majority has stored it (§5.3, §5.4.2).',
            ),
  };
}

/** The rules behind the sentence that a leader commits what a majority has stored. */
const COMMIT_RULES: readonly RuleName[] = [
  'commit-majority',
  'own-term-commit',
  'synced-own-copy',
  'synced-ack',
  'synced-as-stands',
  'ack-what-was-sent',
  'stale-ack',
  'both-majorities',
  'removed-does-not-count',
];

function describeResult(
  { client, op, outcome }: Of<'Returned'>,
  cause: number | null,
  lookup: EventLookup,
): Explanation {
  const requested = lookup.operation(op);
  const name = `${clientName(client)}’s ${requested ? operation(requested) : `operation ${op}`}`;
  switch (outcome.type) {
    case 'Ok':
      if (requested?.type === 'Get' || requested?.type === 'Read')
        return { what: `${name} returned ${outcome.value ?? 'nothing: no such key'}.`, why: null };
      if (requested?.type === 'LeaderWrite') return { what: `${name} is done.`, why: LEADER_ALONE };
      return {
        what: `${name} is done.`,
        why: 'The server that replied had marked its entry as committed and applied it (§5.3).',
      };
    case 'Failed':
      return {
        what: `${name} failed.`,
        why: 'Every server that the client asked refused it, so it never takes effect.',
      };
    case 'Unknown':
      return {
        what: `${name} ended without a reply.`,
        why: `${cause === null ? '' : 'The client timed out. '}The operation may have taken effect, or may still do so.`,
      };
    default:
      return undescribed(outcome);
  }
}
