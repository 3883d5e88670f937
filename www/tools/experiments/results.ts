// Collects the results of an experiment while it runs.

import { messageOf } from '../../base/browser/errors.ts';
import { type Batch, EMPTY, merged, type Samples } from '../../base/engine/samples.ts';
import type { Distribution } from '../../diagrams/chart/distribution.ts';
import { type Experiment, openExperiment, type Part, type Plan } from './runs.ts';

/** The measured values of each case. New ones wait until somebody merges them, because there can be millions. */
export class Collected {
  readonly #merged: Distribution[];
  readonly #new: Samples[][];
  /** For each case: the runs that have each warning. */
  readonly warnings: readonly Map<string, number[]>[];
  /** How many runs are finished. */
  done = 0;

  constructor(cases: number) {
    this.#merged = Array.from({ length: cases }, () => EMPTY);
    this.#new = Array.from({ length: cases }, () => []);
    this.warnings = Array.from({ length: cases }, () => new Map());
  }

  add({ index, from, to }: Part, samples: Batch): void {
    this.done += to - from;
    this.#new[index]?.push(samples);
    for (const { run, text } of samples.warnings ?? []) {
      const runs = this.warnings[index]?.get(text) ?? [];
      runs.push(run);
      this.warnings[index]?.set(text, runs);
    }
  }

  /** Whether all values are merged. */
  get isMerged(): boolean {
    return this.#new.every((parts) => parts.length === 0);
  }

  /**
   * Merges the new values of one case after another, until about `budgetMs` have passed. A merge copies all values of its case, so it waits until
   * the new ones are at least this share of them.
   */
  merge(budgetMs = Infinity, leastShare = 0): void {
    const began = performance.now();
    for (const [index, parts] of this.#new.entries()) {
      const count = parts.reduce((sum, { values }) => sum + values.length, 0);
      if (parts.length === 0 || count < leastShare * this.of(index).values.length) continue;
      this.#merged[index] = merged(this.of(index), parts.reduce(merged, EMPTY)); // first the small ones
      this.#new[index] = [];
      if (performance.now() - began >= budgetMs) return;
    }
  }

  /** The merged values of a case. */
  of(index: number): Distribution {
    return this.#merged[index] ?? EMPTY;
  }
}

/** While runs go on, a case waits until it has so many new values, compared with the known ones. */
const WORTH_MERGING = 0.08;

/** The experiment that the page shows, and its results so far. */
export class Results {
  readonly plan: Plan;
  readonly collected: Collected;
  /** The text that runs. */
  readonly text: string;
  failure: string | null = null;
  #isActive = true;
  readonly #experiment: Experiment;
  readonly #stop: () => void;

  constructor(text: string, experiment: Experiment, changed: () => void) {
    this.text = text;
    this.plan = experiment.plan;
    this.collected = new Collected(this.plan.cases.length);
    this.#experiment = experiment;
    const end = (failure: string | null) => {
      this.#isActive = false;
      this.failure = failure;
      changed();
    };
    this.#stop = experiment.start({
      reported: (part, samples) => {
        this.collected.add(part, samples);
        changed();
      },
      finished: () => end(null),
      failed: (thrown) => {
        console.error(thrown);
        end(messageOf(thrown));
      },
    });
  }

  static async begin(text: string, changed: () => void): Promise<Results> {
    return new Results(text, await openExperiment(text), changed);
  }

  /** Whether there will be other results than now. */
  get isRunning(): boolean {
    return this.#isActive || !this.collected.isMerged;
  }

  /** Merges some of the new values, so that the next picture shows them. Returns whether there is more to merge now. */
  advance(budgetMs: number): boolean {
    this.collected.merge(budgetMs, this.#isActive ? WORTH_MERGING : 0);
    return !this.#isActive && !this.collected.isMerged;
  }

  /** The number of all runs. */
  get total(): number {
    return this.plan.cases.length * this.plan.runs;
  }

  /** The text of the scenario behind a run. */
  readonly scenario = (index: number, run: number): string => this.#experiment.scenario(index, run);

  /** Identifies the scenario of a case. */
  readonly fingerprint = (index: number): string => this.#experiment.fingerprint(index);

  /** Stops the runs. The results so far stay. */
  stop(): void {
    this.#stop();
    this.#isActive = false;
  }

  /** Stops the runs and releases their memory. */
  close(): void {
    this.stop();
    this.#experiment.free();
  }
}
