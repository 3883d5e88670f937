// Reads the trace from the engine in chunks and caches them, and selects events by level of detail.

import {
  type Event,
  type MessageFacts,
  type MessagePurpose,
  type Note,
  ONE_BY_ONE,
  type Scenario,
  type TraceEvent,
  type WordedOperation,
} from '../../generated/engine.ts';
import type { EventLookup } from './causes.ts';
import { NO_SCENARIO } from './scenario.ts';

/** The level of detail of the event list. Each level includes the events of the levels before it. */
export type EventLevel = 'story' | 'messages' | 'everything';

/** The part of a session that gives access to the trace. */
export interface TraceSource {
  events(fromSeq: number, count: number): TraceEvent[];
  eventCount(): number;
  messages(fromSeq: number, count: number): MessageFacts[];
  operation(op: number): WordedOperation | null;
  scenario(): Scenario;
}

/** The number of events that are cached. The oldest chunks are dropped first. */
const MOST_CACHED = 32_768;
/** How many events the search for a message's fate reads, from the event that sent it. */
const FATE_SEARCH_LIMIT = 8_000;
/** How many events a search reads per requested event. Without a limit, a long stretch without matching events would block the page. */
const SEARCH_LIMIT = 100;

const VOTE_NOTES: readonly Note['type'][] = ['VoteGranted', 'VoteRefused', 'VoteCounted'];

/** Reads the trace of one branch. History never changes, so a full chunk stays valid. */
export class TraceReader implements EventLookup {
  readonly #source: TraceSource;
  readonly #chunkSize: number;
  readonly #chunks = new Map<number, readonly TraceEvent[]>();
  /** The scenario when so many events were known. Each command of the reader adds events. */
  #known = { events: -1, scenario: NO_SCENARIO };

  /** Larger chunks are faster for a reader that needs every event. */
  constructor(source: TraceSource, chunkSize = 16) {
    this.#source = source;
    this.#chunkSize = chunkSize;
  }

  event(seq: number): TraceEvent | null {
    if (seq < 0) return null;
    return this.#chunk(Math.floor(seq / this.#chunkSize))[seq % this.#chunkSize] ?? null;
  }

  operation(op: number): WordedOperation | null {
    return this.#source.operation(op);
  }

  purpose(seq: number): MessagePurpose | undefined {
    return this.#source.messages(seq, 1)[0]?.purpose;
  }

  scenario(): Scenario {
    const events = this.#source.eventCount();
    if (events !== this.#known.events) this.#known = { events, scenario: this.#source.scenario() };
    return this.#known.scenario;
  }

  /** The event by which a message arrived or was lost; `null` if it is not known. `seq` is the event that sent the message. */
  fateOf(message: number, seq: number): TraceEvent | null {
    for (let at = seq + 1; at < seq + FATE_SEARCH_LIMIT; at++) {
      const event = this.event(at);
      if (event === null) return null;
      const { type } = event.event;
      if ((type === 'Delivered' || type === 'Lost') && event.event.message === message) return event;
    }
    return null;
  }

  /** At most `count` events of a level from `first` up to `seq`, without `seq`, in order. A larger `count` also searches further back. */
  before(seq: number, level: EventLevel, count: number, first = 0): TraceEvent[] {
    const found: TraceEvent[] = [];
    const isLarge = () => isLargeCluster(this.event(0));
    const last = Math.min(seq, this.#source.eventCount()) - 1;
    for (let at = last; at >= first && at > last - count * SEARCH_LIMIT && found.length < count; at--) {
      const event = this.event(at);
      if (event && isShownAt(event.event, level, isLarge)) found.push(event);
    }
    return found.reverse();
  }

  /** At most `count` known events of a level, from `seq` on. */
  from(seq: number, level: EventLevel, count: number): TraceEvent[] {
    const found: TraceEvent[] = [];
    const isLarge = () => isLargeCluster(this.event(0));
    const end = Math.min(this.#source.eventCount(), seq + count * SEARCH_LIMIT);
    for (let at = seq; at < end && found.length < count; at++) {
      const event = this.event(at);
      if (event && isShownAt(event.event, level, isLarge)) found.push(event);
    }
    return found;
  }

  #chunk(number: number): readonly TraceEvent[] {
    const cached = this.#chunks.get(number);
    if (cached?.length === this.#chunkSize) return cached;
    if (cached && cached.length >= this.#source.eventCount() - number * this.#chunkSize) return cached;
    const chunk = this.#source.events(number * this.#chunkSize, this.#chunkSize);
    this.#chunks.delete(number);
    this.#chunks.set(number, chunk);
    const oldest = this.#chunks.keys().next();
    if (this.#chunks.size * this.#chunkSize > MOST_CACHED && !oldest.done) this.#chunks.delete(oldest.value);
    return chunk;
  }
}

/** Whether a run that begins with this event has so many servers that its story leaves out what each follower does. */
export const isLargeCluster = (first: TraceEvent | null | undefined): boolean =>
  first?.event.type === 'Began' && first.event.servers > ONE_BY_ONE;

/** Whether the event list shows an event at a level. `isLarge` tells whether the run is that of a large cluster. */
export function isShownAt(event: Event, level: EventLevel, isLarge = () => false): boolean {
  const rank: Record<EventLevel, number> = { story: 0, messages: 1, everything: 2 };
  const first = isRoutine(event) && isLarge() ? 'messages' : levelOf(event);
  return rank[first] <= rank[level];
}

/** Whether nearly every server has such an event, for each entry or each election. */
const isRoutine = (event: Event): boolean =>
  event.type === 'Committed' ||
  (event.type === 'Noted' &&
    (VOTE_NOTES.includes(event.note.type) ||
      (event.note.type === 'Became' && event.note.role === 'follower')));

/** The first level that shows an event. */
export function levelOf(event: Event): EventLevel {
  switch (event.type) {
    case 'TimerFired':
      return event.timer === 'election' ? 'story' : 'everything';
    case 'ReminderSet':
    case 'ReminderFired':
    case 'TimerSet':
    case 'TimerStopped':
    case 'Written':
    case 'Kept':
    case 'Synced':
    case 'Applied':
    case 'Steered':
      return 'everything';
    case 'Sent':
    case 'Duplicated':
    case 'Delivered':
    case 'Queued':
      return 'messages';
    case 'Lost':
      return event.because === 'suppressed' ? 'everything' : 'messages';
    case 'Said':
      return event.text === '' ? 'everything' : 'story';
    case 'Noted':
      return levelOfNote(event.note);
    default:
      return 'story';
  }
}

function levelOfNote(note: Note): EventLevel {
  switch (note.type) {
    case 'Progress':
    case 'Ignored':
      return 'everything';
    case 'LeaderKnown':
      return 'messages';
    default:
      return 'story';
  }
}
