// Holds the state of one playground, and handles its actions one after another.

import type { Action, Report } from '../state/actions.ts';
import { INITIAL_STATE, type State } from '../state/state.ts';
import { update } from '../state/update.ts';

export class Store {
  /** Carries out the effects of an action. There are none until the engine has loaded. */
  perform: (action: Action) => void = () => {};
  /** Can replace an action or withhold it, before it changes anything. */
  guard: (action: Action) => Action | null = (action) => action;
  #state = INITIAL_STATE;
  /** The action that is being handled, and those that wait for it. */
  #queue: Action[] = [];
  readonly #listeners: ((change: Action | Report) => void)[] = [];

  get state(): State {
    return this.#state;
  }

  /** Changes the state and carries out the effects. An action that is dispatched meanwhile waits until this one is complete. */
  readonly dispatch = (action: Action): void => {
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

  /** Changes the state at once, and has no effects. The run and the controllers report their results this way. */
  readonly apply = (change: Action | Report): void => {
    this.#state = update(this.#state, change);
    for (const listener of this.#listeners) listener(change);
  };

  /** The listener is called in the middle of actions, so it may only schedule work. */
  subscribe(listener: (change: Action | Report) => void): void {
    this.#listeners.push(listener);
  }
}
