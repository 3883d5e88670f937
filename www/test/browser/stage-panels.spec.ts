// The stage's panels Timeouts and Compare reads.

import type { Page } from '@playwright/test';
import {
  accessibilityProblems,
  expect,
  openShareOptions,
  playUntil,
  readCell,
  server,
  test,
} from './page.ts';
import { smallTexts } from './small-text.ts';

test.use({ viewport: { width: 1280, height: 720 } });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function openPanel(page: Page, name: string) {
  await page.goto('./?scenario=five-servers&view=stage&flow=0'); // as on a projector
  await expect(server(page, /^S1, /)).toBeVisible();
  await page.keyboard.press('End');
  await expect(server(page, /^S3, term 1, leader/)).toBeVisible();
  await button(page, name).click();
  return page.getByRole('region', { name });
}

test('a cell of Compare reads is played, shared and undone @main', async ({ page, context }) => {
  const panel = await openPanel(page, 'Compare reads');
  await expect(panel.getByRole('button', { name: /^x=10 \d+ ms$/ })).toHaveCount(5);
  await expect(panel.getByRole('button', { name: 'stale 10, not 11' })).toHaveCount(6);
  await button(page, 'Leader replaced').first().click();
  await expect(page.locator('.stage-text')).toContainText(
    /If S3 is cut off while S\d takes over and commits x=11, two modes are stale\./,
  );
  expect([...(await accessibilityProblems(page)), ...(await smallTexts(page))]).toEqual([]);
  const stale = readCell(page, 'Leader alone', 2);
  await stale.press('Enter');
  await expect(stale).toHaveAttribute('aria-pressed', 'true');
  await expect(page).toHaveURL(
    /put\+x=11.*get\+x\+leader-local\+via\+S3\/.*panel=reads\/.*way=leader-local\/waycase=replaced/,
  );
  await button(page, 'Share').click();
  await openShareOptions(page);
  for (const name of [/^Embed$/, /^Copy iframe/]) await button(page, name).click();
  const frame = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(frame).toHaveValue(/controls=explore&amp;theme=light#/);
  const embedded = await context.newPage();
  await embedded.goto(/src="(.*?)"/.exec(await frame.inputValue())?.[1]?.replaceAll('&amp;', '&') ?? '');
  await expect(readCell(embedded, 'Leader alone', 2)).toHaveAttribute('aria-pressed', 'true');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0); // its preview has the same panel
  await button(page, /^Undo/).click();
  await expect(stale).toHaveAttribute('aria-pressed', 'false');
  await expect(page).not.toHaveURL(/x=11/);
  await button(page, 'Read statistics').click();
  await expect(page.getByText('No client reads in this scenario.')).toBeVisible();
});

test('a stranger who opens the link of a played cell sees the stale answer, and why', async ({
  page,
  context,
}) => {
  await openPanel(page, 'Compare reads');
  await readCell(page, 'Lease', 3).click();
  const answer = /S3 answers 10, but x is already 11\./;
  await playUntil(page, page.locator('.stage-text', { hasText: answer }), 'ArrowRight');
  await button(page, 'Share').click();
  const stranger = await context.newPage();
  await stranger.goto(await page.getByRole('textbox', { name: 'Text to copy' }).inputValue());
  await expect(stranger.locator('.stage-text')).toContainText(answer);
  await expect(stranger.locator('.server .value.old')).toHaveText([/x=10/]);
  await expect(readCell(stranger, 'Lease', 3)).toHaveAttribute('title', 'S3’s clock is behind');
});

test('a drag or a held key is one change of a timeout, and the timeline shows the timers @slow', async ({
  page,
}) => {
  const panel = await openPanel(page, 'Timeouts');
  const undo = button(page, /^Undo/);
  await expect(panel).toBeFocused();
  await expect(page.locator('.run-timeline .time-left.reset')).toHaveCount(4); // one for each follower
  expect([...(await accessibilityProblems(page)), ...(await smallTexts(page))]).toEqual([]);
  const {
    x = 0,
    y = 0,
    width = 0,
  } = (await panel.getByRole('slider', { name: 'Heartbeat' }).boundingBox()) ?? {};
  await page.mouse.move(x + width * 0.4, y + 16);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.7, y + 16, { steps: 4 });
  await expect(panel.getByRole('group', { name: 'Heartbeat' })).not.toContainText(/Heartbeat\s*50 ms/);
  await expect(undo).toHaveCount(0);
  await page.mouse.up();
  await undo.click();
  await expect(undo).toHaveCount(0);
  await panel.getByRole('slider', { name: 'Election timeout, at most' }).focus();
  for (let n = 0; n < 3; n += 1) await page.keyboard.down('ArrowLeft');
  await page.keyboard.up('ArrowLeft');
  await expect(undo).toHaveAttribute('title', 'Undo “Set election timeout to 150 ms” (Z)');
  await expect(panel.getByRole('group', { name: 'Election timeout' })).toContainText(/timeout\s*150 ms/);
  await undo.click();
  await expect(panel.getByRole('group', { name: 'Election timeout' })).toContainText('150–300 ms');
  await panel.getByRole('button', { name: 'Close' }).click();
  await expect(button(page, 'Timeouts')).toBeFocused();
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

  test('a tap moves the nearer end of a range, and all five reads are in view @slow', async ({ page }) => {
    const panel = await openPanel(page, 'Timeouts');
    const range = panel.getByRole('group', { name: 'Election timeout' });
    await range.locator('.track').tap({ position: { x: 55, y: 16 } });
    await expect(range).toContainText(/timeout\s*\d\d?–300 ms/);
    await expect(button(page, /^Undo/)).toBeVisible();
    await button(page, 'Compare reads').tap();
    await expect(readCell(page, 'Through the log', 3)).toBeInViewport({ ratio: 1 });
  });
});

test('the result of a choice of timeouts is never cut off', async ({ page }) => {
  const panel = await openPanel(page, 'Timeouts');
  await button(page, 'Too similar').click();
  const result = panel.getByRole('status');
  await expect(async () => {
    await button(page, 'Next step').click();
    expect(await result.textContent()).toContain('all without a leader');
  }).toPass({ intervals: [100] });
  for (const size of [
    { width: 1280, height: 720 },
    { width: 1366, height: 768 },
  ]) {
    await page.setViewportSize(size);
    await expect(result).toBeInViewport({ ratio: 0.99 });
    expect(await result.evaluate((one) => one.scrollHeight - one.clientHeight)).toBeLessThanOrEqual(1);
  }
});
