// The searches for runs that do harm. The page runs this file in a worker, or in short slices on its own thread.

import { withRefusals } from '../../base/engine/refusal.ts';
import type { SearchReport } from '../../generated/search.ts';
import { initSync, RunSearch, shrink } from '../../pkg/raft_worker_wasm.js';

export type * from '../../generated/search.ts';

/** What the page can search for. A scenario is a text or a link. */
export type SearchTask =
  /** The shortest run that does harm without this rule. */
  | { readonly type: 'without'; readonly rule: string }
  /** Seeds and faults that break this scenario. */
  | { readonly type: 'around'; readonly scenario: string }
  /** What remains of this scenario if everything is removed that its violation does not need. */
  | { readonly type: 'shrink'; readonly scenario: string };

/** A search that the caller continues piece by piece. */
export interface RunningSearch {
  /** Continues for about this many steps of the simulation. One million steps take about a second. */
  advance(steps: number): SearchReport;
  /** Releases the memory of the search. */
  free(): void;
}

/** Begins a search. `module` is the compiled engine. Throws a refusal if there is no such rule or if the scenario has errors. */
export function beginSearch(module: WebAssembly.Module, task: SearchTask): RunningSearch {
  initSync({ module });
  switch (task.type) {
    case 'without':
      return withRefusals(RunSearch.without)(task.rule);
    case 'around':
      return withRefusals(RunSearch.around)(task.scenario);
    case 'shrink':
      return {
        advance: () => ({ worlds: 0, done: true, best: withRefusals(shrink)(task.scenario), plain: null }),
        free: () => undefined,
      };
  }
}

/** How many steps of the simulation pass between two reports: about a tenth of a second in a worker, and 5 ms on the page's thread. */
const [SLICE, SHORT_SLICE] = [100_000, 5_000];

export interface SearchInput {
  readonly module: WebAssembly.Module;
  readonly task: SearchTask;
}

/** Reports until the search is over. */
export function* searchTask({ module, task }: SearchInput, isOnPage: boolean): Generator<SearchReport> {
  const search = beginSearch(module, task);
  try {
    for (let done = false; !done;) {
      const report = search.advance(isOnPage ? SHORT_SLICE : SLICE);
      yield report;
      done = report.done;
    }
  } finally {
    search.free();
  }
}
