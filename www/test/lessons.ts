// A page with the lessons open, for unit tests. Time stands still except when a test moves it.

import { expect, vi } from 'vitest';
import { isTimeHeld, lessonPhase } from '../features/lessons/phase.ts';
import type { LessonCommand } from '../features/lessons/progress.ts';
import { LESSON_PLACES } from '../features/lessons/storage/places.ts';
import { startEngine } from './engine.ts';
import { unrenderedPage } from './unrendered-page.ts';

/** The lessons of *Raft in one evening*. */
export const EVENING_LESSONS = [
  '01-consensus',
  '02-elections',
  '07-partitions',
  '09-quorums',
  '08-clients',
  '11-reading',
  '06-figure-8',
];

/** What the page finds in the browser's storage. */
export const browser: { stored: Record<string, string> } = {
  stored: {},
};

/** Call this in `beforeAll`. */
export function startLessons(): void {
  startEngine();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => browser.stored[key] ?? null,
    setItem: (key: string, value: string) => {
      browser.stored[key] = value;
    },
  });
}

/** Call this in `beforeEach`. */
export function resetBrowser(): void {
  browser.stored = {};
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], loopLimit: 1_000 });
  advanceClockOnRead(1);
}

/** Each reading of the clock advances it by this time. So a slice of work is the same on every machine, and no test waits. */
export function advanceClockOnRead(ms: number): void {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => {
    now += ms;
    return now;
  });
}

/** Asks for a lesson, which may not exist. */
export async function requestLesson(name: string) {
  const { dispatch, state, session, frame, store, url } = unrenderedPage();
  const reduceMotion = (prefersStill: boolean) =>
    store.apply({ type: 'hostChanged', host: { prefersStill } });
  reduceMotion(true);
  dispatch({ type: 'scenarioApplied', text: 'raft 1\n' });
  dispatch({ type: 'lessonCommanded', command: { type: 'open', name } });
  await vi.dynamicImportSettled();
  const progress = () => {
    const { lessonProgress } = state();
    if (lessonProgress === null) throw new Error('The lessons have not loaded.');
    return lessonProgress;
  };
  const act = (command: LessonCommand) => dispatch({ type: 'lessonCommanded', command });
  /** Completes all work that goes on in slices, and checks which step it led to. */
  const expectStep = (step: number) => {
    vi.runAllTimers();
    expect(progress()).toMatchObject({ step, isSearching: false });
  };
  /** Reads the texts of the step, up to the last one. */
  const read = () => {
    const hasMore = ({ lesson, step, screen, isJustDone } = progress()) =>
      isJustDone || screen + 1 < (lesson?.steps[step]?.screens.length ?? 0);
    while (isTimeHeld(state()) && hasMore()) act({ type: 'next' });
  };
  return {
    dispatch,
    act,
    reduceMotion,
    read,
    phase: () => lessonPhase(state()),
    expectStep,
    state,
    progress,
    session,
    frame,
    url,
  };
}

export type LessonPage = Awaited<ReturnType<typeof requestLesson>>;

/** Opens a lesson at its beginning. */
export function openLesson(name: string): Promise<LessonPage> {
  delete browser.stored[LESSON_PLACES.key];
  return reopenLesson(name);
}

/** Opens a lesson in a new page, where the browser's storage says that the reader was. */
export async function reopenLesson(name: string): Promise<LessonPage> {
  const page = await requestLesson(name);
  await vi.dynamicImportSettled();
  await vi.runAllTimersAsync();
  expect(page.progress()).toMatchObject({ lesson: expect.anything(), isRestoring: false });
  return page;
}

/** Goes to the last text of a step. *Do it for me* completes the tasks before it, and *Tell me* answers the questions. */
export function goToStep({ act, read, progress, expectStep }: LessonPage, step: number): void {
  read();
  for (let at = progress().step; at < step; at++) {
    const { goal, question } = progress().lesson?.steps[at] ?? {};
    act({ type: goal?.isTask || question ? 'help' : 'next' });
    while (progress().verdict !== null) act({ type: 'next' });
    expectStep(at + 1);
    read();
  }
}

/** Presses *Back* until the previous step is shown. */
export function goBack({ act, progress, expectStep }: LessonPage): void {
  const { step, screen } = progress();
  for (let times = 0; times <= screen; times++) act({ type: 'back' });
  expectStep(step - 1);
}
