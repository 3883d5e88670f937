// Variations, *Undo* and *Redo* in a real browser: by mouse, by keyboard and by touch, and across reloads.

import type { Page } from '@playwright/test';
import { picker } from '../sample.ts';
import { button, press } from './editor-page.ts';
import { accessibilityProblems, expect, rendered, server, test } from './page.ts';

test.use({ reducedMotion: 'reduce' });

const PREPARED = [
  './#raft+1/servers+5/seed+1/0ms+timeout+S2/70ms+C1+put+x=1',
  '300ms+C1+put+x=2/600ms+crash+S1/900ms+C1+put+x=3/1200ms+restart+S1/1500ms+C1+put+x=4',
  'view=stage/at=2s',
].join('/');

const cell = (page: Page, name: RegExp) => page.getByRole('gridcell', { name });
const list = (page: Page) => page.getByRole('grid', { name: 'Moves and messages' });

test('four clicks crash another server, one returns, and a reload and a link keep both', async ({
  page,
  context,
}) => {
  await page.goto(PREPARED);
  await press(page, 'Menu of move 2', 'Instead…');
  await expect(page.locator('.moves-notice')).toHaveText('Make a move instead of “Crash a follower, S1”.');
  await server(page, /^S3, /).click();
  await press(page, 'Crash');
  await expect(cell(page, /^2\. Crash a follower, S3/)).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);

  await cell(page, /^Variation, or: crash S1 · 3 more moves/).click();
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await page.reload();
  await expect(cell(page, /^Later: 5\. Write x=4\. x=4 is committed/)).toBeVisible();
  await expect(cell(page, /^Variation, or: crash S3$/)).toBeVisible();

  await press(page, 'Share');
  const link = page.getByRole('textbox', { name: 'Text to copy' });
  await expect(link).toHaveValue(/others=/);
  const recipient = await context.newPage();
  await recipient.goto(await link.inputValue());
  await cell(recipient, /^Variation, or: crash S3$/).click();
  await expect(server(recipient, /^S3, .*crashed/)).toBeVisible();
});

test('the keyboard switches between the endings of Figure 8, and deletes one', async ({ page }) => {
  await page.goto('./');
  await press(page, 'Scenarios', /^Figure 8/);
  await list(page).focus();
  for (const key of ['End', 'Enter']) await page.keyboard.press(key);
  await expect(cell(page, /^4\. \(e\).*x=2 and x=4 are committed/)).toBeVisible();
  await expect(page.locator('.moves-spoken')).toHaveText(/^Switched to the variation\. 4\. \(e\)/);
  // The cursor is on the way back.
  await page.keyboard.press('Enter');
  await expect(cell(page, /^4\. \(d\).*overwritten/)).toBeVisible();

  for (const key of ['ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(button(page, 'Delete this variation')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(cell(page, /^Variation/)).toHaveCount(0);
  await page.keyboard.press('z');
  await expect(cell(page, /^Variation, or: \(e\)/)).toBeVisible();
  await page.keyboard.press('Shift+Z');
  await expect(cell(page, /^Variation/)).toHaveCount(0);
});

test('a move’s menu says that it is open, and the list keeps the focus while a card replaces it', async ({
  page,
}) => {
  await page.goto(PREPARED);
  await press(page, 'Menu of move 2');
  await expect(button(page, 'Menu of move 2')).toHaveAttribute('aria-expanded', 'true');
  await expect(button(page, 'Instead…')).toHaveAccessibleDescription(/^Try another move/);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(button(page, 'Menu of move 2')).toHaveAttribute('aria-expanded', 'false');
  await page.keyboard.press('3');
  await expect(page.locator('#inspector')).toBeFocused();
  await page.keyboard.press('c');
  await expect(cell(page, /^2\. Crash a follower, S3/)).toBeVisible();
  await expect(list(page)).toBeFocused();
});

test('Scenarios leads back to an earlier run @slow', async ({ page }) => {
  await page.goto(PREPARED);
  await press(page, 'Menu of move 2', 'Instead…', 'Crash S2', 'Scenarios', /^Figure 8/);
  await expect(cell(page, /^Variation, or: \(e\)/)).toBeVisible();
  await press(page, 'Scenarios');
  const recent = page.getByRole('region', { name: 'Your recent runs' }).getByRole('button');
  await expect(recent).toHaveText([/Crash S2\s+2 moves · 2 variations/]);
  expect(await accessibilityProblems(page)).toEqual([]);
  await recent.click();
  await expect(button(page, 'Scenarios')).toBeFocused();
  await expect(cell(page, /^Variation, or: crash S1/)).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('taps make a variation, play the rest, and return @slow', async ({ page }) => {
    await page.goto(PREPARED);
    for (const name of ['Explain', 'Menu of move 2', 'Instead…', /^Crash/, 'Play the rest'])
      await button(page, name).tap();
    await cell(page, /^Variation, or: crash S1/).tap();
    await expect(cell(page, /^Variation, or: crash S2 · 3 more moves/)).toBeInViewport();
    await button(page, /^Undo/).tap();
    await expect(button(page, 'Redo playing the rest')).toBeVisible();
    for (const name of ['Stage options', 'Start over']) await button(page, name).tap();
    await expect(cell(page, /^(Variation|(Later: )?1\. )/)).toHaveCount(0);
  });
});

test('in a short walk, Redo takes back each Undo, and a reload changes nothing @slow', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 1300 }); // so that all rows are drawn
  await page.goto(PREPARED);
  async function shown() {
    await rendered(page);
    await expect(list(page)).toHaveAttribute('aria-busy', 'false');
    return {
      rows: await page
        .locator('.of-move')
        .evaluateAll((all) => all.map((one) => one.ariaLabel?.replace(/ With(out)? PreVote.*/, ''))),
      time: await page.locator('raft-playground').evaluate((element) => Reflect.get(element, 'currentTime')),
    };
  }
  const pick = picker(3);
  const steps = [
    () => press(page, `Menu of move ${pick([2, 3, 4])}`, 'Instead…', /^Crash/),
    () => press(page, 'Play the rest'),
    () => press(page, 'Menu of move 1', 'Leave out'),
    () => press(page, /^Rules/).then(() => page.getByRole('switch', { name: 'PreVote' }).click()),
    () =>
      cell(page, /^Variation/)
        .first()
        .click(),
    () => page.getByRole('switch', { name: 'Move by move' }).click(),
    () => press(page, 'Let it run'),
    () => press(page, 'Start over'),
  ];
  for (const step of steps) {
    const before = await shown();
    await step();
    await expect.poll(shown).not.toEqual(before);
    const after = await shown();
    await press(page, /^Undo/);
    if (pick([true, false])) await page.reload();
    await press(page, /^Redo/);
    await expect.poll(shown).toEqual(after);
  }
});
