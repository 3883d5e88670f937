// A page on which nothing changes uses no processor time: it requests no frames and sets no timers while it is paused or hidden.

import type { Page } from '@playwright/test';
import { expect, leader, open, openEditor, playUntil, freshTest as test } from './page.ts';

/** Counts the frames and timers that the page requests. */
const counting = (page: Page): Promise<unknown> =>
  page.addInitScript(() => {
    const counts = { frames: 0, timers: 0 };
    Object.assign(window, { counts });
    const { requestAnimationFrame: frame, setTimeout: timeout, setInterval: interval } = window;
    window.requestAnimationFrame = (callback) => {
      counts.frames += 1;
      return frame.call(window, callback);
    };
    window.setTimeout = ((...given: Parameters<typeof timeout>) => {
      counts.timers += 1;
      return timeout.apply(window, given);
    }) as typeof setTimeout;
    window.setInterval = ((...given: Parameters<typeof interval>) => {
      counts.timers += 1;
      return interval.apply(window, given);
    }) as typeof setInterval;
  });

/** How many frames and timers the page requests within a second. */
async function withinASecond(page: Page): Promise<{ frames: number; timers: number }> {
  const counts = () =>
    page.evaluate(() => ({ ...(window as never as { counts: { frames: number; timers: number } }).counts }));
  const before = await counts();
  await page.waitForTimeout(1000);
  const after = await counts();
  return { frames: after.frames - before.frames, timers: after.timers - before.timers };
}

test('a paused page requests no frames and no timers', async ({ page }) => {
  await counting(page);
  await open(page);
  await playUntil(page, leader(page));
  await expect.poll(() => withinASecond(page)).toEqual({ frames: 0, timers: 0 });
  await page.getByRole('button', { name: 'Play' }).click();
  await expect.poll(async () => (await withinASecond(page)).frames).toBeGreaterThan(5);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect.poll(() => withinASecond(page)).toEqual({ frames: 0, timers: 0 });
});

test('an open editor requests no frames and no timers either @slow', async ({ page }) => {
  await counting(page);
  await open(page);
  const editor = await openEditor(page);
  await editor.press('ControlOrMeta+End');
  await page.keyboard.type('expect term 0');
  await expect(page.locator('.standing:not(.pending)')).toBeVisible();
  await expect(editor).toBeFocused();
  await expect.poll(() => withinASecond(page)).toEqual({ frames: 0, timers: 0 });
});

test('a hidden page requests no frames, and continues when it is visible again @slow', async ({ page }) => {
  await counting(page);
  await open(page);
  await page.getByRole('button', { name: 'Play' }).click();
  const scrollTo = (top: number) =>
    page.evaluate((to) => {
      document.body.style.paddingBottom = '300vh';
      window.scrollTo(0, to);
    }, top);
  await scrollTo(3000);
  // The click on Play may still load parts of the page and update the address.
  await expect.poll(() => withinASecond(page)).toEqual({ frames: 0, timers: 0 });
  await scrollTo(0);
  await expect.poll(async () => (await withinASecond(page)).frames).toBeGreaterThan(5);
});

test('the stage pauses after two minutes without input, and says so @slow', async ({ page }) => {
  await counting(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=300ms/play=1');
  await expect(page.getByRole('slider', { name: 'Time' })).toHaveAttribute(
    'aria-valuetext',
    /^(?!300 )3\d\d|^[4-9]\d\d/,
  );
  await page.evaluate(() => {
    const now = performance.now.bind(performance);
    performance.now = () => now() + 121_000;
  });
  await expect.poll(() => withinASecond(page)).toEqual({ frames: 0, timers: 0 });
  const sentence = page.locator('.stage-text');
  await expect(sentence).toContainText('Paused after two minutes without input.');
  await page.locator('.stage-main').getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(async () => (await withinASecond(page)).frames).toBeGreaterThan(5);
  await expect(sentence).not.toContainText('Paused');
});
