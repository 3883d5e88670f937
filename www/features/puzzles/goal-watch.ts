// Follows a run from a puzzle's position, and gives the conditions of its goal what they are checked against.

import type { Session } from '../../base/engine/engine.ts';
import type { Event, Frame } from '../../generated/engine.ts';
import { Since } from '../../run/conditions/since.ts';
import type { GoalPart } from './goal.ts';
import type { GoalContext } from './goal-conditions.ts';

/** The offers and the conditions need no entries, but the search tells its states apart by them. */
const SHOWN_ENTRIES = 64;

/** Most of a run consists of these events, and they change no server's state by themselves. */
const ROUTINE: readonly Event['type'][] = ['Sent', 'Delivered', 'Lost', 'TimerSet', 'TimerFired'];

/** A minute of nine servers has fewer. Checking each moment of a much longer move would freeze the page. */
export const MOST_WATCHED_EVENTS = 100_000;

export const frameOf = (session: Session): Frame => session.frame(1, SHOWN_ENTRIES);

/** The watch moves the session's playhead, and only forwards. */
export class GoalWatch {
  readonly #session: Session;
  readonly #start: Frame;
  readonly #since: Since;
  readonly #needsEvents: boolean;
  /** The first event that `#since` lacks. */
  #seq: number;

  /** `start` is the position, which `session` must have reached. `parts` are those that will be checked. */
  constructor(session: Session, start: Frame, parts: readonly GoalPart[]) {
    this.#session = session;
    this.#start = start;
    this.#since = new Since(start);
    this.#needsEvents = parts.some(({ needsEvents }) => needsEvents);
    this.#seq = start.seq;
    if (!this.#needsEvents || start.clients.every(({ current }) => current === null)) return;
    // A write that is open in the position counts if a move ends it.
    for (const event of session.events(0, start.seq))
      if (event.event.type === 'Invoked') this.#since.add(event);
    this.#since.names.clear();
  }

  at(atUs: number): GoalContext {
    const session = this.#session;
    session.seek(atUs);
    const frame = frameOf(session);
    if (this.#needsEvents)
      for (const event of session.events(this.#seq, frame.seq - this.#seq)) this.#since.add(event);
    this.#seq = frame.seq;
    return { session, frame, start: this.#start, since: this.#since };
  }

  /** Returns the `parts` that hold at some moment of a move. `before` is the moment before that move. */
  heldDuring(parts: readonly GoalPart[], before: Frame, toUs: number): GoalPart[] {
    if (parts.length === 0) return [];
    const session = this.#session;
    session.seek(toUs);
    const needsClock = parts.some((part) => part.needsClock);
    const times = new Set<number>();
    for (const { atUs, event } of session.events(before.seq, session.seq() - before.seq)) {
      // A lease runs out between events, and the next event can renew it.
      if (needsClock) times.add(atUs - 1);
      if (needsClock || !ROUTINE.includes(event.type)) times.add(atUs);
    }
    for (const atUs of times.add(toUs)) {
      const context = this.at(atUs);
      const held = parts.filter((part) => part.holds(context));
      if (held.length > 0) return held;
    }
    return [];
  }
}
