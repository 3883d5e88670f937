// Walks through *Raft in one evening* with the main button and the moves. It finds controls by their place, so it works in both languages.

import type { Browser, BrowserContextOptions, Locator, Page } from '@playwright/test';
import { eveningChapters } from '../../../scripts/site/catalog.mjs';
import { englishTexts } from './english-texts.ts';
import { expect, freshTest, rendered, test } from './page.ts';

/** Each move is the position of its button, and the servers to choose. `null` stands for *It cannot be done*. */
const SOLUTIONS: Readonly<Record<string, string | null>> = {
  'three-copies': '1 S1 S2 S3',
  'quiet-election': '1 S3 S4 S5',
  'three-leaders': '1 S2 S3 S4; 1 S3 S4 S5',
  'lost-write': '1 S3 S4 S5; 2 S3 S1 S2',
  'acknowledged-write': null,
  'longest-log': '1 S3 S4 S5; 2 S3 S4 S5',
  'mixed-log': null,
  'same-term': null,
  'one-disk': '1 S1; 2 S3 all; 3 S3 all',
  'late-message': '3 S1 S2; 1 S2 S3; 2 S2 S3',
  'fresh-leader': '1 S1 S2; 2 S1 S3; 3 S2 S1 S3; 4 S2',
  'figure-8': '1 S5 all; 1 S1 all; 2 S1 S3; 1 S5 all; 2 S5 all',
  ghost: '1 S3 S4 S5; 2 S3 S1; 3 S1 S2; 1 S2 all; 2 S2 all',
};

type Check = (page: Page) => Promise<void>;

const lessonButton = (page: Page): Locator => page.locator('.lesson .stage-controls .primary');
const task = (page: Page): Locator => page.locator('.task-card');
const isThere = async (locator: Locator): Promise<boolean> => (await locator.count()) > 0;

async function press(control: Locator, check: Check): Promise<void> {
  await control.press('Enter');
  await rendered(control.page());
  await check(control.page());
}

/** Goes on until the lesson shows `phase`. It chooses the first option of a question, and the hinted move of a task. */
async function playLesson(page: Page, phase: 'verdict' | 'end', check: Check): Promise<void> {
  await expect(lessonButton(page)).toBeVisible();
  await check(page);
  for (let presses = 0; !(await isThere(page.locator(`.lesson-${phase}`))); presses++) {
    expect(presses).toBeLessThan(200);
    if (await isThere(page.locator('.lesson-question')))
      await page.locator('.lesson-options input').first().press('Space');
    const hinted = page.locator('.task-controls .chosen');
    await press((await isThere(hinted)) ? hinted : lessonButton(page), check);
  }
}

async function move(page: Page, written: string, check: Check): Promise<void> {
  const [kind, ...servers] = written.split(' ');
  const menu = page.locator('.move-menu');
  await press(page.locator('.move-kinds button').nth(Number(kind) - 1), check);
  for (const name of servers) {
    const all = menu.getByRole('button', { name: /^(All of them|全部.*|全选)$/ });
    const button = name === 'all' ? all : menu.getByRole('button', { name, exact: true });
    // The page does not ask for a server that is the only possible one.
    if (await isThere(button)) await press(button, check);
  }
  if (await isThere(menu.locator('.primary'))) await press(menu.locator('.primary'), check);
  await expect(menu).toHaveCount(0);
}

async function solve(page: Page, moves: readonly string[] | null, check: Check): Promise<void> {
  await expect(page.locator('.move-kinds')).toBeVisible();
  await check(page);
  for (const one of moves ?? []) await move(page, one, check);
  if (moves === null) {
    await press(task(page).locator('.task-buttons button').last(), check);
    const untried = task(page).locator('.task-options button:not([aria-disabled])');
    while (await isThere(untried)) await press(untried.first(), check);
  }
  await expect(task(page)).toHaveClass(/is-solved/);
  await check(page);
}

async function start(page: Page, check: Check): Promise<void> {
  await page.goto('./');
  await page.locator('.site-bar [data-page=learn]').click();
  await goOn(page, check);
}

/** Presses *Start* or *Continue* on *Learn*. */
async function goOn(page: Page, check: Check): Promise<void> {
  await expect(page.locator('.progress-file')).toBeVisible();
  await check(page);
  await page.locator('.up-next .primary').click();
}

/** Closes the browser without a `pagehide`, opens one with the same storage, and presses *Continue*. */
async function returnLater(
  page: Page,
  open: (more: BrowserContextOptions) => Promise<Page>,
  check: Check,
): Promise<Page> {
  const storageState = await page.context().storageState();
  await page.context().close();
  const later = await open({ storageState });
  await later.goto('./learn/');
  await goOn(later, check);
  return later;
}

async function walk(browser: Browser, locale: string, check: Check): Promise<void> {
  const errors: string[] = [];
  async function open(more: BrowserContextOptions): Promise<Page> {
    const opened = await (await browser.newContext({ reducedMotion: 'reduce', locale, ...more })).newPage();
    return opened.on('pageerror', ({ message }) => errors.push(message));
  }
  let page = await open({});
  await start(page, check);
  for (const { kind, name } of eveningChapters().flatMap(({ items }) => items)) {
    await expect(page).toHaveURL(new RegExp(`${kind}=${name}\\b`));
    let moves = SOLUTIONS[name]?.split('; ') ?? null;
    if (name === '07-partitions') {
      await playLesson(page, 'verdict', check);
      const told = await page.locator('.guided-below').innerText();
      page = await returnLater(page, open, check);
      await expect(page.locator('.guided-below')).toHaveText(told, { useInnerText: true });
    }
    if (name === 'lost-write' && moves) {
      await expect(page.locator('.move-kinds')).toBeVisible();
      await move(page, moves[0] ?? '', check);
      page = await returnLater(page, open, check);
      moves = moves.slice(1); // the second move solves it only after the first
    }
    if (kind === 'lesson') await playLesson(page, 'end', check);
    else await solve(page, moves, check);
    await (kind === 'lesson' ? lessonButton(page) : task(page).locator('.primary')).press('Enter');
  }
  await expect(page.locator('.summary li')).toHaveCount(9);
  await expect(page.locator('.site-bar')).toHaveAttribute('lang', locale === 'zh-CN' ? 'zh-Hans' : 'en');
  await check(page);
  await page.locator('.site-bar [data-page=learn]').click();
  await expect(page.locator('[data-finished]:visible')).toHaveCount(9);
  expect(errors).toEqual([]);
  await page.context().close();
}

const noCheck: Check = async () => {};

test('the main button leads from the front page through the first chapter @main', async ({ page }) => {
  await start(page, noCheck);
  await playLesson(page, 'end', noCheck);
  await lessonButton(page).press('Enter');
  await solve(page, [SOLUTIONS['three-copies'] ?? ''], noCheck);
  await page.getByRole('link', { name: 'Next chapter' }).click();
  await page.getByRole('heading', { level: 1 }).getByRole('link', { name: 'Elections' }).click();
  await page.getByRole('link', { name: 'Learn', exact: true }).click();
  await expect(
    page.getByRole('listitem').filter({ hasText: 'The replicated log' }).getByText('Done', { exact: true }),
  ).toBeVisible();
  await expect(page.getByRole('link', { name: 'Continue' })).toHaveAttribute(
    'href',
    '../?lesson=02-elections',
  );
});

test('a puzzle’s moves return in another tab, where they can be undone @slow', async ({ page, context }) => {
  await page.goto('./?puzzle=lost-write&evening');
  await expect(page.locator('.move-kinds')).toBeVisible();
  await move(page, '1 S3 S4 S5', noCheck);
  const other = await context.newPage();
  await other.goto('./learn/');
  await goOn(other, noCheck);
  await expect(other.getByRole('button', { name: /^S3, .*leader/ })).toBeVisible();
  await other.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(other.getByRole('button', { name: /^S3, .*follower/ })).toBeVisible();
  await other.getByRole('link', { name: 'Skip', exact: true }).click();
  await expect(other).toHaveURL(/lesson=09-quorums/);
});

freshTest('the whole evening, with the browser closed in a lesson and in a puzzle @slow', ({ browser }) =>
  walk(browser, 'en-US', noCheck),
);

freshTest('with a Chinese browser, the whole evening has no English @slow', async ({ browser }) => {
  const found = new Set<string>();
  await walk(browser, 'zh-CN', async (page) => {
    await expect(page.locator('.site-bar')).toHaveAttribute('lang', 'zh-Hans');
    // `englishTexts` accepts a part that is marked as English.
    await expect(page.locator('html[lang=en], .root[lang=en], .guided-below [lang=en]')).toHaveCount(0);
    for (const text of await englishTexts(page)) found.add(text);
  });
  expect([...found]).toEqual([]);
});
