// What the page loads before the engine opens a scenario.

import type { Session } from './engine.ts';

/** The line between a scenario and its program. */
const PROGRAM = /^[^\S\n]*program[^\S\n]*$/m;

let programs: typeof import('./programs.ts') | null = null;

/** Loads what runs programs if this scenario has one. `null`: the engine can open the scenario now. */
export function prepare(text: string): Promise<void> | null {
  return programs !== null || !PROGRAM.test(text) ? null : load();
}

async function load(): Promise<void> {
  const loaded = await import('./programs.ts');
  await loaded.runnable();
  programs = loaded;
}

/** Calls `refused` with the reason if the program of this run takes too long, or has already. Returns a function that ends this. */
export function watchProgram(session: Session, refused: (sentence: string) => void): () => void {
  if (programs === null || !PROGRAM.test(session.text())) return () => {};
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
