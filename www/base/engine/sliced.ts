// Long work on the page's thread, because embeds have no workers. It is a generator, and its caller decides when to pause.

import type { SessionView } from './engine.ts';

/** Each step takes a few milliseconds, and yields the fraction of the current phase that is done. */
export type Sliced<Result = void> = Generator<number, Result, void>;

const STEP_MS = 5;
/** A step also ends when the run has grown by this factor and this time. That bounds it on a fast machine, and in `raft picture`, which has no clock. */
const [GROWTH, STEP_US] = [1.15, 100_000];

/** Does all of the work at once, for callers that have no page or know that it is short. */
export function finish<Result>(work: Sliced<Result>): Result {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}

/** Simulates until a time, the end of the run, or `isEnough`. The playhead stays. */
export function* simulate(
  session: Pick<SessionView, 'lookAhead' | 'eventCount'>,
  untilUs: number,
  isEnough = () => false,
): Sliced {
  let knownUs = -1;
  while (!isEnough()) {
    const [beforeUs, count] = [knownUs, session.eventCount()];
    knownUs = session.lookAhead(Math.min(untilUs, Math.round(GROWTH * knownUs) + STEP_US), STEP_MS);
    const hasGrown = session.eventCount() > count;
    if (!hasGrown && (knownUs === beforeUs || knownUs >= untilUs)) return;
    yield knownUs / Math.max(1, untilUs);
  }
}

/** Like `Session.seek`. */
export function* seekInSlices(session: SessionView, atUs: number): Sliced {
  yield* simulate(session, atUs);
  session.seek(atUs);
}
