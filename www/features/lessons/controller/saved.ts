// What the browser remembers of a lesson: the reader's place, their answers and moves, and the results that follow from them.

import { notStored } from '../../../base/browser/storage.ts';
import { isRefusal } from '../../../base/engine/engine.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonMoment, LessonPlace, LessonProgress } from '../progress.ts';
import { isFurther, lessonPlaces, storePlace } from '../storage/places.ts';
import { syncResults } from '../storage/results.ts';
import { firstDifferenceUs } from './original-run.ts';

export const FIRST_PLACE: LessonPlace = { step: 0, screen: 0, at: 0, round: 0, answers: {} };

/** A solution is replayed in one go, so it is ignored if it takes longer than this. A lesson lasts a few simulated seconds. */
export const LATEST_STEP_US = 120_000_000;

/** Where a lesson opens if nobody names a step. After its last screen, it begins again without the answers. */
export function placeToResume(place: LessonPlace, { steps }: Lesson): LessonPlace {
  const isOver = place.step >= steps.length - 1 && place.screen >= (steps.at(-1)?.screens.length ?? 0);
  return isOver ? { ...FIRST_PLACE, round: place.round + 1 } : place;
}

/** Whether a stored run still fits the lesson's scenario. A file can come from another release. */
export function fitsLesson({ text, atUs }: LessonMoment, scenario: string): boolean {
  try {
    return atUs <= LATEST_STEP_US && firstDifferenceUs(text, scenario) > 0;
  } catch (thrown) {
    if (isRefusal(thrown)) return false;
    throw thrown;
  }
}

/**
 * Stores the reader's step from `from` to `to`, and returns their results. An embed shows the step that its author chose, so it
 * stores results, but no place.
 */
export function saveProgress(
  progress: LessonProgress,
  from: LessonPlace,
  to: LessonPlace,
  isEmbedded: boolean,
): Partial<LessonProgress> {
  const { name, lesson } = progress;
  if (name === null || lesson === null) return {};
  const stored = isEmbedded ? undefined : lessonPlaces()[name];
  // Another tab may have answered a question first.
  const answers = { ...to.answers, ...(stored?.round === to.round && stored.answers) };
  const place = placeAfter(stored ?? FIRST_PLACE, from, { ...to, answers });
  const failure = place && !isEmbedded ? storePlace(name, place) : null;
  const results = lesson.steps.flatMap(({ question }, i) => (question ? [answers[i]?.result] : []));
  const score = { unaided: results.filter((one) => one === 'right').length, questions: results.length };
  const saved = syncResults(progress, results.some(Boolean) ? { scores: { [name]: score } } : {});
  return { ...saved, answers, unsaved: saved.unsaved ?? (failure && notStored(failure, 'your results')) };
}

/**
 * The place to store, or `null` if the stored one stays. Reading an earlier screen again changes nothing. But a move or a first answer
 * brings the place back to its step, so that a glance at the lesson's end does not hold it there. An answer never does so at the
 * cost of moves.
 */
function placeAfter(stored: LessonPlace, from: LessonPlace, to: LessonPlace): LessonPlace | null {
  if (to.round !== stored.round) return to.round > stored.round ? to : null;
  if (to.step === from.step && to.moves?.text !== from.moves?.text) {
    const takesBackStored = stored.step === to.step && stored.moves?.text === from.moves?.text;
    if (to.moves || takesBackStored) return to;
  }
  if (isFurther(to, stored)) return to;
  if (to.moves && to.moves.text === stored.moves?.text && to.moves.atUs > stored.moves.atUs) return to;
  if (Object.keys(to.answers).length === Object.keys(stored.answers).length) return null;
  return stored.moves || stored.solution ? { ...stored, answers: to.answers } : to;
}
