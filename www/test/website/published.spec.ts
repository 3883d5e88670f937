// The website below a sub-path, as GitHub Pages serves it. `npm run releases` adds the earlier releases.

import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { SITE } from '../../../scripts/lib/builds.mjs';
import { builds } from '../../../scripts/lib/releases.mjs';
import { serve } from '../../../scripts/lib/server.mjs';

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

const hasRelease = (name: string) => existsSync(`${SITE}/releases/${name}`);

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

test('a blog on another origin shows the element and a frame', async ({ page }) => {
  await page.goto(blog);
  await expect(firstServer(page)).toBeVisible();
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(firstServer(page.frameLocator('iframe'))).toBeVisible();
});

test('the manual’s script URLs, current and pinned, draw its first figure on another origin', async ({
  page,
}) => {
  await page.goto(`${site}docs/embedding.html`);
  await expect(page.getByRole('main')).toContainText(`${site}releases/`);
  const manual = (await page.getByRole('main').textContent()) ?? '';
  const urls = new Set(manual.match(/https?:\S+\/embed\/markdown\.js/g));
  expect([...urls].map((url) => url.replace(site, ''))).toEqual([
    'embed/markdown.js',
    expect.stringMatching(/^releases\/[\d.]+\/embed\/markdown\.js$/),
  ]);

  const figure = /```raft\n(.*?)```/s.exec(manual)?.[1];
  for (const url of urls) {
    const pinned = /releases\/([\d.]+)/.exec(url)?.[1];
    test.skip(pinned !== undefined && !hasRelease(pinned), 'the pinned release is not built');
    writeFileSync(
      join(folder, 'post.html'),
      `<!doctype html><title>Post</title><link rel="icon" href="data:,"><script type="module" src="${url}"></script>
      <pre><code class="language-raft">${figure}</code></pre>`,
    );
    await page.goto(new URL(`post.html?${url}`, blog).href);
    await page.getByRole('button', { name: /Next/ }).click();
    await expect(page.locator('raft-playground')).toContainText('A wins term 1');
  }
});

/** What follows the `#` of the link that the page shares. It ends with the fingerprint of the page's own run. */
async function sharedLink(page: Page): Promise<string> {
  await expect(firstServer(page)).toBeVisible();
  await page.keyboard.press('s');
  const field = page.getByRole('textbox', { name: /to copy/i });
  await expect(field).toHaveValue(/#raft.*\/is=/);
  const { hash } = new URL(await field.inputValue());
  await page.keyboard.press('Escape');
  return hash;
}

const fingerprintIn = (link: string) => /\/is=\w+/.exec(link)?.[0];

/** A scenario of this version whose run differs today, if there is one. 0.1.0 opens none of a subfolder by its name. */
function changedSince(version: string): string | undefined {
  const lines = (file: string) =>
    readFileSync(`crates/raft-session/tests/released/${version}/${file}`, 'utf8').split('\n');
  const today = lines('today.txt');
  const changed = lines('fingerprints.txt').find(
    (line) => /^scenarios\/[^/]+$/.test(line) && !today.includes(line),
  );
  return changed?.split(' ')[0]?.replace('scenarios/', '');
}

/** The page offers the newest build that reproduces a run. So an older build needs a scenario that the newer ones run differently. */
const ONLY_IN_BUILD: Record<string, string> = { '0.2.0-bd70c6d': 'read-index' };

for (const { name } of builds(JSON.parse(readFileSync('scripts/releases.json', 'utf8')))) {
  const changed = ONLY_IN_BUILD[name] ?? changedSince(name);
  test(`a link of ${name} ${changed ? 'leads to the release that made it' : 'opens its run'}`, async ({
    page,
  }) => {
    test.skip(!hasRelease(name), 'this release is not built');
    await page.goto(`${site}releases/${name}/?scenario=${changed ?? 'leader-crash'}`);
    const link = await sharedLink(page);
    await page.goto(site + link);
    if (changed) {
      await page.getByRole('link', { name: 'Open the original run' }).click();
      await expect(page).toHaveURL((url) => url.href.startsWith(`${site}releases/${name}/#`));
    }
    expect(fingerprintIn(await sharedLink(page))).toBe(fingerprintIn(link));
    await expect(page.getByRole('alert')).toHaveCount(0);
  });
}
