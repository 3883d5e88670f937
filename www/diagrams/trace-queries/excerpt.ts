// Reads the part of a trace that a picture shows, with what the engine knows about each message.

import type { SessionView } from '../../base/engine/engine.ts';
import { type Sliced, simulate } from '../../base/engine/sliced.ts';
import type { MessageFacts, Packet, TraceEvent } from '../../generated/engine.ts';
import { clientName, serverName, serverNumber } from '../../run/explain/format.ts';
import type { MemberChange } from '../members.ts';
import { namesNoLeader, type Transmission, unwrapped } from '../transmission.ts';
import type { Name, Ui } from '../types.ts';
import { memberHistory } from './members.ts';

export type SequenceSource = Pick<
  SessionView,
  | 'scenario'
  | 'atUs'
  | 'seek'
  | 'frame'
  | 'events'
  | 'messages'
  | 'eventCount'
  | 'lookAhead'
  | 'invocation'
  | 'operation'
  | 'lanes'
  | 'roleAt'
  | 'majoritiesAt'
  | 'logAt'
  | 'timelineLanes'
>;

/** The engine decodes its trace in chunks of this many events. */
const CHUNK = 512;
/** A step has a few dozen events, and converting a whole chunk to objects for them would take a twentieth of an edit. */
const SMALL_CHUNK = 32;
/** Reading this many events takes about half a second, and no diagram could show more. */
export const MAX_EVENTS = 100_000;

/** Consecutive events of a trace, and the messages that are sent or arrive during them. */
export class TraceExcerpt {
  readonly source: SequenceSource;
  readonly events: TraceEvent[] = [];
  readonly #chunks = new Map<number, TraceEvent[]>();
  readonly #facts = new Map<number, Map<number, MessageFacts>>();
  /** All that were looked up, by the number of the event that sent them. */
  readonly #messages = new Map<number, Transmission>();
  readonly #inside = new Set<Transmission>();
  readonly #first: number;
  readonly #toUs: number;
  readonly #op: number | undefined;
  #chunkSize = CHUNK;
  #changes: readonly MemberChange[] = [];
  /** In the order of sending. */
  messages: readonly Transmission[] = [];
  /** Whether events are left to read. */
  isCutShort = true;

  /** From the event `first` until a time, or until the operation `op` ends. It is empty until {@link read} is called. */
  constructor(source: SequenceSource, first: number, toUs: number, op?: number) {
    this.source = source;
    this.#first = first;
    this.#toUs = toUs;
    this.#op = op;
  }

  /** The run must be simulated up to the start of the range. */
  static between(source: SequenceSource, { fromUs, toUs }: Ui['window']): TraceExcerpt {
    return new TraceExcerpt(source, firstSeqAt(source, fromUs), toUs);
  }

  /** Simulates and reads on, until the excerpt is complete or has this many events. */
  *read(count = MAX_EVENTS): Sliced<this> {
    const { source, events } = this;
    if (this.#chunks.size === 0 && count < CHUNK / 2) this.#chunkSize = SMALL_CHUNK;
    while (this.isCutShort && events.length < count) {
      const seq = this.#first + events.length;
      if (events.length % CHUNK === 0) {
        yield events.length / MAX_EVENTS;
        // Chunks are cached, so those that the next events reach into must be complete.
        yield* simulate(source, this.#toUs, () => source.eventCount() > seq + 2 * CHUNK);
      }
      const next = this.event(seq);
      if (next === null || next.atUs > this.#toUs) {
        this.isCutShort = false;
        break;
      }
      events.push(next);
      this.#track(next);
      if (next.event.type === 'Returned' && next.event.op === this.#op) this.isCutShort = false;
    }
    this.messages = [...this.#inside]
      .filter((one) => !isSuppressed(one))
      .sort((a, b) => a.sent.seq - b.sent.seq);
    return this;
  }

  /** Whether a message is sent, held, delivered or lost during the excerpt. */
  has(message: Transmission): boolean {
    return this.#inside.has(message);
  }

  /** The fraction of the excerpt that lies before an event. */
  progressAt({ seq }: TraceEvent): number {
    return (seq - this.#first) / this.events.length;
  }

  /** Any event of the trace, also outside the excerpt. */
  event(seq: number | null): TraceEvent | null {
    if (seq === null || seq < 0) return null;
    const first = seq - (seq % this.#chunkSize);
    const chunk = this.#chunks.get(first) ?? this.source.events(first, this.#chunkSize);
    this.#chunks.set(first, chunk);
    return chunk[seq - first] ?? null;
  }

  /** The events before this one, the latest first. */
  *before({ seq }: TraceEvent): Generator<TraceEvent> {
    for (let at = seq - 1; at >= Math.max(0, seq - MAX_EVENTS); at--) yield this.event(at) as TraceEvent;
  }

  /** The message that this event delivers, or whose delivery led to it with no timer or disk in between. */
  triggerOf(event: TraceEvent): Transmission | null {
    for (let at: TraceEvent | null = event; at !== null; at = this.event(at.cause)) {
      const { type } = at.event;
      if (type === 'Delivered') return this.#message(at.cause);
      if (at !== event && type !== 'Applied' && type !== 'Committed' && type !== 'Restored') break;
    }
    return null;
  }

  /** The change that an event `ConfigurationChanged` makes, if any. */
  memberChange({ seq }: TraceEvent): MemberChange | undefined {
    if ((this.#changes.at(-1)?.seq ?? 0) < seq)
      this.#changes = memberHistory(this.source, this.#toUs).changes;
    return this.#changes.find((change) => change.seq === seq);
  }

  #message(seq: number | null): Transmission | null {
    const sent = this.event(seq);
    if (sent === null) return null;
    const known = this.#messages.get(sent.seq);
    if (known) return known;
    const original = sent.event.type === 'Duplicated' ? this.#message(sent.cause) : null;
    const packet = sent.event.type === 'Sent' ? sent.event.packet : original?.packet;
    if (!packet) return null;
    const [from, to] = endsOf(packet);
    const next = this.event(sent.seq + 1);
    const isHeld = next?.event.type === 'Held' && next.cause === sent.seq;
    const { seq: _, answers, ...facts } = this.#factsAt(sent.seq) as MessageFacts;
    const arrival = this.event(answers);
    const request = arrival && this.#ended(arrival);
    const message: Transmission = { ...facts, packet, from, to, sent, end: null, isHeld, request };
    const op = carriedOperation(packet);
    if (op !== undefined) message.words = this.source.operation(op)?.words;
    if (namesNoLeader(message) && sent.cause === answers)
      message.isHandingOver = this.source.roleAt(sent.seq, serverNumber(from))?.role === 'leader';
    this.#messages.set(sent.seq, message);
    return message;
  }

  #track(event: TraceEvent): void {
    const { type } = event.event;
    let message: Transmission | null = null;
    if (type === 'Sent' || type === 'Duplicated') message = this.#message(event.seq);
    else if (type === 'Delivered' || type === 'Lost') message = this.#ended(event);
    else if (type === 'Held') message = this.#message(event.cause);
    if (message === null) return;
    message.isHeld ||= type === 'Held';
    this.#inside.add(message);
  }

  /** The message that this event delivers or loses, with what that tells about it. */
  #ended(end: TraceEvent): Transmission | null {
    const message = this.#message(end.cause);
    if (message === null) return null;
    const { purpose, isHeartbeat, hasEffect, stepLoss } = this.#factsAt(end.seq) ?? message;
    return Object.assign(message, { end, purpose, isHeartbeat, hasEffect, stepLoss });
  }

  #factsAt(seq: number): MessageFacts | undefined {
    const first = seq - (seq % this.#chunkSize);
    const chunk =
      this.#facts.get(first) ??
      new Map(this.source.messages(first, this.#chunkSize).map((one) => [one.seq, one]));
    this.#facts.set(first, chunk);
    return chunk.get(seq);
  }
}

/** The messages of the steps that overlap a range. It skips waits, which can be very long. */
export function* messagesOfActions(source: SequenceSource, range: Ui['window']): Sliced<Transmission[]> {
  const found = new Map<number, Transmission>();
  for (const { kind, result } of source.scenario().steps) {
    if (kind !== 'action' || !result || result.toUs < range.fromUs || result.fromUs > range.toUs) continue;
    const trace = TraceExcerpt.between(source, { ...result, toUs: Math.min(result.toUs, range.toUs) });
    for (const message of (yield* trace.read()).messages) found.set(message.sent.seq, message);
  }
  return [...found.values()];
}

/** The number of the first event at or after a time. */
export function firstSeqAt(source: SequenceSource, atUs: number): number {
  let [low, high] = [0, source.eventCount()];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((source.events(middle, 1)[0]?.atUs ?? Infinity) < atUs) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function endsOf(packet: Packet): readonly [from: Name, to: Name] {
  switch (packet.type) {
    case 'Request':
    case 'Query':
      return [clientName(packet.from), serverName(packet.to)];
    case 'Response':
      return [serverName(packet.from), clientName(packet.to)];
    case 'Forwarded':
      return [serverName(packet.from), serverName(packet.to)];
    default:
      return [serverName(packet.message.from), serverName(packet.message.to)];
  }
}

/** The client and the number with which a command begins, such as `C1.7`. */
export const idOf = (command: string): string | undefined => /C\d+\.\d+/.exec(command)?.[0];

export function carriedOperation(message: Packet): number | undefined {
  const packet = unwrapped(message);
  if (packet.type === 'Request' || packet.type === 'Query') return packet.op;
  if (packet.type === 'TwoPhase' && packet.message.body.type === 'Prepare')
    return packet.message.transaction.number;
  if (packet.type !== 'Raft' || packet.message.body.type !== 'AppendEntries') return undefined;
  const [first, second] = packet.message.body.entries;
  const id = first?.payload.type === 'command' && !second ? idOf(first.payload.text) : undefined;
  return id === undefined ? undefined : Number(id.split('.')[1]);
}

/** The event that starts a client's operation, counted from 1; `null` if the run has none until this time. */
export function* findInvocation(
  source: SequenceSource,
  client: Name,
  nth: number,
  toUs: number,
): Sliced<number | null> {
  const find = () => source.invocation(Number(client.slice(1)), nth) ?? null;
  yield* simulate(source, toUs, () => find() !== null);
  const seq = find();
  return seq !== null && (source.events(seq, 1)[0]?.atUs ?? 0) <= toUs ? seq : null;
}

/** Whether it is a heartbeat that is not part of a scenario's step. */
const isSuppressed = ({ end }: Transmission): boolean =>
  end?.event.type === 'Lost' && end.event.because === 'suppressed';
