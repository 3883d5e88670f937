// No card moves the cluster, and from 1024 px on neither a panel nor *Explain* does.

import type { Locator, Page } from '@playwright/test';
import { REFUSED_VOTE } from '../refused-vote.ts';
import { freshTest } from './fixtures.ts';
import { expect, hold, inTurn, playUntil, rendered, server, test } from './page.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** The edges of all circles. A new size is measured in one frame, and drawn in the next. */
async function edges(page: Page): Promise<number[]> {
  await rendered(page);
  await rendered(page);
  return page.locator('.server > .focus').evaluateAll((circles) =>
    circles.flatMap((circle) => {
      const { left, top, right, bottom } = circle.getBoundingClientRect();
      return [left, top, right, bottom];
    }),
  );
}

async function expectUnmoved(page: Page, before: readonly number[], what: string): Promise<void> {
  const now = await edges(page);
  expect(now).toHaveLength(before.length);
  expect(Math.max(...now.map((edge, i) => Math.abs(edge - (before[i] ?? 0)))), what).toBeLessThanOrEqual(2);
}

async function openEach(page: Page): Promise<void> {
  const before = await edges(page);
  const openers: [opener: Locator, opened: string][] = [
    [page.locator('.server.leader'), '.follower-indexes'],
    [page.locator('.entry'), '.inspect-card'],
    [page.locator('.message, .arrow-button'), '.inspect-card'],
    [page.locator('.client'), '.messages-panel'],
    [button(page, 'Timeouts'), '.timeouts'],
    [button(page, 'Compare reads'), '.read-table'],
  ];
  for (const [opener, opened] of openers) {
    await opener.first().press('Enter');
    await expect(page.locator(opened)).toBeInViewport({ ratio: 0.99 });
    await expectUnmoved(page, before, opened);
    await page.keyboard.press('Escape');
    await expect(page.locator(opened)).toHaveCount(0);
  }
  for (const count of [1, 0]) {
    await button(page, 'Explain').click();
    await expect(page.locator('.stage-flow')).toHaveCount(count);
    await expectUnmoved(page, before, 'Explain');
  }
}

for (const [width, height, tag] of [
  [1024, 768, ' @slow'],
  [1366, 768, ''],
  [1920, 1080, ' @slow'],
  [1366, 650, ' @slow'],
  [1024, 1366, ' @slow'],
] as const)
  test(`at ${width}×${height}, no card or panel moves a server${tag}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto('./');
    await expect(button(page, 'Skip')).toBeVisible();
    const atFirst = await edges(page);
    expect(atFirst).toHaveLength(5 * 4);
    await server(page, /^S1, /).click();
    await expect(page.locator('.inspect-card')).toBeVisible();
    await expectUnmoved(page, atFirst, 'a card in the opening');
    await button(page, 'Skip').click();
    await expect(server(page, /^S3, .*leader/)).toBeVisible();
    await button(page, 'Write x=2').click();
    await playUntil(page, page.locator('.arrow-button'), 'ArrowRight');
    await openEach(page);
    await button(page, 'Split').click();
    await expect(page.locator('.island')).toHaveCount(2);
    await playUntil(page, page.locator('.arrow-button'), 'ArrowRight');
    await openEach(page);
  });

const WRITE = '0ms+timeout+S1/100ms+C1+put+x=1+via+S1/view=stage/at=120ms';

for (const [n, size] of [
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
  { width: 844, height: 390 },
  { width: 1920, height: 1080 },
].entries())
  for (const servers of inTurn([5, 9, 3], n))
    test(`at ${size.width}×${size.height}, a card moves none of ${servers} servers @slow`, async ({
      page,
    }) => {
      await page.setViewportSize(size);
      await page.goto(`./#raft+1/servers+${servers}/${WRITE}`);
      await expect(server(page, /^S1, .*leader/)).toBeVisible();
      const isClosed = size.width < 1200;
      async function expectSteadyCard(open: () => Promise<void>, beside: string): Promise<void> {
        const before = await edges(page);
        expect(before).toHaveLength(servers * 4);
        await open();
        for (const part of ['.inspect-card', beside])
          await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
        await expectUnmoved(page, before, await page.locator('.inspect-title').innerText());
        await page.keyboard.press('Escape');
        await expect(page.locator('.inspect-card')).toHaveCount(0);
      }
      const pressing = (selector: string) => () => page.locator(selector).first().press('Enter');
      await expectSteadyCard(pressing('.server.leader'), '.inspect-actions');
      await expectSteadyCard(pressing('.entry'), '.stage-logs');
      await expectSteadyCard(pressing('.message'), '.stage-logs');
      if (isClosed) await button(page, 'Explain').click();
      await expectSteadyCard(() => page.locator('.flow-cell.of-mark').last().click(), '.stage-flow');
    });

freshTest('nothing moves when the analysis arrives, or when its lines change @slow', async ({ page }) => {
  const cells = () =>
    page
      .locator('.stage-cluster, .stage-logs, .stage-analysis, .stage-flow, .stage-text')
      .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));
  const release = await hold(page, /\/assets\/analysis-view-/);
  await page.goto(`./#raft+1/${WRITE}`, { waitUntil: 'commit' });
  await expect(server(page, /^S1, .*leader/)).toBeVisible();
  const before = await cells();
  expect(before).toHaveLength(5);
  release();
  await expect(page.locator('.analysis')).toContainText('S1 can commit writes');
  expect(await cells()).toEqual(before);
  await button(page, 'Crash S1').click();
  await expect(page.locator('.analysis')).not.toContainText('S1 can commit writes');
  expect(await cells()).toEqual(before);
});

test('the answer to “What if…” moves no server @slow', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.goto(`./${REFUSED_VOTE}/view=stage/at=300ms/play=0`);
  await expect(server(page, /^S1, .*leader/)).toBeVisible();
  const before = await edges(page);
  await page.keyboard.press('o');
  await button(page, 'What if nobody checked this?').first().click();
  await expect(page.locator('.without-rule')).toBeVisible();
  await expectUnmoved(page, before, 'What if');
});

test('on a phone, a card leaves playback in view, and Escape closes More before the card', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./');
  await button(page, 'Skip').click();
  await page.locator('.stage-grid').waitFor();
  await server(page, /^S3, .*leader/).click();
  await button(page, 'More').press('Enter');
  await expect(button(page, 'Play')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Tab');
  await expect(button(page, 'Power off')).toBeFocused();
  await expect(button(page, 'Power off')).toHaveAccessibleDescription(/not on disk/);
  await page.keyboard.press('Escape');
  await expect(button(page, 'More')).toBeFocused();
  await expect(button(page, 'Power off')).toBeHidden();
});
