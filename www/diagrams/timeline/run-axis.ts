// The time axis of the timeline below the stage. A window of the run has most of the width. What lies before and after it is folded into
// a short piece at each end, so that one drag reaches the whole run.

import { clamp, type TimeScale, usAt, type Window, xOf } from '../geometry.ts';

export interface RunAxis {
  readonly before: TimeScale | null;
  readonly main: TimeScale;
  readonly after: TimeScale | null;
}

/** A fold has room for `‹ 12.5 min` in this many font sizes. */
const FOLD_EMS = 5.6;
const FOLD_GAP = 5;

export function runAxis(
  window: Window,
  endUs: number,
  left: number,
  right: number,
  fontSize: number,
): RunAxis {
  const width = Math.min(Math.round(FOLD_EMS * fontSize), (right - left) / 6);
  const before = window.fromUs > 0 ? { fromUs: 0, toUs: window.fromUs, left, right: left + width } : null;
  const after = endUs > window.toUs ? { fromUs: window.toUs, toUs: endUs, left: right - width, right } : null;
  const main = {
    ...window,
    left: before ? before.right + FOLD_GAP : left,
    right: after ? after.left - FOLD_GAP : right,
  };
  return { before, main, after };
}

export function xOnAxis({ before, main, after }: RunAxis, us: number): number {
  const scale = (us < main.fromUs ? before : us > main.toUs ? after : main) ?? main;
  return clamp(xOf(scale, us), scale.left, scale.right);
}

export function timeOnAxis({ before, main, after }: RunAxis, x: number): number {
  const scale = (x < main.left ? before : x > main.right ? after : main) ?? main;
  return Math.round(clamp(usAt(scale, x), scale.fromUs, scale.toUs));
}

/** A new window has the playhead at this share of its length, unless it has moved back. */
const PAST_SHARE = 0.7;
/** The window moves on before the playhead touches an edge, so that a drag to the edge reveals more. */
const EDGE_SHARE = 0.02;

/** A fold for less than this share of a window is not worth its room. */
const LEAST_FOLD = 0.25;

/** A window stays as long as the playhead is well inside, because a picture that scrolls is hard to read and to click. */
export function isWellInside(atUs: number, { fromUs, toUs }: Window): boolean {
  const edgeUs = EDGE_SHARE * (toUs - fromUs);
  return (fromUs === 0 || atUs >= fromUs + edgeUs) && atUs <= toUs - edgeUs;
}

export function windowAround(atUs: number, reachedUs: number, lengthUs: number): Window {
  const startUs = Math.round(Math.min(atUs - lengthUs / 2, reachedUs - PAST_SHARE * lengthUs));
  const fromUs = startUs < LEAST_FOLD * lengthUs ? 0 : startUs;
  return { fromUs, toUs: fromUs + lengthUs };
}

/** A window that begins at `fromUs` and grows with the run. Once it would be longer than `mostUs`, it moves instead. */
export function growingWindow(
  atUs: number,
  reachedUs: number,
  { fromUs, leastUs, mostUs }: { fromUs: number; leastUs: number; mostUs: number },
): Window {
  const lengthUs = Math.ceil(Math.max(leastUs, (reachedUs - fromUs) / PAST_SHARE));
  return lengthUs > mostUs ? windowAround(atUs, reachedUs, mostUs) : { fromUs, toUs: fromUs + lengthUs };
}
