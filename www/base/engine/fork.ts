// Reads and replaces the moves of a scenario that is played move by move.

import type { Scenario } from '../../generated/engine.ts';
import { editScenario } from './engine.ts';

export interface WrittenMove {
  /** The words of the `move` line, if any. */
  readonly words: readonly string[];
  readonly steps: readonly string[];
}

export function writtenMoves({ fork, steps }: Scenario): WrittenMove[] {
  return (fork?.moves ?? []).map(({ words, firstStep, endStep }) => ({
    words,
    steps: steps.slice(firstStep, endStep).map(({ text }) => text),
  }));
}

/** All steps of a scenario with a fork, if these moves follow the fork. */
export function forkSteps({ fork, steps }: Scenario, moves: readonly WrittenMove[]): string[] {
  if (!fork) throw new TypeError('The scenario has no fork.');
  const lines = steps.slice(0, fork.step + 1).map(({ text }) => text);
  for (const move of moves) lines.push(['move', ...move.words].join(' '), ...move.steps);
  return lines;
}

/** The text with these moves in place of its own. Throws an `Error` for an invalid step, or too many. */
export const withForkMoves = (text: string, scenario: Scenario, moves: readonly WrittenMove[]): string =>
  editScenario(text, { steps: forkSteps(scenario, moves) });
