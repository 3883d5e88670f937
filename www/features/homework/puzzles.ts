// Turns a puzzle into a part of an assignment, and back into a puzzle that the stage plays. Needs the engine.

import { type Engine, editScenario, isRefusal, parseScenario } from '../../base/engine/engine.ts';
import { statementsOf } from '../../base/engine/outline.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import { immediateLink } from '../../run/scenario/links.ts';
import { withTypedMoves } from '../../stage/moves/typed/append.ts';
import { readMove } from '../../stage/moves/typed/kinds.ts';
import { NAMES } from '../../stage/scene/figure-formats.ts';
import { modeOf, NO_PUZZLE, type Scene, type StatedScene, writeScene } from '../../stage/scene/scene.ts';
import { notesOf } from '../../stage/scene/url.ts';
import { PuzzleJudge } from '../puzzles/judge.ts';
import { type Puzzle, puzzleErrorText, readPuzzle } from '../puzzles/puzzle.ts';
import type { KeyPuzzle, SetPuzzle, StudentAnswer } from './puzzle-types.ts';

/**
 * An author's `expect` and `note` lines can tell the answer, and the run does not depend on them. `stated` is the scene of a pasted
 * puzzle, which has the author's names.
 */
export function keyPuzzle(title: string, { position, fields }: Puzzle, stated: StatedScene = {}): KeyPuzzle {
  const names = stated.names ?? (stated.mode?.type === 'play' ? stated.mode.clientNames : null);
  const { task, goal, allow, clue, impossible } = fields;
  const kept = statementsOf(position).filter(({ keyword }) => !['expect', 'note', 'title'].includes(keyword));
  return {
    title,
    position: editScenario(kept.map(({ text }) => text).join('\n'), {}),
    task,
    goal: goal ?? '',
    allow: allow ?? '',
    clue,
    ...(names && { names: NAMES.write(names) }),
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

/** The moves of an answer that count, and whether they solve its puzzle. Those of an edited link may not be playable, and then none count. */
export function countedMoves(set: SetPuzzle, answer: StudentAnswer): { moves: string[]; isSolved: boolean } {
  try {
    const puzzle = playable(set);
    const text = runOf(puzzle.position, answer);
    const { moves, isSolved } = new PuzzleJudge(puzzle).progress({ text, scenario: parseScenario(text) });
    return { moves: moves.map((move) => move.join(' ')), isSolved };
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return { moves: [], isSolved: false };
  }
}

/** Whose answer a lecturer opens from the table of results, and the mark that it has there. */
export interface StudentMark {
  readonly student: string;
  readonly mark: NonNullable<Scene['mark']>;
}

/** The fragment that opens a run of the puzzle on the stage. `rule` is the student's choice. */
export function stageFragment(
  engine: Engine,
  { title, task, goal, allow, clue, names }: SetPuzzle,
  run: string,
  rule: string | null,
  marked?: StudentMark,
): string {
  const mode = modeOf('play', { clientNames: (names && NAMES.read(names)) || null });
  const fields = writeScene({
    mode,
    view: 'stage',
    task,
    goal,
    allow,
    clue,
    claim: rule,
    ...(marked && { heading: title, ...marked }),
  });
  return immediateLink(engine, run, notesOf(fields));
}
