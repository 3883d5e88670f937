// What offline storage costs the server: a visitor downloads only what they use or ask for, and nothing while the server is busy.

import { createServer } from 'node:http';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { total, weigh } from '../../../scripts/tasks/size.mjs';
import { finishStoring } from '../cross-browser.mjs';
import { accessibilityProblems, expect, expectProblems, freshTest as test } from './page.ts';
import { strict } from './policy.mjs';
import { ignoreServiceWorkerRequests, pageIsStored, siteIsStored } from './stored-site.ts';

test.use({ serviceWorkers: 'allow' });
ignoreServiceWorkerRequests();

const ANSWER = 'questions/up-to-date-vote.html';

let server: { readonly close: () => void };
let site: string;
let requests: string[];

/** This server sends no validators, so each request costs the whole file. */
async function serveFiles(port: string): Promise<void> {
  const files = await serve(SITE, port, strict, (path) => void requests.push(path));
  server = files;
  site = files.address;
}

/** Replaces the server with one that answers 429. */
function refuseAll(retryAfter: string): void {
  server.close();
  requests = [];
  const busy = createServer(({ url = '' }, response) => {
    if (url !== '/sw.js') requests.push(url); // the browser looks for a new release by itself
    response.writeHead(429, { 'Retry-After': retryAfter }).end('Too many requests');
  }).listen(Number(new URL(site).port), '127.0.0.1');
  server = { close: () => busy.close().closeAllConnections() };
}

test.beforeEach(async () => {
  requests = [];
  await serveFiles('0');
});
test.afterEach(() => server.close());

const gzipBytes = (paths: readonly string[]): number =>
  total(
    '',
    paths.map((path) => weigh(SITE, path.replace(/\/$/, '/index.html'))),
  ).gzip;

const firstPanel = (page: Page) => page.locator('.story-drawing svg:visible').first();
const status = (page: Page) => page.locator('.offline-copy').getByRole('status');

async function openManual(page: Page): Promise<void> {
  await page.goto(`${site}docs/playground.html#offline`);
  await expect(status(page)).toHaveText(/needs \d+ MB of storage/);
}

const download = (page: Page) =>
  page.getByRole('button', { name: /^Download the website \(\d+ MB\)$/ }).click();

test('a story’s link costs at most 1.2 times what the page needs, and then opens offline @slow', async ({
  page,
  browser,
}) => {
  const link = `${site}#raft+1/elect+S1/story=1`;
  const plain = await browser.newPage({ serviceWorkers: 'block' });
  await plain.goto(link);
  await expect(firstPanel(plain)).toBeVisible();
  await plain.close();
  const needed = gzipBytes(requests.splice(0).filter((path) => !/offline|workbox/.test(path)));

  await page.goto(link);
  await expect(firstPanel(page)).toBeVisible();
  await pageIsStored(page);
  // The worker has nothing left to download, so waiting longer would add nothing.
  expect(await page.evaluate(finishStoring, 'visited')).toMatchObject({
    extent: 'visited',
    state: 'complete',
  });
  expect(gzipBytes(requests) / needed, requests.join('\n')).toBeLessThanOrEqual(1.2);

  server.close();
  await page.reload();
  await expect(firstPanel(page)).toBeVisible();
  expectProblems(page);
});

test('an answer is stored without the playground, and a 429 does not replace it', async ({ page }) => {
  await page.goto(site + ANSWER);
  await pageIsStored(page);
  await page.evaluate(finishStoring, 'visited');
  expect(requests.filter((path) => path.startsWith('/assets/'))).toEqual([]);

  refuseAll('3600');
  // On a busy machine, the first reload may give up on the server before its refusal arrives.
  await page.reload();
  await expect(firstPanel(page)).toBeVisible();
  await expect.poll(async () => (await page.evaluate(finishStoring, 'visited')).retryAt).toBeGreaterThan(0);
  requests = [];
  await page.reload();
  await expect(firstPanel(page)).toBeVisible();
  expect(requests).toEqual([]);
  expectProblems(page);
});

test('the download waits for Retry-After, even in a restarted worker, and can be cancelled', async ({
  page,
  context,
}) => {
  await openManual(page);
  refuseAll('3600');
  await download(page);
  await expect(status(page)).toContainText('The server is busy');
  const devTools = await context.newCDPSession(page);
  await devTools.send('ServiceWorker.enable');
  await devTools.send('ServiceWorker.stopAllWorkers');
  await page.reload();
  await expect(status(page)).toContainText('The server is busy');
  const downloads = requests.filter((path) => !path.startsWith('/docs/')); // without the reload's own
  expect(downloads.length, downloads.join('\n')).toBeLessThanOrEqual(4); // those that were in flight
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('button', { name: /^Download the website/ })).toBeFocused();
  expectProblems(page);
});

test('the button shows progress, continues after a 429, and removes the download @slow', async ({ page }) => {
  await openManual(page);
  refuseAll('2');
  await download(page);
  await expect(status(page)).toContainText('The server is busy');
  await expect(page.getByRole('progressbar', { name: 'Download' })).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
  requests = [];
  await expect.poll(() => requests).not.toEqual([]);
  server.close();
  await expect(status(page)).toContainText('The download was interrupted');
  await serveFiles(new URL(site).port);
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(status(page)).toHaveText('The whole website is available offline.');
  await siteIsStored(page, site);

  await page.getByRole('button', { name: /^Remove the download/ }).click();
  await expect(status(page)).toHaveText(/needs \d+ MB of storage/);
  server.close();
  await page.goto(site + ANSWER);
  await page.getByRole('link', { name: 'playground' }).click();
  await expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();
  expectProblems(page);
});
