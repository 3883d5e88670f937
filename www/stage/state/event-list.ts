// Selects the events that the event list shows.

import type { Session } from '../../base/engine/engine.ts';
import type { EventLevel } from '../../base/engine/trace-reader.ts';
import { isLargeCluster, isShownAt, type TraceReader } from '../../base/engine/trace-reader.ts';
import type { Frame, TraceEvent } from '../../generated/engine.ts';
import type { State } from './state.ts';
import type { UpdateSchedule } from './update-schedule.ts';

/** The events around the playhead. */
export interface EventList {
  readonly past: readonly TraceEvent[];
  readonly future: readonly TraceEvent[];
  /** Whether there may be more events before and after these. */
  readonly more: { readonly before: boolean; readonly after: boolean };
}

/** How many events the list shows while time stands still, before and after the playhead. */
const PAST_COUNT = 60;
const FUTURE_COUNT = 20;
/** How many events it shows while time runs: as many as fit without scrolling. */
const PLAYING_COUNT = 14;
/** How many events of the trace one step of the search reads. */
const EVENTS_PER_STEP = 128;
/** How far back the search goes, in events. */
const LONGEST_SEARCH = PLAYING_COUNT * 100;

/** A search backwards from the event `seq`. It has reached the event `at`. */
interface BackwardSearch {
  readonly seq: number;
  readonly at: number;
  readonly found: readonly TraceEvent[];
}

export class EventListBuilder {
  readonly #session: Session;
  #list: EventList = { past: [], future: [], more: { before: false, after: false } };
  #search: BackwardSearch | null = null;
  /** The event up to which the last search has filled the list. The next search stops there. */
  #searchedTo: { readonly seq: number; readonly level: EventLevel } | null = null;

  /** Whether the run is that of a large cluster. Read once. */
  #isLargeKnown: boolean | undefined;
  readonly #isLarge = (): boolean => {
    this.#isLargeKnown ??= isLargeCluster(this.#session.events(0, 1)[0]);
    return this.#isLargeKnown;
  };

  constructor(session: Session) {
    this.#session = session;
  }

  /** Forgets what was found on another branch. */
  reset(): void {
    this.#search = null;
    this.#searchedTo = null;
  }

  /** The latest events while time runs. The search for them is spread over several frames, so that no frame takes long. */
  whilePlaying(level: EventLevel, seq: number, schedule: UpdateSchedule): EventList {
    if (schedule.isDue('event search')) this.#search = { seq, at: seq, found: [] };
    if (schedule.isDue('event search step'))
      do this.#searchStep(level);
      while (this.#search !== null && schedule.updatesAll);
    return this.#list;
  }

  #searchStep(level: EventLevel): void {
    if (this.#search === null) return;
    const { seq, at, found } = this.#search;
    const last = this.#searchedTo;
    const continuesFrom = last !== null && last.level === level && seq >= last.seq ? last.seq : null;
    const first = continuesFrom ?? Math.max(0, seq - LONGEST_SEARCH);
    const from = Math.max(first, at - EVENTS_PER_STEP);
    const read = this.#session
      .events(from, at - from)
      .filter(({ event }) => isShownAt(event, level, this.#isLarge));
    const latest = [...read, ...found].slice(-PLAYING_COUNT);
    this.#search = { seq, at: from, found: latest };
    if (latest.length < PLAYING_COUNT && from > first) return;
    const past = (continuesFrom === null ? latest : [...this.#list.past, ...latest]).slice(-PLAYING_COUNT);
    this.#list = { past, future: [], more: { before: false, after: false } };
    this.#searchedTo = { seq, level };
    this.#search = null;
  }

  /** The events around the playhead while time stands still. Contains the selected event and the `evidence` of a violation at every level. */
  whilePaused(
    { extraEvents, scene: { level, selection } }: State,
    { seq, version }: Frame,
    evidence: readonly number[],
    trace: TraceReader,
    reachedUs: number,
  ): EventList {
    this.reset();
    const futureCount = FUTURE_COUNT + extraEvents.after;
    const past = trace.before(seq, level, PAST_COUNT + extraEvents.before);
    const future = trace.from(seq, level, futureCount).filter(({ atUs }) => atUs <= reachedUs);
    const first = past[0]?.seq ?? seq;
    for (const always of [...(selection?.type === 'event' ? [selection.seq] : []), ...evidence]) {
      const event = always >= first ? trace.event(always) : null;
      if (event) insert(event.seq < seq ? past : future, event);
    }
    this.#list = {
      past,
      future,
      more: { before: first > 0, after: future.length >= futureCount && seq < version },
    };
    return this.#list;
  }
}

/** Inserts an event in the order of the trace, unless the list contains it. */
function insert(events: TraceEvent[], event: TraceEvent): void {
  const at = events.findIndex(({ seq }) => seq >= event.seq);
  if (events[at]?.seq !== event.seq) events.splice(at < 0 ? events.length : at, 0, event);
}
