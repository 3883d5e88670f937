// Links to a run: opening them, updating the address, going back, and links with errors.

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import {
  chooseScenario,
  expect,
  expectProblems,
  hold,
  open,
  scenarioTitle,
  server,
  test,
  timeMs,
} from './page.ts';

const LINK =
  '#raft+1/title+Three+of+them/servers+3/seed+7/100ms+timeout+S1/600ms+C1+put+x=1/2000ms+end/at=700.5ms/view=space-time';

const hash = (page: Page) => page.evaluate(() => location.hash);

async function ready(page: Page): Promise<void> {
  await expect(page.locator('.single-view')).toBeVisible();
}

test('a link whose # has become %23 opens, with or without a query', async ({ page }) => {
  expectProblems(page); // the status 404
  for (const query of ['', '?theme=dark']) {
    await page.goto(`./${query}${LINK.replace('#', '%23')}`, { waitUntil: 'commit' });
    await expect(scenarioTitle(page)).toContainText('Three of them');
    await expect.poll(() => timeMs(page)).toBe(700.5);
  }
});

test('a link opens the run that its author saw, also after a reload @main', async ({ page }) => {
  await page.goto(`./${LINK}`);
  await ready(page);
  await expect(scenarioTitle(page)).toContainText('Three of them');
  await expect(page.getByRole('heading', { name: 'Space-time' })).toBeVisible();
  await expect.poll(() => timeMs(page)).toBe(700.5);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await page.keyboard.press('.');
  await expect.poll(() => timeMs(page)).toBeGreaterThan(700.5);
  const at = await timeMs(page);
  const written = async () => Number(/\/is=[\da-f]{8}\/.*\/at=([\d.]+)ms/.exec(await hash(page))?.[1]);
  await expect.poll(written).toBeCloseTo(at, 1); // the clock shows tenths of a millisecond
  await page.reload();
  await ready(page);
  await expect.poll(() => timeMs(page)).toBe(at);
});

test('a link can carry a program that the servers run, and only then the page loads what runs it @slow', async ({
  page,
}) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  await open(page);
  expect(loaded.filter((address) => address.includes('quickjs'))).toEqual([]);
  const program = 'function+ElectionTimeout.x28xme.x29x/.x7bx/me.drole+=+.qleader.q.x3bx/.x7dx';
  const link = `raft+1/title+Own/protocol+own/servers+3/100ms+timeout+S2/1000ms+end/program/${program}`;
  await page.goto('about:blank');
  await page.goto(`./#${link}/at=500ms`);
  await expect(scenarioTitle(page)).toContainText('Own');
  await expect(server(page, /^S2, .*leader/)).toBeVisible();
  expect(loaded.filter((address) => address.includes('quickjs'))).not.toEqual([]);
  await page.keyboard.press(',');
  await expect.poll(() => hash(page)).toContain('/program/function+ElectionTimeout');
});

test('a program that never ends is refused with its function, as a link and on Write Raft @slow', async ({
  page,
  context,
}) => {
  const program = 'function ElectionTimeout(me) { Array.prototype.reverse.call({ length: 2 ** 53 - 1 }); }';
  const link = encodeURIComponent(`raft 1\nprotocol own\nservers 3\n@0ms timeout S1\nprogram\n${program}`);
  // In the page and its workers, the clock advances only when it is read. With the real one, the sentence would depend on the machine's load.
  const clock = 'globalThis.testTime ??= ((performance.now = () => (globalThis.testTime += 2)), 0);';
  await context.route('**/assets/*.js', async (route) => {
    const script = readFileSync(`${SITE}${new URL(route.request().url()).pathname}`, 'utf8');
    await route.fulfill({ body: clock + script, contentType: 'text/javascript' });
  });
  const editor = await context.newPage();
  await Promise.all([page.goto(`./#${link}`), editor.goto(`./?own#${link}`)]);
  for (const one of [page, editor])
    await expect(one.getByRole('alert').first()).toContainText('ElectionTimeout did not end');
  await chooseScenario(page, 'The leader crashes');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await context.unrouteAll({ behavior: 'ignoreErrors' }); // the page may still load parts
});

test('the address contains the reader’s commands, and Back returns to the previous scenario', async ({
  page,
}) => {
  await open(page);
  expect(await hash(page)).toBe('');
  await page.keyboard.press('n');
  await expect.poll(() => hash(page)).toContain('/scenario=first-value');
  await chooseScenario(page, 'A split vote, resolved in the next term');
  await server(page, /^S1, /).click();
  await page.keyboard.press('c');
  await expect.poll(() => hash(page)).toContain('+crash+S1/');
  const crashed = await page.evaluate(() => location.href);
  await page.goBack();
  await expect(scenarioTitle(page)).toContainText('Electing a leader');
  await page.goForward();
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await page.goto('about:blank');
  await page.goto(crashed);
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
});

test('errors in a link are reported with their position, beside the current run or none', async ({
  page,
}) => {
  const wrong = './#raft+1/servers+3/1s+crahs+S1';
  const damaged = './#raft+1/deflate=AAAA/length=9';
  await page.goto(damaged);
  await expect(page.getByRole('alert')).toContainText(/looks incomplete.*damaged/s);
  await page.goto(wrong);
  await expect(page.getByRole('alert')).toContainText(/may have been cut off.*found "crahs"/s);
  await expect(page.getByRole('link', { name: 'Open it in the editor' })).toBeVisible();
  await expect(server(page, /^S\d, /)).toHaveCount(0);
  await page.goto('./#raft+1/servers+4');
  await expect(server(page, /^S\d, /)).toHaveCount(4);
  await page.goto(wrong);
  await expect(page.getByRole('list', { name: 'Errors' })).toContainText('found "crahs"');
  await page.goto(damaged);
  await expect(page.getByRole('alert')).toContainText('damaged');
  await expect(server(page, /^S\d, /)).toHaveCount(4);
});

test('a link whose run differs today names the release that made it', async ({ page }) => {
  await page.goto('./#raft%201;servers%203;@1s%20end');
  await expect(server(page, /^S\d, /)).toHaveCount(3);
  const link = '#raft+1/by=0.2.0/is=01234567/servers+4/1s+end';
  await page.goto(`./${link}`);
  await expect(page.getByRole('alert')).toContainText('This link was made with release 0.2.0.');
  await expect(server(page, /^S\d, /)).toHaveCount(4);
});

test('the URL is updated after a panel’s code loads late', async ({ page }) => {
  const release = await hold(page, /timeouts-controller/);
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=100ms');
  await page.getByRole('button', { name: 'Timeouts', exact: true }).click();
  await page.waitForTimeout(1500); // longer than the pause between two updates of the URL
  release();
  await expect.poll(() => hash(page)).toContain('/panel=timeouts');
});

test('a paused page does not change its address', async ({ page }) => {
  await page.goto(`./${LINK}`);
  await ready(page);
  await expect.poll(() => hash(page)).toContain('/is=');
  await page.evaluate(() => {
    (window as { writes?: number }).writes = 0;
    for (const name of ['pushState', 'replaceState'] as const)
      history[name] = () => {
        (window as { writes?: number }).writes = 1;
      };
  });
  await page.waitForTimeout(2500);
  expect(await page.evaluate(() => (window as { writes?: number }).writes)).toBe(0);
});
