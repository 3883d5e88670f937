// Finds the screen that the open lesson shows.

import type { LessonStep } from './lesson.ts';
import { type LessonPhase, lessonPhase } from './phase.ts';
import type { QuestionOption } from './question.ts';
import type { Screen } from './screen.ts';
import type { StateWithLesson } from './state.ts';

export interface ShownScreen {
  readonly phase: LessonPhase;
  /** The step on the page. While a task is confirmed, that is still the task's step. */
  readonly step: LessonStep;
  readonly screen: Screen;
  /** The option of a question that the page plays or explains. */
  readonly explained: QuestionOption | undefined;
}

/** `null` unless a lesson is open and has loaded. */
export function shownScreen(state: StateWithLesson): ShownScreen | null {
  const [progress, phase] = [state.lessonProgress, lessonPhase(state)];
  if (!progress?.lesson || progress.isRestoring || phase === null) return null;
  const step = progress.lesson.steps[phase === 'done' ? progress.step - 1 : progress.step];
  const isWithinText = phase === 'text' || phase === 'own';
  const explained = step?.question?.options.find(({ id }) => id === progress.verdict?.about);
  const screen =
    explained?.explanation ?? (isWithinText ? step?.screens[progress.screen] : null) ?? step?.screens.at(-1);
  return step && screen ? { phase, step, screen, explained } : null;
}
