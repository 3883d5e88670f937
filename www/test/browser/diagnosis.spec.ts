// What the page says when a cluster has no leader that lasts: why, and what helps.

import type { Locator, Page } from '@playwright/test';
import { expect, test } from './page.ts';

/** A leader that handed over and was then removed asks for votes again and again. */
const REMOVED =
  'raft+1/servers+5/100ms+timeout+S1/1000ms+transfer+S1.tS2/2000ms+remove+S1/12000ms+end/at=8000ms';

async function openReport(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Why, and what helps' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Full report' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  return page.getByRole('group', { name: 'Results of the checks' });
}

test('the page names the server that disturbs the others, and runs again with the setting that helps', async ({
  page,
}) => {
  await page.goto(`/#${REMOVED}`);
  const report = await openReport(page);
  await expect(report).toContainText('S1 is not a voter of this cluster, but does not know it.');
  await expect(report).toContainText('set pre-vote on');
  await report.getByRole('button', { name: 'Run again with it' }).click();
  await expect.poll(() => page.url()).toContain('set+pre-vote+on/100ms+timeout+S1');
});

test('the page names the line that causes a trouble, and plays the run without it', async ({ page }) => {
  await page.goto(
    '/#raft+1/servers+3/100ms+timeout+S1/500ms+snapshot+S3/1000ms+crash+S1+S2/9000ms+end/at=3000ms',
  );
  const report = await openReport(page);
  await expect(report).toContainText('The cause is @1000ms crash S1 S2.');
  await report.getByRole('button', { name: 'Play without this line' }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true }).first()).toBeVisible();
  await expect.poll(() => page.url()).toContain('500ms+snapshot+S3/9000ms+end');
});

test('a cluster without a majority gets its servers back @slow', async ({ page }) => {
  await page.goto('/#raft+1/servers+3/100ms+timeout+S1/1000ms+crash+S1+S2/5000ms+end/at=3000ms');
  const report = await openReport(page);
  await expect(report).toContainText('S1 and S2 are down, and 2 of 3 voters are needed.');
  await expect(report.getByRole('listitem').filter({ hasText: 'recover S3' })).toContainText(
    'Risk: Do this only if',
  );
  await report.getByRole('button', { name: 'Do it now' }).first().click();
  await expect.poll(() => page.url()).toContain('restart+S1+S2');
});

test('a client that gets no answers from a working leader is offered the cause', async ({ page }) => {
  await page.goto(
    '/#raft+1/servers+3/set+apply+900ms/set+client-timeout+300ms/0ms+timeout+S1/100ms+load+C1+put+every+100ms/3000ms+end/at=2050ms',
  );
  await expect(await openReport(page)).toContainText('entries more slowly than clients');
});
