// How a lesson pauses, goes back, and deals with what the reader does to its run.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { shortcut } from '../../../../app/shortcuts.ts';
import { LESSONS } from '../../../../features/lessons/lesson.ts';
import { lessonPace } from '../../../../features/lessons/phase.ts';
import { advance } from '../../../../stage/state/pace.ts';
import {
  advanceClockOnRead,
  browser,
  goBack,
  goToStep,
  type LessonPage,
  openLesson,
  requestLesson,
  resetBrowser,
  startLessons,
} from '../../../lessons.ts';
import { sample } from '../../../sample.ts';

beforeAll(startLessons);
beforeEach(resetBrowser);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

test('pauses when the condition of the step holds, at the same time for every way of playing', async () => {
  const { act, dispatch, state, frame, expectStep, read, reduceMotion } = await openLesson('04-commitment');
  reduceMotion(false);
  read();
  act({ type: 'next' });
  for (let ms = 3; state().scene.playing; ms += 3.3) dispatch({ type: 'ticked', atUs: ms * 1000 });
  expectStep(1);
  const slowly = frame();
  expect(state().scene.playing).toBe(false);
  act({ type: 'back' });
  act({ type: 'next' });
  for (let ms = 150; state().scene.playing; ms += 150) dispatch({ type: 'ticked', atUs: ms * 1000 });
  expect(frame()).toMatchObject({ atUs: slowly.atUs, seq: slowly.seq });
  read();
  act({ type: 'next' });
  act({ type: 'next' }); // a second time: it skips ahead
  expectStep(2);
});

test('lets time run after a command in a task, but not in other steps', async () => {
  const page = await openLesson('01-consensus');
  page.reduceMotion(false);
  const { dispatch, state } = page;
  dispatch({ type: 'commandsWritten', lines: 'heal' });
  expect(state().scene.playing).toBe(false);
  page.act({ type: 'again' });
  page.reduceMotion(true);
  goToStep(page, 7);
  page.reduceMotion(false);
  expect(state().scene.playing).toBe(false);
  dispatch({ type: 'commandsWritten', lines: 'crash S2 S3' });
  expect(state().scene.playing).toBe(true);
});

test('confirms a solved task once, and no other step', async () => {
  const page = await openLesson('01-consensus');
  const { act, expectStep, phase } = page;
  goToStep(page, 7);
  expect(phase()).toBe('task');
  act({ type: 'help' });
  expectStep(8);
  expect(phase()).toBe('done');
  act({ type: 'next' });
  expectStep(8);
  expect(phase()).toBe('task');
});

test('the keys of the story turn the screens, and none of them answers a question', async () => {
  const { dispatch, state, frame, progress, phase, session } = await openLesson('01-consensus');
  const press = (key: string) => {
    const action = shortcut(key, state(), frame());
    if (action) dispatch(action);
    vi.runAllTimers();
    return `${progress().step}.${progress().screen}`;
  };
  const keys = ['ArrowLeft', ' ', 'ArrowRight', 'ArrowLeft', 'Home'];
  expect(keys.map(press)).toEqual(['0.0', '0.1', '1.0', '0.1', '0.0']);
  const text = session().text();
  for (let times = 0; times < 30; times++) press('ArrowRight');
  expect([progress().step, phase(), session().text()]).toEqual([1, 'question', text]);
  dispatch({ type: 'lessonCommanded', command: { type: 'goTo', step: 6 } });
  vi.runAllTimers();
  for (let times = 0; times < 5; times++) press('ArrowRight');
  expect([progress().step, phase(), session().text()]).toEqual([7, 'task', text]);
  expect(press('End')).toBe('9.0');
  expect(frame().servers.filter(({ up }) => !up)).toHaveLength(2);
});

test('plays a long way to the next step in a few seconds, and its end slowly', async () => {
  const page = await openLesson('14-prevote');
  const { act, dispatch, state, progress, phase } = page;
  goToStep(page, 1);
  advanceClockOnRead(0.1);
  page.reduceMotion(false);
  act({ type: 'next' });
  expect(phase()).toBe('running');
  const times = [state().scene.atUs];
  while (state().scene.playing) {
    dispatch({ type: 'ticked', atUs: advance(lessonPace(state()) ?? [], state().scene.atUs, 0.1) });
    times.unshift(state().scene.atUs);
  }
  expect(progress().step).toBe(2);
  expect(times.length, 'tenths of a second').toBeLessThan(65);
  expect(state().scene.atUs - (times[10] ?? 0), 'in the last second').toBeLessThanOrEqual(20_000);
});

test('shows no text at a moment that it does not describe', async () => {
  const page = await openLesson('01-consensus');
  const { act, dispatch, phase, frame } = page;
  goToStep(page, 6);
  const { seq } = frame();
  for (const atUs of [100_000, 900_000]) {
    dispatch({ type: 'scrubbed', atUs });
    expect(phase()).toBe('own');
    act({ type: 'next' });
    expect([phase(), frame().seq]).toEqual(['text', seq]);
  }
});

test('simulates only a little at a time while a task is open, and can start it again', async () => {
  const page = await openLesson('01-consensus');
  const { act, expectStep, state, progress, dispatch, session } = page;
  goToStep(page, 7);
  const { atUs } = state().scene;
  dispatch({ type: 'commandsWritten', lines: 'crash S1 S2 S3' });
  act({ type: 'next' });
  expectStep(7);
  expect(Math.abs(state().scene.atUs - atUs - 300_000)).toBeLessThanOrEqual(1);
  expect(progress().isChanged).toBe(true);
  act({ type: 'again' });
  expect(Math.abs(state().scene.atUs - atUs)).toBeLessThanOrEqual(1);
  expect(progress().isChanged).toBe(false);
  expect(session().text()).not.toContain('crash');
});

test('says that the reader has changed the run, and returns to the lesson’s own run', async () => {
  const page = await openLesson('01-consensus');
  const { act, dispatch, expectStep, progress, session, frame } = page;
  goToStep(page, 2);
  const { seq } = frame();
  dispatch({ type: 'commandsWritten', lines: 'crash S1' });
  expect(progress()).toMatchObject({ isChanged: true, isOriginalRun: true, step: 2 });
  // The next step would describe another run, even if its condition held.
  dispatch({ type: 'commandsWritten', lines: 'restart S1' });
  dispatch({ type: 'scrubbed', atUs: 2_000_000 });
  expect([progress().step, page.phase()]).toEqual([2, 'own']);
  act({ type: 'next' });
  expect([progress().screen, page.phase(), frame().seq]).toEqual([3, 'text', seq]);
  act({ type: 'next' });
  expectStep(3);
  expect(progress().isChanged).toBe(false);
  expect(session().text()).not.toContain('crash');
  act({ type: 'back' });
  expectStep(2);
  expect(frame().seq).toBe(seq);
});

test.each(sample(LESSONS, 8))(
  '$name tells only of its own run, whatever the reader does',
  { timeout: 0 },
  async ({ name }) => {
    const clean = await openLesson(name);
    const starts: string[] = [];
    const isStory = ({ progress }: LessonPage) => !progress().lesson?.steps[progress().step]?.goal?.isTask;
    for (; isStory(clean); goToStep(clean, starts.length)) starts.push(clean.session().fingerprint());
    const page = await openLesson(name);
    const { act, dispatch, state, progress, session } = page;
    let random = 7;
    const choose = <T>(items: readonly T[]): T => {
      random = (random * 48_271) % 2_147_483_647;
      return items[random % items.length] as T;
    };
    const interventions: (() => void)[] = [
      () =>
        dispatch({
          type: 'commandsWritten',
          lines: choose(['crash S1', 'power-off S2 S3', 'restart S1 S2 S3']),
        }),
      () =>
        dispatch({
          type: 'commandsWritten',
          lines: choose(['partition S1 | S2 S3', 'heal', 'C1 put own=1']),
        }),
      () =>
        dispatch({ type: 'commandsWritten', lines: choose(['set latency 40ms', 'pause S2', 'resume S2']) }),
      () =>
        dispatch({ type: 'scrubbed', atUs: state().scene.atUs + choose([-60_000, -5_000, 5_000, 60_000]) }),
      () => dispatch({ type: choose(['undoRequested', 'steppedBack', 'storyForward']) }),
      () => act({ type: choose(['back', 'again', 'next', 'help']) }),
      () => act({ type: 'goTo', step: progress().step + 1 }),
    ];
    let stepsSeen = 0;
    for (let times = 0; times < 60 && isStory(page); times++) {
      const before = progress().step;
      choose(interventions)();
      vi.runAllTimers();
      const { step } = progress();
      if (step === before) continue;
      stepsSeen++;
      if (isStory(page))
        expect(session().fingerprint(), `at the start of step ${step + 1}`).toBe(starts[step]);
      expect(progress().isChanged).toBe(false);
    }
    expect(stepsSeen).toBeGreaterThan(0);
  },
);

test('keeps the solution of a task for the steps after it, also after going back', async () => {
  const page = await openLesson('12-leases');
  const { act, dispatch, expectStep, progress, frame } = page;
  const letTimeRun = () => {
    act({ type: 'next' });
    vi.runAllTimers();
  };
  goToStep(page, 6);
  letTimeRun();
  for (const lines of [
    'partition S2 C1 | S1 S3 C2',
    'C2 put x=5 via leader',
    'clock-jump S2 -10s\nC1 get x lease via S2',
  ]) {
    dispatch({ type: 'commandsWritten', lines });
    letTimeRun();
  }
  expectStep(7);
  expect(progress().isChanged).toBe(false);
  const { seq } = frame();
  goBack(page);
  goBack(page);
  expectStep(5);
  expect(frame().violations).toEqual([]);
  goToStep(page, 6);
  for (let times = 0; times < 4; times++) letTimeRun(); // time alone brings the solution again
  expectStep(7);
  expect(frame()).toMatchObject({ seq });
});

test('offers the controls of a task for the cluster as it is', async () => {
  const page = await openLesson('01-consensus');
  const { dispatch, act, progress } = page;
  const labels = () => progress().offered.map(({ label }) => label);
  expect(labels()).toEqual([]);
  goToStep(page, 8);
  expect(labels()).toEqual(['Crash S5']);
  dispatch({ type: 'commandsWritten', lines: 'crash S5' });
  expect(labels()).toEqual(['Crash S4']);
  dispatch({ type: 'commandsWritten', lines: 'pause S2' });
  expect(labels()).toEqual([expect.stringMatching(/^Write x=\d+$/)]);
  dispatch({ type: 'commandsWritten', lines: 'crash S3 S4' });
  expect(labels()).toEqual(['Restart S3 S4 S5']);
  act({ type: 'again' });
  expect(labels()).toEqual(['Crash S5']);
});

test('replays its run with a rule switched off, and returns to the original run', async () => {
  const page = await openLesson('06-figure-8');
  const { act, expectStep, progress, session, frame } = page;
  goToStep(page, 8);
  const { seq } = frame();
  expect(frame().atUs, 'the question shows its moment').toBe(540_000);
  const [replay] = progress().offered;
  expect(replay).toMatchObject({ line: 'off own-term-commit\ncut S1->S2 S1->S3', replayFromUs: 540_000 });
  if (replay) act({ type: 'press', offered: replay });
  expectStep(9);
  expect(session().text()).toMatch(/@540ms +off own-term-commit/);
  expect(frame().violations.map(({ property }) => property)).toContain('LeaderCompleteness');
  act({ type: 'back' });
  expectStep(8);
  expect(frame()).toMatchObject({ seq, violations: [] });
});

test('ignores another run, and returns from it to the same step', async () => {
  const page = await openLesson('01-consensus');
  const { act, dispatch, frame, phase, progress, session } = page;
  goToStep(page, 1);
  const fingerprint = session().fingerprint();
  dispatch({ type: 'scenarioApplied', text: 'raft 1\nclients 1\n@0ms timeout S1\n@100ms C1 put x=1\n' });
  dispatch({ type: 'scrubbed', atUs: 300_000 });
  act({ type: 'help' });
  expect([progress().step, phase(), frame().atUs]).toEqual([1, 'own', 300_000]);
  act({ type: 'next' });
  expect([progress().step, phase(), session().fingerprint()]).toEqual([1, 'question', fingerprint]);
});

test('reaches every step at the same simulated time on a very slow machine', async () => {
  const { act, expectStep, frame, read } = await openLesson('01-consensus');
  read();
  advanceClockOnRead(100); // a slice has used all its time at its first look at the clock
  act({ type: 'next' });
  expectStep(1);
  expect(frame().atUs).toBe(205_499);
});

test('does nothing after the reader has left, and goes on at the same step', async () => {
  const page = await openLesson('01-consensus');
  const { act, dispatch, progress, phase } = page;
  goToStep(page, 2);
  dispatch({ type: 'modeLeft' });
  dispatch({ type: 'scrubbed', atUs: 300_000 });
  expect([progress().step, phase()]).toEqual([2, null]);
  act({ type: 'open', name: '01-consensus' });
  expect([progress().step, phase()]).toEqual([2, 'text']);
});

test('keeps the lessons that a reader has completed earlier', async () => {
  browser.stored['raft-playground.lessons-done'] = '["06-figure-8"]';
  const page = await openLesson('13-transfer');
  goToStep(page, 5);
  page.act({ type: 'next' });
  expect((await openLesson('01-consensus')).progress().completed).toEqual(['06-figure-8', '13-transfer']);
});

test('reports a lesson that does not exist, and works without storage', async () => {
  vi.stubGlobal('localStorage', undefined);
  const { progress, state } = await requestLesson('no-such');
  await vi.dynamicImportSettled();
  expect(state().problem).toMatchObject({ reason: 'There is no lesson named “no-such”.' });
  expect(progress()).toMatchObject({ name: null, completed: [] });
});

test('entries that a power failure has destroyed are shown struck out', async () => {
  const page = await openLesson('10-durability');
  goToStep(page, (page.progress().lesson?.steps.length ?? 0) - 1);
  expect(page.progress().removed.map(({ server, text }) => `${server} ${text}`)).toEqual([
    'S1 x=1',
    'S2 x=1',
    'S3 x=1',
  ]);
});
