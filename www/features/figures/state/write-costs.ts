// Reads from the trace what each write costs: the AppendEntries that carry it, their replies, and the time until it is acknowledged.

import type { SessionView } from '../../../base/engine/engine.ts';
import { finish, type Sliced } from '../../../base/engine/sliced.ts';
import { unwrapped } from '../../../diagrams/transmission.ts';
import type { Message, TraceEvent } from '../../../generated/engine.ts';
import { isRead } from '../../../run/explain/operation.ts';

export interface WriteCost {
  readonly messages: number;
  /** `null` until the write is acknowledged. */
  readonly latencyUs: number | null;
}

interface Write {
  readonly op: number;
  readonly invoked: TraceEvent;
  /** Its bytes in the log. */
  command: string | null;
  acknowledged: TraceEvent | null;
  /** The events that send its messages, until the next write begins. */
  readonly sent: number[];
}

/** Reading this many events takes a few milliseconds. */
const EVENTS_PER_STEP = 1024;

export class WriteCosts {
  readonly #session: SessionView;
  readonly #writes: Write[] = [];
  #seq = 0;
  /** The events that send, duplicate or deliver an AppendEntries with the latest write. */
  readonly #carriers = new Set<number | null>();
  /** The same for any write. */
  readonly #allCarriers = new Set<number | null>();
  /** The events that send those, and their replies. */
  readonly #allSent: number[] = [];

  constructor(session: SessionView) {
    this.#session = session;
  }

  /** Reads on to an event. */
  *read(untilSeq: number): Sliced {
    while (this.#seq < untilSeq) {
      const count = Math.min(untilSeq - this.#seq, EVENTS_PER_STEP);
      const answers = new Map(this.#session.messages(this.#seq, count).map((one) => [one.seq, one.answers]));
      for (const event of this.#session.events(this.#seq, count))
        this.#add(event, answers.get(event.seq) ?? null);
      this.#seq += count;
      yield this.#seq / untilSeq;
    }
  }

  /** What the latest write has cost before an event; `null` if none has begun. */
  before(seq: number): WriteCost | null {
    finish(this.read(seq));
    const write = this.#writes.findLast(({ invoked }) => invoked.seq < seq);
    if (!write) return null;
    const { invoked, acknowledged, sent } = write;
    return {
      messages: sent.findLastIndex((one) => one < seq) + 1,
      latencyUs: acknowledged && acknowledged.seq < seq ? acknowledged.atUs - invoked.atUs : null,
    };
  }

  /** The messages of all writes before an event. One that carries several writes counts once. */
  messagesBefore(seq: number): number {
    finish(this.read(seq));
    return this.#allSent.findLastIndex((one) => one < seq) + 1;
  }

  #add(traced: TraceEvent, answers: number | null): void {
    const { event, seq } = traced;
    if (event.type === 'Invoked' && !isRead(event.operation)) {
      this.#writes.push({ op: event.op, invoked: traced, command: null, acknowledged: null, sent: [] });
      this.#carriers.clear();
    }
    const write = this.#writes.at(-1);
    if (!write) return;
    if (event.type === 'Returned') {
      if (event.op === write.op && event.outcome.type === 'Ok') write.acknowledged = traced;
    } else if (event.type === 'Duplicated' || event.type === 'Delivered') {
      // Nobody sends the network's copy, but it gets a reply.
      if (this.#carriers.has(traced.cause)) this.#carriers.add(seq);
      if (this.#allCarriers.has(traced.cause)) this.#allCarriers.add(seq);
    } else if (event.type === 'Sent') {
      const packet = unwrapped(event.packet);
      if (packet.type === 'Request' && packet.op === write.op) write.command = packet.command;
      if (packet.type !== 'Raft') return;
      const isCarrier = carries(packet.message, write.command);
      if (isCarrier) this.#carriers.add(seq);
      if (isCarrier || this.#carriers.has(answers)) write.sent.push(seq);
      const hasWrite = carriesAnyWrite(packet.message);
      if (hasWrite) this.#allCarriers.add(seq);
      if (hasWrite || this.#allCarriers.has(answers)) this.#allSent.push(seq);
    }
  }
}

const carries = ({ body }: Message, command: string | null): boolean =>
  body.type === 'AppendEntries' &&
  body.entries.some(({ payload }) => payload.type === 'command' && payload.text === command);

const carriesAnyWrite = ({ body }: Message): boolean =>
  body.type === 'AppendEntries' && body.entries.some(({ payload }) => payload.type === 'command');
