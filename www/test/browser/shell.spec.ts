// What all pages share: the bar, and the browser's history.

import type { Page } from '@playwright/test';
import {
  expect,
  galleryButton,
  goToPage,
  openDrawer,
  openShareOptions,
  scenarioTitle,
  server,
  test,
} from './page.ts';

const PAGES = [
  'Play',
  'Learn',
  'Puzzles',
  'Questions',
  'Editor',
  'Ask the logs',
  'Break Raft',
  'Experiments',
  'Write Raft',
  'Judge a trace',
  'Docs',
];

const bar = (page: Page) => page.getByRole('banner');
const current = (page: Page) => page.locator('.site-bar [aria-current=page]');

test('every page has the same bar, which is a menu on a phone, and a frame has none @slow', async ({
  page,
}) => {
  await page.route('**/raft_worker_wasm_bg*', () => {}); // no search or experiment needs to run
  await page.goto('./start/');
  for (const name of PAGES) {
    await goToPage(page, name);
    await expect(current(page)).toHaveText(name);
    await expect(bar(page).getByRole('navigation').locator('a')).toHaveText(PAGES);
    await expect(bar(page).getByRole('navigation').getByRole('link')).toHaveText([
      'Play',
      'Learn',
      'Puzzles',
      'Questions',
      'Docs',
    ]);
    const shares = !['Learn', 'Puzzles', 'Questions', 'Editor', 'Judge a trace', 'Docs'].includes(name);
    await expect(bar(page).getByRole('button', { name: 'Share' })).toHaveCount(shares ? 1 : 0);
  }
  await page.goBack();
  await expect(current(page)).toHaveText('Judge a trace');
  await page.setViewportSize({ width: 320, height: 640 });
  await expect(bar(page).getByRole('link')).toHaveText(['Raft Playground']);
  await goToPage(page, 'Play');
  await expect(bar(page).getByRole('button')).toHaveText([/^Share/, 'Menu']);
  await expect(bar(page).getByRole('button', { name: 'Menu' })).toBeInViewport({ ratio: 1 });
  await page.goto('./?embed');
  await expect(server(page, /^S1, /)).toBeVisible();
  await expect(page.locator('.site-bar')).toHaveCount(0);
});

test('Back and Forward lead through the stage, lessons and other pages, and keep the run and the drawer @slow', async ({
  page,
}) => {
  const crashed = server(page, /^S2, .*crashed/);
  const lessons = page.getByRole('heading', { name: 'Raft in one evening' });
  await page.goto('./');
  await page.getByRole('button', { name: 'Skip' }).click();
  const drawer = await openDrawer(page, 'Events');
  for (const key of ['n', '2', 'c']) await page.keyboard.press(key);
  await goToPage(page, 'Learn');
  await page.getByRole('link', { name: 'Elections', exact: true }).click();
  await expect(page).toHaveURL(/\?lesson=02-elections$/);
  await goToPage(page, 'Docs');
  await expect(current(page)).toHaveText('Docs');

  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Terms and leader election');
  await page.goBack();
  await expect(lessons).toBeVisible();
  await page.goBack();
  await expect(lessons).toHaveCount(0);
  await expect(drawer.getByRole('tab', { name: 'Events' })).toHaveAttribute('aria-selected', 'true');
  await expect(crashed).toBeVisible();
  await expect(current(page)).toHaveText('Play');
  for (let n = 0; n < 2; n += 1) await page.goForward();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Terms and leader election');
  await expect(current(page)).toHaveText('Learn');

  await goToPage(page, 'Play');
  await galleryButton(page).click();
  await expect(page.getByRole('dialog', { name: 'Scenarios' })).toBeVisible();
  await page.keyboard.type('/split vote resolved');
  await page.getByRole('option', { name: /^A split vote, resolved/ }).click();
  await expect(scenarioTitle(page)).toHaveText('A split vote, resolved in the next term');
});

test('Play returns to the run after each of the other pages @slow', async ({ page }) => {
  await page.route('**/raft_worker_wasm_bg*', () => {}); // no search needs to run
  await page.goto('./');
  for (const name of ['Skip', 'Crash S3']) await page.getByRole('button', { name, exact: true }).click();
  for (const pages of [['Questions'], ['Editor'], ['Break Raft'], ['Learn'], ['Docs', 'Learn']]) {
    for (const name of pages) {
      await goToPage(page, name);
      await expect(current(page)).toHaveText(name);
    }
    if (pages.includes('Learn')) {
      await page.getByRole('link', { name: 'Elections', exact: true }).click();
      await expect(page.getByRole('heading', { level: 1 })).toContainText('Terms and leader election');
    }
    await goToPage(page, 'Play');
    await expect(server(page, /^S3, .*crashed/), pages.join()).toBeVisible();
    await expect(scenarioTitle(page)).toHaveText('Your run');
  }
  await page.getByRole('button', { name: 'Share' }).click();
  await openShareOptions(page);
  await page.getByRole('radio', { name: 'From your first command' }).check();
  await expect(page.getByRole('textbox', { name: 'Text to copy' })).toHaveValue(/at=199ms/);
});

test('each tool says what it is', async ({ page }) => {
  await page.goto('./');
  await page.getByRole('button', { name: 'Tools' }).click();
  const tools = page.getByRole('group', { name: 'Tools' }).getByRole('link');
  await expect(tools).toHaveCount(6);
  for (const tool of await tools.all()) await expect(tool).toHaveAccessibleDescription(/\w+ \w+ \w+/);
});
