// Stores the moves that the visitor has made in built-in puzzles. An *attempt* is a puzzle's scenario with moves. Two tabs or browsers
// can try different moves in one puzzle, so a record keeps all attempts, and the stage shows them as variations.

import { type StorageFailure, Stored } from '../../../base/browser/storage.ts';

export interface PuzzlePlace {
  /** The attempt that the puzzle opens with. */
  readonly text: string;
  /** When the visitor made or took back a move in that attempt, in Unix milliseconds. */
  readonly at: number;
  /** The other attempts, the longest first. Missing if there are none. */
  readonly others?: readonly string[];
}

/** By the puzzle's name. */
export type PuzzlePlaces = Readonly<Record<string, PuzzlePlace>>;

export const PUZZLE_PLACES = new Stored('raft-playground.puzzle-places');

/** With the current attempt, as many as the stage has variations. */
const MAX_OTHERS = 49;

export const puzzlePlaces = (): PuzzlePlaces => validPuzzlePlaces(PUZZLE_PLACES.readJson());

export const attemptsOf = (place: PuzzlePlace | undefined): string[] =>
  place ? [place.text, ...(place.others ?? [])] : [];

/** Stores a tab's attempts in place of those that it had before. The attempts of other tabs stay. */
export function replaceAttempts(
  name: string,
  before: readonly string[],
  [text, ...others]: readonly [string, ...string[]],
): StorageFailure | null {
  const places = puzzlePlaces();
  const replaced = before.map(stepsIn);
  const kept = attemptsOf(places[name]).filter((attempt) => !replaced.includes(stepsIn(attempt)));
  const place = placeWith(text, Date.now(), [...others, ...kept]);
  return PUZZLE_PLACES.write(JSON.stringify({ ...places, [name]: place }));
}

/** Adds the places of another browser. The attempt with more moves comes first, and the result is the same in either direction. */
export function addPuzzlePlaces(added: PuzzlePlaces): StorageFailure | null {
  if (Object.keys(added).length === 0) return null;
  const places = new Map(Object.entries(puzzlePlaces()));
  for (const [name, place] of Object.entries(added)) {
    const known = places.get(name) ?? place;
    const lead = moveCount(place.text) - moveCount(known.text) || place.at - known.at;
    const { text, at } = lead > 0 || (lead === 0 && place.text < known.text) ? place : known;
    places.set(name, placeWith(text, at, [...attemptsOf(known), ...attemptsOf(place)]));
  }
  return PUZZLE_PLACES.write(JSON.stringify(Object.fromEntries(places)));
}

/** Leaves out each other attempt that is only the beginning of one that is kept. */
function placeWith(text: string, at: number, attempts: readonly string[]): PuzzlePlace {
  const others: string[] = [];
  for (const attempt of attempts.toSorted().sort((a, b) => stepsIn(b).length - stepsIn(a).length)) {
    if (others.length === MAX_OTHERS) break;
    const steps = stepsIn(attempt);
    if (![text, ...others].some((kept) => stepsIn(kept).startsWith(steps))) others.push(attempt);
  }
  return { text, at, ...(others.length > 0 && { others }) };
}

/** The lines after the puzzle's position. *Learn* merges files without the engine, so this reads the canonical text. */
const stepsIn = (attempt: string): string => attempt.split(/^move-by-move\n/m).at(-1) ?? '';

const moveCount = (attempt: string): number => stepsIn(attempt).match(/^move /gm)?.length ?? 0;

/** The well-formed parts of a value from storage or a file. */
export function validPuzzlePlaces(value: unknown): PuzzlePlaces {
  const places = new Map<string, PuzzlePlace>();
  for (const [name, place] of Object.entries(value ?? {})) {
    if (typeof place?.text !== 'string' || !Number.isSafeInteger(place.at)) continue;
    const { text, at, others } = place;
    const hasOthers = Array.isArray(others) && others.every((other) => typeof other === 'string');
    places.set(name, { text, at, ...(hasOthers && { others }) });
  }
  return Object.fromEntries(places);
}
