// Stores where the reader is in each lesson, and their answers. Records are only ever merged, so no tab undoes another's.

import type { LessonAnswer, LessonPlace } from '../lessons/progress.ts';
import { type StorageFailure, Stored } from './storage.ts';

/** By the lesson's name. Later releases can have more lessons, so unknown names are kept. */
export type LessonPlaces = Readonly<Record<string, LessonPlace>>;

export const LESSON_PLACES = new Stored('raft-playground.lesson-places');

export const lessonPlaces = (): LessonPlaces => validPlaces(LESSON_PLACES.readJson());

/** Merges these places into the stored ones. Returns why that failed. */
export const storePlaces = (added: LessonPlaces): StorageFailure | null =>
  LESSON_PLACES.write(JSON.stringify(mergePlaces(lessonPlaces(), added)));

/** The later place wins, and the answers of one round add up. A question keeps the answer that it has in `known`. */
export function mergePlaces(known: LessonPlaces, added: LessonPlaces): LessonPlaces {
  const places = new Map(Object.entries(known));
  for (const [name, place] of Object.entries(added)) {
    const other = places.get(name);
    if (!other || place.round > other.round) places.set(name, place);
    else if (place.round === other.round) {
      const later = place.at >= other.at ? place : other;
      places.set(name, { ...later, answers: { ...place.answers, ...other.answers } });
    }
  }
  return Object.fromEntries(places);
}

/** The well-formed parts of a value from storage or a file. */
export function validPlaces(value: unknown): LessonPlaces {
  const places = new Map<string, LessonPlace>();
  for (const [name, place] of entriesOf<LessonPlace>(value)) {
    const { step, screen, at, round } = place;
    if (!isCount(step) || !isCount(screen) || !isCount(at) || !isCount(round)) continue;
    const answers = entriesOf<LessonAnswer>(place.answers).filter(isAnswer);
    places.set(name, { step, screen, at, round, answers: Object.fromEntries(answers) });
  }
  return Object.fromEntries(places);
}

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The members of an object that are objects too. */
const entriesOf = <T>(value: unknown): [string, Partial<T>][] =>
  isRecord(value) ? Object.entries(value).filter(([, member]) => isRecord(member)) : [];

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

function isAnswer(entry: [string, Partial<LessonAnswer>]): entry is [string, LessonAnswer] {
  const [step, { chosen, result }] = entry;
  const hasOptions = Array.isArray(chosen) && chosen.every((id) => typeof id === 'string');
  return /^\d+$/.test(step) && hasOptions && (result === 'right' || result === 'wrong' || result === 'told');
}
