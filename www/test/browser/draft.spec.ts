// `npm start` serves the page while its other parts are being built.

import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { lateModules } from '../../../scripts/tasks/late-modules.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { expect, freshTest, goToPage } from './page.ts';

freshTest('a part that is not built yet says so, and begins by itself @long', async ({ page, context }) => {
  let finish = () => {};
  const building = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const late = [...lateModules().map(({ name }) => `/assets/${name}`), '/docs/'];
  const server = await serve(SITE, '0', {}, (path) => (late.includes(path) ? building : undefined));
  const notice = (tab: Page) => tab.getByRole('status').filter({ hasText: 'still being built' });

  await page.goto(server.address);
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  await expect(notice(page)).toHaveCount(0);
  await goToPage(page, 'Write Raft');
  await expect(notice(page)).toBeVisible();
  const experiments = await context.newPage();
  await experiments.goto(`${server.address}?experiments`);
  await expect(notice(experiments)).toBeVisible();
  const manual = await context.newPage();
  await manual.goto(`${server.address}docs/`);
  await expect(manual.getByText('This page is still being built.')).toBeVisible();

  finish();
  await expect(page.getByRole('button', { name: /^S1, term 0/ })).toBeVisible();
  await expect(notice(page)).toHaveCount(0);
  await expect(experiments.getByRole('row').nth(1)).toContainText('ms');
  await expect(manual.getByRole('heading', { name: 'Start here' })).toBeVisible();
  server.close();
});
