// @vitest-environment happy-dom

// A puzzle in *Present*, with only a clicker.

import { beforeAll, expect, test } from 'vitest';
import { loadPage } from '../../../drawn-page.ts';
import { usedPage } from '../../../used-page.ts';

beforeAll(loadPage);

async function talk(name: string) {
  const page = await usedPage(`?puzzle=${name}&present=1`);
  const shown = () => page.texts('h1, .stage-text').join(' | ');
  async function after(key: string): Promise<string> {
    await page.press(key);
    return shown();
  }
  return { ...page, shown, after };
}

test('a puzzle shows its task, its solution move by move, and its point', async () => {
  const page = await talk('lost-write');
  const seen = [page.shown()];
  expect(page.scenario()).toMatch(/move-by-move\s*$/);
  expect(page.names(/^(Analysis|Rules)/)).toEqual([]);
  for (let i = 0; i < 5; i++) seen.push(await page.after('PageDown'));
  expect(seen).toEqual([
    'A write disappears | x=1 has reached only S1 and S2. Get it out of every log.',
    expect.stringMatching(/^Next: .*S3.* \| What will happen\?$/),
    expect.stringMatching(/^1 .*S3 wins/),
    expect.stringMatching(/^Next: .*What will happen\?$/),
    expect.stringMatching(/^2 /),
    expect.stringMatching(/An entry that is not committed can be lost.* Solved\.$/),
  ]);
  expect(page.texts('.goal').join()).toContain('✓');
  for (const expected of seen.slice(0, -1).reverse()) expect(await page.after('PageUp')).toBe(expected);
});

test('after the class’s attempt, the clicker returns to the task and then plays the solution', async () => {
  const page = await talk('lost-write');
  const task = page.shown();
  await page.click(/^Run for leader/);
  for (const server of ['S2', 'S3']) await page.click(server, '.move-menu button');
  await page.click(/S2/, '.move-menu button');
  expect(await page.after('PageDown')).toContain('Next: back to the prepared moves.');
  expect(await page.after('PageDown')).toBe(task);
  for (let i = 0; i < 5; i++) await page.press('PageDown');
  expect(await page.after('PageDown')).toMatch(/Solved\.$/);
});

test('an impossible puzzle reveals its rule only after a press, and goes on to its twin', async () => {
  const page = await talk('acknowledged-write');
  const task = page.shown();
  expect(page.texts('.page').join()).not.toMatch(/cannot be done|does not vote/);
  expect(await page.after('PageDown')).toMatch(/^It cannot be done .*without that rule\.$/);
  expect(page.texts('.goal').join()).toContain('does not vote');
  expect(await page.after('PageUp')).toBe(task);
  for (const key of ['PageDown', 'PageDown']) await page.press(key);
  expect(page.drawn.scene()).toMatchObject({ puzzleName: 'careless-voters', isPresenting: true });
  expect(await page.after('PageUp')).toBe(task);
  for (const key of ['PageDown', 'PageDown']) await page.press(key);
  expect(await page.after('PageDown')).toMatch(/^Next: /);
});
