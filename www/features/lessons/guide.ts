// What the stage asks of an open lesson.

import type { Guide } from '../../stage/state/slots.ts';
import { lessonPace } from './phase.ts';
import { shownScreen } from './shown-screen.ts';
import type { LessonAction, StateWithLesson } from './state.ts';

export const LESSON_GUIDE: Guide = {
  title: ({ lessonProgress }: StateWithLesson) => lessonProgress?.lesson?.title,
  isUntranslated: ({ lessonProgress }: StateWithLesson) => lessonProgress?.isUntranslated === true,
  atUs: ({ lessonProgress }: StateWithLesson) => lessonProgress?.atUs,
  shownPictures: (state: StateWithLesson) => shownScreen(state)?.screen.pictures,
  possiblePictures({ lessonProgress }: StateWithLesson) {
    const { screens = [], question } = lessonProgress?.lesson?.steps[lessonProgress.step] ?? {};
    const explanations = question?.options.map(({ explanation }) => explanation) ?? [];
    return [...screens, ...explanations].flatMap(({ pictures }) => pictures);
  },
  pace: lessonPace,
};

/** Opens a lesson, and moves the focus to its large button. */
export const openLesson = (name: string): LessonAction[] => [
  { type: 'lessonCommanded', command: { type: 'open', name } },
  { type: 'lessonCommanded', command: { type: 'focus' } },
];
