// The retelling of a run. The page runs this file in a worker, or on its own thread.

import { initSync, RunRetelling } from '../../pkg/raft_worker_wasm.js';

export interface PlayedRun {
  /** The timed text of what was played. */
  readonly run: string;
  /** How far the visitor has seen it. Later commands are left out. */
  readonly untilUs: number;
  /** Where the visitor's own story begins. If set-up precedes it, the steps get a `start` line there. */
  readonly startUs?: number | undefined;
  /** The author's text with steps, from which they played on. */
  readonly text?: string | undefined;
}

export type Retelling =
  | {
      readonly type: 'steps';
      readonly text: string;
      /** So many code units at its beginning are the author's text, up to the last step that the run has played. */
      readonly keptLength: number;
      /** How many timed captions and notes have become comments. */
      readonly lostCaptions: number;
      /** Sentences that say how the steps differ from the run. */
      readonly caveats: string;
    }
  /** `reason` is a sentence. */
  | { readonly type: 'timed'; readonly reason: string };

export interface RetellInput extends PlayedRun {
  readonly module: WebAssembly.Module;
}

/** On the page's thread, a longer slice would delay a frame. */
const SLICE_MS = 10;

/** Yields the share of the work that is done, and finally the result. */
export function* retellTask({
  module,
  run,
  untilUs,
  startUs,
  text,
}: RetellInput): Generator<number | Retelling> {
  initSync({ module });
  const retelling = new RunRetelling(run, untilUs, startUs, text);
  try {
    let deadline = performance.now() + SLICE_MS;
    for (let percent = retelling.work(); percent !== undefined; percent = retelling.work()) {
      if (performance.now() < deadline) continue;
      yield percent / 100;
      deadline = performance.now() + SLICE_MS;
    }
    const steps = retelling.text();
    if (steps === undefined) yield { type: 'timed', reason: retelling.reason() };
    else
      yield {
        type: 'steps',
        text: steps,
        keptLength: retelling.keptLength(),
        lostCaptions: retelling.lostCaptions(),
        caveats: retelling.caveats(),
      };
  } finally {
    retelling.free();
  }
}
