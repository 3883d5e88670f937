// The stage's tabs, and its panels Timeouts and Compare reads.

import type { Page } from '@playwright/test';
import { accessibilityProblems, chooseInMenu, expect, openShareOptions, server, test } from './page.ts';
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

test('a case of Compare reads is played, shared and left again @main', async ({ page, context }) => {
  const panel = await openPanel(page, 'Compare reads');
  await expect(panel.getByRole('button', { name: / x=10, after \d+ ms / })).toHaveCount(5);
  await chooseInMenu(page, 'cases', 'Leader cut off');
  await expect(page.locator('.stage-text')).toContainText(
    'S1 answers 1, but x is already 2. S1 is cut off and does not know that S4 has replaced it.',
  );
  expect([...(await accessibilityProblems(page)), ...(await smallTexts(page))]).toEqual([]);
  const stale = /^Leader alone .* stale: x=1, after 21 ms S1 does not know that S4 leads$/;
  await button(page, stale).press('Enter');
  await expect(button(page, stale)).toHaveAttribute('aria-pressed', 'true');
  await expect(page).toHaveURL(/C1\+get\+x\+leader-local\+via\+S1\/.*panel=reads\/ask=C1\.S1\.x/);
  await button(page, 'Share').click();
  await openShareOptions(page);
  for (const name of [/^Embed$/, /^Copy iframe/]) await button(page, name).click();
  const frame = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(frame).toHaveValue(/controls=explore&amp;theme=light#/);
  const embedded = await context.newPage();
  await embedded.goto(/src="(.*?)"/.exec(await frame.inputValue())?.[1]?.replaceAll('&amp;', '&') ?? '');
  await expect(button(embedded, stale)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0); // its preview has the same panel
  await chooseInMenu(page, 'cases', 'Back to your run');
  await expect(panel.getByRole('button', { name: / x=10, after \d+ ms / })).toHaveCount(5);
  await button(page, 'Read statistics').click();
  await expect(page.getByText('No client reads in this scenario.')).toBeVisible();
});

test('one button makes the reads differ, and a stranger who opens the link sees why', async ({
  page,
  context,
}) => {
  await openPanel(page, 'Compare reads');
  await button(page, 'Make a read stale').press('Enter');
  await expect(button(page, /^Any server .* stale: x=10/)).toBeFocused();
  await expect(page).toHaveURL(/put\+x=11.*\/at=[\d.]+ms\/flow=0\/panel=reads\/ask=C1\.S3\.x/);
  const stranger = await context.newPage();
  await stranger.goto(page.url());
  await expect(stranger.locator('.stage-text')).toContainText(
    /S3 answers 10, but x is already 11\. S3 is cut off and does not know that S\d has replaced it\./,
  );
  await expect(stranger.locator('.server .value')).toHaveCount(5);
  await expect(stranger.locator('.server .value.old')).toHaveText([/x=10/, /x=10/]);
  await stranger.close();
  await button(page, /^Undo/).click();
  await expect(button(page, 'Make a read stale')).toBeVisible();
});

test('a drag or a held key is one change of a timeout, and the timeline shows the timers', async ({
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

  test('a tap moves the nearer end of a range, and all five reads are in view', async ({ page }) => {
    const panel = await openPanel(page, 'Timeouts');
    const range = panel.getByRole('group', { name: 'Election timeout' });
    await range.locator('.track').tap({ position: { x: 55, y: 16 } });
    await expect(range).toContainText(/timeout\s*\d\d?–300 ms/);
    await expect(button(page, /^Undo/)).toBeVisible();
    await button(page, 'Compare reads').tap();
    await expect(button(page, /^Through the log/)).toBeInViewport({ ratio: 1 });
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

test('the tabs fit their column on a small phone that is held sideways', async ({ page }) => {
  await page.setViewportSize({ width: 568, height: 320 });
  await page.goto('./?scenario=five-servers&view=stage');
  await button(page, /^Split/).click();
  await expect(button(page, /^Moves \(/)).toBeVisible();
  const overflow = () => page.locator('.stage-tabs').evaluate((tabs) => tabs.scrollWidth - tabs.clientWidth);
  await expect.poll(overflow).toBe(0);
  await page.setViewportSize({ width: 640, height: 400 });
  await expect.poll(overflow).toBe(0);
});
