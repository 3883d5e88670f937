// What a lesson remembers after its page was closed.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { LESSON_PLACES, lessonPlaces } from '../../shell/lesson-places.ts';
import {
  browser,
  goToStep,
  type LessonPage,
  openLesson,
  reopenLesson,
  resetBrowser,
  startLessons,
} from '../lessons.ts';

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
  goToStep(page, 7);
  page.act({ type: 'next' });
  expect(page.phase()).toBe('end');
  const again = await reopenLesson(NAME);
  expect(again.progress()).toMatchObject({ step: 0, screen: 0, completed: [NAME] });
  answer(again, 0, 'S3');
  expect(again.progress().scores[NAME]?.unaided).toBe(1);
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
  expect(page.progress().unsaved).toBe(says);
  answer(page, 0, 'S3');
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
