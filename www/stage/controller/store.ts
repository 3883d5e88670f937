// What the run and the controllers know of the store (app/store.ts).

import type { Action, Dispatch, Report } from '../state/actions.ts';
import type { State } from '../state/state.ts';

/** A feature names its own state, actions and reports. */
export interface Store<Whole extends State = State, OwnAction = never, OwnReport = never> {
  readonly state: Whole;
  /** Changes the state and carries out the effects. An action that is dispatched meanwhile waits until this one is complete. */
  readonly dispatch: Dispatch<OwnAction>;
  /** Changes the state at once, and has no effects. The run and the controllers report their results this way. */
  readonly apply: (change: Action | Report | OwnAction | OwnReport) => void;
  /** The listener gets the changes of all features. It is called in the middle of actions, so it may only schedule work. */
  subscribe(listener: (change: { readonly type: string }) => void): void;
}
