// The gallery of scenarios and its search.

import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import {
  accessibilityProblems,
  expect,
  freshTest,
  galleryButton,
  inTurn,
  open,
  scenarioTitle,
  test,
} from './page.ts';

const galleryOf = (page: Page) => page.getByRole('dialog', { name: 'Scenarios' });

/** The texts of the gallery that are wider or higher than their place. */
const cutOff = (page: Page) =>
  galleryOf(page)
    .locator('.sheet-body, li > button, li > button > :not(.still)')
    .evaluateAll((all) =>
      all
        .filter(
          (one) =>
            one.scrollWidth > one.clientWidth ||
            (one.closest('li') && one.scrollHeight > one.clientHeight + 1),
        )
        .map((one) => one.textContent),
    );

for (const colorScheme of inTurn(['light', 'dark'] as const, 0))
  test(`the gallery begins with eight pictures, and cuts off no text, ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await open(page);
    await galleryButton(page).click();
    await expect(galleryOf(page).locator('.featured svg.picture')).toHaveCount(8);
    expect(await accessibilityProblems(page)).toEqual([]);
    for (const width of [1280, 320]) {
      await page.setViewportSize({ width, height: 720 });
      expect(await cutOff(page), `${width}`).toEqual([]);
    }
    await page.getByRole('button', { name: 'What if the leader crashes?' }).click();
    await expect(scenarioTitle(page)).toHaveText('The leader crashes');
  });

freshTest(
  'in the single file, the keyboard finds a lesson, and a search without results offers others @slow',
  async ({ page }) => {
    await page.goto(pathToFileURL(`${SITE}/raft-playground.html`).href);
    await galleryButton(page).press('Enter');
    const status = galleryOf(page).getByRole('status');
    await galleryOf(page).getByRole('searchbox').fill('zebra');
    await expect(status).toHaveText('No results');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(galleryOf(page).getByRole('searchbox')).toBeFocused();
    await expect(status).toContainText('Enter opens the first: The leader crashes');
    await galleryOf(page).getByRole('searchbox').fill('InstallSnapshot');
    await expect(status).toContainText('Enter opens the first: Snapshots');
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('ArrowDown');
    await expect(page.getByRole('button', { name: /^Snapshots Lesson/ })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/\?lesson=16-snapshots/);
  },
);
