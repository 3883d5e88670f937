// The inspector. It shows details of the selected server, client, message, log entry or link, and buttons that change it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { type Selection, termClass } from '../diagrams/types.ts';
import { sendingOf } from '../engine/causes.ts';
import { describeEvent } from '../explain/events.ts';
import { duration, time } from '../explain/format.ts';
import { plainCommand } from '../explain/message-names.ts';
import { isRead } from '../explain/operation.ts';
import { transactionName } from '../explain/two-phase-names.ts';
import { whyNotDone, whyRefused } from '../explain/why-not.ts';
import type {
  ClientFrame,
  Entry,
  Frame,
  Handling,
  Message,
  OpFrame,
  Packet,
  Reply,
  TraceEvent,
} from '../generated/engine.ts';
import type { Dispatch } from '../state/actions.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { commandButton } from './controls/panel.ts';
import { answer, type Fact, facts, notAvailable } from './facts.ts';
import { icons } from './icons.ts';
import { aboutEntry } from './inspector-entry.ts';
import { aboutServer } from './inspector-server.ts';
import { clientItems, itemButtons, linkItems, messageItems } from './selection-actions.ts';

export function inspector(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const { selection } = state.scene;
  if (selection === null || selection.type === 'event') return html``;
  return html`<div class="panel scroll" id="inspector" tabindex="0" role="region" aria-label="Inspector">
    <div class="titled">
      <h2 class="inspect-title">${title(selection)}</h2>
      <button type="button" class="tool small" aria-label="Close the inspector" title="Close (Esc)" @click=${() => dispatch({ type: 'selectionCleared' })}>${icons.close}</button>
    </div>
    ${body(viewModel, selection, dispatch)}
  </div>`;
}

function title(selection: Exclude<Selection, { type: 'event' }>): string {
  switch (selection.type) {
    case 'server':
      return `Server ${selection.id}`;
    case 'client':
      return `Client ${selection.id}`;
    case 'message':
      return 'Message';
    case 'entry':
      return `Entry ${selection.index} of ${selection.server}`;
    case 'link':
      return `Link ${selection.from} – ${selection.to}`;
  }
}

function body(
  viewModel: ViewModel,
  selection: Exclude<Selection, { type: 'event' }>,
  dispatch: Dispatch,
): TemplateResult {
  const { frame } = viewModel;
  switch (selection.type) {
    case 'server': {
      const server = frame.servers.find(({ id }) => id === selection.id);
      return server ? aboutServer(server, frame, dispatch) : notAvailable;
    }
    case 'client': {
      const client = frame.clients.find(({ id }) => id === selection.id);
      return client ? aboutClient(client, viewModel, dispatch) : notAvailable;
    }
    case 'message':
      return aboutMessage(viewModel, selection, dispatch);
    case 'entry':
      return aboutEntry(viewModel, selection.server, selection.index, dispatch);
    case 'link':
      return aboutLink(frame, selection.from, selection.to, dispatch);
  }
}

function aboutClient(
  { id, current, waiting, last }: ClientFrame,
  { frame, trace }: ViewModel,
  dispatch: Dispatch,
): TemplateResult {
  const open = current ?? last;
  const why = open && whyNotDone(open, frame.seq, trace, frame.protocol);
  return html`
    <div class="row wrap">${itemButtons(clientItems(id, frame), dispatch)}<button type="button" class="button" @click=${() => dispatch({ type: 'groupChosen', group: 'clients' })}>More…</button></div>
    ${facts([
      [
        'waiting for',
        current
          ? html`<span class="mono">${current.text}</span> since ${time(current.invokedUs)}`
          : 'nothing',
      ],
      ...(waiting > 0 ? [['queued', waiting] as const] : []),
      ['last', last ? operation(last) : 'nothing yet'],
    ])}
    ${answer(current ? 'Why is it not done?' : 'Why was it not done?', why, dispatch)}`;
}

function operation({ operation: asked, text, outcome, value }: OpFrame): TemplateResult {
  const result = outcome === 'ok' && isRead(asked) ? ` → ${value ?? 'no such key'}` : '';
  return html`<span class="mono">${text}${result}</span> (${outcome})`;
}

function aboutMessage(
  { frame, trace }: ViewModel,
  { id, seq }: { id: number; seq: number },
  dispatch: Dispatch,
): TemplateResult {
  const sent = trace.event(seq);
  if (sent === null || (sent.event.type !== 'Sent' && sent.event.type !== 'Duplicated')) return notAvailable;
  if (sent.event.message !== id) return notAvailable; // the message belongs to another branch
  const original = sendingOf(seq, trace);
  const { what, why } = describeEvent(sent, trace);
  const moment = (event: TraceEvent) => html`<button type="button" class="link" title="Go to this event"
    @click=${() => dispatch({ type: 'eventSelected', seq: event.seq })}>${time(event.atUs)}</button>`;
  const end = trace.fateOf(id, seq);
  const left = sent.event.arrivesUs - frame.atUs;
  const flying = frame.messages.find((message) => message.id === id);
  const heldUs = flying?.heldUs ?? null;
  const fate: Fact =
    heldUs !== null
      ? ['held', `since ${time(heldUs)}`]
      : end === null || frame.atUs < end.atUs
        ? [
            'arrives',
            frame.atUs < sent.atUs ? time(sent.event.arrivesUs) : `in ${duration(Math.max(0, left))}`,
          ]
        : [end.event.type === 'Lost' ? 'lost' : 'arrived', moment(end)];
  const lost = end?.event.type === 'Lost' && frame.atUs >= end.atUs ? describeEvent(end, trace).why : null;
  return html`
    <p>${what} ${why ? html`<span class="why">${why}</span>` : nothing}</p>
    ${flying ? html`<div class="row wrap">${itemButtons(messageItems(flying), dispatch)}</div>` : nothing}
    ${facts([
      ['sent', moment(sent)],
      fate,
      ...(lost ? [['because', lost] as const] : []),
      ...(original ? packetFacts(original.event.packet) : []),
    ])}
    ${answer('Why was this refused?', original && whyRefused(original, trace), dispatch)}`;
}

/** The fields of a message, with the names from the paper. */
function packetFacts(packet: Packet): Fact[] {
  switch (packet.type) {
    case 'Raft':
      return raftMessageFacts(packet.message);
    case 'Request':
      return [['command', plainCommand(packet.command)]];
    case 'Query':
      return [
        ['key', packet.key],
        ['mode', packet.mode],
      ];
    case 'TwoPhase':
      return [
        ['kind', packet.message.body.type],
        ['transaction', transactionName(packet.message.transaction)],
      ];
    case 'Response':
      return [['reply', reply(packet.reply)]];
    case 'Forwarded':
      return packetFacts(packet.packet);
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

function raftMessageFacts({ term: t, body }: Message): Fact[] {
  const head: Fact[] = [
    ['kind', body.type],
    ['term', html`<span class="chip ${termClass(t)}">${t}</span>`],
  ];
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
        [
          'entries',
          body.entries.length === 0
            ? 'none (heartbeat)'
            : html`<span class="mono">${body.entries.map(entryText).join(', ')}</span>`,
        ],
        ['leaderCommit', body.leaderCommit],
        ['round', body.round],
      ];
    case 'AppendEntriesReply':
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

const entryText = ({ payload }: Entry): string =>
  payload.type === 'noop'
    ? 'no-op'
    : payload.type === 'command'
      ? plainCommand(payload.text)
      : `voters ${payload.text.voters.map((id) => `S${id}`).join(' ')}`;

function aboutLink(frame: Frame, from: string, to: string, dispatch: Dispatch): TemplateResult {
  const isCut = (a: string, b: string) => frame.cuts.some((cut) => cut.from === a && cut.to === b);
  const split = frame.groups?.some((group) => group.includes(from) !== group.includes(to)) ?? false;
  return html`
    ${facts([
      [`${from} → ${to}`, isCut(from, to) ? 'cut' : 'open'],
      [`${to} → ${from}`, isCut(to, from) ? 'cut' : 'open'],
    ])}
    ${split ? html`<p class="soft">A partition separates these two servers.</p>` : nothing}
    <div class="row wrap">${itemButtons(linkItems(from, to, frame), dispatch)}</div>
    ${nextMessageButtons(from, to, dispatch)}${nextMessageButtons(to, from, dispatch)}`;
}

/** Buttons that change the fate of the next message on a link. */
function nextMessageButtons(from: string, to: string, dispatch: Dispatch): TemplateResult {
  const can = (words: string, handling: Handling) =>
    commandButton(words, [{ type: 'plan', handling, kind: null, from, to }], dispatch, {
      kind: 'small',
      label: `${words} the next message from ${from} to ${to}`,
    });
  return html`<div class="row wrap"><span class="soft">Next ${from} → ${to}</span>${can('Drop', 'drop')}${can('Hold', 'hold')}${can('Deliver now', 'deliver')}${can('Duplicate', 'duplicate')}</div>`;
}
