// Splits long work on the main thread.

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
