// A puzzle can be one of a *series*, whose answers another feature keeps. app/pages.ts fills this slot with homework.

import type { TemplateResult } from 'lit-html';
import type { Lazy } from '../../base/engine/lazy.ts';
import type { Run } from '../../stage/controller/run.ts';
import type { StagePuzzle } from './standing.ts';
import type { PuzzleStore } from './state.ts';

/** Keeps the answer to the puzzle on the stage, in place of the puzzles' own storage. */
export interface AnswerKeeper {
  chooseRule(rule: string): void;
  /** Called whenever the puzzle's state has settled. Returns a run to open instead of the present one, or `null`. */
  follow(puzzle: StagePuzzle): string | null;
}

export interface Series {
  /** The parameter of the page's URL that names a puzzle of a series. */
  readonly parameter: string;
  readonly code: Lazy<{
    /** `null` if this browser does not have the series. */
    openKeeper(store: PuzzleStore, run: Run, signal: AbortSignal): Promise<AnswerKeeper | null>;
  }>;
  /** The button of the page *Puzzles* that makes a series. */
  button(): TemplateResult;
}

export const puzzleSlots: { series?: Series } = {};
