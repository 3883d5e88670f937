// The view Ask the logs.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { collisions } from './collisions.ts';
import { hosts } from './hosts.ts';
import {
  accessibilityProblems,
  chooseTool,
  expect,
  freshTest,
  openIntro,
  openShareOptions,
  sample,
  scenarioTitle,
  test,
} from './page.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const sentence = (page: Page) => page.locator('.ask-text');
const cell = (page: Page, name: string) => page.getByRole('gridcell', { name });

test('on a phone, pasted logs have their answers after three clicks, and an answer plays @long', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openIntro(page);
  await button(page, 'Skip').click();
  await chooseTool(page, 'Ask the logs');
  await button(page, 'Paste…').click();
  await expect(page.getByRole('textbox', { name: 'Logs as text' })).toBeFocused();
  await page.keyboard.insertText('(a) 1 2 4\r\n(b) 1 2\r\n(c) 1 2\r\n(d) 1\r\n(e) 1 3\r\n');
  await expect(sentence(page)).toContainText(
    'Four servers can win the next election. The first entry of a is safe. These logs can arise in four terms.',
  );
  await expect(page.getByRole('rowheader', { name: 'd: cannot win, votes: d' })).toBeVisible();
  await cell(page, 'b, index 2, term 2, can be lost').click();
  expect(await collisions(page)).toEqual([]);
  await button(page, 'Show how it is lost').click();
  await expect(page.getByRole('button', { name: /^e, / })).toBeVisible();
  await button(page, 'Back to the question').click();
  await expect(sentence(page)).toContainText(
    'Entry 2 of b is on three of five servers, and can still be lost.',
  );
  await expect(page).toHaveURL(/\?logs=124\/12\/12\/1\/13\/names:a,b,c,d,e&cell=S2\.2$/);
  await button(page, 'Close').click();
  await expect(scenarioTitle(page)).toHaveText('Five servers');
});

test('the keyboard edits the table, and Back of the browser returns from an answer', async ({ page }) => {
  await page.goto('./?logs=1/1/1');
  await page.getByRole('grid').focus();
  for (const key of ['ArrowDown', 'End', '2', '2']) await page.keyboard.press(key);
  await expect(cell(page, 'S1, index 3, term 2, can be lost')).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('1');
  await expect(sentence(page)).toContainText('In S1’s log, the term drops from 2 to 1 at index 4.');
  for (const key of ['Backspace', 'Escape']) await page.keyboard.press(key);
  await button(page, 'Let S2 win').click();
  await expect(page).toHaveURL(/#raft/);
  await page.goBack();
  await expect(cell(page, 'S1, index 3, term 2')).toBeVisible();
});

test('the reader switches the reading of a table, and marks a server as down @slow', async ({ page }) => {
  await page.goto('./?logs=1/1/1');
  await button(page, 'Type or paste…').click();
  await page.getByRole('textbox', { name: 'Logs as text' }).fill('S1: 1.1 2.1\nS2: 1.1\nS3: 1.1');
  await expect(page.getByText('“2.1” is read as an entry of term 1.')).toBeVisible();
  await button(page, 'Use the first number as the term').click();
  await page.getByRole('rowheader', { name: /^S3/ }).click();
  await button(page, 'Mark S3 as down').click();
  await expect(page).toHaveURL(/\?logs=12\/1\/1\/down:S3&cell=S3$/);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.reload();
  await expect(sentence(page)).toContainText('Only S1 can win the next election while S3 is down.');
  await page.getByRole('grid').focus();
  for (const key of ['ArrowUp', 'ArrowUp', 'd']) await page.keyboard.press(key);
  await expect(page.getByRole('rowheader', { name: 'S1: down' })).toBeVisible();
  await page.keyboard.press('d');
  await button(page, 'Let S1 win').click();
  await expect(page.getByRole('button', { name: /^S3, .*(down|crashed)/ })).toBeVisible();
});

test('a question without its answers is a picture, a link, a frame and an element @slow', async ({
  page,
}) => {
  await page.goto('./?logs=figure-8');
  await button(page, 'Play from here').waitFor();
  await page.keyboard.press('s');
  await button(page, 'Image').click();
  await openShareOptions(page);
  const saved = async () => {
    const download = page.waitForEvent('download');
    await button(page, 'Save SVG').click();
    return readFileSync(await (await download).path(), 'utf8');
  };
  expect(await saved()).toMatch(/cannot win.*Term 3: S5 wins/s);
  await page.getByRole('checkbox', { name: 'With the answers' }).uncheck();
  const question = await saved();
  expect(question).toContain('Who can win the next election?');
  expect(question).not.toMatch(/cannot win|can be lost|Term 3/);
  await page.getByRole('button', { name: 'Link', exact: true }).click();
  const toCopy = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(toCopy).toHaveValue(/ask=/);
  const link = await toCopy.inputValue();
  for (const address of [link, link.replace('?', '?embed&')]) {
    await page.goto(address);
    await page.getByRole('checkbox', { name: 'S4 can win' }).click();
    await button(page, 'Check my answer').click();
    await expect(sentence(page)).toContainText('Not quite. S4 cannot win.');
  }
  const { empty, close } = await hosts();
  await page.goto(empty);
  await page.evaluate(() =>
    document.body.insertAdjacentHTML(
      'beforeend',
      '<raft-playground logs="1 2 / 1 3 / 1 4" ask="arise"></raft-playground>',
    ),
  );
  await button(page, 'They cannot').click();
  await expect(sentence(page)).toContainText('Right.');
  await expect(page.getByRole('link', { name: 'Open in Raft Playground' })).toHaveAttribute(
    'href',
    /\?logs=12\/13\/14&ask=arise&guess=cannotarise&answer=checked$/,
  );
  close();
});

freshTest('the view and its module load when it is first used @slow', async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await openIntro(page);
  await button(page, 'Skip').click();
  expect(requests.filter((url) => /outlook|ask-runner/.test(url))).toEqual([]);
  await chooseTool(page, 'Ask the logs');
  await expect(page.getByRole('grid')).toBeVisible();
  expect(requests.some((url) => /outlook.*wasm$/.test(url))).toBe(true);
});

const SCREENS = [
  [320, 568, 'light'],
  [1280, 720, 'dark'],
  [390, 844, 'dark'],
  [844, 390, 'light'],
  [768, 1024, 'light'],
  [1920, 1080, 'light'],
] as const;

for (const [width, height, colorScheme] of sample(SCREENS, 4))
  test(`no text collides, and each part has its role, at ${width}×${height} @slow`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await page.goto('./?logs=figure-7');
    await expect(sentence(page)).toContainText('These logs can arise');
    const steps = [
      () => cell(page, 'S7, index 5').click(),
      () => button(page, 'How can these logs arise?').click(),
      () => button(page, /puzzle/i).click(),
      () => button(page, 'Check my answer').click(),
      () => button(page, /paste/i).click(),
    ];
    for (const step of steps) {
      await step();
      expect(await collisions(page)).toEqual([]);
      expect(await accessibilityProblems(page)).toEqual([]);
    }
  });
