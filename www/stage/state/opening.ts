// Whether the stage plays the opening, and when the visitor's own run follows it.

import { OPENING } from '../../run/scenario/catalog.ts';
import { FRESH_RUN } from '../../run/scenario/fresh-run.ts';
import { screenOf } from '../scene/screen.ts';
import type { Action } from './actions.ts';
import { isOwnRun, type State } from './state.ts';
import type { ViewModel } from './view-model.ts';

type UndoableRun = Pick<ViewModel, 'undoable'>;

/** A link to a moment after the opening's end keeps its run, and so does an embed. */
function isInOpening(state: State, run: UndoableRun): boolean {
  if (state.preset !== OPENING || isOwnRun(run.undoable)) return false;
  const { layout, pace, isWholePage } = screenOf(state);
  if (pace === 'fixed' || state.scene.drawer !== 'none') return false;
  return layout === 'stage' && isWholePage && state.scene.atUs < state.written.opened.endUs;
}

/** Whether the visitor has given a command and undone it. */
export const hasUndone = ({ history }: State): boolean => history.redo.length > 0;

/** Whether the opening has the stage to itself. Once the visitor has taken over, going back removes no control. */
export const showsOnlyOpening = (viewModel: ViewModel, state: State): boolean =>
  isInOpening(state, viewModel) && !hasUndone(state) && viewModel.reachedUs < state.written.opened.endUs;

/** Whether an action plays or skips to the opening's end. */
export function endsOpening(action: Action, state: State, run: UndoableRun): boolean {
  const moves = action.type === 'stepChosen' || (action.type === 'ticked' && state.scene.playing);
  const ends = action.type === 'jumpedToEnd' || (moves && action.atUs >= state.written.opened.endUs);
  return ends && state.recap === null && isInOpening(state, run);
}

/** Whether the visitor has yet to make their first move in the cluster of the opening. */
export const isUntouched = ({ text, undoable }: ViewModel, state: State): boolean =>
  text === FRESH_RUN && undoable === null && !hasUndone(state) && screenOf(state).pace !== 'fixed';
