// From the visitor's new cluster: other rules, Leave out and Start over, with Undo, a reload and Back.

import type { Page } from '@playwright/test';
import { button, press } from './editor-page.ts';
import { chooseScenario, expect, rendered, test } from './page.ts';

const row = (page: Page, name: RegExp) => page.locator('.stage-flow').getByRole('row', { name });

/** Lets a second of simulated time pass. */
async function wait(page: Page): Promise<void> {
  await page.locator('raft-playground').evaluate((element) => {
    (element as HTMLElement & { currentTime: number }).currentTime += 1000;
  });
  await rendered(page);
}

test('a run without its split survives Start over with Undo, a reload and Back @slow', async ({ page }) => {
  await page.goto('./');
  await press(page, 'Skip', /^Rules/);
  await page.getByRole('switch', { name: 'PreVote' }).click();
  await expect(button(page, 'Rules: PreVote')).toBeVisible();
  for (const name of [/^Split/, /^Write on each side/, /^Heal/]) {
    await press(page, name);
    await wait(page);
  }
  await press(page, 'Menu of move 1', 'Leave out');
  async function expectEditedRun(): Promise<void> {
    await expect(row(page, /^1\. .*x=2 and x=3 are committed/)).toBeVisible();
    await expect(row(page, /^2\. Heal.*no effect/)).toBeVisible();
    await expect(button(page, 'Rules: PreVote')).toBeVisible();
  }
  await expectEditedRun();

  await press(page, 'Start over');
  await expect(row(page, /^1\. /)).toHaveCount(0);
  await press(page, 'Undo starting over');
  await expectEditedRun();
  await page.reload();
  await expectEditedRun();
  await chooseScenario(page, 'The leader crashes');
  await expect(page).not.toHaveURL(/pre-vote/);
  await page.goBack();
  // The entry was left with the gallery open.
  await expect(page.locator('.gallery')).toBeVisible();
  await page.keyboard.press('Escape');
  await expectEditedRun();

  // The last step of Undo is still Leave out.
  await press(page, /^Undo leaving out/);
  await expect(row(page, /^2\. Write/)).toBeVisible();
  await expect(row(page, /^3\. Heal.*x=2 is overwritten/)).toBeVisible();
  await expect(button(page, 'Rules: PreVote')).toBeVisible();
});
