// The author's solution as moves, and the twin of an impossible puzzle.

import { editScenario, isRefusal, parseScenario } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import { type Phrase, plainText, rendered } from '../../base/translations/phrase.ts';
import type { Frame } from '../../generated/engine.ts';
import { withSettings } from '../../run/scenario/with-settings.ts';
import { endOf } from '../../stage/moves/typed/append.ts';
import type { Move } from '../../stage/moves/typed/kinds.ts';
import { PuzzleJudge, type PuzzleProgress } from './judge.ts';
import { withLastStep, withTry } from './played-steps.ts';
import { type Puzzle, readPuzzle } from './puzzle.ts';

const MOST_STEPS = 20;

/**
 * The moves to append to `puzzle.position`. `null` if the puzzle is impossible, or if its solution was left out, which does not mean that
 * there is none. Throws a refusal if the solution is not allowed, or does not reach the goal.
 */
export function solutionOf(puzzle: Puzzle): readonly Move[] | null {
  if (puzzle.impossible !== null || puzzle.fields.solve === null) return null;
  const progress = playedSteps(new PuzzleJudge(puzzle), solutionSteps(puzzle));
  if (progress.isSolved) return progress.moves;
  throw new Refusal(whyUnsolved('solution', progress, puzzle));
}

/** The steps of the field `solve`. Throws a refusal if there are too many. */
export function solutionSteps({ fields }: Puzzle): string[] {
  const steps = (fields.solve ?? '').split(/[;；\n]/).flatMap((line) => line.trim() || []);
  if (steps.length > MOST_STEPS) throw new Refusal(`A solution can have at most ${MOST_STEPS} steps.`);
  return steps;
}

/** Plays steps from the puzzle's position. Throws a refusal if one cannot be parsed. */
export function playedSteps(judge: PuzzleJudge, steps: readonly string[]): PuzzleProgress {
  const { position } = judge.puzzle;
  const text = editScenario(position, { steps: [...stepsIn(position), ...steps.map(withTry)] });
  return judge.progress({ text, scenario: parseScenario(text) });
}

/** A clause in English, with the author's names for the servers. */
export function inAuthorsWords(words: Phrase, { cluster }: Puzzle): string {
  const names = new Map(cluster.names.map((name, i) => [`S${i + 1}`, name]));
  return plainText(rendered([words], { names }, true));
}

/** A sentence that says why the moves of a solution or an answer do not solve their puzzle. */
export function whyUnsolved(what: 'solution' | 'answer', progress: PuzzleProgress, puzzle: Puzzle): string {
  const { freePlay, broken, parts, moves } = progress;
  if (freePlay) return `In the ${what}, ${inAuthorsWords(freePlay.words, puzzle)}.`;
  const [forbidden] = broken;
  if (forbidden)
    return `In move ${moves.length} of the ${what}, ${inAuthorsWords(forbidden.words, puzzle)}, which the goal forbids.`;
  const missed = parts.find(({ isMet }) => !isMet)?.words ?? '';
  return `The ${what} does not reach “${inAuthorsWords(missed, puzzle)}”.`;
}

/** `undefined` without a solution that works. A wrong one is reported when the reader asks for it, and not when they succeed. */
export function authorsMoves(puzzle: Puzzle): number | undefined {
  try {
    return solutionOf(puzzle)?.length;
  } catch (thrown) {
    if (isRefusal(thrown)) return undefined;
    throw thrown;
  }
}

const stepsIn = (text: string): string[] =>
  parseScenario(text).steps.flatMap((step) => (step.kind === 'end' ? [] : step.text));

/** What a reader sees of a position. */
const outline = ({ servers }: Frame): string =>
  JSON.stringify(servers.map((one) => [one.up, one.role, one.term, one.commitIndex, one.log]));

/**
 * An author's impossible puzzle without its rule. A built-in puzzle has a twin of its own in the catalogue.
 * The rule is off from the start, so that a vote in the position is not on disk without `durable-vote`. If that changes the position, as
 * `own-term-commit` does in Figure 8, it goes off just before the first move.
 */
export function twinOf({ position, impossible, fields }: Puzzle): Puzzle | null {
  if (impossible === null) return null;
  const off = withSettings(parseScenario(position), [{ name: 'rule', scope: impossible, value: 'off' }]);
  let text = editScenario(position, off);
  if (outline(endOf(text).frame) !== outline(endOf(position).frame))
    text = withLastStep(position, `off ${impossible}`);
  return readPuzzle({ ...fields, impossible: null, clue: null, point: null }, text).puzzle;
}
