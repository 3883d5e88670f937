// The parts of the page that load on demand (stage/panels/on-demand.ts): the first action of the reader loads them.

import type { Page } from '@playwright/test';
import { chooseControls, expect, expectProblems, hold, open, freshTest as test } from './page.ts';

const PARTS = ['groups', 'overlays', 'latencies', 'lessons'];

/** The names of the scripts that the page has requested so far, in order. */
function requestedScripts(page: Page): string[] {
  const names: string[] = [];
  page.on('request', (request) => {
    const name = /\/assets\/([\w-]+)-[\w-]{8}\.js$/.exec(request.url())?.[1];
    if (name) names.push(name);
  });
  return names;
}

test('the first action loads all parts except the editor', async ({ page }) => {
  const scripts = requestedScripts(page);
  await open(page);
  for (const part of [...PARTS, 'editor']) expect(scripts).not.toContain(part);
  await page.keyboard.press('.');
  await expect.poll(() => scripts).toEqual(expect.arrayContaining(PARTS));
  expect(scripts).not.toContain('editor');
  await chooseControls(page, 'Network');
  await expect(page.getByRole('slider', { name: 'Loss' })).toBeVisible();
});

test('a panel whose part cannot be loaded says so, and loads it later @slow', async ({ page }) => {
  await page.route('**/assets/overlays*', (route) => route.abort());
  await open(page);
  await page.keyboard.press('?');
  await expect(page.getByRole('alert')).toContainText('could not be loaded');
  await page.getByRole('button', { name: 'Try again' }).click();
  const reload = page.getByRole('button', { name: 'Reload the page' });
  await expect(reload).toBeVisible();
  await page.unroute('**/assets/overlays*');
  await reload.click();
  await expect(page.getByRole('dialog', { name: 'Help' })).toBeVisible();
  expectProblems(page);
});

test.describe('on a first visit', () => {
  test('cards and the main controls load before the first action, and the drawer does not @slow', async ({
    page,
    context,
  }) => {
    const scripts = requestedScripts(page);
    await page.goto('./');
    const arrived = () =>
      performance
        .getEntriesByType('resource')
        .map(({ name }) => name)
        .filter((name) =>
          /\/(timeouts|five-reads|timeouts-controller|reads-controller)-[\w-]{8}\.js/.test(name),
        );
    await expect.poll(async () => (await page.evaluate(arrived)).length).toBeGreaterThanOrEqual(4);
    await page.evaluate(`Promise.all((${arrived})().map((name) => import(name))).then(() => {})`);
    expect(scripts).not.toContain('drawer');
    await context.setOffline(true);
    await page.getByRole('button', { name: /^S1, / }).click();
    await expect(page.locator('.inspect-card')).toBeVisible();
    for (const control of ['timeouts', 'reads']) {
      await page.locator(`[data-control=${control}]`).click();
      await expect(page.locator('.stage-panel')).toBeVisible();
    }
    expectProblems(page);
  });

  test('the stage works before the narrator arrives, and narrates afterwards @slow', async ({ page }) => {
    const release = await hold(page, /\/narrator-/);
    await page.goto('./', { waitUntil: 'commit' });
    const stage = page.locator('.root .stage');
    await expect(stage).toContainText('Raft keeps the same data on several servers, even if some crash.');
    await stage.locator('[data-control=crash]').click();
    await expect(stage.locator('[data-control=restart]')).toBeVisible();
    await expect(stage.locator('.stage-text')).toContainText(/There is no leader|is the leader in term/);
    await expect(stage).not.toContainText('It was the leader');
    release();
    await expect(stage).toContainText('It was the leader');
    await expect(stage.locator('.stage-grid')).toHaveCSS('display', 'grid');
    await expect(stage.locator('[data-control=crash]')).toBeFocused();
  });

  test('the card of a client loads before the first action', async ({ page, context }) => {
    // On a busy machine, the network is also idle while the engine starts.
    const cards = page.waitForRequest(/\/cards-[\w-]{8}\.js/);
    await page.goto('./?scenario=first-value&view=stage&at=500ms');
    await page.evaluate(`import('${(await cards).url()}').then(() => {})`);
    await page.waitForLoadState('networkidle');
    await context.setOffline(true);
    await page.getByRole('button', { name: /^Client C1/ }).click();
    await expect(page.locator('.inspect-card').getByRole('button', { name: /^Write/ })).toBeVisible();
    expectProblems(page);
  });
});
