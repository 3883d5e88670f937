// What a course asks its students to do, by clicking on the stage.

import type { Page } from '@playwright/test';
import {
  chooseInMenu,
  chooseMore,
  expect,
  galleryButton,
  leader,
  playUntil,
  scenarioTitle,
  server,
  test,
} from './page.ts';

const button = (page: Page, name: RegExp) => page.getByRole('button', { name });
const control = (page: Page, name: RegExp) =>
  page.getByRole('group', { name: 'Main controls' }).getByRole('button', { name });
const entries = (page: Page, name: RegExp) =>
  page.getByRole('group', { name: 'Logs' }).getByRole('button', { name });

/** Skips the opening. The cluster then runs on, as it does for a visitor who has watched it. */
async function afterOpening(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await skipOpening(page);
  await button(page, /^Play$/).click();
}

async function skipOpening(page: Page): Promise<void> {
  await page.goto('./');
  await expect(server(page, /^S1, /)).toBeVisible();
  await expect(async () => {
    await page.keyboard.press('End');
    await expect(server(page, /^S3, .*leader/)).toBeVisible({ timeout: 1000 });
  }).toPass();
  await page.locator('.stage-grid').waitFor();
}

test('in six clicks, an entry is on the leader alone, then beside another, then removed @main', async ({
  page,
}) => {
  await afterOpening(page);
  const lost = entries(page, /^S\d entry \d+, term \d+: x=2,/);

  await button(page, /^Pause$/).click();
  await control(page, /^Write x=2$/).click();
  await expect(lost).toHaveAccessibleName(/^S3 entry 3, term 1: x=2, not known to be committed/);

  await control(page, /^Crash S3$/).click();
  await button(page, /^Play$/).click();
  await expect(leader(page)).toBeVisible();
  await control(page, /^Write x=3$/).click();
  await expect(entries(page, /^S\d entry 4, term \d+: x=3,/)).toHaveCount(4);
  await expect(entries(page, /^S[1245] entry 3, term \d+: t\d+, no-op,/)).toHaveCount(4);
  await expect(lost).toHaveAccessibleName(/^S3 entry 3, term 1: x=2/);

  await control(page, /^Restart S3$/).click();
  await expect(entries(page, /^S3 entry 3, term \d+: t\d+, no-op,/)).toBeVisible();
  await expect(lost).toHaveCount(0);
});

test('a server joins the running cluster, another leaves, and a new cluster can be undone', async ({
  page,
}) => {
  await skipOpening(page);
  const menu = button(page, /^\d servers$/);
  const sentence = page.locator('.stage-text');
  await chooseInMenu(page, 'size', 'Add a server');
  await expect(sentence).toContainText('S6 receives the log, but cannot vote');
  await menu.blur();
  await playUntil(page, sentence.filter({ hasText: 'All six servers have the same log' }), 'ArrowRight');
  await server(page, /^S1, /).click();
  await chooseMore(page, /^Remove$/);
  await playUntil(page, server(page, /^S1, .*removed/), 'ArrowRight');
  await expect(menu).toHaveText('5 servers');
  await chooseInMenu(page, 'size', '3 servers');
  await expect(server(page, /^S\d, /)).toHaveCount(3);
  await button(page, /^Undo the change of scenario$/).click();
  await expect(server(page, /^S\d, /)).toHaveCount(6);
});

test('a scenario from the gallery plays, and so does a write in it @slow', async ({ page }) => {
  await afterOpening(page);
  await galleryButton(page).click();
  await button(page, /^How is a leader elected\?$/).click();
  // Until the scenario has loaded, the leader is that of the opening.
  await expect(scenarioTitle(page)).toHaveText('Electing a leader and committing a value');
  await expect(leader(page)).toBeVisible();
  await control(page, /^Write /).click();
  // On a busy machine, the click comes after the scenario's own write of x=10.
  await expect(entries(page, /^S\d entry (2, term \d+: x=1|3, term \d+: x=11?),/)).toHaveCount(5);
});
