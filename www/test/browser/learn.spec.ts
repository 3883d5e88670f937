// The page *Learn*, its summary, and what the website remembers of a visitor. evening.spec.ts walks through the chapters.

import type { Page } from '@playwright/test';
import { eveningChapters } from '../../../scripts/site/catalog.mjs';
import { englishTexts } from './english-texts.ts';
import { accessibilityProblems, expect, freshTest, goToPage, hold, openIntro, server, test } from './page.ts';

const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const title = (page: Page) => page.getByRole('heading', { level: 1 });

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('Learn leads to each chapter, the article and the further topics', async ({ page }) => {
    await page.goto('./learn/');
    await expect(link(page, 'Start')).toHaveAttribute('href', '../?lesson=01-consensus');
    await expect(link(page, /^Lesson: /)).toHaveCount(9);
    await expect(link(page, 'How Raft works')).toBeInViewport();
    await link(page, 'Membership changes').click();
    await expect(title(page)).toHaveText('Membership changes');
  });
});

test('the addresses and the key of the list of lessons lead to Learn @slow', async ({ page }) => {
  for (const url of ['./?lesson', './?scenario=leader-crash&dialog=lessons', './#raft+1/dialog=lessons']) {
    await page.goto(url);
    await expect(title(page)).toHaveText('Raft in one evening');
  }
  await page.goto('./?scenario=leader-crash&view=stage');
  await server(page, /^S1, /).focus();
  await page.keyboard.press('l');
  await expect(title(page)).toHaveText('Raft in one evening');
  await page.goBack();
  await expect(server(page, /^S1, /)).toBeVisible();
});

test('a returning visitor gets the stage and a link to where they were, and no glimpse of the opening @slow', async ({
  page,
  context,
}) => {
  await openIntro(page);
  await page.getByRole('button', { name: 'Skip', exact: true }).click();
  await link(page, 'learn Raft in one evening').click();
  await link(page, 'Puzzle: Three leaders').click();
  await expect(link(page, 'Skip')).toHaveAttribute('href', '?puzzle=lost-write&evening');
  for (const name of ['Run for leader…', 'S2', 'All of them'])
    await page.getByRole('button', { name, exact: true }).click();

  const later = await context.newPage();
  const release = await hold(later, /raft_wasm_bg/);
  await later.goto('./', { waitUntil: 'domcontentloaded' });
  await expect(later.locator('.server')).toHaveCount(0);
  release();
  await expect(later.getByRole('button', { name: 'Crash S3' })).toBeVisible();
  await link(later, 'continue with “Partitions”').click();
  await expect(title(later)).toContainText('Three leaders');

  await later.goto('./?at=100ms'); // a link into the opening keeps its meaning
  await expect(later.getByRole('button', { name: 'Skip', exact: true })).toBeVisible();
});

test('a visitor who leaves the opening for a lesson does not get it again @slow', async ({ page }) => {
  await openIntro(page);
  await goToPage(page, 'Learn');
  await link(page, 'Lesson: Partitions and the deposed leader').click();
  await page.getByRole('button', { name: /^Continue/ }).click();
  await goToPage(page, 'Play');
  await expect(link(page, 'continue with “Partitions”')).toBeVisible();
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('./learn/');
  await expect(page.locator('[data-minutes-left]')).toHaveText(
    /\d+/.exec((await page.locator('.lead [data-when=new]').textContent()) ?? '')?.[0] ?? 'missing',
  );
  await goToPage(page, 'Play');
  await expect(link(page, 'continue with “Partitions”')).toBeVisible();
});

test('a chapter and a section of the article link to their topic @slow', async ({ page }) => {
  await page.goto('./learn/');
  await link(page, 'Topic: Reads and leases').click();
  await expect(title(page)).toHaveText('Reads and leases');
  for (const [path, topic] of [
    ['start/', '../learn/voting-rule.html'],
    ['start/zh/', '../../learn/zh/voting-rule.html'],
  ] as const) {
    await page.goto(`./${path}`);
    await expect(page.locator('.to-topic a')).toHaveCount(17);
    await expect(page.locator('.to-topic a').nth(6)).toHaveAttribute('href', topic);
  }
});

test('progress appears from another tab, and travels in a file @slow', async ({ page, context }) => {
  await page.goto('./learn/');
  expect(await accessibilityProblems(page)).toEqual([]);
  const other = await context.newPage();
  await other.goto('./?puzzle=new-leader&evening');
  for (const name of ['Run for leader…', 'S4', 'All of them'])
    await other.getByRole('button', { name, exact: true }).click();
  await expect(page.getByRole('region', { name: 'A broken promise' })).toContainText(
    'Chapter 4 · Puzzle 2 of 3',
  );
  await other.close();

  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save to a file' }).click();
  const file = await (await download).path();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await page.getByLabel('Open a file').setInputFiles('package.json');
  await expect(page.getByText('This is not a progress file')).toBeVisible();
  await expect(link(page, 'Start')).toBeVisible();
  await page.getByLabel('Open a file').setInputFiles(file);
  await expect(link(page, 'Continue')).toHaveAttribute('href', '../?puzzle=acknowledged-write&evening');
  await expect(link(page, 'Puzzle: A new leader (Done)')).toBeVisible();
});

freshTest('Learn says if the browser stores nothing', async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('', 'SecurityError');
      },
    }),
  );
  await page.goto('./learn/');
  await expect(page.getByRole('alert')).toContainText('does not let the site store your progress');
  await expect(link(page, 'Start')).toBeVisible();
});

for (const saveData of [false, true])
  freshTest(
    `Learn ${saveData ? 'fetches no engine if the browser asks to save data' : 'fetches the engine afterwards'}`,
    async ({ page }) => {
      await page.addInitScript((value) => Object.defineProperty(navigator, 'connection', { value }), {
        saveData,
      });
      const urls: string[] = [];
      page.on('request', (request) => urls.push(request.url()));
      await page.goto('./learn/', { waitUntil: 'networkidle' });
      await expect.poll(() => urls.some((url) => url.includes('raft_wasm_bg'))).toBe(!saveData);
    },
  );

test('Raft on one page prints on at most two sheets', async ({ page }) => {
  await page.goto('./learn/one-page.html');
  await expect(page.locator('figure > svg')).toHaveCount(9);
  await expect(page.getByRole('rowheader')).toHaveCount(5);
  await expect(page.locator('.address')).toHaveText(/puzzles\/ghost\.html$/);
  expect(await accessibilityProblems(page)).toEqual([]);
  for (const format of ['A4', 'Letter']) {
    const margin = { top: '1cm', right: '1cm', bottom: '1cm', left: '1cm' };
    const sheets = (await page.pdf({ format, margin })).toString('latin1').match(/\/Type \/Page\b/g);
    expect(sheets?.length).toBeLessThanOrEqual(2);
  }
});

freshTest.describe('in a Chinese browser', () => {
  freshTest.use({ locale: 'zh-CN' });
  freshTest('the pages are Chinese, mark English links, and can switch to English', async ({ page }) => {
    for (const file of ['', 'one-page.html', 'reads.html']) {
      await page.goto(`./learn/${file}`);
      await expect(link(page, '学习')).toBeVisible();
      await expect(page).toHaveURL(`./learn/zh/${file}`);
      expect(await englishTexts(page)).toEqual([]);
    }
    await expect(page.locator('main [href*="questions/"]:not([hreflang=en])')).toHaveCount(0);
    await page.getByRole('button', { name: 'English' }).click();
    await expect(title(page)).toHaveText('Reads and leases');
  });
});

test('each kind of content is one click from its topic, on a laptop and on a phone @slow', async ({
  page,
}) => {
  for (const width of [1366, 390]) {
    await page.setViewportSize({ width, height: 768 });
    for (const url of [
      '?lesson=12-leases',
      '?puzzle=sleeping-leader',
      'questions/stale-read.html',
      '?scenario=read-index&view=stage',
      '?break=read-round',
      '?experiments=read-latency',
    ]) {
      await page.goto(`./${url}`);
      await expect(page.locator('a[href$="learn/reads.html"]').first(), url).toBeVisible();
    }
  }
});

test('the minutes that are left include skipped chapters, and Continue comes round to them', async ({
  page,
}) => {
  const items = eveningChapters().flatMap(({ items }, i) =>
    items.map((item) => ({ ...item, chapter: i + 1 })),
  );
  const done = items.filter(({ chapter }) => chapter === 1 || chapter === 9);
  const names = (kind: string) => done.filter((item) => item.kind === kind).map(({ name }) => name);
  const progress = {
    completed: names('lesson'),
    scores: {},
    solvedPuzzles: Object.fromEntries(names('puzzle').map((name) => [name, 'unaided'])),
    puzzlePlaces: { [String(done.at(-1)?.name)]: { text: '', at: 1 } },
  };
  await page.goto('./learn/');
  const buffer = Buffer.from(JSON.stringify(progress));
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'a.json', mimeType: 'application/json', buffer });
  await expect(link(page, 'Continue')).toHaveAttribute('href', '../?lesson=02-elections');
  let minutes = 0;
  for (const item of items) if (!done.includes(item)) minutes += item.minutes;
  await expect(page.locator('[data-minutes-left]')).toHaveText(String(Math.round(minutes / 5) * 5));
});
