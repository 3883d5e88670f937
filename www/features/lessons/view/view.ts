// What the parts of a lesson's page know about the lesson.

import { eveningStop } from '../../../run/scenario/evening.ts';
import { LESSONS, type Lesson, type LessonSummary } from '../lesson.ts';
import type { LessonCommand, LessonProgress } from '../progress.ts';
import { type ShownScreen, shownScreen } from '../shown-screen.ts';
import type { LessonProps } from '../state.ts';

export interface LessonView extends LessonProps, ShownScreen {
  readonly lesson: Lesson;
  /** The lesson's place in the course, from 1. */
  readonly number: number;
  /** The URL of the puzzle that follows a lesson of the evening. Only the website has that. */
  readonly puzzleUrl: string | undefined;
  readonly nextLesson: LessonSummary | undefined;
  readonly progress: LessonProgress;
  readonly act: (command: LessonCommand) => void;
}

/** `null` while the lesson loads. */
export function lessonView(props: LessonProps): LessonView | null {
  const { state, dispatch } = props;
  const [progress, shown] = [state.lessonProgress, shownScreen(state)];
  if (!progress?.lesson || shown === null) return null;
  const number = LESSONS.findIndex(({ name }) => name === progress.name) + 1;
  const act = (command: LessonCommand) => dispatch({ type: 'lessonCommanded', command });
  const puzzleUrl = state.home === '' ? undefined : eveningStop('lesson', progress.name)?.nextUrl;
  const nextLesson = LESSONS[number];
  return { ...props, ...shown, lesson: progress.lesson, number, puzzleUrl, nextLesson, progress, act };
}
