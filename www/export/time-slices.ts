// Splits long work on the main thread.

import type { Sliced } from '../engine/sliced.ts';

export const SLICE_MS = 12;

/** Keeps the page responsive during long work: the returned function pauses after each time slice. */
export function timeSlices(): () => Promise<void> {
  let sliceStart = performance.now();
  return async () => {
    if (performance.now() - sliceStart < SLICE_MS) return;
    await new Promise((resolve) => setTimeout(resolve));
    sliceStart = performance.now();
  };
}

export async function finishInSlices<Result>(work: Sliced<Result>): Promise<Result> {
  const pauseIfDue = timeSlices();
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
    await pauseIfDue();
  }
}
