// The addresses of homework. `?homework` is its page, and `?assignment=ID.3` puts the stage's puzzle into an assignment, as its third.

import type { Engine } from '../../../base/engine/engine.ts';
import { tIfLabel } from '../../../base/translations/t.ts';
import { query } from '../../../stage/shell/address.ts';
import { type Assignment, idOf } from '../links.ts';
import { runOf, stageFragment } from '../puzzles.ts';
import { answerAt, readHomework } from './work.ts';

/** The link to send to somebody. */
export const homeworkUrl = (fragment: string): string => new URL(`?homework#${fragment}`, location.href).href;

/** Opens a puzzle with the student's stored answer. `place` counts from 0. */
export function puzzleAddress(engine: Engine, assignment: Assignment, place: number): string | undefined {
  const puzzle = assignment.puzzles[place];
  if (!puzzle) return undefined;
  const id = idOf(assignment);
  const answer = answerAt(readHomework(id), place);
  // The stage translates a built-in puzzle only if it is opened by name, which would bring its solution.
  const texts = { task: puzzle.task && tIfLabel(puzzle.task), clue: puzzle.clue && tIfLabel(puzzle.clue) };
  const fragment = stageFragment(
    engine,
    { ...puzzle, ...texts },
    runOf(puzzle.position, answer),
    answer.rule,
  );
  return `?assignment=${id}.${place + 1}#${fragment}`;
}

export function addressedPuzzle(): { id: string; place: number } {
  const [id = '', number] = (query().get('assignment') ?? '').split('.');
  return { id, place: Number(number) - 1 };
}
