// All of the visitor's progress as a file. It extends the file of lesson results, which had only `completed` and `scores`.

import { type StorageFailure, Stored } from '../../base/browser/storage.ts';
import {
  addPlaces,
  LESSON_PLACES,
  lessonPlaces,
  validPlaces,
} from '../../features/lessons/storage/places.ts';
import {
  addResults,
  LESSON_RESULTS,
  syncResults,
  validResults,
} from '../../features/lessons/storage/results.ts';
import {
  addPuzzlePlaces,
  PUZZLE_PLACES,
  puzzlePlaces,
  validPuzzlePlaces,
} from '../../features/puzzles/storage/places.ts';
import {
  MOST_RESULTS,
  mergePuzzleMarks,
  PUZZLE_HELP,
  puzzleMarks,
  SOLVED_PUZZLES,
  validPuzzleMarks,
} from '../../features/puzzles/storage/solved.ts';

/** Unless it is `merged`, storage is unchanged. */
export type MergeOutcome = 'merged' | 'foreign' | 'large' | 'damaged' | 'unstored';

const RECORDS = [LESSON_RESULTS, LESSON_PLACES, SOLVED_PUZZLES, PUZZLE_HELP, PUZZLE_PLACES];
/** All progress takes some 20 kB. */
const LARGEST_FILE = 2_000_000;

/** The file is sorted, so that equal progress gives equal files in whatever order it was made or merged. */
export function progressFile(): string {
  const { completed, scores } = syncResults();
  const places = { lessonPlaces: lessonPlaces(), puzzlePlaces: puzzlePlaces() };
  return sortedJson({ completed: completed.toSorted(), scores, ...puzzleMarks(), ...places });
}

const sortedJson = (value: unknown): string => JSON.stringify(value, sortKeys);

function sortKeys(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

export async function mergeProgressFile(file: Blob): Promise<MergeOutcome> {
  if (file.size > LARGEST_FILE) return 'large';
  const text = await file.text().catch(() => '');
  let given: Record<string, unknown> | null;
  try {
    given = JSON.parse(text);
  } catch {
    return /^\s*\{\s*"completed"/.test(text) ? 'damaged' : 'foreign';
  }
  if (given?.completed === undefined || given.scores === undefined) return 'foreign';
  if (hasTooManyPuzzles(given)) return 'large';
  const valid = {
    ...validResults(given),
    ...validPuzzleMarks(given),
    lessonPlaces: validPlaces(given.lessonPlaces),
    puzzlePlaces: validPuzzlePlaces(given.puzzlePlaces),
  };
  // The readers of storage skip what is malformed. A file is refused instead, so that nobody takes a part for the whole.
  try {
    for (const [name, value] of Object.entries(valid))
      if (name in given && sortedJson(given[name]) !== sortedJson(value)) return 'damaged';
  } catch {
    return 'damaged'; // nested too deeply for the stack
  }

  const before = RECORDS.map((record) => record.read());
  const failure =
    addResults(valid).unsaved ??
    mergePuzzleMarks(valid) ??
    addPlaces(valid.lessonPlaces) ??
    addPuzzlePlaces(valid.puzzlePlaces);
  if (failure === null) return 'merged';
  for (const [i, record] of RECORDS.entries()) record.write(before[i] ?? null);
  return 'unstored';
}

/** Storage drops the oldest puzzles beyond its limit, but a file must remove nothing. So the stored ones count too. */
function hasTooManyPuzzles(given: Readonly<Record<string, unknown>>): boolean {
  for (const [member, stored] of Object.entries({ ...puzzleMarks(), puzzlePlaces: puzzlePlaces() })) {
    const added = typeof given[member] === 'object' ? given[member] : null;
    if (Object.keys({ ...stored, ...added }).length > MOST_RESULTS) return true;
  }
  return false;
}

/** Why the browser would not store more progress. The test writes as much as a chapter needs. */
export function storageFailure(): StorageFailure | null {
  const probe = new Stored('raft-playground.probe');
  const failure = probe.write(' '.repeat(2_000));
  probe.write(null);
  return failure;
}
