// Decides whether the stage shows the message flow, and where.

import type { Scene } from '../scene/scene.ts';
import { screenOf } from '../scene/screen.ts';
import { showsOnlyOpening } from './opening.ts';
import { playsAnswer, type State } from './state.ts';
import type { ViewModel } from './view-model.ts';

/** Whether the flow fits beside the cluster and the logs. Otherwise it takes the place of the logs. */
export const hasRoomForFlow = ({ page: { width, height } }: State): boolean =>
  width >= 1200 && height >= 480 && height <= width;

/** Only the built-in Raft notes why it refuses, and what it counts. */
export function offersFlow(viewModel: ViewModel, state: State): boolean {
  const { layout, isWholePage } = screenOf(state);
  const { protocol, program } = viewModel.scenario;
  if (layout !== 'stage' || !isWholePage || state.scene.pictures !== null) return false;
  // An answer about logs hides the writes that only serve to create its entries.
  if (playsAnswer(state)) return false;
  return protocol === 'raft' && program === null && !showsOnlyOpening(viewModel, state);
}

export const isFlowOpen = (viewModel: ViewModel, state: State): boolean =>
  offersFlow(viewModel, state) &&
  (selectedRound(state.scene) !== undefined || (state.scene.hasFlow ?? hasRoomForFlow(state)));

/** Whether the stage is the board: a large picture, and beside it one column with the tools, the analysis and the moves. */
export const showsBoard = (viewModel: ViewModel, state: State): boolean =>
  hasRoomForFlow(state) && isFlowOpen(viewModel, state);

/** The id of the row in which the reader has selected something. */
export function selectedRound({ selection }: Scene): number | undefined {
  if (selection?.type === 'round') return selection.seq;
  return selection?.type === 'message' ? selection.round : undefined;
}
