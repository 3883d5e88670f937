// The controller of the panel *Timeouts*. It keeps the panel's report up to date with the run.

import { stateWithMessages } from '../../base/engine/cluster-state.ts';
import type { Field } from '../scene/fields.ts';
import { screenOf } from '../scene/screen.ts';
import type { Action } from '../state/actions.ts';
import type { Controller } from './controller.ts';
import { PanelRefresh } from './panel-refresh.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';
import { electionsText } from './timeouts-report.ts';

const PAUSE_MS = 200;

export class TimeoutsController implements Controller {
  readonly #store: Store;
  readonly #run: Run;
  readonly #shown = new PanelRefresh(PAUSE_MS);

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  async restore(): Promise<Field<unknown>[]> {
    this.#shown.forget();
    return [];
  }

  handle({ type }: Action): void {
    if (type === 'stagePanelToggled') this.#shown.forget();
  }

  settled(): void {
    const [{ session }, { state, apply }] = [this.#run, this.#store];
    if (session === null || !screenOf(state).hasMainControls || !this.#shown.isDue(session, state)) return;
    const frame = stateWithMessages(session);
    const report = (frame.protocol === 'raft' && electionsText(session, frame)) || '';
    if (report !== state.stagePanels.report) apply({ type: 'timeoutsReported', report });
  }
}
