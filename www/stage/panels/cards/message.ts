// The card of a message: its fields, and what its receiver checks. The card of a refusal begins with the request that was refused.

import { html, nothing, type TemplateResult } from 'lit-html';
import { sendingOf } from '../../../base/engine/causes.ts';
import { t } from '../../../base/translations/t.ts';
import type {
  LogCell,
  Message,
  MessageInspection,
  Packet,
  Reply,
  TraceEvent,
} from '../../../generated/engine.ts';
import { partiesOf, whyUnhandled } from '../../../run/explain/conclusions.ts';
import { duration, time } from '../../../run/explain/format.ts';
import { describeMessage } from '../../../run/explain/messages.ts';
import { plainCommand } from '../../../run/explain/operation.ts';
import { rulesOffAt } from '../../../run/explain/rule-history.ts';
import { transactionName } from '../../../run/explain/two-phase-messages.ts';
import { whyRefused } from '../../../run/explain/why-not.ts';
import type { InspectedMessage } from '../../state/inspection.ts';
import { showsEvents } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { answer, type Fact, facts } from '../facts.ts';
import { messageItems } from '../network-actions.ts';
import { type CardContent, checkList, folded, tiles, timeLink } from './parts.ts';

function refusalTitle(refuser: string, kind: string): string {
  if (kind === 'RequestVote') return t('Why # refused its vote', refuser);
  if (kind === 'PreVote') return t('Why # refused its pre-vote', refuser);
  return t('Why # refused #', refuser, kind);
}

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
    const body = html`${conclusion}<h3>${t('It answers this # from #:', kind, to)}</h3>
      ${tiles(packetFacts(refused.packet, refused.entries))}
      ${checkList(refused.checks, partiesOf(refused), refused.replayUs, props)}
      ${folded(t('The reply, and what # does with it', to), html`${own}${details}`)}`;
    return { title: refusalTitle(from, kind), body, actions };
  }
  const body = html`${message.checks.length > 0 ? conclusion : nothing}${own}
    ${message.checks.length > 0 ? folded(t('Purpose and timing'), details) : details}
    ${request ? folded(t('The # that it answers', kindOf(request.packet)), fieldsAndChecks(request, props)) : nothing}`;
  return { title: t('# from # to #|card', kindOf(message.packet), from, to), body, actions };
}

function kindOf(packet: Packet): string {
  if (packet.type === 'Forwarded') return kindOf(packet.packet);
  return 'message' in packet ? packet.message.body.type : t(packet.type);
}

function fieldsAndChecks(message: MessageInspection, props: PageProps): TemplateResult {
  const { viewModel } = props;
  const { packet, entries, checks, atUs, replayUs } = message;
  const parties = partiesOf(message);
  const unhandled = whyUnhandled(message);
  const leftUs = (atUs ?? 0) - viewModel.frame.atUs;
  const heading =
    leftUs > 0
      ? t('In #, # will check:', duration(leftUs), parties.to)
      : t('At #, # checked:', time(atUs ?? 0), parties.to);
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
  const original = sendingOf(seq, trace);
  if (!sent || !original) return nothing;
  const hasEvents = showsEvents(state);
  const moment = (event: TraceEvent) =>
    hasEvents
      ? html`<button type="button" class="link" title=${t('Go to this event')} @click=${() => dispatch({ type: 'eventSelected', seq: event.seq })}>${time(event.atUs)}</button>`
      : timeLink(event.atUs, dispatch);
  const end = trace.fateOf(id, seq);
  let fate: Fact = [t('due'), time(dueUs)];
  if (heldUs !== null) fate = [t('held'), t('since #', time(heldUs))];
  else if (end && end.atUs <= frame.atUs)
    fate = [end.event.type === 'Lost' ? t('lost') : t('arrived'), moment(end)];
  const { what, why } = describeMessage(
    original.event.packet,
    rulesOffAt(original, trace),
    trace,
    trace.purpose(original.seq),
  );
  return html`<p>${what} <span class="soft">${why}</span></p>
    ${sent.event.type === 'Duplicated' ? html`<p>${t('The network duplicated this message. This is the copy.')}</p>` : nothing}
    ${facts([[t('sent'), moment(sent)], fate])}
    ${answer(t('Why was this refused?'), whyRefused(original, trace), hasEvents ? dispatch : undefined)}`;
}

/** The fields of a message, with the names from the paper. */
function packetFacts(packet: Packet, entries: readonly LogCell[]): Fact[] {
  switch (packet.type) {
    case 'Raft':
      return raftMessageFacts(packet.message, entries);
    case 'Request':
      return [[t('command'), plainCommand(packet.command)]];
    case 'Query':
      return [
        [t('key'), packet.key],
        [t('mode'), packet.mode],
      ];
    case 'TwoPhase':
      return [[t('transaction'), transactionName(packet.message.transaction)]];
    case 'Response':
      return [[t('reply'), reply(packet.reply)]];
    case 'Forwarded':
      return packetFacts(packet.packet, entries);
  }
}

function reply(r: Reply): string {
  switch (r.type) {
    case 'Done':
      return r.value === null ? t('done') : t('done: #', r.value);
    case 'NotLeader':
      return r.leader === null ? t('not leader') : t('not leader; # is', `S${r.leader}`);
    case 'Accepted':
      return t('the leader has it');
    case 'Aborted':
      return t('aborted');
    case 'NotCoordinator':
      return t('not coordinator; S# is', r.coordinator);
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
        [t('heartbeat no.'), body.round],
      ];
    case 'AppendEntriesReply':
      if (!body.success && body.index === 0) return [...head, ['success', 'false']]; // a refusal of an old term names no entry
      return [
        ...head,
        ['success', String(body.success)],
        [body.success ? 'matchIndex' : t('refused at'), body.index],
      ];
    case 'PreVoteReply':
      return [...head, ['voteGranted', String(body.granted)], [t('asked in term'), body.askedIn]];
    case 'InstallSnapshot':
      return [
        ...head,
        ['lastIncludedIndex', body.snapshot.lastIndex],
        ['lastIncludedTerm', body.snapshot.lastTerm],
      ];
    case 'InstallSnapshotReply':
      return [...head, ['matchIndex', body.index === 0 ? t('refused') : body.index]];
    case 'ReadIndex':
      return [...head, [t('read|number'), body.id]];
    case 'ReadIndexReply':
      return [...head, [t('read|number'), body.id], ['readIndex', body.index ?? t('refused')]];
    default:
      return [...head, ...Object.entries(body).filter(([name]) => name !== 'type')];
  }
}

/** The engine describes only the first entries of a long message. */
function entryList(first: readonly LogCell[], count: number): string {
  if (count === 0) return t('none (heartbeat)');
  const shown = first.map(({ kind, text }) => (kind === 'noop' ? t('no-op') : text));
  return count > shown.length ? t('# and # more', shown.join(', '), count - shown.length) : shown.join(', ');
}
