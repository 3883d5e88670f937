// In the editor, a step unfolds into rows, and rows, servers and entries have cards.

import type { Page } from '@playwright/test';
import { button, expectText, line, openEditor, press, textField, unfold, write } from './editor-page.ts';
import { accessibilityProblems, expect, test } from './page.ts';

const LOST_ELECTION = 'servers A B C\nleader A\nput x=1 to B\ncrash A\ntry elect C';

const card = (page: Page) => page.getByRole('region', { name: 'Inspector' });

test('a row opens its card, which turns a rule off @main', async ({ page }) => {
  await openEditor(page);
  await write(page, LOST_ELECTION);
  const rows = await unfold(page, 'try elect C');
  await expect(rows).toHaveCount(4);
  const picture = await page.locator('.figure-pictures').boundingBox();
  await button(page, /^C to B vote\?/).click();
  await expect(card(page)).toContainText('RequestVote from C to B');
  await expect(page.locator('.figure .message.selected')).toContainText('vote?');
  expect(await page.locator('.figure-pictures').boundingBox()).toEqual(picture);

  await card(page).locator('.stops').getByRole('button').click();
  await expectText(page).toMatch(/case "Raft"\ntry elect C\n\ncase .*\noff up-to-date-vote\nelect C\n$/);
  await expect(card(page)).toBeHidden();
  const unchecked = await unfold(page, /^elect C/);
  await expect(unchecked.filter({ hasText: 'leader of term 2' })).toHaveCount(1);
  await press(page, 'Undo');
  await expectText(page).toBe(LOST_ELECTION);
  await expect(rows).toHaveCount(4);
});

test('the keyboard unfolds a step, and goes through its rows @slow', async ({ page }) => {
  await openEditor(page);
  await write(page, LOST_ELECTION);
  const toggle = button(page, 'Messages and changes of line 5');
  await expect(toggle).toHaveAttribute('aria-expanded', 'false');
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await expect(toggle).toHaveAttribute('aria-expanded', 'true');
  await expect(page.locator('.ed-row')).toHaveCount(4);
  await page.keyboard.press('ArrowDown');
  await expect(card(page)).toContainText('C, candidate in term 2');
  await page.keyboard.press('End');
  await expect(card(page)).toContainText('Why B refused its vote');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(card(page)).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(textField(page)).toBeFocused();

  // The rows stay while a line above them is wrong, and follow its new result.
  await line(page, 'crash A').click({ position: { x: 120, y: 10 } });
  await page.keyboard.type('\nrestart');
  await expect(page.getByRole('alert')).toContainText('Line 5');
  await expect(page.locator('.ed-row')).toHaveCount(4);
  await page.keyboard.type(' A');
  await expect(button(page, 'A to C no: your log is behind')).toBeVisible();
});

test('a long step shows more rows on request', async ({ page }) => {
  await openEditor(page);
  await write(page, 'servers 9\nleader S1');
  const rows = await unfold(page, 'leader S1');
  await expect(rows).toHaveCount(30);
  await press(page, /^Show \d+ more$/);
  await expect(rows.nth(30)).toBeFocused();
});

test('servers and entries have cards', async ({ page }) => {
  await openEditor(page);
  await write(page, LOST_ELECTION);
  await expect(line(page, 'try elect C')).toHaveAttribute('data-outcome', /cannot win/);
  await page.locator('.entry[aria-label^="B entry 2"]').click({ force: true }); // the pictures are inert
  await expect(card(page)).toContainText('Entry 2 of B');
  await press(page, 'Previous entry');
  await expect(card(page)).toContainText('Entry 1 of B');
  await press(page, 'Server B');
  await expect(card(page)).toContainText('B, follower in term 2');
  await press(page, /Back/);
  await expect(card(page)).toBeHidden();
  await press(page, /Next/);
  await expect(page.locator('.cm-activeLine')).toHaveText('try elect C');
  await press(page, 'Server B');
  await page.getByRole('menuitem', { name: 'Make leader' }).click();
  await expectText(page).toMatch(/try elect C\nleader B$/);
  await expect(button(page, 'Server B')).toBeFocused();
});

test('a storyboard gives way to the moment of a row', async ({ page }) => {
  await openEditor(page);
  await write(page, `#| storyboard: true\n${LOST_ELECTION}`);
  await (await unfold(page, 'try elect C')).last().click();
  await expect(card(page)).toContainText('Why B refused its vote');
  await expect(page.locator('[data-figure=cluster]')).toHaveCount(1);
  await press(page, 'Close the inspector');
  await expect(page.locator('[data-figure=cluster]').nth(1)).toBeVisible();
});
