// The message flow in a browser: its room, its scrolling, and the pointer, the keyboard and touch.

import type { Page } from '@playwright/test';
import { accessibilityProblems, expect, rendered, server, test } from './page.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const flow = (page: Page) => page.getByRole('grid', { name: 'Moves and messages' });
const row = (page: Page, name: RegExp) => flow(page).getByRole('row', { name }).getByRole('gridcell').first();
const seek = (page: Page, ms: number) =>
  page
    .locator('raft-playground')
    .evaluate((element, to) => Reflect.get(element, 'seek').call(element, to), ms);

async function openRun(page: Page, script: string, atMs: number, width = 1366, height = 768) {
  await page.setViewportSize({ width, height });
  await page.goto(`./#raft+1/${script.replaceAll('; ', '/').replaceAll(' ', '+')}/view=stage/at=${atMs}ms`);
  await expect(server(page, /^S1, /)).toBeVisible();
}

const WRITE = '0ms timeout S1; 100ms C1 put x=1 via S1';
const LOAD = '0ms timeout S1; 100ms load C1 put every 100ms via S1';

test.describe('a first visit', () => {
  test('shows a failover without scrolling, and changes its past @main', async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.goto('./');
    await expect(button(page, 'Skip')).toBeVisible();
    await expect(page.locator('.stage-flow')).toHaveCount(0);
    await button(page, 'Skip').click();
    await button(page, 'Crash S3').click();
    await seek(page, 1200);
    await button(page, 'See the messages').click();
    await expect(row(page, /term [2-9]: append no-op.*committed/)).toBeInViewport({ ratio: 0.99 });
    await expect(row(page, /^1. Crash the leader, S3. S. takes over/)).toBeInViewport({ ratio: 0.99 });

    await row(page, /term [2-9]: vote.*leads/).click({ position: { x: 40, y: 15 } });
    await button(page, 'All are lost').click();
    await seek(page, 1200);
    await expect(row(page, /vote.*request lost; 1 of 5/)).toHaveCount(1);
  });
});

test('it is one tab stop, and the arrow keys reach each mark', async ({ page }) => {
  await openRun(page, WRITE, 300);
  await flow(page).focus();
  await expect(page.locator('.stage-flow :is([tabindex="0"], button:not([tabindex]))')).toHaveCount(1);
  await page.keyboard.press('ArrowUp');
  await expect(flow(page)).toHaveAttribute(
    'aria-activedescendant',
    (await row(page, /append x=1/).getAttribute('id')) ?? '',
  );
  expect(await accessibilityProblems(page)).toEqual([]);
  for (const key of ['ArrowRight', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('heading', { name: 'AppendEntries from S1 to S3' })).toBeVisible();
  await expect(row(page, /append x=1/)).toBeInViewport({ ratio: 0.99 });
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(flow(page)).toBeFocused();
});

test('pointing at a row highlights its entries, and stops the scrolling', async ({ page }) => {
  const faults = Array.from({ length: 16 }, (_, i) => `${400 + 60 * i}ms ${i % 2 ? 'restart' : 'crash'} S5`);
  await openRun(page, `${WRITE}; ${faults.join('; ')}; 1400ms crash S4`, 390);
  await row(page, /append no-op/).hover({ position: { x: 40, y: 15 } });
  await expect(page.locator('.stage-logs .entry.marked')).toContainText(Array(5).fill('no-op'));
  await seek(page, 1401);
  await rendered(page);
  await expect(row(page, /append x=1/)).toBeInViewport();
  await page.mouse.move(0, 0);
  await expect(row(page, /Crash a follower, S4/)).toBeInViewport({ ratio: 0.99 });
});

test('an open fold of 300 writes draws only the rows in view', async ({ page }) => {
  await openRun(page, LOAD, 30_290);
  await row(page, /^300 more writes/).click();
  await expect(row(page, /put y=2;/)).toBeInViewport();
  await flow(page).evaluate((element) => element.scrollTo(0, element.scrollHeight));
  await expect(row(page, /put .=301;/)).toBeInViewport();
  expect(await flow(page).getByRole('row').count()).toBeLessThan(40);
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true });

  test('a finger can leave out an earlier move', async ({ page }) => {
    await openRun(page, `${WRITE}; 300ms isolate S5; 900ms heal`, 1500, 390, 844);
    await button(page, 'Explain').tap();
    for (const name of ['Menu of move 1', 'Leave out']) await button(page, name).tap();
    await expect(row(page, /no effect/)).toBeInViewport({ ratio: 0.99 });
  });

  for (const [width, height] of [
    [390, 844],
    [844, 390],
  ] as const)
    test(`at ${width}×${height}, nine servers fit, and a card leaves its row in view`, async ({ page }) => {
      await openRun(page, `servers 9; ${WRITE}`, 300, width, height);
      await button(page, 'Explain').tap();
      const mark = flow(page).getByRole('gridcell', { name: 'S9: ok', exact: true }).last();
      await expect(mark).toBeInViewport({ ratio: 0.99 });
      await mark.tap();
      await expect(button(page, 'S9 crashes first')).toBeInViewport({ ratio: 0.99 });
      await expect(mark).toBeInViewport({ ratio: 0.99 });
    });
});
