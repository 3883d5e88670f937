// Stores which puzzles the visitor has solved, and for which they have taken help. Both are only ever merged, so no tab undoes another's.

import { type StorageFailure, Stored } from '../../../base/browser/storage.ts';

export type PuzzleResult = 'unaided' | 'helped';
/** `other` is a solution, or a wrong rule after *It cannot be done*. */
export type PuzzleHelp = 'hint' | 'other';

export const SOLVED_PUZZLES = new Stored('raft-playground.solved-puzzles');
export const PUZZLE_HELP = new Stored('raft-playground.puzzle-help');

/** Later releases can have more puzzles, so unknown names are kept too. Beyond this number, the oldest go. */
export const MOST_RESULTS = 500;
const NAME = /^[\w-]{1,80}$/;

/** A value for each puzzle. The first of the two is never replaced. */
type Values<Value> = readonly [lasting: Value, other: Value];
const RESULTS: Values<PuzzleResult> = ['unaided', 'helped'];
const HELPS: Values<PuzzleHelp> = ['hint', 'other'];

function valid<Value>(stored: unknown, values: Values<Value>): Map<string, Value> {
  const marks = new Map<string, Value>();
  if (typeof stored !== 'object' || Array.isArray(stored)) return marks;
  for (const [name, value] of Object.entries(stored ?? {}).slice(-MOST_RESULTS))
    if (NAME.test(name) && values.includes(value as Value)) marks.set(name, value as Value);
  return marks;
}

const read = <Value>(from: Stored, values: Values<Value>): Map<string, Value> =>
  valid(from.readJson(), values);

function mark<Value>(
  into: Stored,
  values: Values<Value>,
  added: Readonly<Record<string, Value>>,
): StorageFailure | null {
  const marks = read(into, values);
  const changes = Object.entries(added).filter(
    ([name, value]) => marks.get(name) !== values[0] && marks.get(name) !== value,
  );
  if (changes.length === 0) return null;
  for (const [name, value] of changes) marks.set(name, value);
  return into.write(JSON.stringify(Object.fromEntries([...marks].slice(-MOST_RESULTS))));
}

/** The well-formed results in storage, oldest first. */
export const solvedPuzzles = (): Map<string, PuzzleResult> => read(SOLVED_PUZZLES, RESULTS);

/** A puzzle that was once solved without help stays so. Returns why the result could not be stored. */
export const markSolved = (name: string, result: PuzzleResult): StorageFailure | null =>
  mark(SOLVED_PUZZLES, RESULTS, { [name]: result });

export const helpTaken = (name: string): PuzzleHelp | undefined => read(PUZZLE_HELP, HELPS).get(name);

export function markHelp(name: string, help: PuzzleHelp): void {
  mark(PUZZLE_HELP, HELPS, { [name]: help });
}

/** Both records, as in the file of progress. */
interface PuzzleMarks {
  readonly solvedPuzzles: Readonly<Record<string, PuzzleResult>>;
  readonly puzzleHelp: Readonly<Record<string, PuzzleHelp>>;
}

export const validPuzzleMarks = (given: Readonly<Record<string, unknown>>): PuzzleMarks => ({
  solvedPuzzles: Object.fromEntries(valid(given.solvedPuzzles, RESULTS)),
  puzzleHelp: Object.fromEntries(valid(given.puzzleHelp, HELPS)),
});

export const puzzleMarks = (): PuzzleMarks =>
  validPuzzleMarks({ solvedPuzzles: SOLVED_PUZZLES.readJson(), puzzleHelp: PUZZLE_HELP.readJson() });

export const mergePuzzleMarks = (added: PuzzleMarks): StorageFailure | null =>
  mark(SOLVED_PUZZLES, RESULTS, added.solvedPuzzles) ?? mark(PUZZLE_HELP, HELPS, added.puzzleHelp);
