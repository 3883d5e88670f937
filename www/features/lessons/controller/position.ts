// Where the reader is in a lesson, as the fields of a scene.

import { clampWindow, followPlayhead } from '../../../diagrams/geometry.ts';
import type { ModeOf, Scene } from '../../../stage/scene/scene.ts';
import { INITIAL_SCENE } from '../../../stage/scene/scene.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonProgress } from '../progress.ts';

/** `null` while the lesson is on its way to a position. */
export function positionOf(progress: LessonProgress): ModeOf<'lesson'> | null {
  const { name, lesson, step, screen, isJustDone, isHintShown, chosen, verdict } = progress;
  if (name === null || lesson === null || progress.isRestoring) return null;
  const ids = lesson.steps[step]?.question?.options.map(({ id }) => id) ?? [];
  const options = chosen.map((id) => ids.indexOf(id));
  return {
    type: 'lesson',
    name,
    step,
    screen,
    isJustDone,
    isHintShown,
    options,
    explained: verdict && ids.indexOf(verdict.about),
  };
}

/** The position nearest to a link's, which may be from an earlier version of the lesson. Options are given by their ids. */
export function fitPosition(wanted: ModeOf<'lesson'>, { steps }: Lesson) {
  const step = Math.min(wanted.step, steps.length - 1);
  const { screens = [], question } = steps[step] ?? {};
  const count = screens.length + (step === steps.length - 1 ? 1 : 0); // the end is a screen too
  const ids = question?.options.map(({ id }) => id) ?? [];
  const chosen = wanted.options.flatMap((position) => ids[position] ?? []);
  const explained = wanted.explained === null ? undefined : ids[wanted.explained];
  const screen = explained ? count - 1 : Math.min(wanted.screen, count - 1);
  const isJustDone = wanted.isJustDone && steps[step - 1]?.goal?.isTask === true;
  return { step, screen, isJustDone, chosen, explained };
}

/** Moves the window of the space-time diagram, so that most of it shows the time before a moment. */
export function windowBefore({ fromUs, toUs }: Scene['window'], atUs: number): Scene['window'] {
  return clampWindow(atUs - 0.8 * (toUs - fromUs), atUs + 0.2 * (toUs - fromUs));
}

/** What a position implies, so that a link need not state it. */
export function impliedBy({ lesson, step, verdict, atUs }: LessonProgress, scene: Scene): Partial<Scene> {
  const toldUs = verdict?.endUs ?? atUs;
  const drawsTime =
    scene.view !== 'stage' ||
    scene.drawer === 'space-time' ||
    lesson?.steps[step]?.screens.some(({ pictures }) => pictures.includes('space-time'));
  return {
    atUs: toldUs,
    window: drawsTime
      ? followPlayhead(windowBefore(INITIAL_SCENE.window, toldUs), scene.atUs, false)
      : scene.window,
    playing: scene.playing, // a lesson always opens paused
  };
}
