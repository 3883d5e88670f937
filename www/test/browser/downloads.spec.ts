// The budgets for downloads. The draft's engine is larger, so bytes count only in the published build.

import { readdirSync, readFileSync } from 'node:fs';
import { extname } from 'node:path';
import type { Page } from '@playwright/test';
import { PUBLISHED, SITE } from '../../../scripts/tasks/builds.mjs';
import { BUDGETS, firstVisit, total, weigh } from '../../../scripts/tasks/size.mjs';
import { expect, fileTest, hold, sample, freshTest as test } from './page.ts';

const ENGINE = /\/assets\/(engine-|raft_wasm_bg)/;
/** What the manual asks for. */
const POLICY = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; img-src data:";

const README_BLOCK = /^```raft\n(.*?)^```/ms.exec(readFileSync('README.md', 'utf8'))?.[1] ?? '';
const EVERYTHING = `raft 1
#| show: cluster voters logs roles timeline sequence space-time compare
#| buttons: etcd: preset etcd
#| slider: latency 1ms..20ms
servers 3
@0ms timeout S1
@50ms C1 put x=1
@200ms end
`;

type Budget = (typeof BUDGETS)['codeBlock'];

function expectWithin(budget: Budget, names: readonly string[]): void {
  // The draft has no engine to stream, so a code block needs this script too.
  const counted =
    SITE === PUBLISHED.folder ? names : names.filter((name) => name !== 'embed/raft-playground.js');
  expect(counted.length, names.join('\n')).toBeLessThanOrEqual(budget.requests);
  if (SITE !== PUBLISHED.folder) return;
  const files = names.filter((name) => name !== 'mine.raft').map((name) => weigh(SITE, name));
  expect(total('', files).gzip, JSON.stringify(files, null, 1)).toBeLessThanOrEqual(budget.bytes);
}

/** Whether a file has a part of the message flow: its reader, its drawing, its column or its cards. */
const hasFlow = (name: string): boolean =>
  name.endsWith('.js') &&
  /joinedSeq|flow-lifeline|flow-rows|flow-changes/.test(readFileSync(`${SITE}/${name}`, 'utf8'));

/** Opens a figure twice: to see what it downloads, and to see that it asks for all of that without the engine. */
async function expectFigureWithin(budget: Budget, page: Page, address: string): Promise<void> {
  const requested: string[] = [];
  page.on('request', (request) => {
    const name = new URL(request.url()).pathname.slice(1) || 'index.html';
    if (name !== 'post.html') requested.push(name);
  });
  await page.route('**/mine.raft', (route) => route.fulfill({ body: EVERYTHING }));
  const picture = page.locator('.figure-pictures svg, .story-drawing svg').first();
  await page.goto(address, { waitUntil: 'networkidle' });
  await expect(picture).toBeVisible();
  await expect(page.getByRole('alert')).toHaveText([]);
  await page.goto('about:blank');
  const needed = requested.splice(0).sort();
  expectWithin(budget, needed);
  expect(needed.filter(hasFlow)).toEqual([]);

  const release = await hold(page, ENGINE);
  await page.goto(address, { waitUntil: 'commit' });
  await expect.poll(() => requested.toSorted()).toEqual(needed);
  await expect(picture).toHaveCount(0);
  release();
  await expect(picture).toBeVisible();
}

fileTest('a first visit stays within its budget', () => {
  expectWithin(
    BUDGETS.firstVisit,
    firstVisit(SITE).map(({ name }) => name),
  );
});

test('the stage works before the message flow has loaded, which stays within its budget', async ({
  page,
}) => {
  const requested = new Set<string>();
  page.on('request', (request) => requested.add(new URL(request.url()).pathname.slice(1)));
  const release = await hold(page, /\/assets\/column-/);
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=100ms', { waitUntil: 'commit' });
  await page.getByRole('button', { name: 'Crash S1' }).click();
  await expect(page.locator('.stage-flow')).toHaveText('Loading…');
  release();
  await expect(page.locator('.move-title')).toHaveText(['Start', 'Crash the leader, S1']);
  expectWithin(BUDGETS.flow, [...requested].filter(hasFlow));
  expect(firstVisit(SITE).filter(({ name }) => hasFlow(name))).toEqual([]);
});

for (const [what, text, budget] of [
  ['from the README', README_BLOCK, BUDGETS.plainCodeBlock],
  ['with a story', 'raft 1\n#| story: true\nelect S1', BUDGETS.storyCodeBlock],
  ['with a layer', 'raft 1\n#| show: cluster disks\nelect S1', BUDGETS.layeredCodeBlock],
  ['with every part', EVERYTHING.replace('#|', '#| lang: zh\n#|'), BUDGETS.codeBlock],
] as const)
  test(`a code block ${what} stays within its budget, and no request waits for the engine`, async ({
    page,
  }) => {
    const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
      <script type="module" src="embed/markdown.js"></script><pre><code class="language-raft">${text}</code></pre>`;
    const headers = { 'Content-Type': 'text/html', 'Content-Security-Policy': POLICY };
    await page.route('**/post.html', (route) => route.fulfill({ body, headers }));
    await expectFigureWithin(budget, page, './post.html');
  });

for (const address of sample(
  [
    './frame.html?embed#raft+1/elect+S1/story=1',
    './frame.html?embed#raft+1/servers+3/200ms+end/show=cluster+timeline',
    './frame.html?embed#raft+1/scenario=leader-crash/show=timeline+space-time',
    './frame.html?embed&scenario=leader-crash&show=sequence+space-time&buttons=etcd:+preset+etcd',
    './?embed&narration=none&show=space-time#raft+1/servers+3/200ms+end',
  ],
  2,
))
  test(`the iframe ${address} stays within its budget, and no request waits for the engine`, ({ page }) =>
    expectFigureWithin(BUDGETS.iframe, page, address));

test('an iframe with `src` needs one more request, and none waits for the engine', ({ page }) => {
  const budget = { ...BUDGETS.iframe, requests: BUDGETS.iframe.requests + 1 };
  return expectFigureWithin(budget, page, './frame.html?embed&src=mine.raft');
});

for (const address of ['./start/', './docs/steps.html'])
  test(`${address} streams the engine, and its listings stay text`, async ({ page }) => {
    const engines: string[] = [];
    page.on('request', (request) => ENGINE.test(request.url()) && engines.push(extname(request.url())));
    await page.goto(address);
    await expect(page.locator('#fig-1 .root .figure-pictures svg').first()).toBeVisible();
    expect(engines).toEqual([SITE === PUBLISHED.folder ? '.bin' : '.js']);
    await expect(page.locator('[data-raft-block]')).toHaveCount(0);
  });

fileTest('the element names no Node module that a bundler would try to resolve', () => {
  const folder = `${SITE}/embed`;
  const scripts = readdirSync(`${folder}/assets`).map((name) => `assets/${name}`);
  for (const name of [...scripts, 'raft-playground.whole.js'])
    expect(
      /(define|require)\(\[?["`](node:|stream\b)/.test(readFileSync(`${folder}/${name}`, 'utf8')),
      name,
    ).toBe(false);
});
