// An author installs the packed package, and adds its remark plugin to Astro or Docusaurus.

import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import sharp from 'sharp';
import { SITE } from '../../../scripts/lib/builds.mjs';
import { EXAMPLES } from '../../../scripts/lib/generators.mjs';
import { serve } from '../../../scripts/lib/server.mjs';
import { GENERATORS, type Generator, runIn, siteOf } from './sites.ts';

const FORMATS = ['md', 'mdx'];
const SENTENCE = '北京 <b>leads</b> {all} & 100% *now*.';
const STORY = `raft 1\nservers A B C\nleader A\nsay "${SENTENCE}"\ncrash A\nsay "Gone."`;
const TABLE = `${readFileSync('scenarios/leader-crash.raft', 'utf8')}#| show: reads`;

/** In a classic bundle, markdown.js looks for the engine's file beside the bundle before it imports the engine. */
const OPTIONAL_FILE = /favicon|\/js\/assets\/.*\.bin$/;

/** The content begins at line 9. */
const post = (name: string, content: string): string =>
  `---\ntitle: Post\n---\n\n# The ${name} post\n\n[To md](/md/) [To mdx](/mdx/) [To start](/start/)\n\n${content}\n\nThe end.\n`;
const block = (text: string): string => `\`\`\`raft\n${text}\n\`\`\``;

function createSite(folder: string, example: string): void {
  rmSync(folder, { recursive: true, force: true });
  cpSync(join(EXAMPLES, example), folder, { recursive: true });
  for (const path of ['posts', 'node_modules']) mkdirSync(join(folder, path));
  runIn(
    folder,
    `npm pack "${resolve(SITE, 'embed')}" && tar -xzf *.tgz && mv package node_modules/raft-playground`,
  );
  writeFileSync(join(folder, 'posts/start.md'), post('start', 'No figure.'));
  for (const format of FORMATS) {
    writeFileSync(join(folder, `posts/${format}.${format}`), post(format, block(STORY)));
    writeFileSync(join(folder, `posts/table-${format}.${format}`), post('table', block(TABLE)));
  }
}

async function expectFigure(page: Page): Promise<void> {
  await expect(page.locator('picture img')).toBeHidden();
  await expect(page.locator('.figure-sentence')).toHaveText(SENTENCE);
  await page.getByRole('button', { name: 'Next' }).click();
  await expect(page.locator('.figure-sentence')).toHaveText('Gone.');
}

async function expectTakeoverInPlace(page: Page, url: string, scheme: 'light' | 'dark'): Promise<void> {
  let release = () => {};
  const released = new Promise<void>((done) => {
    release = done;
  });
  await page.route('**/*.js', (route) => released.then(() => route.continue()));
  await page.emulateMedia({ colorScheme: scheme });
  await page.goto(url, { waitUntil: 'commit' });
  const image = page.getByRole('img', { name: SENTENCE });
  await image.evaluate((one: HTMLImageElement) => one.decode());
  const { dominant } = await sharp(await image.screenshot()).stats();
  expect(dominant.g < 128 ? 'dark' : 'light').toBe(scheme);
  const top = () => page.getByText('The end.').evaluate((end: HTMLElement) => end.offsetTop);
  const before = await top();
  release();
  await expectFigure(page);
  await expect(page.locator('raft-playground')).toHaveCSS('color-scheme', scheme);
  expect(Math.abs((await top()) - before)).toBeLessThanOrEqual(1);
}

process.env.PW_TEST_SCREENSHOT_NO_FONTS_READY = '1'; // fonts are never ready while the scripts are held back
test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const name of ['Astro', 'Docusaurus'])
  test.describe(`the remark plugin in ${name}`, () => {
    test.describe.configure({ mode: 'default' }); // one build for all its tests
    const { example, command } = GENERATORS[name] as Generator;
    const site = siteOf(`${name} remark`);
    const folder = dirname(site);
    let blog: Awaited<ReturnType<typeof serve>>;
    let errors: string[];

    test.beforeAll(async () => {
      test.setTimeout(900_000);
      blog = await serve(site, '0');
      createSite(folder, `${example}-remark`);
      runIn(folder, command);
    });
    test.afterAll(() => blog.close());

    test.beforeEach(({ page }) => {
      errors = [];
      page.on('pageerror', ({ message }) => errors.push(message));
      // React reports a failed hydration here.
      page.on('console', (message) => {
        if (message.type() === 'error' && !OPTIONAL_FILE.test(message.location().url))
          errors.push(message.text());
      });
    });
    test.afterEach(() => expect(errors).toEqual([]));

    for (const format of FORMATS) {
      for (const [scheme, width] of [
        ['light', 1280],
        ['dark', 390],
      ] as const)
        test(`a ${scheme} picture in .${format} comes alive in place at ${width} px`, async ({ page }) => {
          await page.setViewportSize({ width, height: 844 });
          await expectTakeoverInPlace(page, `${blog.address}${format}/`, scheme);
        });

      test(`the browser draws a table in .${format}`, async ({ page }) => {
        await page.goto(`${blog.address}table-${format}/`);
        await expect(page.locator('.figure-table')).toBeVisible();
        await expect(page.locator('pre:visible')).toHaveCount(0);
      });
    }

    test('pictures come alive after client-side navigation', async ({ page }) => {
      await page.goto(`${blog.address}start/`, { waitUntil: 'networkidle' });
      await page.evaluate(() => Object.assign(window, { isFirstDocument: true }));
      for (const next of ['md', 'mdx', 'start', 'md']) {
        await page.getByRole('link', { name: `To ${next}`, exact: true }).click();
        await expect(page.getByRole('heading', { name: `The ${next} post` })).toBeVisible();
        if (next === 'start') await expect(page.locator('raft-playground')).toHaveCount(0);
        else await expectFigure(page);
      }
      expect(await page.evaluate(() => 'isFirstDocument' in window)).toBe(true);
    });

    for (const format of FORMATS)
      test(`a failed expectation in .${format} stops the build`, () => {
        const file = join(folder, `posts/wrong.${format}`);
        writeFileSync(file, post('wrong', block(`${STORY}\nexpect leader A`)));
        expect(() => runIn(folder, command)).toThrow(`wrong.${format}:16: \`expect leader A\` does not hold`);
        rmSync(file);
      });
  });
