// What the parts of a lesson's page know about the lesson.

import { LESSONS, type Lesson, type LessonStep } from '../../lessons/lesson.ts';
import type { LessonCommand, LessonProgress } from '../../lessons/progress.ts';
import type { QuestionOption } from '../../lessons/question.ts';
import type { Screen } from '../../lessons/screen.ts';
import { type LessonPhase, lessonPhase } from '../../state/lesson.ts';
import type { PageProps } from '../card.ts';

export interface LessonView extends PageProps {
  readonly lesson: Lesson;
  /** The lesson's place in the course, from 1. */
  readonly number: number;
  readonly progress: LessonProgress;
  readonly phase: LessonPhase;
  /** The step on the page. While a task is confirmed, that is still the task's step. */
  readonly step: LessonStep;
  readonly screen: Screen;
  /** The option of a question that the page plays or explains. */
  readonly explained: QuestionOption | undefined;
  readonly act: (command: LessonCommand) => void;
}

/** `null` while the lesson loads. */
export function lessonView(props: PageProps): LessonView | null {
  const { state, dispatch } = props;
  const [progress, phase] = [state.lessonProgress, lessonPhase(state)];
  if (!progress?.lesson || progress.isRestoring || phase === null) return null;
  const { lesson } = progress;
  const step = lesson.steps[phase === 'done' ? progress.step - 1 : progress.step];
  const isWithinText = phase === 'text' || phase === 'own';
  const explained = step?.question?.options.find(({ id }) => id === progress.verdict?.about);
  const screen =
    explained?.explanation ?? (isWithinText ? step?.screens[progress.screen] : null) ?? step?.screens.at(-1);
  if (!step || !screen) return null;
  const number = LESSONS.findIndex(({ name }) => name === progress.name) + 1;
  const act = (command: LessonCommand) => dispatch({ type: 'lessonCommanded', command });
  return { ...props, lesson, number, progress, phase, step, screen, explained, act };
}
