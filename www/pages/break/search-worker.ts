// The worker in which the page searches. It gets the compiled engine and a task, and sends reports until the search is over.

import { beginSearch, type SearchTask } from '../../engine/search-task.ts';

/** How many steps of the simulation pass between two reports: about a tenth of a second. */
const SLICE = 100_000;

self.addEventListener(
  'message',
  ({ data }: MessageEvent<{ module: WebAssembly.Module; task: SearchTask }>) => {
    const search = beginSearch(data.module, data.task);
    for (let done = false; !done; ) {
      const report = search.advance(SLICE);
      self.postMessage(report);
      done = report.done;
    }
  },
);
