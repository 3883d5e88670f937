// The website below a sub-path, as GitHub Pages serves it.

import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

let folder: string;
let servers: Awaited<ReturnType<typeof serve>>[];
/** The address of the website, and that of a blog with another origin. */
let site: string;
let blog: string;
let problems: string[];

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'pages-'));
  symlinkSync(resolve(SITE), join(folder, 'raft-playground'));
  const [host, other] = [
    await serve(folder, '0', { 'Access-Control-Allow-Origin': '*' }),
    await serve(folder, '0'),
  ];
  [servers, site, blog] = [[host, other], `${host.address}raft-playground/`, `${other.address}blog.html`];
  writeFileSync(
    join(folder, 'blog.html'),
    `<!doctype html><title>Blog</title><link rel="icon" href="data:,">
    <script type="module" src="${site}embed/raft-playground.js"></script>
    <raft-playground scenario="leader-crash"></raft-playground>
    <iframe src="${site}?embed&scenario=leader-crash" width="800" height="600"></iframe>`,
  );
});

test.afterAll(() => {
  for (const server of servers) server.close();
  rmSync(folder, { recursive: true });
});

test.beforeEach(({ page }) => {
  problems = [];
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('response', (answer) => answer.status() >= 400 && problems.push(answer.url()));
});

test.afterEach(() => expect(problems, 'errors and missing files').toEqual([]));

const firstServer = (within: Pick<Page, 'getByRole'>) => within.getByRole('button', { name: /^S1, / });

test('the page, a search in a worker, the front page and the manual open', async ({ page }) => {
  await page.goto(site);
  await expect(firstServer(page)).toBeVisible();
  await page.goto(`${site}?own`);
  await expect(page.getByRole('button', { name: /^S1, term 0/ })).toBeVisible();
  for (const path of ['start/', 'start/zh/', 'docs/']) {
    await page.goto(site + path, { waitUntil: 'networkidle' });
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  }
});

test('Learn leads to a lesson, a topic’s page and a puzzle, and shows the progress', async ({ page }) => {
  const link = (name: string) => page.getByRole('link', { name, exact: true });
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.goto(site);
  await link('Learn').click();
  await expect(page).toHaveURL(`${site}learn/`);
  await link('Start').click();
  await expect(firstServer(page)).toBeVisible();
  await page.locator('.lesson .stage-controls .primary').click();
  await expect(page).toHaveURL(/\/raft-playground\/\?lesson=01-consensus&screen=2/);

  await page.goto(`${site}learn/voting-rule.html`);
  await page.locator('a[href$="?puzzle=new-leader"]').click();
  await press('Run for leader…');
  await page.getByRole('button', { name: /^S4, / }).click();
  await press('All of them');
  await expect(page.getByRole('region', { name: 'Puzzle' })).toContainText('Solved in 1 move');
  await page.goto(`${site}learn/voting-rule.html`);
  await expect(page.locator('[data-puzzle=new-leader]')).toBeVisible();
});

test('the gallery plays a figure, and its code names this copy of the website', async ({ page }) => {
  await page.goto(site);
  await page.getByRole('link', { name: 'Figures', exact: true }).click();
  await expect(page).toHaveURL(`${site}figures/`);
  await page.goto(`${site}figures/#election`);
  await page.locator('#election raft-playground .about').click();
  await expect(page.locator('#election raft-playground .figure-link a')).toBeVisible();
  await page.locator('#election').getByRole('link', { name: 'Embed' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Copy Markdown' }).click();
  await expect(page.locator('.share-script')).toContainText(`${site}embed/markdown.js`);
});

test('a blog on another origin shows the element and a frame', async ({ page }) => {
  await page.goto(blog);
  await expect(firstServer(page)).toBeVisible();
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(firstServer(page.frameLocator('iframe'))).toBeVisible();
});

test('the manual’s script URL draws its first figure on another origin', async ({ page }) => {
  await page.goto(`${site}docs/embedding.html`);
  const url = `${site}embed/markdown.js`;
  await expect(page.getByRole('main')).toContainText(url);
  const manual = (await page.getByRole('main').textContent()) ?? '';
  const figure = /```raft\n(.*?)```/s.exec(manual)?.[1];
  writeFileSync(
    join(folder, 'post.html'),
    `<!doctype html><title>Post</title><link rel="icon" href="data:,"><script type="module" src="${url}"></script>
    <pre><code class="language-raft">${figure}</code></pre>`,
  );
  await page.goto(new URL('post.html', blog).href);
  await page.getByRole('button', { name: /Next/ }).click();
  await expect(page.locator('raft-playground')).toContainText('A wins term 1');
});
