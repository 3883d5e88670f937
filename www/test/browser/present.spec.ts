// What of *Present* and the stops needs a browser: the window, the size of the text, and the focus.

import type { Page } from '@playwright/test';
import { FIVE_MOVES } from '../prepared-run.ts';
import { accessibilityProblems, expect, rendered, test } from './page.ts';
import { visibleTexts } from './small-text.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const sentence = (page: Page) => page.locator('.stage-text');

async function openAt720(page: Page, link: string): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`./${link}`);
  await expect(sentence(page)).toContainText('S3 is the leader');
}

async function press(page: Page, key: string, times = 1): Promise<void> {
  for (let i = 0; i < times; i++) await page.keyboard.press(key);
  // A new size is measured in one frame, and drawn in the next.
  await rendered(page);
  await rendered(page);
}

const smallTexts = async (page: Page) =>
  (await visibleTexts(page)).filter(({ size }) => size < 720 / 40 - 0.05);

test('Present fills the window if full screen is refused, and all of its text is large @slow', async ({
  page,
}) => {
  await openAt720(page, FIVE_MOVES);
  await page.evaluate(() => {
    document.documentElement.requestFullscreen = () => Promise.reject(new TypeError('Refused'));
  });
  for (const name of ['Stage options', 'Present']) await button(page, name).press('Enter');
  await expect(page.locator('.site-bar')).toBeHidden();
  expect(await page.locator('.page.present').boundingBox()).toEqual({ x: 0, y: 0, width: 1280, height: 720 });
  for (let stop = 1; stop <= 17; stop++) {
    await press(page, 'PageDown');
    expect(await smallTexts(page), `at stop ${stop}`).toEqual([]);
  }
  await expect(page.locator('.run-timeline')).toBeHidden();
  expect(await accessibilityProblems(page)).toEqual([]);
  await button(page, 'S1 to S2: append 2 entries').press('Enter');
  await expect(page.locator('.inspect-card')).toContainText('S2 removes entry 4');
  expect(await smallTexts(page)).toEqual([]);
  const cluster = await page.locator('.stage-cluster').boundingBox();
  const card = await page.locator('.present-cover').boundingBox();
  expect(card?.x).toBeGreaterThanOrEqual((cluster?.x ?? 0) + (cluster?.width ?? Infinity));
  await press(page, 'Escape', 3);
  await expect(button(page, 'Stage options')).toBeFocused();
  await expect(page.locator('.site-bar')).toBeVisible();
});

test('the moves of Move by move are large in Present too', async ({ page }) => {
  await openAt720(page, `${FIVE_MOVES}/present=1`);
  await press(page, 'j');
  await expect(button(page, 'Let it run')).toBeVisible();
  expect(await smallTexts(page)).toEqual([]);
});

test('a clicker’s keys keep the talk, its screen stays awake, and no title is cut @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto('./?scenario=figure-8-moves');
  await page.evaluate(() => {
    const { dataset } = document.documentElement;
    navigator.wakeLock.request = async () => {
      dataset.awake = 'yes';
      return { release: async () => void delete dataset.awake } as WakeLockSentinel;
    };
    addEventListener('keydown', (event) => (dataset.reloads = String(!event.defaultPrevented)));
  });
  const root = page.locator('html');
  const isFullScreen = () => page.evaluate(() => document.fullscreenElement !== null);
  await expect(sentence(page)).toBeVisible();
  await press(page, 'Shift+P');
  await expect(root).toHaveAttribute('data-awake', 'yes');
  const [tools, title] = [page.locator('.present-tools'), page.locator('.present-move h1')];
  const place = await tools.boundingBox();
  for (const key of ['PageUp', 'PageUp']) {
    const { x = 0, y = 0, width = 0, height = 0 } = (await title.boundingBox()) ?? {};
    expect(x + width).toBeLessThan(1024);
    expect(y + height).toBeLessThan((await page.locator('.stage-cluster').boundingBox())?.y ?? 0);
    await press(page, key);
    expect(await tools.boundingBox()).toEqual(place);
  }
  await press(page, 'Escape');
  await expect.poll(isFullScreen).toBe(false);
  await press(page, 'Shift+F5');
  await expect(root).toHaveAttribute('data-reloads', 'false');
  await expect.poll(isFullScreen).toBe(true);
  await button(page, 'Stop presenting').click();
  await expect(root).not.toHaveAttribute('data-awake');
});

test('the arrow keys go from stop to stop after a click on the list or the timeline', async ({ page }) => {
  await openAt720(page, FIVE_MOVES);
  await page.getByRole('gridcell', { name: /4\. Heal/ }).click({ position: { x: 60, y: 12 } });
  await press(page, 'ArrowRight');
  await expect(sentence(page)).toContainText('S5 refuses a message from S2');
  await press(page, 'ArrowDown');
  await expect(sentence(page)).toContainText('S3 restarted');
  await page.locator('.run-timeline').click({ position: { x: 1, y: 12 } });
  await press(page, 'ArrowDown', 2);
  await expect(sentence(page)).toContainText('S3 crashed');
});
