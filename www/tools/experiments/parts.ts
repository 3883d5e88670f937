// Divides the runs of an experiment among workers. The results depend neither on the number of workers nor on their speed.

import type { Part } from '../../base/engine/experiment-task.ts';
import type { Batch } from '../../base/engine/samples.ts';

/** How many runs a worker gets first, before its speed is known. */
const FIRST = 4;

/** The runs that nobody has begun yet. */
export class Parts {
  readonly #next: number[];
  readonly #runs: number;

  constructor(cases: number, runs: number) {
    this.#next = new Array<number>(cases).fill(0);
    this.#runs = runs;
  }

  get isEmpty(): boolean {
    return this.#next.every((next) => next >= this.#runs);
  }

  /** At most `size` runs of the case that has come least far. So all cases grow at the same time, and the reader soon sees the picture. */
  take(size: number): Part | null {
    const from = Math.min(...this.#next);
    if (from >= this.#runs || this.#next.length === 0) return null;
    const index = this.#next.indexOf(from);
    const to = Math.min(this.#runs, from + Math.max(1, size));
    this.#next[index] = to;
    return { index, from, to };
  }
}

/** Carries out some runs. */
export type Runner = (part: Part) => Promise<Batch>;

/** Lets a runner work until nothing is left. Each part takes it about `targetMs`. Rejects if the runner fails. */
export async function work(
  runner: Runner,
  parts: Parts,
  targetMs: () => number,
  report: (part: Part, samples: Batch) => void,
  signal: AbortSignal,
): Promise<void> {
  let size = FIRST;
  for (let part = parts.take(size); part !== null && !signal.aborted; part = parts.take(size)) {
    const began = performance.now();
    const samples = await runner(part);
    if (signal.aborted) return;
    report(part, samples);
    const perRun = Math.max(0.001, performance.now() - began) / (part.to - part.from);
    size = Math.max(1, Math.min(4 * size, Math.round(targetMs() / perRun)));
  }
}
