// The runs of an experiment. The page runs this file in workers, or in short slices on its own thread.

import { Experiment, initSync, type MeasuredRuns } from '../../pkg/raft_worker_wasm.js';
import { withRefusals } from './refusal.ts';
import { type Batch, sorted } from './samples.ts';

/** What an experiment does: each of its cases runs many times, each time with another seed. */
export interface Plan {
  /** The settings that vary: none, one or two. */
  readonly varied: readonly string[];
  /** The values of these settings in each case, as in the scenario's text. */
  readonly cases: readonly (readonly string[])[];
  /** How often each case runs. */
  readonly runs: number;
  /** What is measured, such as `leaderless`. */
  readonly measure: string;
}

/** Some runs of a case: from the number `from` up to, but without, `to`. */
export interface Part {
  readonly index: number;
  readonly from: number;
  readonly to: number;
}

/** No value of the engine has more than four decimals. */
const DIGITS = 10_000;

export class ExperimentRun {
  readonly plan: Plan;
  readonly #experiment: Experiment;
  readonly #factor: number;

  /** `module` is the compiled engine. Throws a refusal if the text is no experiment. */
  constructor(module: WebAssembly.Module, text: string) {
    initSync({ module });
    const experiment = withRefusals(() => new Experiment(text))();
    const { varied, cases, runs, measure, unit } = experiment;
    this.#experiment = experiment;
    this.#factor = unit === 'ms' ? 1000 : 1;
    this.plan = {
      varied,
      cases: Array.from({ length: cases }, (_, index) => experiment.values(index)),
      runs,
      measure,
    };
  }

  run({ index, from, to }: Part): Batch {
    return this.#batchOf(this.#experiment.run(index, from, to));
  }

  /** Continues one run for about this many events. `null` until it has ended. */
  runSome(index: number, run: number, events: number): Batch | null {
    const measured = withRefusals(() => this.#experiment.runSome(index, run, events))();
    return measured ? this.#batchOf(measured) : null;
  }

  /** The fraction of its simulated time that the unfinished run has reached. */
  get runProgress(): number {
    return this.#experiment.runProgress;
  }

  #batchOf(measured: MeasuredRuns): Batch {
    const { rows, warnings, warned } = measured; // each row has a run, a time and a value
    measured.free();
    const column = (place: number) => rows.filter((_, at) => at % 3 === place);
    const samples = sorted({
      runs: Uint32Array.from(column(0)),
      begins: column(1),
      values: column(2).map((value) => Math.round(value * this.#factor * DIGITS) / DIGITS),
    });
    return { ...samples, warnings: warnings.map((text, n) => ({ run: warned[n] ?? 0, text })) };
  }

  /** Identifies the scenario of a case. */
  fingerprint(index: number): string {
    return this.#experiment.fingerprint(index);
  }

  /** The text of the scenario of one run. */
  scenario(index: number, run: number): string {
    return this.#experiment.scenario(index, run);
  }

  /** Releases the memory of the experiment. */
  free(): void {
    this.#experiment.free();
  }
}

/** Some runs of the experiment with this text. */
export interface ExperimentInput {
  readonly module: WebAssembly.Module;
  readonly text: string;
  readonly part: Part;
}

/** The experiment of the last input. A worker gets many parts of it. */
let open: { readonly text: string; readonly experiment: ExperimentRun } | null = null;

export function* experimentTask({ module, text, part }: ExperimentInput): Generator<Batch> {
  if (open?.text !== text) {
    const experiment = new ExperimentRun(module, text);
    open?.experiment.free();
    open = { text, experiment };
  }
  yield open.experiment.run(part);
}
