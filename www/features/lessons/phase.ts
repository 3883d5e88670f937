// What the open lesson shows at the playhead, and how fast it plays.

import { screenOf } from '../../stage/scene/screen.ts';
import type { Pace } from '../../stage/state/pace.ts';
import { hasDialog } from '../../stage/state/slots.ts';
import type { StateWithLesson } from './state.ts';

/**
 * - `text`: time stands still, and the reader reads.
 * - `running`: the run is on its way to the next step.
 * - `task`: the reader has to make something happen. `done`: it has just happened.
 * - `question`: the reader has to choose an answer. `verdict`: the page explains an option.
 * - `own`: the page shows another run or another moment than the text describes.
 * - `end`: the reader has read the last text.
 */
export type LessonPhase = 'text' | 'running' | 'task' | 'done' | 'question' | 'verdict' | 'own' | 'end';

/** The last part of the way to a step is played slowly, and so is what follows a command in a task. There a message of 10 ms takes half a second. */
export const SLOW_PART_US = 40_000;
const SLOW = 1 / 50;
/** The longest time for the way before that, in seconds. */
const APPROACH_S = 4;
/** The speed where nobody knows when the step will end. */
const STEADY = 1 / 10;

/** `null` unless a lesson is open and has loaded. */
export function lessonPhase({ scene, lessonProgress: progress }: StateWithLesson): LessonPhase | null {
  const { mode, atUs, playing } = scene;
  const step = progress?.lesson?.steps[progress.step];
  if (mode.type !== 'lesson' || !progress || !step) return null;
  const { screen, isChanged, verdict } = progress;
  if (!progress.isOriginalRun) return 'own';
  if (screen === step.screens.length) return 'end';
  if (verdict) {
    if (isChanged || atUs < progress.atUs - 1 || atUs > verdict.endUs + 1) return 'own';
    return playing || atUs < verdict.endUs - 1 ? 'running' : 'verdict';
  }
  const isAsTold = !playing && !isChanged && Math.abs(atUs - progress.atUs) <= 1;
  if (isAsTold && progress.isJustDone) return 'done';
  if (step.goal?.isTask && (!isAsTold || screen === step.screens.length - 1)) return 'task';
  if (isAsTold) return step.question && screen === step.screens.length - 1 ? 'question' : 'text';
  return step.goal !== null && !isChanged && atUs >= progress.atUs ? 'running' : 'own';
}

/** Whether the reader has a text to read before time goes on. */
export function isTimeHeld(state: StateWithLesson): boolean {
  const { lesson, step = 0, screen = 0 } = state.lessonProgress ?? {};
  const { goal, screens = [] } = lesson?.steps[step] ?? {};
  const phase = lessonPhase(state);
  if (phase === 'text') return !goal || screen < screens.length - 1;
  return phase === 'done' || phase === 'question' || phase === 'verdict';
}

/** The id of the option with this number, while the page asks a question or explains its answer. */
export function optionWithNumber(state: StateWithLesson, number: number): string | undefined {
  const { lesson, step = 0 } = state.lessonProgress ?? {};
  const phase = lessonPhase(state);
  if ((phase !== 'question' && phase !== 'verdict') || hasDialog(state)) return undefined;
  return lesson?.steps[step]?.question?.options.find((option) => option.number === number)?.id;
}

/** The pace of a lesson on the stage, if a part of it is played slowly. */
export function lessonPace(state: StateWithLesson): Pace | undefined {
  const { atUs = 0, slowUntilUs = null } = state.lessonProgress ?? {};
  if (
    screenOf(state).pace === 'fixed' ||
    screenOf(state).layout !== 'lesson' ||
    slowUntilUs === null ||
    lessonPhase(state) === 'own'
  )
    return undefined;
  const slowFromUs = Math.max(atUs, slowUntilUs - SLOW_PART_US);
  return [
    { fromUs: 0, speed: Math.max(SLOW, (slowFromUs - atUs) / 1e6 / APPROACH_S) },
    { fromUs: slowFromUs, speed: SLOW },
    { fromUs: slowUntilUs, speed: STEADY },
  ];
}
