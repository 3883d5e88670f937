// What the page loads before the engine opens a scenario.

import { programOf, type Session } from './engine.ts';

let programs: typeof import('./programs.ts') | null = null;

/** Loads what runs programs if this scenario has one. `null`: the engine can open the scenario now. */
export function prepare(text: string): Promise<void> | null {
  return programs !== null || programOf(text) === null ? null : load();
}

async function load(): Promise<void> {
  const loaded = await import('./programs.ts');
  await loaded.runnable();
  programs = loaded;
}

/** Calls `refused` with the reason if the program of this run takes too long, or has already. Returns a function that ends this. */
export function watchProgram(session: Session, refused: (sentence: string) => void): () => void {
  if (programs === null || session.scenario().program === null) return () => {};
  let isWatching = true;
  const check = () =>
    queueMicrotask(() => {
      const limit = isWatching ? session.frame(1, 0).limit : null;
      if (limit !== null) refused(limit);
    });
  const stop = programs.whenRefused(check);
  check();
  return () => {
    isWatching = false;
    stop();
  };
}
