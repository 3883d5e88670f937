// The card of a message: its fields, and what its receiver checks. The card of a refusal begins with the request that was refused.

import { html, nothing, type TemplateResult } from 'lit-html';
import { sendingOf } from '../../engine/causes.ts';
import { partiesOf, whyUnhandled } from '../../explain/conclusions.ts';
import { describeEvent } from '../../explain/events.ts';
import { duration, time } from '../../explain/format.ts';
import { plainCommand } from '../../explain/operation.ts';
import { transactionName } from '../../explain/two-phase-messages.ts';
import { whyRefused } from '../../explain/why-not.ts';
import type {
  LogCell,
  Message,
  MessageInspection,
  Packet,
  Reply,
  TraceEvent,
} from '../../generated/engine.ts';
import type { InspectedMessage } from '../../state/inspection.ts';
import { showsEvents } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { answer, type Fact, facts } from '../facts.ts';
import { messageItems } from '../network-actions.ts';
import { type CardContent, checkList, folded, tiles, timeLink } from './parts.ts';

const REFUSED: Readonly<Record<string, string>> = { RequestVote: 'its vote', PreVote: 'its pre-vote' };

export function messageCard(
  { message, request, refused }: InspectedMessage,
  conclusion: TemplateResult,
  props: PageProps,
): CardContent {
  const { from, to } = partiesOf(message);
  const flying = props.viewModel.frame.messages.find(({ id }) => id === message.id);
  const actions = flying ? messageItems(flying) : [];
  const own = fieldsAndChecks(message, props);
  const details = journey(message, flying?.heldUs ?? null, props);
  if (refused) {
    const kind = kindOf(refused.packet);
    const body = html`${conclusion}<h3>It answers this ${kind} from ${to}:</h3>
      ${tiles(packetFacts(refused.packet, refused.entries))}
      ${checkList(refused.checks, partiesOf(refused), refused.replayUs, props)}
      ${folded(`The reply, and what ${to} does with it`, html`${own}${details}`)}`;
    return { title: `Why ${from} refused ${REFUSED[kind] ?? kind}`, body, actions };
  }
  const body = html`${message.checks.length > 0 ? conclusion : nothing}${own}
    ${message.checks.length > 0 ? folded('Purpose and timing', details) : details}
    ${request ? folded(`The ${kindOf(request.packet)} that it answers`, fieldsAndChecks(request, props)) : nothing}`;
  return { title: `${kindOf(message.packet)} from ${from} to ${to}`, body, actions };
}

function kindOf(packet: Packet): string {
  if (packet.type === 'Forwarded') return kindOf(packet.packet);
  return 'message' in packet ? packet.message.body.type : packet.type;
}

function fieldsAndChecks(message: MessageInspection, props: PageProps): TemplateResult {
  const { viewModel } = props;
  const { packet, entries, checks, atUs, replayUs } = message;
  const parties = partiesOf(message);
  const unhandled = whyUnhandled(message, viewModel.trace);
  const leftUs = (atUs ?? 0) - viewModel.frame.atUs;
  const heading =
    leftUs > 0
      ? `In ${duration(leftUs)}, ${parties.to} will check:`
      : `At ${time(atUs ?? 0)}, ${parties.to} checked:`;
  return html`${tiles(packetFacts(packet, entries))}
    ${unhandled ? html`<p class="notice">${unhandled}</p>` : nothing}
    ${checks.length > 0 ? html`<h3>${heading}</h3>` : nothing}
    ${checkList(checks, parties, replayUs, props)}`;
}

/** What a message is for, when it was sent, and when it arrives. */
function journey(
  { id, seq, dueUs }: MessageInspection,
  heldUs: number | null,
  { viewModel: { frame, trace }, state, dispatch }: PageProps,
): TemplateResult | typeof nothing {
  const sent = trace.event(seq);
  if (sent === null) return nothing;
  const hasEvents = showsEvents(state);
  const moment = (event: TraceEvent) =>
    hasEvents
      ? html`<button type="button" class="link" title="Go to this event" @click=${() => dispatch({ type: 'eventSelected', seq: event.seq })}>${time(event.atUs)}</button>`
      : timeLink(event.atUs, dispatch);
  const end = trace.fateOf(id, seq);
  let fate: Fact = ['due', time(dueUs)];
  if (heldUs !== null) fate = ['held', `since ${time(heldUs)}`];
  else if (end && end.atUs <= frame.atUs)
    fate = [end.event.type === 'Lost' ? 'lost' : 'arrived', moment(end)];
  const original = sendingOf(seq, trace);
  const { what, why } = describeEvent(sent, trace);
  return html`<p>${what} <span class="soft">${why}</span></p>
    ${facts([['sent', moment(sent)], fate])}
    ${answer('Why was this refused?', original && whyRefused(original, trace), hasEvents ? dispatch : undefined)}`;
}

/** The fields of a message, with the names from the paper. */
function packetFacts(packet: Packet, entries: readonly LogCell[]): Fact[] {
  switch (packet.type) {
    case 'Raft':
      return raftMessageFacts(packet.message, entries);
    case 'Request':
      return [['command', plainCommand(packet.command)]];
    case 'Query':
      return [
        ['key', packet.key],
        ['mode', packet.mode],
      ];
    case 'TwoPhase':
      return [['transaction', transactionName(packet.message.transaction)]];
    case 'Response':
      return [['reply', reply(packet.reply)]];
    case 'Forwarded':
      return packetFacts(packet.packet, entries);
  }
}

function reply(r: Reply): string {
  switch (r.type) {
    case 'Done':
      return `done${r.value === null ? '' : `: ${r.value}`}`;
    case 'NotLeader':
      return `not leader${r.leader === null ? '' : `; S${r.leader} is`}`;
    case 'Accepted':
      return 'the leader has it';
    case 'Aborted':
      return 'aborted';
    case 'NotCoordinator':
      return `not coordinator; S${r.coordinator} is`;
  }
}

function raftMessageFacts({ term, body }: Message, entries: readonly LogCell[]): Fact[] {
  const head: Fact[] = [['term', term]];
  switch (body.type) {
    case 'RequestVote':
      return [...head, ['lastLogIndex', body.lastLogIndex], ['lastLogTerm', body.lastLogTerm]];
    case 'RequestVoteReply':
      return [...head, ['voteGranted', String(body.granted)]];
    case 'AppendEntries':
      return [
        ...head,
        ['prevLogIndex', body.prevLogIndex],
        ['prevLogTerm', body.prevLogTerm],
        ['leaderCommit', body.leaderCommit],
        ['entries', entryList(entries, body.entries.length)],
        ['heartbeat no.', body.round],
      ];
    case 'AppendEntriesReply':
      if (!body.success && body.index === 0) return [...head, ['success', 'false']]; // a refusal of an old term names no entry
      return [
        ...head,
        ['success', String(body.success)],
        [body.success ? 'matchIndex' : 'refused at', body.index],
      ];
    case 'PreVoteReply':
      return [...head, ['voteGranted', String(body.granted)], ['asked in term', body.askedIn]];
    case 'InstallSnapshot':
      return [
        ...head,
        ['lastIncludedIndex', body.snapshot.lastIndex],
        ['lastIncludedTerm', body.snapshot.lastTerm],
      ];
    case 'InstallSnapshotReply':
      return [...head, ['matchIndex', body.index === 0 ? 'refused' : body.index]];
    case 'ReadIndex':
      return [...head, ['read', body.id]];
    case 'ReadIndexReply':
      return [...head, ['read', body.id], ['readIndex', body.index ?? 'refused']];
    default:
      return [...head, ...Object.entries(body).filter(([name]) => name !== 'type')];
  }
}

/** The engine describes only the first entries of a long message. */
function entryList(first: readonly LogCell[], count: number): string {
  if (count === 0) return 'none (heartbeat)';
  const shown = first.map(({ text }) => text);
  return `${shown.join(', ')}${count > shown.length ? ` and ${count - shown.length} more` : ''}`;
}
