// Finds the latest thing of some kind before a frame. It searches the engine's index of the trace, so idle time costs little.

import type { SessionView } from '../../base/engine/engine.ts';
import { finish } from '../../base/engine/sliced.ts';
import type { Frame, Lanes } from '../../generated/engine.ts';
import { TraceExcerpt } from './excerpt.ts';

/** A position in a run. */
export type Moment = Pick<Frame, 'seq' | 'atUs'>;

/** Longer than most figures, so that one window is usually enough. */
const FIRST_WINDOW_US = 4_000_000;

/** The lanes of a range of time, from its end backwards, in windows so short that the engine leaves nothing out. */
export function* lanesBackwards(session: SessionView, fromUs: number, toUs: number): Generator<Lanes> {
  let lengthUs = FIRST_WINDOW_US;
  for (let endUs = toUs; endUs >= fromUs;) {
    const startUs = Math.max(fromUs, endUs - lengthUs);
    const lanes = session.lanes(startUs, endUs);
    if (lanes.thinned && startUs < endUs) {
      lengthUs = Math.floor((endUs - startUs) / 2);
      continue;
    }
    yield lanes;
    if (startUs === fromUs) return;
    // Windows share an instant, so that one of them has both sides of each change.
    endUs = Math.min(startUs, endUs - 1);
    lengthUs = Math.ceil(1.25 * lengthUs) + 1;
  }
}

/** The events of one instant. */
export const eventsAt = (session: SessionView, atUs: number): TraceExcerpt =>
  finish(TraceExcerpt.between(session, { fromUs: atUs, toUs: atUs }).read());

/**
 * Follows the playhead. `search` gets what is known up to an earlier time, and adds what has happened since. So playback reads each part
 * of the run once, and a step back costs nothing unless it passes one of the things that were found.
 */
export function tracked<Found extends { readonly seq: number }>(
  search: (known: readonly Found[], sinceUs: number, now: Moment) => readonly Found[],
): (now: Moment) => readonly Found[] {
  let until: Moment = { seq: 0, atUs: 0 };
  let known: readonly Found[] = [];
  return (now) => {
    if (known.some(({ seq }) => seq >= now.seq)) [until, known] = [{ seq: 0, atUs: 0 }, []];
    if (now.seq > until.seq) [until, known] = [now, search(known, until.atUs, now)];
    return known;
  };
}

/** `find` searches one window for the last thing before an event. */
export function latest<Found extends { readonly seq: number }>(
  session: SessionView,
  find: (lanes: Lanes, before: number) => Found | null,
): (now: Moment) => Found | null {
  const at = tracked<Found>((known, sinceUs, { seq, atUs }) => {
    for (const lanes of lanesBackwards(session, sinceUs, atUs)) {
      const found = find(lanes, seq);
      if (found) return [found];
    }
    return known;
  });
  return (now) => at(now)[0] ?? null;
}
