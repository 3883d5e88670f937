// Decides whether the stage offers and shows the message flow and the analysis.

import { drawerOf, isFullStage, isPresenting } from '../scene/screen.ts';
import { hasMoves, offersEvents, selectedRound, wantsList } from './column.ts';
import { showsOnlyOpening } from './opening.ts';
import { hasTask } from './slots.ts';
import { playsAnswer, type State } from './state.ts';
import type { ViewModel } from './view-model.ts';

/** Whether the stage has its grid (panels/stage/grid.ts). A small embed, a single view and the pictures of `show` have none. */
export const hasGrid = (state: State): boolean => isFullStage(state) && state.scene.pictures === null;

/** Whether the run is the visitor's own. An answer about logs hides the writes that only serve to create its entries. */
const isOwnStage = (viewModel: ViewModel, state: State): boolean =>
  hasGrid(state) && !playsAnswer(state) && !showsOnlyOpening(viewModel, state);

export const offersFlow = (viewModel: ViewModel, state: State): boolean =>
  hasMoves(viewModel.scenario) && isOwnStage(viewModel, state);

export const isFlowOpen = (viewModel: ViewModel, state: State): boolean =>
  offersFlow(viewModel, state) && (selectedRound(state.scene) !== undefined || wantsList(state));

/** Whether the stage has the button *Explain*. A task has *Moves* instead. */
export const offersColumn = (viewModel: ViewModel, state: State): boolean =>
  !hasTask(state) && (offersFlow(viewModel, state) || offersEvents(viewModel.scenario, state));

/** The analysis would give a task's answer away. */
export const offersAnalysis = (viewModel: ViewModel, state: State): boolean =>
  offersFlow(viewModel, state) && !hasTask(state);

/** Whether the column has the analysis when it is open. */
export const showsAnalysis = (viewModel: ViewModel, state: State): boolean =>
  state.scene.analysis !== 'none' && offersAnalysis(viewModel, state);

/** While *Explain* and the drawer are closed, the pictures and the timeline leave out the words that the sentence does not need. */
export const isTerse = (viewModel: ViewModel, state: State): boolean =>
  offersAnalysis(viewModel, state) &&
  !isFlowOpen(viewModel, state) &&
  drawerOf(state) === 'none' &&
  !isPresenting(state);
