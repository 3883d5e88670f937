// What a lesson remembers after its page was closed.

import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { OfferedCommand } from '../../../../features/lessons/progress.ts';
import { addPlaces, LESSON_PLACES, lessonPlaces } from '../../../../features/lessons/storage/places.ts';
import { syncResults } from '../../../../features/lessons/storage/results.ts';
import {
  browser,
  goToStep,
  type LessonPage,
  openLesson,
  reopenLesson,
  resetBrowser,
  startLessons,
} from '../../../lessons.ts';
import { unrenderedPage } from '../../../unrendered-page.ts';

beforeAll(startLessons);
beforeEach(resetBrowser);
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const NAME = '02-elections';

/** Skips the questions before the step. */
function answer(page: LessonPage, step: number, option: string): void {
  page.act({ type: 'goTo', step });
  page.expectStep(step);
  page.read();
  page.act({ type: 'choose', option });
  page.act({ type: 'next' });
}

test('a lesson reopens at its screen, and at the verdict of an answered question', async () => {
  const page = await openLesson(NAME);
  goToStep(page, 2);
  const again = await reopenLesson(NAME);
  expect(again.progress()).toMatchObject({ step: 2, screen: 2 });
  expect([again.phase(), again.frame().seq]).toEqual(['text', page.frame().seq]);
  answer(again, 4, '2');
  const third = await reopenLesson(NAME);
  expect(third.phase()).toBe('verdict');
  expect(third.progress()).toMatchObject({ step: 4, chosen: ['2'], verdict: { result: 'wrong' } });
});

test('right answers before and after a reload add up, and a wrong one cannot be taken back by it', async () => {
  answer(await openLesson(NAME), 0, 'S1');
  answer(await reopenLesson(NAME), 4, '1');
  const page = await reopenLesson(NAME);
  answer(page, 5, '3');
  page.act({ type: 'goTo', step: 0 });
  page.read();
  expect(page.progress().chosen).toEqual(['S1']);
  page.act({ type: 'choose', option: 'S1' });
  answer(page, 0, 'S3');
  expect(page.progress().verdict?.result).toBe('right');
  expect(page.progress().scores[NAME]).toEqual({ unaided: 2, questions: 3 });
});

test('two tabs keep the answers of each other', async () => {
  const [one, other] = [await openLesson(NAME), await reopenLesson(NAME)];
  answer(one, 4, '1');
  answer(other, 5, '3');
  one.act({ type: 'next' });
  expect(Object.keys(lessonPlaces()[NAME]?.answers ?? {})).toEqual(['4', '5']);
  expect(one.progress().scores[NAME]).toEqual({ unaided: 2, questions: 3 });
});

test('a finished lesson begins again without its answers, and stays finished', async () => {
  const page = await openLesson(NAME);
  goToStep(page, 10);
  page.act({ type: 'next' });
  expect(page.phase()).toBe('end');
  const again = await reopenLesson(NAME);
  expect(again.progress()).toMatchObject({ step: 0, screen: 0, completed: [NAME] });
  answer(again, 0, 'S3');
  expect(again.progress().scores[NAME]?.unaided).toBe(1);
});

test('someone who had finished a lesson before it gained steps stays finished, and goes on to them', async () => {
  syncResults({ completed: [NAME] });
  addPlaces({ [NAME]: { step: 7, screen: 2, at: 1, round: 0, answers: {} } });
  const page = await reopenLesson(NAME);
  expect(page.progress()).toMatchObject({ step: 7, screen: 0, completed: [NAME] });
  page.act({ type: 'next' });
  expect([page.progress().step, page.phase()]).toEqual([8, 'task']);
});

test('a lesson is done at its end, and not on the first screen of its last step', async () => {
  const page = await openLesson(NAME);
  page.act({ type: 'goTo', step: 10 });
  page.expectStep(10);
  const again = await reopenLesson(NAME);
  expect(again.progress()).toMatchObject({ step: 10, screen: 0, completed: [] });
  again.read();
  expect(again.progress().completed).toEqual([]);
  again.act({ type: 'next' });
  expect([again.phase(), again.progress().completed]).toEqual(['end', [NAME]]);
});

test('opening a lesson or a link into it, and reading a screen again, store nothing', async () => {
  const page = await openLesson(NAME);
  expect(browser.stored).toEqual({});
  goToStep(page, 2);
  const stored = { ...browser.stored };
  const again = await reopenLesson(NAME);
  again.act({ type: 'back' });
  again.act({ type: 'goTo', step: 1 });
  again.act({ type: 'next' });
  for (const fields of ['step=1', 'step=7', 'step=11', 'step=11&screen=9']) {
    const linked = unrenderedPage();
    const opening = linked.open(`?lesson=${NAME}&${fields}`);
    await vi.waitUntil(() => !linked.effects.opener.isBusy, { timeout: 60_000, interval: 1 });
    await opening;
    expect(linked.state().lessonProgress?.isRestoring).toBe(false);
    // A link to the last step does not even count when it is read to the end.
    for (let presses = 0; fields === 'step=11' && presses < 5; presses++)
      linked.dispatch({ type: 'lessonCommanded', command: { type: 'next' } });
  }
  expect(browser.stored).toEqual(stored);
});

test('a link to the first screen opens there, also if the reader has been further', async () => {
  const page = await reopenLesson(NAME);
  expect(await page.url()).toBe(`?lesson=${NAME}`);
  goToStep(page, 2);
  page.act({ type: 'goTo', step: 0 });
  const reloaded = unrenderedPage();
  await reloaded.open(await page.url());
  expect(reloaded.state().lessonProgress).toMatchObject({ step: 0, screen: 0, isChanged: false });
});

test('after a glance at the last step, the next answer brings the place back', async () => {
  const page = await openLesson(NAME);
  page.act({ type: 'goTo', step: 7 });
  page.expectStep(7);
  answer(page, 0, 'S3');
  expect((await reopenLesson(NAME)).progress().step).toBe(0);
});

describe('the moves in a task', () => {
  const [PARTITIONS, TASK] = ['07-partitions', 7];

  /** The first control does not complete the task, and the second one does. */
  async function press(page: LessonPage, control: number): Promise<void> {
    page.act({ type: 'press', offered: page.progress().controls[control] as OfferedCommand });
    await vi.runAllTimersAsync();
  }

  async function afterWrongMove(): Promise<LessonPage> {
    const page = await openLesson(PARTITIONS);
    goToStep(page, TASK);
    await press(page, 0);
    expect(page.progress()).toMatchObject({ step: TASK, isChanged: true });
    return page;
  }

  const shown = (page: LessonPage) => {
    const { step, feedback } = page.progress();
    return { step, feedback, text: page.session().text(), atUs: page.session().atUs() };
  };

  test('come back with their result, until the reader takes them back', async () => {
    const page = await afterWrongMove();
    const stored = { ...browser.stored };
    const again = await reopenLesson(PARTITIONS);
    expect(shown(again)).toEqual(shown(page));
    expect(browser.stored).toEqual(stored);
    again.act({ type: 'back' });
    expect((await reopenLesson(PARTITIONS)).progress()).toMatchObject({ step: TASK, isChanged: false });
  });

  test('outlast a look at an earlier step, and leaving the lesson', async () => {
    const page = await afterWrongMove();
    const before = shown(page);
    page.act({ type: 'goTo', step: 1 });
    page.dispatch({ type: 'modeLeft' });
    page.act({ type: 'open', name: PARTITIONS });
    await vi.dynamicImportSettled();
    await vi.runAllTimersAsync();
    expect(shown(page)).toEqual(before);
  });

  test('stay in the steps after the task', async () => {
    const page = await afterWrongMove();
    for (const control of [2, 1]) await press(page, control);
    for (let skips = 0; skips < 20 && page.progress().step === TASK; skips++) page.act({ type: 'next' });
    page.expectStep(TASK + 1);
    expect(shown(await reopenLesson(PARTITIONS))).toEqual(shown(page));
  });

  test.each(['no scenario', 'raft 1\nservers 3\n'])(
    'are left out if a file has “%s” for them',
    async (text) => {
      const run = { text, atUs: 1 };
      browser.stored[LESSON_PLACES.key] = JSON.stringify({
        [PARTITIONS]: { step: TASK, screen: 0, at: 1, round: 0, answers: {}, solution: run, moves: run },
      });
      const page = await reopenLesson(PARTITIONS);
      expect(page.progress()).toMatchObject({ step: TASK, isChanged: false, isOriginalRun: true });
    },
  );
});

test('a place from a longer version of the lesson opens the nearest screen', async () => {
  const answers = { 4: { chosen: ['9'], result: 'right' } };
  browser.stored[LESSON_PLACES.key] = JSON.stringify({
    [NAME]: { step: 4, screen: 9, at: 1, round: 0, answers },
  });
  expect((await reopenLesson(NAME)).progress()).toMatchObject({ step: 4, screen: 0, chosen: [] });
});

test.each([
  ['QuotaExceededError', 'The browser has no space to store your results.'],
  ['SecurityError', 'The browser does not let this page store your results.'],
])('if storage throws a %s, the lesson says so and still counts the answers', async (name, says) => {
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('', name);
  });
  const page = await openLesson(NAME);
  answer(page, 0, 'S3');
  expect(page.progress().unsaved).toBe(says);
  answer(page, 4, '1');
  expect(page.progress()).toMatchObject({ unsaved: says, scores: { [NAME]: { unaided: 2 } } });
});

test('the first lesson says of a dashed entry only that its server does not know yet', async () => {
  const page = await openLesson('01-consensus');
  goToStep(page, 7);
  page.act({ type: 'help' });
  page.expectStep(8);
  expect(page.frame().servers.some(({ commitIndex, lastIndex }) => commitIndex < lastIndex)).toBe(true);
  const texts = page.progress().lesson?.steps.flatMap(({ screens }) => screens.map(({ text }) => text)) ?? [];
  const saysWhy = expect.stringMatching(/not know/);
  expect(texts.filter((text) => text.includes('dashed'))).toEqual([saysWhy, saysWhy]);
});
