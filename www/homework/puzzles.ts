// Turns a puzzle into a part of an assignment, and back into a puzzle that the stage plays. Needs the engine.

import { type Engine, editScenario } from '../engine/engine.ts';
import { statementsOf } from '../engine/outline.ts';
import { Refusal } from '../engine/refusal.ts';
import { withTypedMoves } from '../moves/typed/append.ts';
import { readMove } from '../moves/typed/kinds.ts';
import { type Puzzle, puzzleErrorText, readPuzzle } from '../puzzles/puzzle.ts';
import { immediateLink } from '../scenario/links.ts';
import { NO_PUZZLE, writeScene } from '../scene/scene.ts';
import type { KeyPuzzle, SetPuzzle, StudentAnswer } from './links.ts';

/** An author's `expect` and `note` lines can tell the answer, and the run does not depend on them. */
export function keyPuzzle(title: string, { position, fields }: Puzzle): KeyPuzzle {
  const { task, goal, allow, clue, impossible } = fields;
  const kept = statementsOf(position).filter(({ keyword }) => !['expect', 'note', 'title'].includes(keyword));
  return {
    title,
    position: editScenario(kept.map(({ text }) => text).join('\n'), {}),
    task,
    goal: goal ?? '',
    allow: allow ?? '',
    clue,
    impossible,
  };
}

/** Throws a refusal if it cannot be played. */
export function playable({ position, task, goal, allow, clue }: SetPuzzle): Puzzle {
  const { puzzle, errors } = readPuzzle({ ...NO_PUZZLE, task, goal, allow, clue }, position);
  if (!puzzle) throw new Refusal(errors.map(puzzleErrorText).join(' '));
  return puzzle;
}

/** The position with an answer's moves. Throws a refusal if one of them is no move. */
export function runOf(position: string, { moves }: StudentAnswer): string {
  const read = moves.map((words) => {
    const move = readMove(words.split(' '));
    if (!move) throw new Refusal(`“${words}” is not a move.`);
    return move;
  });
  return withTypedMoves(position, read);
}

/** The fragment that opens a run of the puzzle on the stage. `rule` is the student's choice. */
export function stageFragment(
  engine: Engine,
  { task, goal, allow, clue }: SetPuzzle,
  run: string,
  rule: string | null,
): string {
  const fields = writeScene({ view: 'stage', task, goal, allow, clue, claim: rule });
  return immediateLink(engine, run, Object.fromEntries(fields));
}
