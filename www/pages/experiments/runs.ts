// Runs experiments: in one worker for each core of the machine, or on the page's thread where workers are not allowed.

import { workerModule } from '../../engine/worker-module.ts';
import { ExperimentRun, type Part, type Plan } from './experiment-task.ts';
import { Parts, type Runner, work } from './parts.ts';
import type { Samples } from './samples.ts';

export type { Part, Plan } from './experiment-task.ts';

/** How long a worker works until it reports, and how long the page's thread works until it does something else. */
const [WORKER_MS, SLICE_MS] = [60, 8];

/** Receives the results of an experiment. */
export interface ExperimentListener {
  reported(part: Part, samples: Samples): void;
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
  /** Releases its memory. */
  free(): void;
}

/** Prepares an experiment. Rejects if the text is none. */
export async function openExperiment(text: string): Promise<Experiment> {
  const module = await workerModule();
  const own = new ExperimentRun(module, text);
  return {
    plan: own.plan,
    start: (listener) => start(module, text, own, listener),
    scenario: (index, run) => own.scenario(index, run),
    free: () => own.free(),
  };
}

function start(
  module: WebAssembly.Module,
  text: string,
  own: ExperimentRun,
  listener: ExperimentListener,
): () => void {
  const stopping = new AbortController();
  const { signal } = stopping;
  const { cases, runs } = own.plan;
  const parts = new Parts(cases.length, runs);
  const report = (part: Part, samples: Samples) => listener.reported(part, samples);
  const onThisThread: Runner = async (part) => {
    await new Promise((resolve) => setTimeout(resolve));
    return own.run(part);
  };
  const all = async () => {
    // One core is left for the page, so that it responds at once.
    const count = Math.min(Math.max(1, navigator.hardwareConcurrency - 1 || 1), cases.length * runs);
    const workers = Array.from({ length: count }, () => inWorker(module, text, signal));
    await Promise.allSettled(workers.map((runner) => work(runner, parts, WORKER_MS, report, signal)));
    // What is left has no worker that could do it.
    await work(onThisThread, parts, SLICE_MS, report, signal);
    if (!signal.aborted) listener.finished();
    stopping.abort();
  };
  all().catch((thrown: unknown) => signal.aborted || listener.failed(thrown));
  return () => stopping.abort();
}

/** A runner in a worker of its own. It rejects if the worker fails or cannot start. */
function inWorker(module: WebAssembly.Module, text: string, signal: AbortSignal): Runner {
  let worker: Worker;
  try {
    worker = new Worker(new URL('./experiment-worker.ts', import.meta.url), { type: 'module' });
  } catch (thrown) {
    return () => Promise.reject(thrown); // the page's security policy forbids workers
  }
  signal.addEventListener('abort', () => worker.terminate());
  worker.postMessage({ module, text });
  return (part) =>
    new Promise((resolve, reject) => {
      worker.onmessage = ({ data }: MessageEvent<Samples>) => resolve(data);
      worker.onerror = (event) => {
        event.preventDefault();
        worker.terminate();
        reject(new Error(event.message || 'The worker could not start.'));
      };
      worker.postMessage(part);
    });
}
