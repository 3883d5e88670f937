// Decides what a sequence diagram shows: its lifelines, arrows and notes. The result depends neither on the playhead nor on the size.

import { finish, type Sliced, simulate } from '../../engine/sliced.ts';
import { serverName, serverNumber } from '../../explain/format.ts';
import { ONE_BY_ONE } from '../../generated/engine.ts';
import type { Name, Ui } from '../types.ts';
import { OperationMessages } from './follow.ts';
import { effectsOf } from './heartbeats.ts';
import { lossNotes } from './losses.ts';
import { catchUpOf, commitOf, noteOf, type SequenceNote } from './notes.ts';
import {
  arrivalOf,
  findInvocation,
  isClient,
  isHeartbeat,
  isReply,
  MAX_EVENTS,
  type SequenceSource,
  TraceExcerpt,
  type Transmission,
} from './trace.ts';

export interface SequenceRequest {
  /** One operation: a client's n-th, counted from 1, or the one that an event starts. `null` for everything in the range. */
  readonly follow: { readonly client: Name; readonly nth: number } | { readonly seq: number } | null;
  readonly range: Ui['window'];
  /** The layer `heartbeats`. */
  readonly hasHeartbeats?: boolean;
  /** The layer `disks`. */
  readonly hasDisks?: boolean;
}

export interface Lifeline {
  readonly id: Name;
  /** The term in which it leads when the diagram begins. The notes tell what changes. */
  readonly ledTerm: number | null;
  readonly isUp: boolean;
}

export interface SequenceArrow {
  readonly message: Transmission;
  /** Lifelines. In a large cluster, one of them may be {@link OTHERS}. */
  readonly from: Name;
  readonly to: Name;
  /** Whether a majority was complete without this message. */
  readonly isSurplus: boolean;
  /** Whether the diagram has a later message on the same link that arrives first. */
  isOvertaken: boolean;
  /** Whether it was sent before the operation began, like the old reply that confirms a read when a rule is off. */
  isEarlier: boolean;
  /** How often the same message was sent, with the same result. */
  count: number;
}

export interface Sequence {
  readonly lifelines: readonly Lifeline[];
  /** In the order of sending. */
  readonly arrows: readonly SequenceArrow[];
  readonly notes: readonly SequenceNote[];
  /** Whether it follows one operation. Then times count from `fromUs`. */
  readonly isOperation: boolean;
  /** Whether simulating further would add nothing. */
  readonly isComplete: boolean;
  readonly fromUs: number;
  /** Earlier than the end of the range if the diagram is full by then. */
  readonly toUs: number;
}

/** The lifeline that stands for most servers of a large cluster. */
export const OTHERS = 'others';
/** In a large cluster, this many servers have a lifeline of their own. */
const NAMED_SERVERS = 4;
/** This many arrows and notes fill about two screens. */
export const MAX_ROWS = 70;
/** Usually enough to fill a diagram. The events of a clip are read in portions that start at this size and double. */
const FIRST_EVENTS = 8192;

type Content = Pick<OperationMessages, 'all' | 'decisive' | 'surplus' | 'notes'>;

/** The stage computes its diagram while it renders. The work grows with the square of a client's retries, so it reads fewer events. */
const UNSLICED_EVENTS = 2 * FIRST_EVENTS;

export const sequenceOf = (source: SequenceSource, request: SequenceRequest): Sequence =>
  finish(sequenceInSlices(source, request, UNSLICED_EVENTS));

/** Simulates and reads little more of the run than the diagram shows. */
export function* sequenceInSlices(
  source: SequenceSource,
  request: SequenceRequest,
  maxEvents = MAX_EVENTS,
): Sliced<Sequence> {
  const { follow, range } = request;
  if (follow === null) return yield* clipSequence(source, request, maxEvents);
  const seq =
    'seq' in follow ? follow.seq : yield* findInvocation(source, follow.client, follow.nth, range.toUs);
  const invoked = seq === null || seq >= source.eventCount() ? undefined : source.events(seq, 1)[0];
  if (invoked?.event.type !== 'Invoked') {
    const content =
      'seq' in follow ? ({ kind: 'no-messages' } as const) : ({ kind: 'no-operation', ...follow } as const);
    const notes = [{ ...content, on: null, seq: 0, atUs: 0 }];
    return { lifelines: [], arrows: [], notes, isOperation: true, isComplete: false, ...range };
  }
  const trace = yield* new TraceExcerpt(source, invoked.seq, range.toUs, invoked.event.op).read(maxEvents);
  const content = yield* new OperationMessages(trace, request.hasDisks).follow(invoked.event.op);
  let isComplete = trace.isCutShort;
  for (const traced of trace.events) {
    if (traced.event.type === 'Returned') {
      if (traced.event.op !== invoked.event.op) continue;
      isComplete = true;
    }
    const note = noteOf(trace, traced);
    // Of an election, only the result concerns the operation.
    if (note && note.kind !== 'starts-election') content.notes.push(note);
  }
  const toUs = trace.events.at(-1)?.atUs ?? invoked.atUs;
  return {
    ...assemble(trace, withLayers(trace, content, request), true),
    isComplete,
    fromUs: invoked.atUs,
    toUs,
  };
}

function* clipSequence(
  source: SequenceSource,
  request: SequenceRequest,
  maxEvents: number,
): Sliced<Sequence> {
  const { range } = request;
  yield* simulate(source, range.fromUs);
  const trace = TraceExcerpt.between(source, range);
  for (let count = FIRST_EVENTS; ; count *= 2) {
    yield* trace.read(Math.min(count, maxEvents));
    const sequence = {
      ...assemble(trace, withLayers(trace, yield* clipContent(trace, request), request), false),
      ...range,
    };
    if (!trace.isCutShort) return sequence;
    if (count >= maxEvents || isSettled(sequence, trace))
      return { ...sequence, toUs: trace.events.at(-1)?.atUs ?? range.toUs };
  }
}

/** Whether the diagram is full, and the excerpt goes far enough beyond its last row to tell what became of each message. */
function isSettled({ arrows, notes }: Sequence, { events }: TraceExcerpt): boolean {
  const fullUs = notes.find(({ kind }) => kind === 'omitted')?.atUs ?? Infinity;
  const middleUs = events[Math.floor(events.length / 2)]?.atUs ?? 0;
  return fullUs < middleUs && arrows.every(({ message }) => message.end !== null);
}

/** Everything but idle heartbeats. A heartbeat is not idle if it confirms a read, has an effect, or the network interferes with it. */
function* clipContent(trace: TraceExcerpt, { hasDisks }: SequenceRequest): Sliced<Content> {
  const [decisive, surplus] = [new Set<Transmission>(), new Set<Transmission>()];
  const all = new Set(trace.messages.filter((one) => !isHeartbeat(one) || one.isHeld || isLostOnTheWay(one)));
  for (const message of trace.messages) if ((message.request ?? message).isProbe) all.add(message);
  const notes = new Map<number, SequenceNote>();
  let operations = 0;
  for (const traced of trace.events) {
    // Each of them takes a row, so the diagram has ended by then.
    if (notes.size + operations > 2 * MAX_ROWS) break;
    const { event } = traced;
    // Only these search the excerpt.
    if (event.type === 'Invoked' || event.type === 'Committed') yield trace.progressAt(traced);
    if (event.type === 'Invoked') {
      operations += 1;
      const operation = yield* new OperationMessages(trace, hasDisks).follow(event.op);
      for (const message of operation.all) all.add(message);
      for (const message of operation.decisive) decisive.add(message);
      for (const note of operation.notes) notes.set(note.seq, note);
    }
    // Such as a vote that arrives after the election is won.
    const isLate =
      event.type === 'Noted' && event.note.type === 'Ignored' && event.note.because === 'notWaiting';
    const late = isLate ? trace.triggerOf(traced) : null;
    if (late) surplus.add(late);
    const commit = event.type === 'Committed' ? commitOf(trace, traced, event.through) : null;
    const note = commit?.note ?? noteOf(trace, traced) ?? catchUpOf(trace, traced);
    if (note) notes.set(note.seq, note);
    const hasEffect = note !== null || (event.type === 'Noted' && event.note.type === 'LeaderKnown');
    const trigger = hasEffect ? trace.triggerOf(traced) : null;
    for (const message of commit?.replies ?? (trigger ? [trigger] : [])) {
      all.add(message);
      decisive.add(message);
    }
  }
  for (const { request, sent } of all) {
    const cause = request ?? trace.triggerOf(sent);
    if (cause) all.add(cause);
  }
  return { all, decisive, surplus, notes: [...notes.values()] };
}

/** Adds the lost writes, and what the layer `heartbeats` shows. */
function withLayers(trace: TraceExcerpt, content: Content, { hasHeartbeats }: SequenceRequest): Content {
  const notes = [...content.notes, ...lossNotes(trace)];
  if (!hasHeartbeats) return { ...content, notes };
  for (const message of trace.messages) if (isHeartbeat(message)) content.all.add(message);
  for (const { note, causes } of effectsOf(trace, 2 * MAX_ROWS)) {
    const same = notes.findIndex(({ kind, seq }) => kind === 'learns-commit' && seq === note.seq);
    notes[same < 0 ? notes.length : same] = note;
    for (const message of causes) {
      content.all.add(message);
      content.decisive.add(message);
    }
  }
  return { ...content, notes };
}

const isLostOnTheWay = ({ end }: Transmission): boolean =>
  end?.event.type === 'Lost' && end.event.because !== 'receiverDown';

function assemble(
  trace: TraceExcerpt,
  content: Content,
  isOperation: boolean,
): Omit<Sequence, 'fromUs' | 'toUs'> {
  const messages = trace.messages.filter((message) => content.all.has(message));
  const ids = lifelineIds(trace, messages, content.notes, isOperation);
  let notes = content.notes.filter(({ on }) => on === null || ids.includes(on)).sort((a, b) => a.seq - b.seq);
  let arrows = foldedArrows(messages, { ...content, notes }, ids);

  const rows = [...notes, ...arrows.map(({ message }) => message.sent)].sort((a, b) => a.seq - b.seq);
  const isLong = rows.length > MAX_ROWS;
  const cutFrom = isLong
    ? rows[isOperation ? MAX_ROWS / 2 : MAX_ROWS]
    : trace.isCutShort && trace.events.at(-1);
  if (cutFrom) {
    // An operation keeps its end, because that shows how it was answered.
    const cutTo = (isLong && isOperation && rows.at(-MAX_ROWS / 2)?.seq) || Infinity;
    const isKept = ({ seq }: { seq: number }) => seq < cutFrom.seq || seq >= cutTo;
    arrows = arrows.filter(({ message }) => isKept(message.sent));
    notes = [...notes.filter(isKept), { kind: 'omitted', on: null, seq: cutTo - 0.25, atUs: cutFrom.atUs }];
  }
  if (rows.length === 0) notes = [{ kind: 'no-messages', on: null, seq: 0, atUs: 0 }];

  const firstSeq = trace.events[0]?.seq ?? 0;
  for (const arrow of arrows) {
    arrow.isOvertaken = arrows.some((other) => overtakes(other.message, arrow.message));
    arrow.isEarlier = isOperation && arrow.message.sent.seq < firstSeq;
  }
  const lifelines = ids.map((id) => {
    const server = id === OTHERS || isClient(id) ? null : trace.source.roleAt(firstSeq, serverNumber(id));
    return { id, ledTerm: server?.role === 'leader' ? server.term : null, isUp: server?.isUp ?? true };
  });
  return { lifelines, arrows, notes, isOperation, isComplete: Boolean(cutFrom) };
}

const overtakes = (later: Transmission, earlier: Transmission): boolean =>
  later.from === earlier.from &&
  later.to === earlier.to &&
  later.sent.seq > earlier.sent.seq &&
  arrivalOf(later) < arrivalOf(earlier) &&
  arrivalOf(earlier) < Infinity;

/** Clients stand on the left. An operation then reads from left to right, in the order in which it reaches the servers. */
function lifelineIds(
  trace: TraceExcerpt,
  messages: readonly Transmission[],
  notes: readonly SequenceNote[],
  isOperation: boolean,
): Name[] {
  const began = trace.event(0)?.event;
  // A server that is added later gets a lifeline if something happens at it.
  let length = began?.type === 'Began' ? began.servers : 0;
  for (const id of [...messages.flatMap(({ from, to }) => [from, to]), ...notes.map(({ on }) => on)])
    if (id?.startsWith('S')) length = Math.max(length, serverNumber(id));
  const all = Array.from({ length }, (_, i) => serverName(i + 1));
  const involved = [...new Set([...messages.flatMap(({ from, to }) => [from, to]), ...all])];
  const clients = involved.filter(isClient).sort();
  const servers = isOperation ? involved.filter((id) => !isClient(id)) : all;
  if (all.length <= ONE_BY_ONE) return [...clients, ...servers];
  const leaders = notes.filter((note) => 'count' in note || note.kind === 'elected').map(({ on }) => on);
  const active = messages
    .filter(({ packet }) => !isReply(packet))
    .map(({ from, to }) => (isClient(from) ? to : from));
  const named = [...new Set([...leaders, ...active])].slice(0, NAMED_SERVERS);
  return [...clients, ...servers.filter((id) => named.includes(id)), OTHERS];
}

/** One arrow for the messages that have the same content, fate and reply, unless a note stands between them. */
function foldedArrows(
  messages: readonly Transmission[],
  { decisive, surplus, notes }: Content,
  ids: readonly Name[],
): SequenceArrow[] {
  const replies = new Map(messages.map((message) => [message.request, message]));
  const lifelineOf = (name: Name) => (ids.includes(name) ? name : OTHERS);
  const arrows = new Map<string, SequenceArrow>();
  let notesBefore = 0;
  for (const message of messages) {
    const [from, to, isSurplus] = [lifelineOf(message.from), lifelineOf(message.to), surplus.has(message)];
    if (from === to) continue;
    while ((notes[notesBefore]?.seq ?? Infinity) < message.sent.seq) notesBefore += 1;
    const isUnique = decisive.has(message) && from !== OTHERS && to !== OTHERS;
    const key = isUnique
      ? `${message.sent.seq}`
      : [from, to, isSurplus, notesBefore, signature(message), signature(replies.get(message))].join();
    const first = arrows.get(key);
    if (first) first.count += 1;
    else arrows.set(key, { message, from, to, isSurplus, isOvertaken: false, isEarlier: false, count: 1 });
  }
  return [...arrows.values()];
}

/** The fields in which repeats of a message may differ. Its ends are compared as lifelines. */
const VARYING_FIELDS = new Set(['from', 'to', 'round', 'leaderCommit']);

function signature(message: Transmission | undefined): string {
  if (message === undefined) return '';
  const content = JSON.stringify(message.packet, (field, value) =>
    VARYING_FIELDS.has(field) ? undefined : value,
  );
  return [content, message.sent.event.type, message.end?.event.type, message.isHeld].join();
}
