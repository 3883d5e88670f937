// No page is blank when the network or the browser fails: it works, or says why not.

import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { Page } from '@playwright/test';
import { STAGE_CHUNKS } from '../../../scripts/site/service-worker.mjs';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { finishStoring } from '../cross-browser.mjs';
import { expect, expectProblems, inTurn, freshTest as test } from './page.ts';
import { strict } from './policy.mjs';
import {
  filesAreStored,
  ignoreServiceWorkerRequests,
  pageIsStored,
  siteIsStored,
  stageIsStored,
  storeSite,
} from './stored-site.ts';

const SIDE_PAGES = ['?break', '?experiments', '?own', '?run'];

const cluster = (page: Page) => page.getByRole('button', { name: /^S1, / });

test.describe('after one visit', () => {
  test.use({ serviceWorkers: 'allow' });
  ignoreServiceWorkerRequests();

  /** Stores the website from a server of its own, stops that, and returns its URL. */
  async function visitOnce(page: Page): Promise<string> {
    const server = await serve(SITE, '0', strict);
    try {
      await page.goto(server.address);
      await storeSite(page);
      return server.address;
    } finally {
      server.close();
    }
  }

  // Storing the website takes longer than these steps, so they share a visit. Without a server, none can store a file for the next.
  test('all pages, and the parts that load on use, work offline', async ({ page }) => {
    const site = await visitOnce(page);
    await test.step('the search loads on use, and works offline by keyboard', async () => {
      const requested: string[] = [];
      page.on('request', (request) => requested.push(request.url()));
      await page.goto(`${site}docs/decisions/`);
      expect(requested.join()).not.toMatch(/search\/.*json|combobox/);
      await page.getByRole('combobox').fill('keyboard shortcuts');
      await expect(page.getByRole('search').getByRole('status')).toHaveText(/^Results for/);
      await page.keyboard.press('Enter');
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Keyboard shortcuts');
    });
    await test.step('an answer has its image for a phone', async () => {
      const image = `${site}questions/pictures/narrow/up-to-date-vote.svg`;
      expect(await page.evaluate(async (url) => (await fetch(url)).text(), image)).toMatch(/^<svg/);
    });
    await test.step('an answer plays offline', async () => {
      await page.goto(`${site}questions/up-to-date-vote.html`);
      await page.getByRole('button', { name: 'Play' }).click();
      await expect(page.getByRole('button', { name: 'Next' })).toBeVisible();
    });
    await test.step('all pages work offline', async () => {
      for (const [path, content] of [
        ['?editor', '.figure'],
        ['?break', 'h1'],
        ['?experiments', 'h1'],
        ['?own', '.cm-editor'],
        ['?run', 'h1'],
        ['?logs=112/11/13', '.ask-table svg'],
        ['?embed&scenario=figure-8', '[data-picture] svg'],
        ['index.html?scenario=figure-8', '[data-picture] svg'],
        ['docs/cli.html', 'main pre'],
        ['questions/up-to-date-vote', '.story-panel'],
        ['questions?q=vote', '#search-results a'],
      ] as const) {
        await page.goto(site + path);
        await expect(page.locator(content).first(), path).toBeVisible();
      }
    });
  });

  test('a reader has only the stage, Learn and the pages that they visited @slow', async ({ page }) => {
    const served: string[] = [];
    const { address, close } = await serve(SITE, '0', strict, (path) => void served.push(path));
    await page.goto(`${address}?break`);
    await pageIsStored(page);
    await page.goto(address);
    await stageIsStored(page);
    await page.goto(`${address}docs/cli.html`, { waitUntil: 'networkidle' });
    close();
    expect(served.filter((path) => /\.html$|write-page/.test(path))).toEqual([
      '/learn/index.html',
      '/learn/zh/index.html',
      '/docs/cli.html',
    ]);

    const failed: string[] = [];
    page.on('requestfailed', (request) => {
      // Leaving a page aborts its pending requests. A file that is not stored gives ERR_FAILED.
      if (request.failure()?.errorText !== 'net::ERR_ABORTED') failed.push(request.url());
    });
    for (const query of ['?scenario=leader-crash&view=stage', '?scenario=leader-crash']) {
      await page.goto(address + query, { waitUntil: 'networkidle' });
      await cluster(page).click();
      await expect(page.locator('.inspect-card')).toBeVisible();
    }
    await page.goto(`${address}?scenario=leader-crash&view=stage`);
    await page.getByRole('button', { name: /^Rules/ }).click();
    await page.getByRole('switch', { name: 'PreVote' }).click();
    await expect(page.locator('.moves-notice')).toContainText('Replayed with PreVote');
    await expect(page.locator('.analysis')).toContainText('can commit writes');
    await page.getByRole('switch', { name: 'Move by move' }).click();
    await page.getByRole('button', { name: /^Crash S\d$/ }).click();
    await expect(page.locator('.stage-flow')).toContainText(/Crash .*S\d/);
    expect(failed).toEqual([]);
    for (const [path, heading] of [
      ['?break', /^Take one rule away/],
      ['docs/cli.html', 'Use the command line'],
      ['learn/', 'Raft in one evening'],
      ['docs/own.html', 'This page is not available offline'],
    ] as const) {
      await page.goto(address + path);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(heading);
    }
    expectProblems(page);
  });

  for (const [when, lastFile] of inTurn(
    [
      ['the stage', /^\/assets\/overlays-/],
      ['the rest', /^\/docs\/cli\.html/],
    ] as const,
    1,
  ))
    test(`storing continues when the network returns, after it failed during ${when} @slow`, async ({
      page,
    }) => {
      let isDown = false;
      const first = await serve(SITE, '0', strict, (path) => {
        if (!lastFile.test(path)) return;
        first.close();
        isDown = true;
      });
      await page.goto(first.address);
      if (when === 'the rest') await page.evaluate(finishStoring, 'website');
      await expect.poll(() => isDown).toBe(true);
      await page.evaluate(finishStoring, 'visited');
      await page.waitForLoadState('networkidle');
      const stored = await page.evaluate(async () => {
        const cache = await caches.open((await caches.keys())[0] ?? '');
        return (await cache.keys()).map(({ url }) => new URL(url).pathname);
      });

      const served: string[] = [];
      const second = await serve(SITE, new URL(first.address).port, strict, (path) => void served.push(path));
      await page.evaluate(() => dispatchEvent(new Event('online')));
      if (when === 'the rest') await siteIsStored(page);
      else await filesAreStored(page, JSON.parse(readFileSync(`${SITE}/${STAGE_CHUNKS}`, 'utf8')));
      second.close();
      expect(served.filter((path) => stored.includes(path))).toEqual([]);
      expectProblems(page);
    });

  test('failed requests leave no page blank @slow', async ({ page }) => {
    const site = await visitOnce(page);
    await test.step('the stored page opens if the server hangs or fails', async () => {
      const faults: RequestListener[] = [
        () => {},
        (_, response) => response.writeHead(200, { 'Content-Type': 'text/html' }).write('<!doctype html>'),
        (_, response) => response.writeHead(502).end(),
      ];
      for (const fault of faults) {
        const server = createServer(fault).listen(Number(new URL(site).port), '127.0.0.1');
        try {
          await page.goto(site);
          await expect(cluster(page)).toBeVisible();
        } finally {
          server.close();
          server.closeAllConnections();
        }
      }
    });
    await test.step('the front page shows a picture offline, and a page that is not stored says so', async () => {
      await page.goto(`${site}start/`);
      await expect(page.locator('#fig-1').getByRole('img', { name: /^S1: leader/ })).toBeVisible();
      await page.goto(`${site}start/zh/`);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Raft 是如何工作的');
      await page.goto(`${site}raft-playground.html`);
      await expect(page.getByRole('heading')).toHaveText('This page is not available offline');
    });
    expectProblems(page);
  });
});

for (const [what, files, paths] of [
  ['main script', /assets\/index-.*js/, ['./', '?break', '?embed']],
  ['own script', /assets\/(\w+-page|shared)-/, [...SIDE_PAGES, '?embed']],
  ['WebAssembly', /\.(wasm|bin)$/, ['./', '?break', '?experiments', '?own', '?embed']],
] as const)
  test(`a page whose ${what} cannot be loaded says so @slow`, async ({ page }) => {
    await page.route(files, (route) => route.abort());
    for (const path of paths) {
      await page.goto(path);
      await expect(page.getByText('could not be loaded').first(), path).toBeVisible();
    }
    expectProblems(page);
  });

test('the engine loads at the second attempt', async ({ page }) => {
  await page.route(/\.(wasm|bin)$/, (route) => route.fulfill({ status: 503 }));
  await page.goto('./');
  await expect(page.getByRole('alert')).toContainText('The simulation could not be loaded');
  for (const detail of ['raft_wasm_bg', '503']) await expect(page.getByRole('alert')).toContainText(detail);
  await expect(page.getByRole('alert')).not.toContainText(/connection|offline/);
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(cluster(page)).toBeVisible();
  expectProblems(page);
});

test('a page that gets no script at all says that it is still loading', async ({ page }) => {
  await page.route(/\.js$/, (route) => route.abort());
  await page.goto('./');
  const shown = (element: Element) => {
    const { content, opacity } = getComputedStyle(element, '::after');
    return opacity === '1' ? content : '';
  };
  await expect.poll(() => page.locator('raft-playground').evaluate(shown)).toContain('Still loading');
  expectProblems(page);
});
