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

/** Rejects with the signal's reason if that aborts first. */
export async function finishInSlices<Result>(work: Sliced<Result>, signal?: AbortSignal): Promise<Result> {
  const pauseIfDue = timeSlices();
  for (;;) {
    const step = signal?.aborted ? work.throw(signal.reason) : work.next();
    if (step.done) return step.value;
    await pauseIfDue();
  }
}
