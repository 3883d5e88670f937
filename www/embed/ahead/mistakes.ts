// Finds what is wrong with a figure in a Markdown file: the story of an answer, or a block of a post.

import { scenariosOf } from '../../base/engine/cases.ts';
import { engine } from '../../base/engine/engine.ts';
import { outlineOf, partOf, playedStatements } from '../../base/engine/outline.ts';
import { finish } from '../../base/engine/sliced.ts';
import { warningsOf } from '../../features/figures/state/warnings.ts';
import { puzzleMistakes } from '../../features/puzzles/mistakes.ts';
import type { LineWarning, Statement } from '../../generated/engine.ts';
import type { AnswerFile } from '../../run/scenario/answer-file.mjs';
import { readFigureText } from '../../stage/scene/figure-text.ts';

export interface LineProblems {
  readonly errors: readonly LineWarning[];
  readonly warnings: readonly LineWarning[];
}

/** The search for these expectations is not in the page's engine. */
const NEEDS_SEARCH = /^can(not)?-arise$/i;
const UNCHECKED = 'This expectation was not checked. Only “raft check” decides whether logs can arise.';

/** Moves a text to its line of the file. Adding to the line numbers afterwards would miss those that a message mentions. */
export const startingAt = (line: number, text: string): string => '\n'.repeat(line - 1) + text;

/** An answer's errors, or else its warnings and failed expectations. Each begins with its file and line. */
export async function mistakesIn({ slug, story, storyLine }: AnswerFile): Promise<string[]> {
  await engine();
  const text = startingAt(storyLine, story);
  const errors = syntaxErrors(text);
  const mistakes = errors.length > 0 ? errors : finish(warningsOf(text));
  return mistakes.map(({ line, message }) => `questions/${slug}.md:${line}: ${message}`);
}

export const syntaxErrors = (text: string): LineWarning[] => [
  ...readFigureText(text).errors,
  ...outlineOf(text).errors.map(({ line, reason }) => ({ line, message: reason })),
];

/** Runs a valid text. As in `raft check`, the errors are the failed expectations, the steps at which a run stops, and a puzzle's mistakes. */
export function checkRun(text: string): LineProblems {
  const { statements, warnings: doubts } = outlineOf(text);
  const fatalLines = new Set(Array.from(failedSteps(text), ({ line }) => line));
  const errors = puzzleMistakes(text);
  const warnings: LineWarning[] = [];
  for (const { kind, keyword, words, line } of statements) {
    if (kind === 'expectation') fatalLines.add(line); // a run warns of one only if it cannot confirm it
    if (keyword === 'expect' && words.some((word) => NEEDS_SEARCH.test(partOf(text, word))))
      warnings.push({ line, message: UNCHECKED });
  }
  for (const warning of finish(warningsOf(text))) {
    const isAboutWording = doubts.some(({ message }) => message === warning.message);
    if (fatalLines.has(warning.line) && !isAboutWording) errors.push(warning);
    else warnings.push(warning);
  }
  return { errors, warnings };
}

function* failedSteps(text: string): Generator<Statement> {
  for (const scenario of scenariosOf(text))
    for (const statement of playedStatements(outlineOf(text), scenario)) {
      const { kind, result } = scenario.steps[statement.step ?? -1] ?? {};
      if (result?.stopsRun || (kind === 'expect' && result?.failed)) yield statement;
    }
}
