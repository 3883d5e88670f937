// What a visitor can find out with a few clicks on their new cluster, without leaving the stage.

import type { Page } from '@playwright/test';
import { inTurn } from '../sample.ts';
import { accessibilityProblems, expect, openShareOptions, readCell, test } from './page.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const move = (page: Page, name: RegExp) => page.getByRole('gridcell', { name });

/** Skips the opening, and clicks buttons. A number lets the run go on to that time, in ms. */
async function visit(page: Page, ...steps: (string | RegExp | number)[]): Promise<void> {
  await page.goto('./');
  for (const step of ['Skip', ...steps]) {
    if (typeof step !== 'number') await button(page, step).click();
    else await page.evaluate((ms) => document.querySelector('raft-playground')?.seek(ms), step);
  }
}

for (const viewport of inTurn(
  [
    { width: 1366, height: 650 },
    { width: 390, height: 844 },
  ],
  1,
))
  test.describe(`at ${viewport.width}×${viewport.height}`, () => {
    test.beforeEach(({ page }) => page.setViewportSize(viewport));

    test('PreVote keeps a returning follower from deposing the leader', async ({ page }) => {
      const menu = viewport.width < 700 ? 'Stage options' : /^Rules/;
      await visit(page, /^S1, /, 'Split off', 1500, 'Heal', 3000, menu);
      await expect(page.getByRole('group', { name: /^Rules/ })).toBeInViewport({ ratio: 1 });
      expect(await accessibilityProblems(page, '.title-row')).toEqual([]);
      await page.getByRole('switch', { name: 'PreVote', checked: false }).press('Enter');
      await expect(move(page, /stays the leader.*Without PreVote: S3 steps down/)).toBeInViewport();
      await expect(button(page, menu)).toBeFocused();
    });

    test('in a split, the table shows which modes can be stale', async ({ page }) => {
      await visit(page, 'Split', 2000, 'Compare reads');
      for (const [mode, text] of [
        ['Lease', /^stale/],
        ['Through the log', 'waits'],
      ] as const) {
        await expect(readCell(page, mode, 3)).toHaveText(text);
        await expect(readCell(page, mode, 3)).toBeInViewport({ ratio: 0.99 });
      }
    });

    test('without the split both writes commit, and that run can be embedded @slow', async ({ page }) => {
      await visit(
        page,
        'Split',
        1500,
        'Write on each side',
        2500,
        'Heal',
        3500,
        'Explain',
        'Menu of move 1',
        'Leave out',
      );
      await expect(move(page, /x=2 and x=3 are committed/)).toBeInViewport();
      for (const name of ['Share', 'Embed']) await button(page, name).click();
      await openShareOptions(page);
      await page.getByRole('checkbox', { name: 'With the moves' }).check();
      await expect(page.getByRole('textbox', { name: 'Text to copy' })).toHaveValue(
        /show="cluster logs moves"/,
      );
      await page.locator('.share-preview').scrollIntoViewIfNeeded();
      await expect(page.getByRole('dialog').getByText('x=2 and x=3 are committed').first()).toBeAttached();
    });
  });
