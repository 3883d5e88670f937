// Homework from the lecturer to the students and back. www/test/unit/features/homework/homework.long.test.ts has the formats and the marking.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { canvasUrl, moodleText, SAFE_WRITE, TWO_LEADERS } from '../homework.ts';
import released from '../released-homework.json' with { type: 'json' };
import { accessibilityProblems, expect, server, test } from './page.ts';

const task = (page: Page) => page.getByRole('region', { name: 'Puzzle' });
const follow = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click();

async function press(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  for (const name of names) await page.getByRole('button', { name, exact: true }).click();
}

async function copy(page: Page, button: string): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await press(page, button);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('?homework#');
  return copied();
}

async function elect(page: Page, ...servers: string[]): Promise<void> {
  await press(page, 'Run for leader…');
  for (const id of servers) await server(page, new RegExp(`^${id}, `)).click();
  await press(page, new RegExp(`^${servers[0]} runs for leader and asks only`));
}

async function claim(page: Page, rule: RegExp): Promise<void> {
  await press(page, 'It cannot be done');
  await expect(page.getByRole('button', { name: 'Keep trying' })).toBeVisible();
  // Only a lecturer's own puzzle has so many rules that they are in groups.
  for (const group of await page.locator('details', { has: page.getByText(rule) }).all())
    await group.locator('summary').click();
  await press(page, rule);
  await expect(task(page)).toContainText('Answer: it cannot be done.');
}

const MARKS = 'td:not(.homework-remove)';
const VOTING_RULE = /^A server does not vote for a candidate/;

test.beforeEach(({ page }) => page.context().grantPermissions(['clipboard-read', 'clipboard-write']));

async function setHomework(page: Page): Promise<{ link: string; key: string }> {
  await page.goto('./?puzzles');
  await follow(page, 'Set as homework');
  for (const name of [/^Three leaders/, /^A write disappears/, /^A broken promise/])
    await page.getByRole('checkbox', { name }).check();
  for (const text of [TWO_LEADERS, SAFE_WRITE]) {
    await page.getByLabel('The link or the text of a puzzle').fill(text);
    await press(page, 'Add');
    await expect(page.getByLabel('The link or the text of a puzzle')).toHaveValue('');
  }
  await page.getByLabel('Title').fill('Week 3');
  await expect(page.getByText('5 puzzles')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
  return { link: await copy(page, 'Copy the link'), key: await copy(page, 'Copy the key') };
}

async function solveAll(page: Page, link: string): Promise<string> {
  await page.goto(link);
  await follow(page, 'Start with the first one');
  await elect(page, 'S2', 'S3', 'S4');
  await elect(page, 'S3', 'S4', 'S5');
  await follow(page, 'Next puzzle');
  await expect(page.getByRole('heading', { name: 'Puzzle 2 of 5: A write disappears' })).toBeVisible();
  await elect(page, 'S3', 'S4', 'S5');
  await press(page, 'Replicate…');
  await server(page, /^S3, /).click();
  await press(page, 'All of them');
  await follow(page, 'Next puzzle');
  await claim(page, VOTING_RULE);
  await follow(page, 'Next puzzle');
  await elect(page, 'B', 'C');
  await follow(page, 'Next puzzle');
  await claim(page, VOTING_RULE);
  // Handing in takes two clicks.
  await follow(page, 'Hand in');
  await expect(page.getByLabel('Your name')).toBeFocused();
  await page.keyboard.insertText('王小明');
  await expect(page.getByText('You have answered every puzzle.')).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
  return copy(page, 'Copy my link');
}

async function solveSome(page: Page, link: string): Promise<string> {
  await page.goto(link);
  await follow(page, 'Three leaders');
  await elect(page, 'S2', 'S3', 'S4');
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Puzzle 1 of 5: Three leaders' })).toBeVisible();
  await page.goto(link);
  await follow(page, 'Continue');
  await elect(page, 'S3', 'S4', 'S5');
  await expect(task(page)).toContainText('Solved in 2 moves');
  await press(page, 'Start over');
  await expect(task(page)).toContainText('Answer: your solution in 2 moves.');
  await follow(page, 'Next puzzle');
  await elect(page, 'S3', 'S4', 'S5');
  await follow(page, 'Skip');
  await claim(page, /^A follower refuses entries that do not continue/);
  await follow(page, 'Next puzzle');
  await claim(page, VOTING_RULE);
  await follow(page, 'Hand in');
  await page.getByLabel('Your name').fill('=1+1, "Eve"');
  await page.reload();
  await expect(page.getByText('Puzzles 2 and 5 are still unsolved.')).toBeVisible();
  return copy(page, 'Copy my link');
}

test('a lecturer sets five puzzles, two students hand in, and the key marks them @slow', async ({ page }) => {
  const { link, key } = await setHomework(page);
  const first = await solveAll(page, link);
  await page.evaluate(() => localStorage.clear());
  const second = await solveSome(page, link);
  await page.evaluate(() => localStorage.clear());

  await page.goto(key);
  const archive = zipSync({
    'wang_101_link.html': strToU8(canvasUrl('Wang', first)),
    'Eve_102_assignsubmission_onlinetext/onlinetext.html': strToU8(moodleText(second)),
  });
  const file = { name: 'submissions.zip', mimeType: 'application/zip', buffer: Buffer.from(archive) };
  await page.getByLabel('Choose files…').setInputFiles(file);
  const rows = page.locator('tbody tr');
  await expect(rows.locator('th > bdi')).toHaveText(['=1+1, "Eve"', '王小明']);
  await expect(rows.locator(MARKS)).toHaveText([
    ...['✓ 2 moves', '✗ Unsolved', '✗ Wrong rule', '✗ Called it impossible', 'No answer', '1'],
    ...['✓ 2 moves', '✓ 2 moves', '✓ Right rule', '✓ 1 move', '✓ Right rule', '5'],
  ]);
  expect(await accessibilityProblems(page)).toEqual([]);

  const [csv] = await Promise.all([page.waitForEvent('download'), press(page, 'Download CSV')]);
  expect(csv.suggestedFilename()).toBe('week-3.csv');
  expect(readFileSync(await csv.path(), 'utf8').split('\n')).toEqual([
    "\ufeffName,Three leaders,A write disappears,A broken promise,'=Two leaders,丢失写入,Total,Note,Submitted by,Source,Last change",
    expect.stringContaining(`"'=1+1, ""Eve""",1,0,0,0,0,1,,,submissions.zip › Eve_102_`),
    expect.stringMatching(/^王小明,1,1,1,1,1,5,,,submissions.zip › wang_101_link.html,[\d-]{10} \d\d:\d\d$/),
    '',
  ]);

  const [run] = await Promise.all([page.context().waitForEvent('page'), follow(page, '✓ 1 move')]);
  await expect(task(run)).toContainText('Make two servers act as leader.');
  await expect(task(run)).toContainText('Solved in 1 move');
});

test('an impossible puzzle has the buttons and the rules of a solvable one @slow', async ({ page }) => {
  const shown: string[][] = [];
  for (const title of ['=Two leaders', '丢失写入']) {
    await page.goto(`./?homework#${released.assignment}`);
    await follow(page, title);
    await expect(page.getByRole('link', { name: 'Hand in' })).toBeVisible();
    const buttons = await task(page).locator('.task-buttons button').allTextContents();
    await press(page, 'It cannot be done');
    await expect(page.getByRole('button', { name: 'Keep trying' })).toBeVisible();
    shown.push([...buttons, ...(await page.locator('.task-options button').allTextContents())]);
    const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]));
    expect(page.url() + stored).not.toMatch(/up-to-date|solve=|impossible|point=/);
  }
  expect(shown[0]?.length).toBeGreaterThan(17);
  expect(shown[1]).toEqual(shown[0]);
});

test('stored work opens in Chinese, and pasted links are marked', async ({ page }) => {
  await page.goto('./?puzzles');
  await page.evaluate(({ key, value }) => localStorage.setItem(key, value), released.stored);
  await page.goto(`./?homework&lang=zh#${released.assignment}`);
  await expect(page.getByLabel('你的姓名')).toHaveValue('Ada');
  await expect(page.locator('.homework-status')).toHaveText(['已解出', '已开始', '你的回答：无解']);
  await page.getByRole('link', { name: '继续' }).click();
  await expect(page.getByRole('heading', { name: /^第 2\/3 题：\p{sc=Han}/u })).toBeVisible();
  await expect(page.locator('.task-text')).toHaveText(/\p{sc=Han}/u);

  await page.goto(`./?homework&lang=en#${released.key}`);
  await expect(page.getByLabel('Hand-ins')).toBeFocused();
  await page.evaluate((text) => navigator.clipboard.writeText(text), `Hi, ?homework#${released.handIn}.`);
  await page.keyboard.press('ControlOrMeta+v');
  await expect(page.locator('tbody').locator(MARKS)).toHaveText([
    '✓ 1 move',
    '✗ Unsolved',
    '✓ Right rule',
    '2',
  ]);

  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['I forgot.'], 'bob_text.html'));
    return data;
  });
  await page.getByRole('heading').dispatchEvent('drop', { dataTransfer });
  await expect(page.locator('tbody tr').last()).toHaveText(/bob_text.html\s*There is no hand-in link/);
});

test('a link that was cut short says so, and opens nothing else', async ({ page }) => {
  for (const fragment of ['', `#${released.assignment.slice(0, 200)}`, `#${released.key.slice(0, -1)}`]) {
    await page.goto('about:blank');
    await page.goto(`./?homework${fragment}`);
    await expect(page.getByRole('alert')).toHaveText(/^This link was cut short/);
    await expect(page.locator('raft-homework').locator('button, input')).toHaveCount(0);
  }
});

test('a topic’s page sets its puzzles', async ({ page }) => {
  await page.goto('./learn/reads.html');
  await follow(page, 'Set as homework');
  await expect(page.getByRole('checkbox', { name: /^The sleeping leader/ })).toBeChecked();
  await expect(page.getByRole('checkbox', { name: /^Three leaders/ })).not.toBeChecked();
});
