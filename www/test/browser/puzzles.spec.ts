// Puzzles on the stage. www/test/unit/features/puzzles/stage-puzzle.long.test.ts has the cases that need no browser.

import { readdirSync } from 'node:fs';
import type { Page } from '@playwright/test';
import {
  accessibilityProblems,
  expect,
  goToPage,
  openIntro,
  rendered,
  sample,
  server,
  test,
} from './page.ts';
import { visibleTexts, visibleTextsBelow } from './small-text.ts';

const task = (page: Page) => page.getByRole('region', { name: 'Puzzle' });

async function press(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) await page.getByRole('button', { name, exact: true }).click();
}

test('a student solves a puzzle, hands in its link, and answers an impossible one @main', async ({
  page,
}) => {
  await openIntro(page);
  await goToPage(page, 'Puzzles');
  await page.getByRole('link', { name: 'A write disappears' }).click();
  await press(page, 'Run for leader…');
  for (const name of [/^S3, /, /^S4, /, /^S5, /]) await server(page, name).click();
  expect(await accessibilityProblems(page)).toEqual([]);
  await press(page, 'S3 runs for leader and asks only S4 and S5', 'Replicate…');
  await server(page, /^S3, /).click();
  await press(page, 'All of them');
  await expect(task(page)).toContainText('Solved in 2 moves');

  await press(page, 'Share my answer');
  const code = await page.getByText(/^Puzzle ID /).innerText();
  const text = page.getByLabel('Text to copy');
  await expect(text).toHaveValue(/replicate/);
  const link = await text.inputValue();
  await page.goto('./?puzzles');
  await expect(page.getByRole('heading', { name: 'A write disappears Solved' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Careless voters' })).toHaveCount(0);

  await page.evaluate(() => localStorage.clear()); // the recipient has not solved it
  await page.goto(link);
  await expect(task(page)).toContainText('Solved in 2 moves');
  await expect(page.getByRole('button', { name: 'Try it yourself' })).toBeVisible();
  await press(page, 'Share');
  await expect(page.getByText(code)).toBeVisible();

  await page.goto('./?puzzle=acknowledged-write');
  await press(page, 'It cannot be done', /^A server does not vote/);
  await expect(task(page)).toContainText('Right, it cannot be done');
  await page.getByRole('link', { name: 'Now without that rule' }).click();
  await expect(task(page)).toContainText('Now voters do not compare logs.');
  await expect(page).toHaveURL(/careless-voters/);
  await page.goto('./?puzzles');
  await expect(page.getByRole('link', { name: 'Careless voters' })).toBeVisible();
});

test('the keyboard solves a puzzle, and a screen reader hears its task', async ({ page }) => {
  await page.goto('./?puzzle=new-leader');
  await expect(page.getByRole('status').filter({ hasText: 'Give the cluster a new leader.' })).toBeAttached();
  const opener = page.getByRole('button', { name: 'Run for leader…' });
  await opener.press('Enter');
  await expect(page.locator('.move-menu')).toBeFocused();
  await page.keyboard.press('4');
  await page.getByRole('button', { name: 'All of them' }).press('Enter');
  await expect(task(page).getByRole('status')).toContainText('Solved in 1 move');
  await expect(task(page)).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(task(page).getByRole('link', { name: 'Read why' })).toBeFocused();
});

test('the editor’s puzzle is played on the stage @slow', async ({ page }) => {
  await page.goto('./?editor');
  await press(page, 'Examples', 'A puzzle for your readers', /^Play from here/);
  await expect(task(page)).toContainText('Only A and B have x=1.');
  await press(page, 'Run for leader…', 'C', 'All of them', 'Replicate…', 'All of them');
  await expect(task(page)).toContainText('The author needs 2 moves.');
});

test('a phone’s browser shows the task, the logs and the moves at once', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./?puzzle=figure-8');
  await expect(task(page).getByRole('heading')).toBeInViewport({ ratio: 0.9 });
  for (const name of ['Hint', /^S5 entry 1/, 'Replicate…'])
    await expect(page.getByRole('button', { name })).toBeInViewport({ ratio: 0.9 });
});

test('the search finds a puzzle, and Back returns to it from Play @slow', async ({ page }) => {
  await openIntro(page);
  await page.getByRole('combobox', { name: 'Search' }).fill('puzzle three leaders');
  await expect(page.getByRole('option').first()).toContainText('Three leaders');
  await page.getByRole('option').first().click();
  await press(page, 'Run for leader…', 'S2', 'All of them');
  await expect(page).toHaveURL(/elect.S2/);
  await goToPage(page, 'Play');
  await expect(task(page)).toHaveCount(0);
  await page.goBack();
  await expect(task(page)).toContainText('S2 wins');
});

const PUZZLES = readdirSync('puzzles').flatMap((file) => /^([a-z][\w-]*)\.md$/.exec(file)?.[1] ?? []);
const PHONES = [
  { width: 390, height: 844 },
  { width: 360, height: 740 },
];

async function expectOneScreen(page: Page, buttons: string): Promise<void> {
  for (const size of PHONES) {
    await page.setViewportSize(size);
    await expect(page.locator('.grid-upright .stage-cells svg.picture')).toHaveCount(2);
    await rendered(page);
    for (const part of await page.locator(`svg.picture, .task-card, ${buttons}`).all())
      await expect(part).toBeInViewport({ ratio: 0.99 });
    await expect.poll(() => visibleTextsBelow(page, 12)).toEqual([]);
  }
}

for (const name of sample(PUZZLES, 9))
  test(`${name} has few words on a laptop, and fits one screen of a phone`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.goto(`./?puzzle=${name}`);
    await expect(page.locator('.move-kinds button').first()).toBeVisible();
    await expect(page.locator('svg.picture')).toHaveCount(2);
    await rendered(page);
    const all = (await visibleTexts(page)).flatMap(({ text }) => text.match(/\S*[\p{L}\d]\S*/gu) ?? []);
    const words = all.slice(all.indexOf('Share') + 1); // the top bar ends with that word
    expect(words).toEqual(expect.arrayContaining(['Moves', 'Hint', 'S1']));
    expect(words.length, words.join(' ')).toBeLessThanOrEqual(110);
    await expectOneScreen(page, '.move-kinds button');
  });

test('the challenge of Break Raft fits one screen of a phone @slow', async ({ page }) => {
  await page.goto('./?break=up-to-date-vote&challenge=4');
  await expect(task(page)).toBeVisible();
  await expectOneScreen(page, '.main-controls button');
  await press(page, 'Hint', 'Hint', 'Hint');
  await expectOneScreen(page, '.main-controls button');
});

for (const [name, choices] of [
  ['fresh-leader', [/^Write…/, 'S1', 'S2', /^C1/]],
  ['ghost', [/^Run for leader…/, 'S3', 'All of them']],
] as const)
  test(`${name} keeps all its buttons in view on a short phone, with a hint and a move`, async ({ page }) => {
    await page.setViewportSize({ width: 360, height: 640 });
    await page.goto(`./?puzzle=${name}&evening`);
    await press(page, 'Hint', choices[0]);
    for (const choice of choices.slice(1))
      await page.locator('.move-menu').getByRole('button', { name: choice, exact: true }).click();
    await expect(task(page).getByRole('button', { name: 'Undo' })).toBeVisible();
    await rendered(page);
    for (const part of await page.locator('svg.picture, .task-card, .task-card .button').all())
      await expect(part).toBeInViewport({ ratio: 0.99 });
  });
