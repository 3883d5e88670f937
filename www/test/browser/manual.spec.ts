// The manual on a hosted copy.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { expect, freshTest as test } from './page.ts';
import { strict } from './policy.mjs';

test('Copy gives a block’s text or its commands, and selects them if the browser refuses', async ({
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./docs/cli.html');
  const buttonOf = (hasText: string) => page.locator('.listing', { hasText }).getByRole('button');
  for (const command of [
    'raft run leader-crash',
    'raft picture leader-crash --from 750ms --to 1100ms -o crash.svg',
  ]) {
    await buttonOf(command).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(command);
  }
  await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
  await buttonOf('raft run leader-crash').press('Enter');
  expect(await page.evaluate(() => String(getSelection()))).toBe('raft run leader-crash');
});

test('a step’s figure opens at its result, and a thumbnail opens in the editor @slow', async ({ page }) => {
  await page.goto('./docs/steps.html#leader');
  const figure = page.locator('#fig-1');
  await expect(figure.locator('[slot=first-picture]')).toHaveCount(0);
  await expect(figure.getByRole('button', { name: 'Next' })).toBeDisabled();
  await figure.getByRole('button', { name: 'Back' }).click();
  await expect(figure.getByRole('button', { name: 'Next' })).toBeEnabled();

  await page.goto('./docs/reference/fields.html#layers');
  const thumbnail = page.getByRole('img', { name: 'A leader with a bar for its lease' });
  await expect(thumbnail.locator('svg:visible').first()).toContainText('lease');
  await thumbnail.click({ force: true }); // its link covers it
  await expect(page.locator('.cm-content')).toContainText('#| show: cluster leases');
});

test('the manual and its search show the URL of their own copy', async ({ page }) => {
  const folder = mkdtempSync(join(tmpdir(), 'manual-'));
  mkdirSync(join(folder, 'docs'));
  symlinkSync(resolve(SITE), join(folder, 'docs/$& 图'));
  const server = await serve(folder, '0', strict('/docs/'));
  const site = new URL('docs/$& 图/', server.address).href;
  try {
    await page.goto(`${site}docs/embedding.html?from=chat#recipes`);
    await expect(page.getByRole('main')).toContainText(`src="${site}embed/`);
    await page.goto(`${site}docs/cli.html`);
    await expect(page.getByRole('main')).toContainText(`--home ${site}`);
    await expect(page.getByRole('main')).not.toContainText('your.host');
    await page.getByRole('combobox').fill('markdown README home');
    await expect(page.getByRole('search').getByRole('group', { name: 'Docs' })).toBeVisible();
    await expect(page.getByRole('search')).not.toContainText('your.host');
  } finally {
    server.close();
    rmSync(folder, { recursive: true });
  }
});
