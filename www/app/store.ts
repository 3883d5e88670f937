// Holds the state of one playground, and handles its actions one after another.

import type { Store } from '../stage/controller/store.ts';
import { type AppAction, type AppReport, type AppState, INITIAL_APP_STATE, update } from './state.ts';
import './slots.ts';

export class AppStore implements Store<AppState, AppAction, AppReport> {
  /** Carries out the effects of an action. There are none until the engine has loaded. */
  perform: (action: AppAction) => void = () => {};
  /** Can replace an action or withhold it, before it changes anything. */
  guard: (action: AppAction) => AppAction | null = (action) => action;
  #state = INITIAL_APP_STATE;
  /** The action that is being handled, and those that wait for it. */
  #queue: AppAction[] = [];
  readonly #listeners: ((change: AppAction | AppReport) => void)[] = [];

  get state(): AppState {
    return this.#state;
  }

  readonly dispatch = (action: AppAction): void => {
    if (this.#queue.push(action) > 1) return;
    try {
      for (const queued of this.#queue) {
        const next = this.guard(queued);
        if (next === null) continue;
        this.apply(next);
        this.perform(next);
      }
    } finally {
      this.#queue = [];
    }
  };

  readonly apply = (change: AppAction | AppReport): void => {
    this.#state = update(this.#state, change);
    for (const listener of this.#listeners) listener(change);
  };

  subscribe(listener: (change: AppAction | AppReport) => void): void {
    this.#listeners.push(listener);
  }
}
