// The sessions of recently shown variations and versions. Returning to one of them needs no simulation.

import type { Session } from '../../base/engine/engine.ts';

const MOST_SESSIONS = 8;
/** The latest session stays whatever its size. With it, the others may have this many events in all. */
const MOST_EVENTS = 1_000_000;

export class KeptSessions {
  /** The latest comes first. */
  #sessions: Session[] = [];

  /** Takes over a session, and frees it when it is no longer among the recent ones. */
  keep(session: Session): void {
    const text = session.text();
    const kept = [session];
    let events = session.eventCount();
    for (const other of this.#sessions) {
      events += other.eventCount();
      if (kept.length < MOST_SESSIONS && events <= MOST_EVENTS && other.text() !== text) kept.push(other);
      else other.free();
    }
    this.#sessions = kept;
  }

  has(text: string): boolean {
    return this.#sessions.some((session) => session.text() === text);
  }

  /** Hands the session of a text to the caller. */
  take(text: string): Session | undefined {
    const found = this.#sessions.find((session) => session.text() === text);
    this.#sessions = this.#sessions.filter((session) => session !== found);
    return found;
  }

  free(): void {
    for (const session of this.#sessions) session.free();
    this.forget();
  }

  /** A broken engine cannot free memory. */
  forget(): void {
    this.#sessions = [];
  }
}
