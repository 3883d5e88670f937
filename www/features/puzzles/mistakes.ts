// What is wrong with the puzzle in a text, for its author. Readers see only the errors that keep a puzzle from opening.

import { isRefusal, parseScenario } from '../../base/engine/engine.ts';
import type { LineWarning } from '../../generated/engine.ts';
import { lineOf, type Move, printed } from '../../stage/moves/typed/kinds.ts';
import { fieldEntries } from '../../stage/scene/field-entries.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { builtInPuzzle } from './catalog.ts';
import { EVENT_NAMES, nearestEventName } from './event-names.ts';
import type { GoalPart } from './goal.ts';
import { PuzzleJudge } from './judge.ts';
import { adviceOnStep } from './nearest-step.ts';
import { type Puzzle, type PuzzleError, readPuzzleText } from './puzzle.ts';
import { type SearchResult, searchPuzzle } from './search.ts';
import { inAuthorsWords, playedSteps, solutionSteps, twinOf, whyUnsolved } from './solution.ts';

/** Each is on the line of its field, or on that of the goal if the field is missing. `text` must be a valid scenario. */
export function puzzleMistakes(text: string): LineWarning[] {
  const entries = fieldEntries(text.split('\n'));
  const fieldLine = (name: string) => entries.findLast((entry) => entry.name === name)?.line;
  const name = readFigureText(text).fields.get('puzzle');
  if (name)
    return builtInPuzzle(name)
      ? []
      : [{ line: fieldLine('puzzle') ?? 1, message: `There is no puzzle “${name}”.` }];
  const { puzzle, errors } = readPuzzleText(text);
  return (puzzle && errors.length === 0 ? errorsInPlay(puzzle, text) : errors).map(({ field, message }) => ({
    line: fieldLine(field) ?? fieldLine('goal') ?? 1,
    message: fieldLine(field) ? message : `The field “${field}” is missing. ${message}`,
  }));
}

/** The mistakes of a puzzle that could be read. `text` is its scenario. */
export function errorsInPlay(puzzle: Puzzle, text: string): PuzzleError[] {
  const { position } = puzzle;
  if (parseScenario(text).fork?.moves.length) {
    const message =
      'The steps after “move-by-move” would be the reader’s moves. Put a solution into “solve”.';
    return [{ field: 'goal', message }];
  }
  for (const part of puzzle.goal.flat()) {
    const message = faultOfCondition(part, puzzle);
    if (message) return [{ field: 'goal', message }];
  }
  const start = new PuzzleJudge(puzzle).progress({ text: position, scenario: parseScenario(position) });
  const [forbidden] = start.broken;
  if (forbidden) {
    const message = `In the position, ${inAuthorsWords(forbidden.words, puzzle)}, which the goal forbids.`;
    return [{ field: 'goal', message }];
  }
  if (start.parts.every(({ isMet }) => isMet))
    return [{ field: 'goal', message: 'The position already meets this goal, before the first move.' }];
  if (start.offers.every(({ pick }) => pick === null))
    return [{ field: 'allow', message: 'None of these moves is possible in the position.' }];
  if (puzzle.impossible !== null) return errorsOfImpossible(puzzle);
  const fault = puzzle.fields.solve === null ? null : faultOfSolution(puzzle);
  return fault === null ? [] : [{ field: 'solve', message: fault }];
}

function errorsOfImpossible(puzzle: Puzzle): PuzzleError[] {
  const hasSolution = puzzle.fields.solve !== null;
  const worksAsIs = hasSolution && faultOfSolution(puzzle) === null;
  const counterexample = worksAsIs ? 'the solution' : simpleSolution(puzzle);
  if (counterexample !== null) {
    const message = `The puzzle is possible: ${counterexample} reaches the goal even with “${puzzle.impossible}”.`;
    return [{ field: 'impossible', message }];
  }
  if (!hasSolution) return [];
  const twin = twinOf(puzzle);
  const message = twin ? faultOfSolution(twin) : 'A step of the position fails without the rule.';
  return message === null ? [] : [{ field: 'solve', message }];
}

/** The editor checks a puzzle after each edit, and a try takes a few milliseconds. */
const MAX_TRIES = 60;

/** An edit of the task, the hint or the solution keeps the puzzle's code, and needs no new search. */
let lastSearch: (SearchResult & { readonly code: string }) | undefined;

/**
 * Looks for a solution among the first things that a reader would try: a few moves in which all servers take part. Returns its steps in
 * quotes. `null` does not prove that there is no solution.
 */
function simpleSolution(puzzle: Puzzle): string | null {
  if (lastSearch?.code !== puzzle.code) {
    const isWanted = (move: Move) => !/ (by|to) /.test(lineOf(move));
    lastSearch = { code: puzzle.code, ...searchPuzzle(puzzle, Infinity, { maxTries: MAX_TRIES, isWanted }) };
  }
  const { solution } = lastSearch;
  if (!solution) return null;
  return `“${solution.map((move) => inAuthorsWords(printed(lineOf(move)), puzzle)).join('; ')}”`;
}

/** A link with such a condition still opens, as it did when it was made. */
function faultOfCondition({ condition, isWorded }: GoalPart, puzzle: Puzzle): string | null {
  const [, event] = /^seen (\S+)/.exec(condition) ?? [];
  if (event && !EVENT_NAMES.includes(event)) {
    const meant = nearestEventName(event);
    const advice = meant
      ? `Did you mean “${meant}”?`
      : 'Expected one such as Truncated, VoteRefused or InstallSnapshot.';
    return `There is no event “${event}”. ${advice}`;
  }
  if (isWorded) return null;
  const written = inAuthorsWords(printed(condition), puzzle);
  return `“${written}” is not a condition. Expected one such as “entry x=1 on S1”, “term 2+” or “seen Truncated on S1”.`;
}

function faultOfSolution(puzzle: Puzzle): string | null {
  try {
    const judge = new PuzzleJudge(puzzle);
    const steps = solutionSteps(puzzle);
    const progress = playedSteps(judge, steps);
    if (progress.isSolved) return null;
    const refused = progress.freePlay?.step;
    const fault = whyUnsolved('solution', progress, puzzle);
    return refused ? `${fault} ${adviceOnStep(refused, steps, judge)}`.trim() : fault;
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return thrown.message;
  }
}
