// What the page keeps about its puzzle. Whatever follows from the run is computed in puzzles/standing.ts.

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
}

export type PuzzleCommand =
  | { readonly type: 'showHint' | 'toggleRules' | 'showSolution' | 'openTwin' | 'beginAgain' }
  /** Makes the solution the prepared run of a talk. */
  | { readonly type: 'presentSolution' }
  | { readonly type: 'openBuiltIn'; readonly name: string }
  | { readonly type: 'claim'; readonly rule: string };
