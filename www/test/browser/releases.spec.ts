// Publishes two releases one after the other, as a host of static files does: the second replaces all files of the first.

import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { expect, expectProblems, freshTest as test } from './page.ts';
import { strict } from './policy.mjs';
import {
  ignoreServiceWorkerRequests,
  pageIsStored,
  siteIsStored,
  stageIsStored,
  storeSite,
} from './stored-site.ts';

test.use({ serviceWorkers: 'allow' });
ignoreServiceWorkerRequests();

let folder: string;
let server: Awaited<ReturnType<typeof serve>>;

test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'releases-'));
  publish(1);
  server = await serve(folder, '0', strict);
});

test.afterEach(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

/** Entries of the service worker's list. Most tests store the website twice, and one answer is enough for them. */
const SPARED_FILES = /\{url:["`](?![^}]*up-to-date-vote)(questions|start)\/[^}]*\.(html|svg)["`][^}]*\},/g;

/** Replaces all files by the built page with another name and content for each script, as if every script had changed. */
function publish(release: number): void {
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
  mkdirSync(join(folder, 'assets'));
  for (const name of ['start', 'docs', 'figures', 'learn', 'questions', 'search'])
    cpSync(join(SITE, name), join(folder, name), { recursive: true });
  // The scripts of the answers and the figures are copied as they are.
  const renamed = (text: string) =>
    text.replace(/(?<!(?:questions|figures)\/[\w-]*)-([\w-]{8})\.js\b/g, `-$1.${release}.js`);
  for (const name of [
    'index.html',
    'sw.js',
    ...readdirSync(`${SITE}/assets`).map((name) => `assets/${name}`),
  ]) {
    let content = readFileSync(join(SITE, name));
    if (/\.(js|html)$/.test(name)) content = Buffer.from(renamed(content.toString()));
    if (name === 'sw.js')
      content = Buffer.from(
        content
          .toString()
          .replace(SPARED_FILES, '')
          .replace(/revision:["`]\w+["`]/g, `revision:"${release}"`),
      );
    if (name.endsWith('.js'))
      content = Buffer.from(`${content};(globalThis.releases??=new Set).add(${release});`);
    writeFileSync(join(folder, renamed(name)), content);
  }
}

/** The releases that the page's scripts come from. */
const releases = (page: Page) =>
  page.evaluate(() => [...(globalThis as unknown as { releases: Set<number> }).releases]);

/** The releases whose scripts are kept for offline use. */
const keptReleases = (page: Page) =>
  page.evaluate(async () => {
    const names = (await caches.keys()).filter((name) => name.startsWith('workbox-precache'));
    const kept = await Promise.all(names.map(async (name) => (await caches.open(name)).keys()));
    return [...new Set(kept.flat().flatMap(({ url }) => /\.(\d)\.js$/.exec(url)?.[1] ?? []))];
  });

/** Opens the page and stores the whole website. */
async function visit(page: Page): Promise<void> {
  await page.goto(server.address);
  await ready(page);
  await storeSite(page);
}

const ready = (page: Page) => expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();

/** Opens the editor, which is fetched only when somebody opens it. The opening has no button for the drawer. */
async function openEditor(page: Page): Promise<void> {
  await page.keyboard.press('e');
  await expect(page.getByRole('textbox', { name: 'Scenario' })).toBeVisible();
}

/** Reloads the page without a network. */
async function reloadOffline(page: Page): Promise<void> {
  server.close();
  await page.reload();
  await ready(page);
}

const lookForRelease = (page: Page) =>
  page.evaluate(async () => (await navigator.serviceWorker.ready).update().then(() => {}));

const offer = (page: Page) => page.getByRole('status').filter({ hasText: 'A new version' });

test('a page that stays open keeps working after a new release, and offers to reload @slow', async ({
  page,
}) => {
  await visit(page);
  publish(2);
  await openEditor(page);
  expect(await releases(page)).toEqual([1]);
  await lookForRelease(page);
  await expect(offer(page)).toBeVisible();
  await siteIsStored(page); // the new release is stored completely while it waits
  expect(await releases(page)).toEqual([1]);
  await offer(page).getByRole('button', { name: 'Reload' }).click();
  await expect.poll(() => releases(page).catch(() => null)).toEqual([2]);
  await ready(page);
  await expect(offer(page)).toHaveCount(0);
});

test('a returning visitor gets the whole new release, also offline', async ({ page, context }) => {
  await visit(page);
  await page.close();
  publish(2);
  const back = await context.newPage();
  await back.goto(server.address);
  await siteIsStored(back);
  // Chromium postpones the new worker's activation if the old one is serving requests at that moment,
  // so the editor's files are requested only afterwards.
  await expect.poll(() => keptReleases(back)).toEqual(['2']);
  await openEditor(back);
  expect(await releases(back)).toEqual([2]);
  await expect(offer(back)).toHaveCount(0);
  await reloadOffline(back);
  await expect(back.getByRole('textbox', { name: 'Scenario' })).toBeVisible(); // a reload keeps it open
  expect(await releases(back)).toEqual([2]);
});

test('the first release works offline @long', async ({ page }) => {
  await visit(page);
  await reloadOffline(page);
  await openEditor(page);
  expect(await releases(page)).toEqual([1]);
});

test('Reload works in a second tab, after the first has activated the new release @slow', async ({
  page,
  context,
}) => {
  await visit(page);
  const second = await context.newPage();
  await second.goto(server.address, { waitUntil: 'networkidle' });
  publish(2);
  await lookForRelease(page);
  await expect(offer(second)).toBeVisible();
  for (const tab of [page, second]) {
    await offer(tab).getByRole('button', { name: 'Reload' }).click();
    await expect.poll(() => releases(tab).catch(() => null)).toEqual([2]);
  }
});

test('an old page that opens offline keeps its files while a new release waits @slow', async ({ page }) => {
  await visit(page);
  publish(2);
  await lookForRelease(page);
  await expect(offer(page)).toBeVisible();
  await reloadOffline(page);
  await expect(offer(page)).toBeVisible();
  await openEditor(page);
  expect(await releases(page)).toEqual([1]);
  expectProblems(page); // the browser reports that the server is gone
});

test('a new release updates the stage and the visited pages, and stores nothing more @slow', async ({
  page,
}) => {
  await page.goto(`${server.address}docs/cli.html`);
  await pageIsStored(page);
  await page.goto(`${server.address}?run`);
  await pageIsStored(page);
  await page.goto(server.address);
  await stageIsStored(page);
  publish(2);
  await lookForRelease(page);
  await offer(page).getByRole('button', { name: 'Reload' }).click();
  await expect.poll(() => releases(page).catch(() => null)).toEqual([2]);
  await stageIsStored(page);
  await reloadOffline(page);
  for (const [path, heading] of [
    ['?run', /trace/],
    ['docs/cli.html', 'Use the command line'],
    ['docs/own.html', 'This page is not available offline'],
  ] as const) {
    await page.goto(server.address + path);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(heading);
  }
  expectProblems(page);
});

test('a complete copy survives an interrupted update, and is then updated @slow', async ({ page }) => {
  await visit(page);
  // A page without scripts. The stored release lacks some of the next one's files.
  await page.goto(`${server.address}start/start.css`);
  await page.evaluate(async () => {
    const cache = await caches.open((await caches.keys())[0] ?? '');
    for (const { url } of await cache.keys()) if (/narrow/.test(url)) await cache.delete(url);
  });
  publish(2);
  const { port } = new URL(server.address);
  server.close();
  server = await serve(folder, port, strict, (path) => void (path === '/docs/cli.html' && server.close()));
  const outcome = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const { installing } = registration;
    await new Promise((resolve) => installing?.addEventListener('statechange', resolve));
    return installing?.state;
  });
  expect(outcome).toBe('redundant');
  await page.goto(`${server.address}questions/up-to-date-vote.html`);
  await expect(page.locator('.story-panel').first()).toBeVisible();

  server = await serve(folder, port, strict);
  await page.goto(server.address);
  await siteIsStored(page);
  expectProblems(page);
});

test.describe('without a service worker', () => {
  test.use({ serviceWorkers: 'block' });

  test('a page without a service worker reloads once when a part of it was replaced @slow', async ({
    page,
  }) => {
    await page.goto(server.address);
    await ready(page);
    publish(2);
    await page.keyboard.press('e');
    await expect.poll(() => releases(page).catch(() => null)).toEqual([2]);
    expectProblems(page); // the browser reports the missing file
  });
});
