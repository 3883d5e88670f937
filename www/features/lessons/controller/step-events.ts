// Reads the events since a step began, each only once, so that the step's conditions can be checked at every millisecond.

import type { Session } from '../../../base/engine/engine.ts';
import type { Frame, TimedCommand } from '../../../generated/engine.ts';
import type { ConditionContext, ParsedCondition } from '../../../run/conditions/conditions.ts';
import { ReaderMove } from '../../../run/conditions/move.ts';
import { Since } from '../../../run/conditions/since.ts';
import type { LessonProgress } from '../progress.ts';
import { firstDifferenceUs } from './original-run.ts';
import { removedSince } from './removed-entries.ts';

/** How many log entries a condition sees. */
const LOG_ENTRIES = 64;

/** The moment at which a step began. */
export interface StepStart {
  readonly atUs: number;
  readonly frame: Frame;
  /** The lesson's own run at that time, as a scenario. */
  readonly text: string;
}

/** The events of one run. Another run needs a new object. */
export class StepEvents {
  readonly #start: StepStart;
  #since: Since | null = null;
  #readTo = 0;
  #followed: { readonly move: ReaderMove; readTo: number } | null = null;
  #lastCheck: { readonly condition: ParsedCondition; readonly context: ConditionContext | null } | null =
    null;

  constructor(start: StepStart) {
    this.#start = start;
  }

  /** Whether a condition holds at the playhead. Most milliseconds have no event, and then the previous frame will do. */
  holds(session: Session, condition: ParsedCondition): boolean {
    let context = this.#lastCheck?.condition === condition ? this.#lastCheck.context : null;
    if (condition.needsClock || context?.session !== session || context.frame.seq !== session.seq())
      context = this.context(session, condition.needsLogs);
    this.#lastCheck = { condition, context };
    return context !== null && condition.holds(context);
  }

  /** What conditions are checked against. `null` before the start of the step, unless the reader has changed the run there. */
  context(session: Session, needsLogs: boolean): ConditionContext | null {
    this.#lastCheck = null; // it shares `#since`, which changes below
    const start = this.#start;
    const frame = session.frame(1, needsLogs ? LOG_ENTRIES : 0);
    if (this.#since === null || frame.seq < this.#readTo) {
      const changedUs = firstDifferenceUs(session.text(), start.text);
      this.#since = new Since(start.frame);
      this.#readTo = changedUs < start.atUs ? firstEventFrom(session, changedUs) : start.frame.seq;
    }
    if (frame.seq < this.#readTo) return null;
    for (const event of session.events(this.#readTo, frame.seq - this.#readTo)) this.#since.add(event);
    this.#readTo = frame.seq;
    return { session, frame, start: start.frame, since: this.#since };
  }

  /** What has become of a command of the reader, which must not lie after the playhead. */
  move(session: Session, given: TimedCommand): ReaderMove {
    const seq = session.seq();
    if (this.#followed?.move.command !== given.command || seq < this.#followed.readTo)
      this.#followed = { move: new ReaderMove(given), readTo: firstEventFrom(session, given.atUs) };
    const { move, readTo } = this.#followed;
    for (const event of session.events(readTo, Math.max(0, seq - readTo))) move.add(event);
    this.#followed.readTo = Math.max(readTo, seq);
    return move;
  }

  /** The entries that servers have removed up to the playhead. */
  removed(session: Session): LessonProgress['removed'] {
    const fromSeq = this.context(session, false)?.since.firstRemoval ?? null;
    return fromSeq === null ? [] : removedSince(session, fromSeq);
  }
}

/** The number of the first event at this time or later. */
function firstEventFrom(session: Session, atUs: number): number {
  let [low, high] = [0, session.eventCount()];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((session.events(middle, 1)[0]?.atUs ?? 0) < atUs) low = middle + 1;
    else high = middle;
  }
  return low;
}
