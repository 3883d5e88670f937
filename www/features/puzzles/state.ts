// What the page keeps about its puzzle. Whatever follows from the run is computed in features/puzzles/standing.ts.

import type { Scene } from '../../stage/scene/scene.ts';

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
  readonly homework?: HomeworkPlace;
  /** How often the code of homework has failed to load. Until it loads, an answer could not be saved, so the puzzle waits. */
  readonly homeworkFailures: number;
}

/** What the card of a puzzle shows in a student's assignment. A chosen rule is the scene's `claim`. */
export interface HomeworkPlace {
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
  | { readonly type: 'loadHomework' }
  /** Makes the solution the prepared run of a talk. */
  | { readonly type: 'presentSolution' }
  | { readonly type: 'openBuiltIn'; readonly name: string }
  | { readonly type: 'claim'; readonly rule: string };
