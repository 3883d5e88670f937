// What the page loads before the engine opens a scenario.

import { clusterState } from './cluster-state.ts';
import { isRefusal, programOf, resolveInSlices, type Session } from './engine.ts';
import { Lazy } from './lazy.ts';
import { outlineOf } from './outline.ts';

const PROGRAMS = new Lazy(async () => {
  const programs = await import('./programs.ts');
  await programs.runnable();
  return programs;
});

/** Loads what runs programs if this scenario has one. `null`: the engine can open the scenario now. */
export function prepare(text: string): Promise<unknown> | null {
  if (PROGRAMS.value !== null) return null;
  // A program needs `protocol own`. The outline is at hand, whereas `programOf` reads the whole scenario with its results.
  const namesProtocol = outlineOf(text).statements.some(({ keyword }) => keyword === 'protocol');
  return namesProtocol && programOf(text) !== null ? PROGRAMS.load() : null;
}

/** Like {@link prepare}, and plays the text's steps in slices, so that opening the text does not block the page. */
export async function prepareInSlices(text: string, signal?: AbortSignal): Promise<void> {
  try {
    for (const _ of resolveInSlices(text)) {
      await new Promise((resolve) => setTimeout(resolve));
      signal?.throwIfAborted();
    }
  } catch (thrown) {
    if (signal?.aborted || !isRefusal(thrown)) throw thrown; // a mistake in the text is reported when it opens
  }
  await prepare(text);
}

/** Calls `refused` with the reason if the program of this run takes too long, or has already. Returns a function that ends this. */
export function watchProgram(session: Session, refused: (sentence: string) => void): () => void {
  const programs = PROGRAMS.value;
  if (programs === null || session.scenario().program === null) return () => {};
  let isWatching = true;
  const check = () =>
    queueMicrotask(() => {
      const limit = isWatching ? clusterState(session).limit : null;
      if (limit !== null) refused(limit);
    });
  const stop = programs.whenRefused(check);
  check();
  return () => {
    isWatching = false;
    stop();
  };
}
