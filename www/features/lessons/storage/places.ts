// Stores where the reader is in each lesson, with their answers and moves.

import { type StorageFailure, Stored } from '../../../base/browser/storage.ts';
import type { LessonAnswer, LessonMoment, LessonPlace } from '../progress.ts';

/** By the lesson's name. Later releases can have more lessons, so unknown names are kept. */
export type LessonPlaces = Readonly<Record<string, LessonPlace>>;

export const LESSON_PLACES = new Stored('raft-playground.lesson-places');

export const lessonPlaces = (): LessonPlaces => validPlaces(LESSON_PLACES.readJson());

/** Returns why the place could not be stored. */
export const storePlace = (name: string, place: LessonPlace): StorageFailure | null =>
  LESSON_PLACES.write(JSON.stringify({ ...lessonPlaces(), [name]: place }));

/** Adds the places of another browser. */
export function addPlaces(added: LessonPlaces): StorageFailure | null {
  if (Object.keys(added).length === 0) return null;
  return LESSON_PLACES.write(JSON.stringify(mergePlaces(lessonPlaces(), added)));
}

/** Each command is a line, so of two runs in one task, the one with more lines has more moves. */
const lineCount = (moment: LessonMoment | undefined): number => moment?.text.split('\n').length ?? 0;

/** Moves count before screens, because a task can be begun on any of its screens. */
const leadOf = (a: LessonPlace, b: LessonPlace): number =>
  a.round - b.round || a.step - b.step || lineCount(a.moves) - lineCount(b.moves) || a.screen - b.screen;

export const isFurther = (a: LessonPlace, b: LessonPlace): boolean => leadOf(a, b) > 0;

/** The further place wins, and the answers of one round add up. The result is the same in either direction. */
export function mergePlaces(known: LessonPlaces, added: LessonPlaces): LessonPlaces {
  const places = new Map(Object.entries(known));
  for (const [name, place] of Object.entries(added)) {
    const other = places.get(name) ?? place;
    const runsOf = ({ solution, moves }: LessonPlace) => JSON.stringify([solution, moves]);
    const lead = leadOf(place, other) || place.at - other.at;
    const wins = lead > 0 || (lead === 0 && runsOf(place) < runsOf(other));
    const [further, behind] = wins ? [place, other] : [other, place];
    const answers = { ...further.answers };
    if (behind.round === further.round)
      for (const [step, answer] of Object.entries(behind.answers))
        answers[step] = betterAnswer(answer, answers[step] ?? answer);
    places.set(name, { ...further, answers });
  }
  return Object.fromEntries(places);
}

const BEST_FIRST: readonly LessonAnswer['result'][] = ['right', 'wrong', 'told'];

/** Answers have no time, and a lesson's score is the best of all browsers. So the better answer stays. */
function betterAnswer(a: LessonAnswer, b: LessonAnswer): LessonAnswer {
  const lead = BEST_FIRST.indexOf(b.result) - BEST_FIRST.indexOf(a.result);
  return lead > 0 || (lead === 0 && a.chosen.join() < b.chosen.join()) ? a : b;
}

/** The well-formed parts of a value from storage or a file. */
export function validPlaces(value: unknown): LessonPlaces {
  const places = new Map<string, LessonPlace>();
  for (const [name, place] of entriesOf<LessonPlace>(value)) {
    const { step, screen, at, round } = place;
    if (!isCount(step) || !isCount(screen) || !isCount(at) || !isCount(round)) continue;
    const answers = entriesOf<LessonAnswer>(place.answers).filter(isAnswer);
    const [solution, moves] = [validMoment(place.solution), validMoment(place.moves)];
    const runs = { ...(solution && { solution }), ...(moves && { moves }) };
    places.set(name, { step, screen, at, round, answers: Object.fromEntries(answers), ...runs });
  }
  return Object.fromEntries(places);
}

function validMoment(moment: Partial<LessonMoment> | undefined): LessonMoment | null {
  const { text, atUs } = moment ?? {};
  return typeof text === 'string' && isCount(atUs) ? { text, atUs } : null;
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
