// Decides whether the stage shows the message flow, and where.

import type { Scene } from '../scene/scene.ts';
import { isFullStage } from '../scene/screen.ts';
import { hasEventColumn, hasMoves, hasRoomForFlow } from './column.ts';
import { showsOnlyOpening } from './opening.ts';
import { hasTask } from './slots.ts';
import { playsAnswer, type State } from './state.ts';
import type { ViewModel } from './view-model.ts';

export { hasRoomForFlow };

/** Whether the run is the visitor's own, and not the opening, an answer or the pictures of `show`. */
function isOwnStage(viewModel: ViewModel, state: State): boolean {
  if (!isFullStage(state) || state.scene.pictures !== null) return false;
  // An answer about logs hides the writes that only serve to create its entries.
  return !playsAnswer(state) && !showsOnlyOpening(viewModel, state);
}

/** Whether the stage has the grid of free play. Otherwise its layout is guided. */
export const hasGrid = (viewModel: ViewModel, state: State): boolean =>
  isOwnStage(viewModel, state) && !hasTask(state);

export const offersFlow = (viewModel: ViewModel, state: State): boolean =>
  hasMoves(viewModel.scenario) && isOwnStage(viewModel, state);

export const isFlowOpen = (viewModel: ViewModel, state: State): boolean =>
  offersFlow(viewModel, state) &&
  (selectedRound(state.scene) !== undefined ||
    (state.scene.hasFlow ?? (hasRoomForFlow(state) && !hasTask(state))));

/** Whether the stage is the board: a large picture, and beside it one column with the tools, the analysis and the moves. */
export const showsBoard = (viewModel: ViewModel, state: State): boolean =>
  !hasTask(state) &&
  (hasEventColumn(viewModel.scenario, state) || (hasRoomForFlow(state) && isFlowOpen(viewModel, state)));

/** The id of the row in which the reader has selected something. */
export function selectedRound({ selection }: Scene): number | undefined {
  if (selection?.type === 'round') return selection.seq;
  return selection?.type === 'message' ? selection.round : undefined;
}
