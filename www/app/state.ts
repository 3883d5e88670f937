// The state of the whole playground: that of the stage, and that of each feature.

import {
  type AskAction,
  type AskReport,
  INITIAL_ASKING,
  type StateWithAsking,
  updateAsk,
} from '../features/ask/state/state.ts';
import {
  type FigureAction,
  type FigureReport,
  INITIAL_FIGURE,
  type StateWithFigure,
  updateFigure,
} from '../features/figures/state/state.ts';
import {
  INITIAL_LESSON,
  type LessonAction,
  type LessonReport,
  type StateWithLesson,
  updateLesson,
} from '../features/lessons/state.ts';
import {
  INITIAL_PUZZLE,
  type PuzzleAction,
  type PuzzleReport,
  type StateWithPuzzle,
  updatePuzzle,
} from '../features/puzzles/state.ts';
import {
  INITIAL_READS,
  type ReadsAction,
  type ReadsReport,
  type StateWithReads,
  updateReads,
} from '../features/reads/state.ts';
import {
  INITIAL_SHARE,
  type ShareAction,
  type ShareReport,
  type StateWithShare,
  updateShare,
} from '../features/share/state.ts';
import {
  INITIAL_WHAT_IF,
  type StateWithWhatIf,
  updateWhatIf,
  type WhatIfAction,
} from '../features/what-if/state.ts';
import type { PageProps } from '../stage/panels/card.ts';
import type { Action, Report } from '../stage/state/actions.ts';
import { forStage } from '../stage/state/slots.ts';
import { type Host, INITIAL_STATE, type State } from '../stage/state/state.ts';
import { type FeatureChanges, updateStage } from '../stage/state/update.ts';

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
