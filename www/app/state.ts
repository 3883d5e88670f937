// The state of the whole playground: that of the stage, and that of each feature.

import type { AskAction, AskReport, StateWithAsking } from '../features/ask/state/state.ts';
import { INITIAL_ASKING, updateAsk } from '../features/ask/state/state.ts';
import type { FigureAction, FigureReport, StateWithFigure } from '../features/figures/state/state.ts';
import { INITIAL_FIGURE, updateFigure } from '../features/figures/state/state.ts';
import type { LessonAction, LessonReport, StateWithLesson } from '../features/lessons/state.ts';
import { INITIAL_LESSON, updateLesson } from '../features/lessons/state.ts';
import type { PuzzleAction, PuzzleReport, StateWithPuzzle } from '../features/puzzles/state.ts';
import { INITIAL_PUZZLE, updatePuzzle } from '../features/puzzles/state.ts';
import type { ReadsAction, ReadsReport, StateWithReads } from '../features/reads/state.ts';
import { INITIAL_READS, updateReads } from '../features/reads/state.ts';
import type { ShareAction, ShareReport, StateWithShare } from '../features/share/state.ts';
import { INITIAL_SHARE, updateShare } from '../features/share/state.ts';
import type { StateWithWhatIf, WhatIfAction } from '../features/what-if/state.ts';
import { INITIAL_WHAT_IF, updateWhatIf } from '../features/what-if/state.ts';
import type { PageProps } from '../stage/panels/card.ts';
import type { Action, Report } from '../stage/state/actions.ts';
import { forStage } from '../stage/state/slots.ts';
import type { Host } from '../stage/state/state.ts';
import { INITIAL_STATE, type State } from '../stage/state/state.ts';
import type { FeatureChanges } from '../stage/state/update.ts';
import { updateStage } from '../stage/state/update.ts';

export interface AppState
  extends StateWithReads,
    StateWithFigure,
    StateWithAsking,
    StateWithWhatIf,
    StateWithShare,
    StateWithPuzzle,
    StateWithLesson {
  /** Where a returning visitor goes on with the evening, and the title of that chapter. */
  readonly eveningPlace?: { readonly url: string; readonly title: string } | null;
}

/** What the element finds out about where it is. */
export type AppHost = Host & Pick<AppState, 'surroundings' | 'isOnEvening' | 'eveningPlace'>;

export type AppAction =
  Action | ReadsAction | FigureAction | AskAction | WhatIfAction | ShareAction | PuzzleAction | LessonAction;
export type AppReport =
  Report | ReadsReport | FigureReport | AskReport | ShareReport | PuzzleReport | LessonReport;
export type AppProps = PageProps<AppState, AppAction>;

export const INITIAL_APP_STATE: AppState = {
  ...INITIAL_STATE,
  ...INITIAL_READS,
  ...INITIAL_FIGURE,
  ...INITIAL_ASKING,
  ...INITIAL_WHAT_IF,
  ...INITIAL_SHARE,
  ...INITIAL_PUZZLE,
  ...INITIAL_LESSON,
};

type FeatureUpdate = (state: AppState, action: Action | Report) => FeatureChanges<State> | undefined;

const UPDATES: readonly FeatureUpdate[] = [
  updateReads,
  updateFigure,
  updateAsk,
  updateWhatIf,
  updateShare,
  updatePuzzle,
  updateLesson,
];

/** The state after an action. A pure function: commands to the engine and other effects are in effects.ts. */
export function update(state: AppState, action: AppAction | AppReport): AppState {
  // Like the stage, each feature ignores the actions that it does not know.
  const known = forStage(action);
  let changes: FeatureChanges<State> = {};
  for (const updateFeature of UPDATES) {
    const own = updateFeature(state, known);
    if (own) changes = { ...changes, ...own, scene: { ...changes.scene, ...own.scene } };
  }
  return updateStage(state, known, changes);
}
