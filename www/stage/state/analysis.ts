// Decides whether the stage shows the analysis.

import { offersFlow } from './flow.ts';
import { hasTask } from './slots.ts';
import type { State } from './state.ts';
import type { ViewModel } from './view-model.ts';

/** Like the message flow, the analysis needs the built-in Raft and the playground's own stage. It would give a task's answer away. */
export const offersAnalysis = (viewModel: ViewModel, state: State): boolean =>
  offersFlow(viewModel, state) && !hasTask(state);

export const showsAnalysis = (viewModel: ViewModel, state: State): boolean =>
  state.scene.analysis !== 'none' && offersAnalysis(viewModel, state);
