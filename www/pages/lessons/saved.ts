// What the browser remembers of a lesson: the reader's place, their answers, and the results that follow from them.

import type { Lesson } from '../../lessons/lesson.ts';
import type { LessonPlace, LessonProgress } from '../../lessons/progress.ts';
import { lessonPlaces, storePlaces } from '../../shell/lesson-places.ts';
import { syncResults } from '../../shell/lesson-results.ts';
import { notStored } from '../../shell/storage.ts';

export const FIRST_PLACE: LessonPlace = { step: 0, screen: 0, at: 0, round: 0, answers: {} };

/** Where a lesson opens if nobody names a step. After its last screen, it begins again without the answers. */
export function placeToResume(place: LessonPlace, { steps }: Lesson): LessonPlace {
  const isOver = place.step >= steps.length - 1 && place.screen >= (steps.at(-1)?.screens.length ?? 0);
  return isOver ? { ...FIRST_PLACE, round: place.round + 1 } : place;
}

/** An embed shows the step that its author chose, so it stores results, but no place. */
export function saveProgress(progress: LessonProgress, isEmbedded: boolean): Partial<LessonProgress> {
  const { name, lesson, step, screen, round } = progress;
  if (name === null || lesson === null) return {};
  const place = { step, screen, at: Date.now(), round, answers: progress.answers };
  const failure = isEmbedded ? null : storePlaces({ [name]: place });
  // Another tab may have answered a question first.
  const stored = isEmbedded ? undefined : lessonPlaces()[name];
  const answers = { ...place.answers, ...(stored?.round === round && stored.answers) };
  const results = lesson.steps.flatMap(({ question }, i) => (question ? [answers[i]?.result] : []));
  const score = { unaided: results.filter((one) => one === 'right').length, questions: results.length };
  const saved = syncResults(progress, results.some(Boolean) ? { scores: { [name]: score } } : {});
  return { ...saved, answers, unsaved: saved.unsaved ?? (failure && notStored(failure, 'your results')) };
}
