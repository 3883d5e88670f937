// Stores the moves that the visitor has made in the evening's puzzles. For each puzzle the later record wins, so no tab undoes another's.

import { type StorageFailure, Stored } from './storage.ts';

export interface PuzzlePlace {
  /** The puzzle's scenario with the moves. */
  readonly text: string;
  /** When the visitor was there, in Unix milliseconds. */
  readonly at: number;
}

/** By the puzzle's name. */
export type PuzzlePlaces = Readonly<Record<string, PuzzlePlace>>;

export const PUZZLE_PLACES = new Stored('raft-playground.puzzle-places');

export const puzzlePlaces = (): PuzzlePlaces => validPuzzlePlaces(PUZZLE_PLACES.readJson());

/** Merges these places into the stored ones. Returns why that failed. */
export function storePuzzlePlaces(added: PuzzlePlaces): StorageFailure | null {
  const places = new Map(Object.entries(puzzlePlaces()));
  for (const [name, place] of Object.entries(added))
    if (place.at >= (places.get(name)?.at ?? 0)) places.set(name, place);
  return PUZZLE_PLACES.write(JSON.stringify(Object.fromEntries(places)));
}

/** The well-formed parts of a value from storage or a file. */
export function validPuzzlePlaces(value: unknown): PuzzlePlaces {
  const places = new Map<string, PuzzlePlace>();
  for (const [name, place] of Object.entries(value ?? {}))
    if (typeof place?.text === 'string' && Number.isSafeInteger(place.at))
      places.set(name, { text: place.text, at: place.at });
  return Object.fromEntries(places);
}
