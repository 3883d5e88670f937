// The answers about a set of logs. Their WebAssembly module loads with the first question.

import type { LogsQuestion, Origin } from '../../generated/outlook.ts';
import init, { entry, OriginSearch, outlook, show } from '../../pkg/raft_outlook_wasm.js';
import address from '../../pkg/raft_outlook_wasm_bg.wasm?url';
import { compiled } from './compiled.ts';
import { Lazy } from './lazy.ts';
import { withRefusals } from './refusal.ts';

/** How long the search may keep the page's thread at a time. */
const SLICE_MS = 5;

/** How these logs can arise. The search runs in slices, so the reader can go on typing. When `signal` aborts, it ends and rejects. */
async function origin(question: LogsQuestion, signal?: AbortSignal): Promise<Origin> {
  const search = new OriginSearch(question);
  try {
    for (;;) {
      signal?.throwIfAborted();
      const deadline = performance.now() + SLICE_MS;
      do {
        const found = search.advance();
        if (found) return found;
      } while (performance.now() < deadline);
      await new Promise((resolve) => setTimeout(resolve));
    }
  } finally {
    search.free();
  }
}

const ANSWERS = {
  outlook: withRefusals(outlook),
  entry: withRefusals(entry),
  show: withRefusals(show),
  origin,
};

export type Answers = Readonly<typeof ANSWERS>;

const MODULE = new Lazy<Answers>(async () => {
  await init({ module_or_path: await compiled(address) });
  return ANSWERS;
});

/** Returns the answers. The first call loads their module. */
export const answers = (): Promise<Answers> => MODULE.load();
