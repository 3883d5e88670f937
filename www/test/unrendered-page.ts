// The page's state and the effects of its actions, without rendering. For unit tests.

import type { Engine, Session } from '../engine/engine.ts';
import { Effects } from '../pages/play/effects.ts';
import type { Action } from '../state/actions.ts';
import { INITIAL_STATE, type State } from '../state/state.ts';
import { update } from '../state/update.ts';
import { ENGINE } from './engine.ts';

export function unrenderedPage(engine: Engine = ENGINE) {
  let state: State = INITIAL_STATE;
  const refusals: string[] = [];
  const dispatch = (action: Action): void => {
    state = update(state, action);
    if (action.type === 'commandRefused') refusals.push(action.message);
    effects.perform(action, state);
  };
  const effects: Effects = new Effects(engine, dispatch);
  dispatch({ type: 'engineLoaded' });
  const session = () => effects.session as Session;
  return {
    dispatch,
    effects,
    state: () => state,
    session,
    frame: () => session().frame(1, 64),
    text: () => session().text(),
    /** The messages of all refused commands. */
    refusals,
  };
}
