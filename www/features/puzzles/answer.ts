// The verdict on an answer that arrives as a link, in English, for `raft check`.

import { editScenario, parseScenario } from '../../base/engine/engine.ts';
import type { Scene } from '../../stage/scene/scene.ts';
import { builtInPuzzle, readBuiltIn } from './catalog.ts';
import { judgeClaim, namedRules, ruleChoices } from './claims.ts';
import { PuzzleJudge } from './judge.ts';
import { type PuzzleFields, puzzleErrorText, readPuzzle } from './puzzle.ts';
import { whyUnsolved } from './solution.ts';

export interface AnswerVerdict {
  /** False also if the answer cannot be judged. */
  readonly isRight: boolean;
  readonly sentence: string;
}

const notRight = (sentence: string): AnswerVerdict => ({ isRight: false, sentence });

/** `text` is the link's scenario. A built-in puzzle is judged by its file, whatever the other fields say. */
export function judgeAnswer(
  fields: PuzzleFields & Pick<Scene, 'puzzleName' | 'claim'>,
  text: string,
): AnswerVerdict {
  const { puzzleName, claim } = fields;
  const builtIn = builtInPuzzle(puzzleName ?? '');
  if (!builtIn && fields.goal === null) return notRight(`There is no puzzle “${puzzleName ?? ''}”.`);
  const { puzzle, errors } = builtIn
    ? { puzzle: readBuiltIn(builtIn), errors: [] }
    : readPuzzle(fields, text);
  if (!puzzle) return notRight(errors.map(puzzleErrorText).join(' '));

  const run = editScenario(text, {});
  const progress = new PuzzleJudge(puzzle).progress({ text: run, scenario: parseScenario(run) });
  const { isSolved, moves, freePlay } = progress;
  const id = `The puzzle’s ID is ${puzzle.code}.`;
  if (isSolved)
    return {
      isRight: true,
      sentence: `Solved in ${moves.length} ${moves.length === 1 ? 'move' : 'moves'}. ${id}`,
    };
  if (claim === null && moves.length === 0 && !freePlay)
    return notRight('The link has a puzzle, but no answer.');
  if (claim === null || freePlay) return notRight(whyUnsolved('answer', progress, puzzle));

  const answer = `The answer is that “${claim}” prevents the goal`;
  // Anybody can add `impossible` to a link, and the ID does not cover that field.
  if (!builtIn) return notRight(`${answer}. Only the puzzle’s author can judge that. ${id}`);
  const verdict = judgeClaim(puzzle, claim);
  const isUnsearched =
    namedRules([claim]).length > 0 && !ruleChoices(puzzle).some(({ rule }) => rule === claim);
  if (verdict === 'otherRule' && isUnsearched)
    return notRight(`${answer}. The puzzle names “${puzzle.impossible}”, but both may prevent it. ${id}`);
  if (verdict !== 'right') return notRight(`${answer}, which is wrong.`);
  return { isRight: true, sentence: `${answer}, which is right. ${id}` };
}
