// A puzzle's task, hint and point in the reader's language. Only the built-in puzzles have a translation.

import { t } from '../../base/translations/t.ts';
import type { BuiltInPuzzle } from './catalog.ts';
import type { Puzzle } from './puzzle.ts';

type PuzzleTexts = Readonly<Record<'task' | 'clue' | 'point', string | undefined>>;

export function textsOf({ fields }: Puzzle, builtIn: BuiltInPuzzle | undefined): PuzzleTexts {
  const worded = (text: string | null): string | undefined =>
    builtIn && text ? t(text) : (text ?? undefined);
  return { task: worded(fields.task), clue: worded(fields.clue), point: worded(fields.point) };
}
