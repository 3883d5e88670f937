// Checks a puzzle for `raft check`, with the checks of the editor, and judges the answer in a link.

import { judgeAnswer } from '../../features/puzzles/answer.ts';
import { puzzleMistakes } from '../../features/puzzles/mistakes.ts';
import { readPuzzleText } from '../../features/puzzles/puzzle.ts';
import { unescaped } from '../../run/scenario/link-escapes.ts';
import { readScene, withDefaults } from '../../stage/scene/scene.ts';
import { type Ask, connect } from './engine.ts';

/** Returns the JSON of `PuzzleCheck` in raft-cli/src/picture/script.rs. */
export function checkPuzzle(ask: Ask, text: string): string {
  connect(ask);
  const mistakes = puzzleMistakes(text).map(({ line, message }) => `line ${line}: ${message}`);
  return JSON.stringify({ mistakes, note: mistakes.length === 0 ? uncheckedPart(text) : null });
}

/** `json` has the text and the notes of a link. Returns the same JSON as `checkPuzzle`. */
export function checkAnswer(ask: Ask, json: string): string {
  connect(ask);
  const { text, notes }: { text: string; notes: [name: string, value: string][] } = JSON.parse(json);
  const { stated } = readScene(new Map(notes.map(([name, value]) => [name, unescaped(value)])));
  const { isRight, sentence } = judgeAnswer(withDefaults(stated), text);
  return JSON.stringify(isRight ? { mistakes: [], note: sentence } : { mistakes: [sentence], note: null });
}

function uncheckedPart(text: string): string | null {
  const { puzzle } = readPuzzleText(text);
  if (puzzle?.impossible)
    return 'a short search has found no solution, which does not prove that the puzzle is impossible';
  return puzzle?.fields.solve === null ? 'the puzzle has no solution to check: add one with “solve”' : null;
}
