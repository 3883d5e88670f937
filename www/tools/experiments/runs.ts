// Runs experiments: in one worker for each core of the machine, or on the page's thread where workers are not allowed.

import { TaskRunner, type TaskSource } from '../../base/browser/worker.ts';
import type { ExperimentInput, Part, Plan } from '../../base/engine/experiment-task.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import { type Batch, EMPTY } from '../../base/engine/samples.ts';
import { workerModule } from '../../base/engine/worker-module.ts';
import { Parts, work } from './parts.ts';

export type { Part, Plan } from '../../base/engine/experiment-task.ts';

const TASK = new Lazy(() => import('../../base/engine/experiment-task.ts'));

/** How long a worker works until it reports, and how long the page's thread works until it does something else. */
const [WORKER_MS, SLICE_MS] = [60, 8];

const RUNS: TaskSource<ExperimentInput, Batch> = {
  worker: () => new Worker(new URL('./experiment-worker.ts', import.meta.url), { type: 'module' }),
  load: async () => (await TASK.load()).experimentTask,
  name: 'A run of the experiment',
  deadlineMs: 300_000, // one run can simulate hours
};

/** Receives the results of an experiment. */
export interface ExperimentListener {
  reported(part: Part, samples: Batch): void;
  finished(): void;
  failed(thrown: unknown): void;
}

/** An experiment that can run. */
export interface Experiment {
  readonly plan: Plan;
  /** Starts all runs. Returns a function that stops them. */
  start(listener: ExperimentListener): () => void;
  /** The text of the scenario behind a run. It plays to the same result. */
  scenario(index: number, run: number): string;
  /** Identifies the scenario of a case. */
  fingerprint(index: number): string;
  /** Releases its memory. */
  free(): void;
}

/** Prepares an experiment. Rejects if the text is none. */
export async function openExperiment(text: string): Promise<Experiment> {
  const [module, { ExperimentRun }] = await Promise.all([workerModule(), TASK.load()]);
  const own = new ExperimentRun(module, text);
  return {
    plan: own.plan,
    start: (listener) => start(module, text, own.plan, listener),
    scenario: (index, run) => own.scenario(index, run),
    fingerprint: (index) => own.fingerprint(index),
    free: () => own.free(),
  };
}

function start(
  module: WebAssembly.Module,
  text: string,
  { cases, runs }: Plan,
  listener: ExperimentListener,
): () => void {
  const stopping = new AbortController();
  const { signal } = stopping;
  const parts = new Parts(cases.length, runs);
  const report = (part: Part, samples: Batch) => listener.reported(part, samples);
  const inWorker = () => {
    const runner = new TaskRunner(RUNS, signal);
    const run = async (part: Part) => (await runner.run({ module, text, part })) ?? EMPTY;
    return work(run, parts, () => (runner.isOnPage ? SLICE_MS : WORKER_MS), report, signal);
  };
  // One core is left for the page, so that it responds at once.
  const count = Math.min(Math.max(1, navigator.hardwareConcurrency - 1 || 1), cases.length * runs);
  Promise.all(Array.from({ length: count }, inWorker))
    .then(() => signal.aborted || listener.finished())
    .catch((thrown: unknown) => signal.aborted || listener.failed(thrown))
    .finally(() => stopping.abort());
  return () => stopping.abort();
}
