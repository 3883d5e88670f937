// Starts searches for runs that do harm, each in its own worker.

import { runTask, type TaskSource } from '../../base/browser/worker.ts';
import { workerModule } from '../../base/engine/worker-module.ts';
import type { SearchReport } from '../../generated/search.ts';
import type { SearchInput, SearchTask } from './search-task.ts';

export type { FoundRun, SearchReport, SearchTask } from './search-task.ts';

const SEARCH: TaskSource<SearchInput, SearchReport> = {
  worker: () => new Worker(new URL('./search-worker.ts', import.meta.url), { type: 'module' }),
  load: async () => (await import('./search-task.ts')).searchTask,
  name: 'The search',
  deadlineMs: 120_000, // shortening a long run is one piece
};

/** Receives what a search finds. */
export interface SearchListener {
  reported(report: SearchReport): void;
  failed(thrown: unknown): void;
}

/** Begins a search. Returns a function that stops it. */
export function startSearch(task: SearchTask, listener: SearchListener): () => void {
  const stopping = new AbortController();
  const { signal } = stopping;
  workerModule()
    .then((module) => runTask(SEARCH, { module, task }, { signal, report: listener.reported }))
    .catch((thrown: unknown) => signal.aborted || listener.failed(thrown));
  return () => stopping.abort();
}
