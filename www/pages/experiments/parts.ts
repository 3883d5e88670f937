// Divides the runs of an experiment among workers. The results depend neither on the number of workers nor on their speed.

import type { Part } from './experiment-task.ts';
import type { Samples } from './samples.ts';

/** How many runs a worker gets first, before its speed is known. */
const FIRST = 4;

/** The runs that nobody has begun yet. */
export class Parts {
  readonly #next: number[];
  readonly #runs: number;
  readonly #returned: Part[] = [];

  constructor(cases: number, runs: number) {
    this.#next = new Array<number>(cases).fill(0);
    this.#runs = runs;
  }

  get isEmpty(): boolean {
    return this.#returned.length === 0 && this.#next.every((next) => next >= this.#runs);
  }

  /** At most `size` runs of the case that has come least far. So all cases grow at the same time, and the reader soon sees the picture. */
  take(size: number): Part | null {
    const returned = this.#returned.pop();
    if (returned !== undefined) return returned;
    const from = Math.min(...this.#next);
    if (from >= this.#runs || this.#next.length === 0) return null;
    const index = this.#next.indexOf(from);
    const to = Math.min(this.#runs, from + Math.max(1, size));
    this.#next[index] = to;
    return { index, from, to };
  }

  /** Takes back runs that were begun but not finished. */
  giveBack(part: Part): void {
    this.#returned.push(part);
  }
}

/** Carries out some runs. */
export type Runner = (part: Part) => Promise<Samples>;

/** Lets a runner work until nothing is left. Each part takes it about `targetMs`. Rejects if the runner fails; its part is given back. */
export async function work(
  runner: Runner,
  parts: Parts,
  targetMs: number,
  report: (part: Part, samples: Samples) => void,
  signal: AbortSignal,
): Promise<void> {
  let size = FIRST;
  for (let part = parts.take(size); part !== null && !signal.aborted; part = parts.take(size)) {
    const began = performance.now();
    let samples: Samples;
    try {
      samples = await runner(part);
    } catch (thrown) {
      parts.giveBack(part);
      throw thrown;
    }
    if (signal.aborted) return;
    report(part, samples);
    const perRun = Math.max(0.001, performance.now() - began) / (part.to - part.from);
    size = Math.max(1, Math.min(4 * size, Math.round(targetMs / perRun)));
  }
}
