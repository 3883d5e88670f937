// What the page keeps about its puzzle. Whatever follows from the run is computed in features/puzzles/standing.ts.

import type { Store } from '../../stage/controller/store.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import type { Scene } from '../../stage/scene/scene.ts';
import type { Action, Report } from '../../stage/state/actions.ts';
import type { FeatureChanges } from '../../stage/state/update.ts';
import type { FigureReport } from '../figures/state/state.ts';
import type { ShareAction, StateWithShare } from '../share/state.ts';

export interface PuzzleState {
  readonly title: string;
  /** Both repeat the judge, for the parts of the stage that load without it. */
  readonly isFreePlay: boolean;
  readonly isSolved: boolean;
  readonly isHintShown: boolean;
  /** Whether the moves or the claim come from *Show a solution*. */
  readonly isSolutionShown: boolean;
  /** Whether *It cannot be done* is open, and the rules that the visitor has wrongly chosen there. */
  readonly isChoosingRule: boolean;
  readonly wrongRules: readonly string[];
  /** Whether the link came with somebody else's solution, and the visitor has added nothing yet. */
  readonly isReceived: boolean;
  /** Whether *Now without that rule* has opened it. */
  readonly isTwin: boolean;
  /** Whether its task says which rule is off, as that of a built-in twin does. */
  readonly namesRuleOff: boolean;
  /** Whether *Share* opens with the visitor's answer. */
  readonly sharesAnswer: boolean;
  /** Why the browser has not stored the result. */
  readonly unsaved: 'full' | 'blocked' | null;
  readonly series?: SeriesPlace;
  /** How often the code of the series has failed to load. Until it loads, an answer could not be saved, so the puzzle waits. */
  readonly seriesFailures: number;
}

/** What the card of a puzzle shows in a series (series.ts). A chosen rule is the scene's `claim`. */
export interface SeriesPlace {
  readonly handInUrl: string;
  /** `undefined` in the last puzzle. */
  readonly nextUrl: string | undefined;
  /** The rules to choose from. `null` for all. */
  readonly rules: readonly string[] | null;
  /** `null` unless the stored answer is a solution. */
  readonly solutionMoves: number | null;
  /** The sentence that says why only this tab has the work. */
  readonly unsaved: string | undefined;
}

/** The puzzle as it was at *Play on freely*. */
export interface LeftPuzzle {
  readonly text: string;
  readonly fields: Partial<Scene>;
  readonly puzzle: PuzzleState;
}

export type PuzzleCommand =
  | { readonly type: 'showHint' | 'toggleRules' | 'showSolution' | 'openTwin' | 'beginAgain' | 'playOn' }
  | { readonly type: 'loadSeries' }
  /** Makes the solution the prepared run of a talk. */
  | { readonly type: 'presentSolution' }
  | { readonly type: 'openBuiltIn'; readonly name: string }
  | { readonly type: 'claim'; readonly rule: string };

export interface StateWithPuzzle extends StateWithShare {
  /** `null` without a puzzle, and until it has loaded. */
  readonly puzzle: PuzzleState | null;
  readonly leftPuzzle: LeftPuzzle | null;
  /** Whether the page was opened as a part of *Raft in one evening*. */
  readonly isOnEvening?: boolean;
}

export const INITIAL_PUZZLE: Pick<StateWithPuzzle, 'puzzle' | 'leftPuzzle'> = {
  puzzle: null,
  leftPuzzle: null,
};

export type PuzzleAction =
  ShareAction | { readonly type: 'puzzleCommanded'; readonly command: PuzzleCommand };

export type PuzzleReport =
  | { readonly type: 'puzzleChanged'; readonly puzzle: PuzzleState | null }
  | { readonly type: 'puzzleLeft'; readonly left: LeftPuzzle | null };

export type PuzzleProps = PageProps<StateWithPuzzle, PuzzleAction>;
export type PuzzleStore = Store<StateWithPuzzle, PuzzleAction, PuzzleReport | FigureReport>;

export function updatePuzzle(
  _: StateWithPuzzle,
  action: Action | Report | PuzzleAction | PuzzleReport,
): FeatureChanges<StateWithPuzzle> | undefined {
  switch (action.type) {
    case 'sceneEntered':
      return INITIAL_PUZZLE;
    case 'puzzleChanged':
      return { puzzle: action.puzzle };
    case 'puzzleLeft':
      return { leftPuzzle: action.left };
    case 'scenarioOpened':
      return action.written && action.preset !== null ? { leftPuzzle: null } : undefined;
    default:
      return undefined;
  }
}
