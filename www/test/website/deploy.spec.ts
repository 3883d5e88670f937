// A deploy replaces the website with a second, real build, while pages of the first one are open.

import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import { build, type Plugin } from 'vite';
import { writeServiceWorker } from '../../../scripts/site/service-worker.mjs';
import { DRAFT, PUBLISHED, SITE } from '../../../scripts/tasks/builds.mjs';
import { prepareDeploy } from '../../../scripts/tasks/deploy.mjs';
import { copyLateModules } from '../../../scripts/tasks/late-modules.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { storeSite } from '../browser/stored-site.ts';

test.describe.configure({ mode: 'default' }); // one worker, so the second build is bundled once
test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Changes a source that every page runs, and with it the name of almost every script. */
const secondBuild: Plugin = {
  name: 'second-build',
  transform: (code, id) =>
    id.endsWith('/engine/lazy.ts') ? `${code}\nglobalThis.isSecondBuild = true;` : null,
};

let folder: string;
let server: Awaited<ReturnType<typeof serve>>;
let site: string;
let missing: string[];

function publish(files: string): void {
  rmSync(join(folder, 'host/raft'), { force: true });
  symlinkSync(resolve(files), join(folder, 'host/raft'));
}

async function deploy(files: string): Promise<void> {
  const next = mkdtempSync(join(folder, 'deploy-'));
  await prepareDeploy(files, site, next);
  publish(next);
}

test.beforeAll(async () => {
  test.setTimeout(900_000);
  folder = mkdtempSync(join(tmpdir(), 'deploy-'));
  const second = join(folder, 'second');
  const { mode } = SITE === PUBLISHED.folder ? PUBLISHED : DRAFT;
  await build({ mode, logLevel: 'error', plugins: [secondBuild], build: { outDir: second } });
  await build({
    mode: 'embed',
    logLevel: 'error',
    plugins: [secondBuild],
    build: { outDir: join(second, 'embed') },
  });
  if (mode === DRAFT.mode) await copyLateModules(second);
  for (const name of ['start', 'docs', 'figures', 'learn', 'questions', 'search'])
    cpSync(join(SITE, name), join(second, name), { recursive: true });
  await writeServiceWorker(second);
  mkdirSync(join(folder, 'host'));
  // Otherwise the tests would pass without keeping anything.
  for (const assets of ['assets', 'embed/assets']) {
    const editors = readdirSync(join(SITE, assets)).filter((name) => /^editor-.*js$/.test(name));
    expect(editors.filter((name) => !existsSync(join(second, assets, name)))).not.toEqual([]);
  }
});

test.afterAll(() => rmSync(folder, { recursive: true }));

test.beforeEach(async ({ context }) => {
  // As on GitHub Pages.
  server = await serve(join(folder, 'host'), '0', { 'Cache-Control': 'max-age=600' });
  site = `${server.address}raft/`;
  rmSync(join(folder, 'host/raft'), { force: true });
  await deploy(SITE);
  missing = [];
  context.on('response', (answer) => answer.status() >= 400 && missing.push(answer.url()));
});

test.afterEach(() => {
  server.close();
  expect(missing).toEqual([]);
});

const isSecondBuild = (page: Page) => page.evaluate(() => 'isSecondBuild' in globalThis);
const ready = (page: Page) => expect(page.getByRole('button', { name: /^S1, / })).toBeVisible();

/** The editor is a part that loads on first use. */
async function openEditor(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Script' }).click();
  await expect(page.locator('.cm-content')).toBeVisible();
}

test('an open tab without a service worker loads its later parts', async ({ page }) => {
  await page.goto(`${site}?scenario=leader-crash`);
  await ready(page);
  await deploy(join(folder, 'second'));
  await openEditor(page);
  expect(await isSecondBuild(page)).toBe(false);
});

test('an embed whose script comes from the cache loads its later parts', async ({ page }) => {
  const script = `<!doctype html><title>Blog</title><link rel="icon" href="data:,"><script type="module" src="raft/embed/raft-playground.js"></script>`;
  writeFileSync(
    join(folder, 'host/one.html'),
    `${script}<raft-playground scenario="leader-crash"></raft-playground>`,
  );
  writeFileSync(
    join(folder, 'host/two.html'),
    `${script}<raft-playground scenario="leader-crash" view="scenario"></raft-playground>`,
  );
  await page.goto(`${server.address}one.html`);
  await ready(page);
  await deploy(join(folder, 'second'));
  await page.goto(`${server.address}two.html`);
  await expect(page.locator('.cm-content')).toBeVisible();
  expect(await isSecondBuild(page)).toBe(false);
});

test.describe('with a service worker', () => {
  test.use({ serviceWorkers: 'allow' });

  /** The assets of a build that the service worker does not have. */
  const notStored = (page: Page, build: string): Promise<string[]> =>
    page.evaluate(
      async (names) => {
        const stored = await Promise.all(names.map((name) => caches.match(`assets/${name}`)));
        return names.filter((_, n) => !stored[n]);
      },
      readdirSync(join(build, 'assets')),
    );

  /** Opens a new tab, and waits until the service worker of the published build has taken over and cleaned up. */
  async function activateIn(oldTab: Page): Promise<Page> {
    const before = await oldTab.evaluateHandle(() => navigator.serviceWorker.controller);
    const newTab = await oldTab.context().newPage();
    await newTab.goto(`${site}?scenario=figure-8`);
    await oldTab.waitForFunction(
      (old) =>
        navigator.serviceWorker.controller !== old &&
        navigator.serviceWorker.controller?.state === 'activated',
      before,
      { polling: 100 },
    );
    return newTab;
  }

  test('an old tab works offline after a new tab has activated the new build', async ({ page, context }) => {
    await page.goto(`${site}?scenario=leader-crash`);
    await storeSite(page);
    await deploy(join(folder, 'second'));
    expect(await isSecondBuild(await activateIn(page))).toBe(true);
    expect(await notStored(page, SITE)).toEqual([]);

    server.close();
    await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
    await openEditor(page);
    expect(await isSecondBuild(page)).toBe(false);
  });

  test('the files of a build that no tab runs are deleted', async ({ page }) => {
    await page.goto(`${site}?scenario=leader-crash`);
    await storeSite(page);
    await page.goto(`${site}docs/`); // it keeps the old service worker in use, and runs no build
    await deploy(join(folder, 'second'));
    const newTab = await activateIn(page);
    const gone = readdirSync(join(SITE, 'assets')).filter(
      (name) => !existsSync(join(folder, 'second/assets', name)),
    );
    expect(await notStored(newTab, SITE)).toEqual(gone);
  });
});
