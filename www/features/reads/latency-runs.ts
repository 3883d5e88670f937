// The runs behind the table of latencies. Their code loads when the table is first seen.

import { parseScenario } from '../../base/engine/engine.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import { isSameRun } from '../../run/scenario/captions.ts';
import { type Run, SAME_AUTHOR } from '../../stage/controller/run.ts';
import type { ReadComparison } from './comparison.ts';
import type { ReadsAction, ReadsStore } from './state.ts';

export const READ_COMPARISON = new Lazy(() => import('./comparison.ts'));

export class LatencyRuns {
  readonly #store: ReadsStore;
  readonly #run: Run;
  #reads: ReadComparison | undefined;

  constructor(store: ReadsStore, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  /** Compares the read modes of this scenario. `null` stops that. */
  follow(text: string | null): void {
    const code = text === null ? null : READ_COMPARISON.request();
    if (code)
      this.#reads ??= new code.ReadComparison({
        open: (compared) => this.#run.engine.compareReads(compared),
        tell: (table, running) => this.#store.apply({ type: 'readsCompared', table, running }),
        broke: this.#run.broke,
      });
    this.#reads?.follow(text);
  }

  /** Runs this scenario with another read mode, and moves to the same time or to the chosen stale read. */
  open({ mode, stale }: ReadsAction & { type: 'readModeChosen' }): void {
    const { state, apply } = this.#store;
    const run = this.#run;
    const text = this.#reads?.text(mode) ?? null;
    if (text === null) return;
    // The numbers of events are those of the run without captions.
    const isShown =
      stale === null ? isSameRun(parseScenario(text), parseScenario(run.text)) : text === run.text;
    if (!isShown) {
      run.open(text, SAME_AUTHOR);
      apply({ type: 'windowMoved', ...state.scene.window });
    }
    if (stale === null) {
      void run.goTo(state.scene.atUs);
      return;
    }
    run.seek(stale.atUs);
    apply({ type: 'eventSelected', seq: stale.invoked });
  }
}
