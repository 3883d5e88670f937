// Loads what runs the programs of readers. An ordinary visit does not need it.

import quickjs from '../../pkg/quickjs/quickjs.wasm?url';
import { runProgramsWith } from '../../pkg/raft_wasm.js';
import { compiled } from './compiled.ts';
import { engine } from './engine.ts';
import { Lazy } from './lazy.ts';
import { Machines } from './quickjs.ts';

/** QuickJS, compiled once for the page and its workers. Builds that are one file leave it out, because it would double their size. */
export async function quickjsModule(): Promise<WebAssembly.Module> {
  if (quickjs === '') throw new Error('This file cannot run programs. Open the link in the playground.');
  return compiled(quickjs);
}

const MACHINES = new Lazy(async () => {
  const [module] = await Promise.all([quickjsModule(), engine()]);
  runProgramsWith(new Machines(module, { onRefusal }));
});

/** Loads QuickJS. Afterwards the engine opens scenarios with a program. */
export const runnable = (): Promise<void> => MACHINES.load();

const listeners = new Set<(sentence: string) => void>();

function onRefusal(sentence: string): void {
  for (const listener of listeners) listener(sentence);
}

/**
 * Tells `listener` when a program on the page's thread is refused because it takes too long. Its run has stopped then, and must be dropped.
 * The engine is still in its call, so the listener must not use a session. Returns a function that removes the listener.
 */
export function whenRefused(listener: (sentence: string) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}
