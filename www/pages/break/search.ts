// Starts searches for runs that do harm: each in its own worker, or on the page's thread where workers are not allowed.

import type { SearchReport, SearchTask } from '../../engine/search-task.ts';
import { workerModule } from '../../engine/worker-module.ts';

export type { FoundRun, SearchReport, SearchTask } from '../../engine/search-task.ts';

/** How many steps of the simulation run at once on the page's thread: about five milliseconds. */
const SHORT_SLICE = 5_000;

/** Receives what a search finds. */
export interface SearchListener {
  reported(report: SearchReport): void;
  failed(thrown: unknown): void;
}

/** Begins a search. Returns a function that stops it. */
export function startSearch(task: SearchTask, listener: SearchListener): () => void {
  const stopping = new AbortController();
  const { signal } = stopping;
  const heard: SearchListener = {
    reported: (report) => signal.aborted || listener.reported(report),
    failed: (thrown) => signal.aborted || listener.failed(thrown),
  };
  workerModule()
    .then((module) => signal.aborted || inWorker(module, task, heard, signal))
    .catch(heard.failed);
  return () => stopping.abort();
}

function inWorker(
  module: WebAssembly.Module,
  task: SearchTask,
  listener: SearchListener,
  signal: AbortSignal,
): void {
  const here = () => void onThisThread(module, task, listener, signal).catch(listener.failed);
  let worker: Worker;
  try {
    worker = new Worker(new URL('./search-worker.ts', import.meta.url), { type: 'module' });
  } catch {
    here(); // the page's security policy forbids workers
    return;
  }
  const end = () => worker.terminate();
  signal.addEventListener('abort', end);
  worker.addEventListener('message', ({ data }: MessageEvent<SearchReport>) => {
    if (data.done) end();
    listener.reported(data);
  });
  worker.addEventListener('error', (event) => {
    event.preventDefault();
    end();
    if (!signal.aborted) here();
  });
  worker.postMessage({ module, task });
}

/** Searches in short slices, so that the page stays responsive. */
async function onThisThread(
  module: WebAssembly.Module,
  task: SearchTask,
  { reported }: SearchListener,
  signal: AbortSignal,
): Promise<void> {
  const { beginSearch } = await import('../../engine/search-task.ts');
  const search = beginSearch(module, task);
  for (let done = false; !done && !signal.aborted; ) {
    const report = search.advance(SHORT_SLICE);
    reported(report);
    done = report.done;
    await new Promise((resolve) => setTimeout(resolve));
  }
  search.free();
}
