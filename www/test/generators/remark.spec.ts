// An author installs the packed package, and adds its remark plugin to Astro, Docusaurus or SvelteKit, with their default link checks.

import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, type Page, test } from '@playwright/test';
import sharp from 'sharp';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { EXAMPLES } from '../../../scripts/tasks/generators.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { GENERATORS, type Generator, runIn, siteOf } from './sites.ts';

interface RemarkSite extends Pick<Generator, 'example' | 'command'> {
  readonly config: string;
  readonly formats: readonly string[];
  readonly fileOf: (post: string, format: string) => string;
}

const WITH_MDX = {
  formats: ['md', 'mdx'],
  fileOf: (post: string, format: string) => `posts/${post}.${format}`,
};
const SITES: Readonly<Record<string, RemarkSite>> = {
  Astro: { ...(GENERATORS.Astro as Generator), ...WITH_MDX, config: 'astro.config.mjs' },
  Docusaurus: { ...(GENERATORS.Docusaurus as Generator), ...WITH_MDX, config: 'docusaurus.config.mjs' },
  SvelteKit: {
    example: 'sveltekit',
    command: 'vite build',
    config: 'vite.config.js',
    formats: ['md'],
    fileOf: (post, format) => `src/routes/${post}/+page.${format}`,
  },
};

const [, README_BLOCK = ''] = /^```raft\n(.*?)\n```/ms.exec(readFileSync('README.md', 'utf8')) ?? [];
const SENTENCE = '北京 <b>leads</b> {all} & 100% *now*.';
const STORY = `raft 1\nservers A B C\nleader A\nsay "${SENTENCE}"\ncrash A\nsay "Gone."`;
const CAPTION = `A "table" of <b>{all}</b> &amp; 'more'`;
const TABLE = `${readFileSync('scenarios/leader-crash.raft', 'utf8')}#| show: reads\n#| caption: ${CAPTION}`;

/** In a classic bundle, markdown.js looks for the engine's file beside the bundle before it imports the engine. */
const OPTIONAL_FILE = /favicon|\/js\/assets\/.*\.bin$/;

const block = (text: string): string => `\`\`\`raft\n${text}\n\`\`\``;

/** The content begins at line 9. Returns the file. */
function writePost(folder: string, site: RemarkSite, name: string, format: string, content: string): string {
  const links = [...site.formats, 'start'].map((post) => `[To ${post}](/${post}/)`).join(' ');
  const file = join(folder, site.fileOf(name, format));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `---\ntitle: Post\n---\n\n# The ${name} post\n\n${links}\n\n${content}\n\nThe end.\n`);
  return file;
}

function createSite(folder: string, site: RemarkSite): void {
  rmSync(folder, { recursive: true, force: true });
  cpSync(join(EXAMPLES, `${site.example}-remark`), folder, { recursive: true });
  mkdirSync(join(folder, 'node_modules'));
  runIn(
    folder,
    `npm pack "${resolve(SITE, 'embed')}" && tar -xzf *.tgz && mv package node_modules/raft-playground`,
  );
  writePost(folder, site, 'start', 'md', 'No figure.');
  for (const format of site.formats) {
    writePost(folder, site, format, format, block(STORY));
    writePost(folder, site, `table-${format}`, format, block(TABLE));
    writePost(folder, site, `readme-${format}`, format, block(README_BLOCK));
  }
}

/** Docusaurus only warns of a broken anchor. */
function build(folder: string, command: string): void {
  expect(runIn(folder, command)).not.toMatch(/broken (link|anchor)/i);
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

for (const [name, generator] of Object.entries(SITES))
  test.describe(`the remark plugin in ${name}`, () => {
    test.describe.configure({ mode: 'default' }); // one build for all its tests
    const { command, config, formats } = generator;
    const site = siteOf(`${name} remark`);
    const folder = dirname(site);
    let blog: Awaited<ReturnType<typeof serve>>;
    let errors: string[];

    test.beforeAll(async () => {
      test.setTimeout(900_000);
      blog = await serve(site, '0');
      createSite(folder, generator);
      build(folder, command);
    });
    test.afterAll(() => blog.close());

    test.beforeEach(({ page }) => {
      errors = [];
      page.on('pageerror', ({ message }) => errors.push(message));
      // React reports a failed hydration as an error, and Svelte as a warning.
      page.on('console', (message) => {
        const isError = message.type() === 'error' || /hydrat/i.test(message.text());
        if (isError && !OPTIONAL_FILE.test(message.location().url)) errors.push(message.text());
      });
    });
    test.afterEach(() => expect(errors).toEqual([]));

    for (const format of formats) {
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
        await expect(page.locator('.about span')).toHaveText(CAPTION);
      });

      test(`the README’s block in .${format} comes alive`, async ({ page }) => {
        await page.goto(`${blog.address}readme-${format}/`);
        await expect(page.getByRole('button', { name: 'What if…?' })).toBeVisible();
        await expect(page.locator('a[href^="#raft"]')).toHaveCount(0);
      });
    }

    test('pictures come alive after client-side navigation', async ({ page }) => {
      await page.goto(`${blog.address}start/`, { waitUntil: 'networkidle' });
      await page.evaluate(() => Object.assign(window, { isFirstDocument: true }));
      for (const next of [...formats, 'start', 'md']) {
        await page.getByRole('link', { name: `To ${next}`, exact: true }).click();
        await expect(page.getByRole('heading', { name: `The ${next} post` })).toBeVisible();
        if (next === 'start') await expect(page.locator('raft-playground')).toHaveCount(0);
        else await expectFigure(page);
      }
      expect(await page.evaluate(() => 'isFirstDocument' in window)).toBe(true);
    });

    test('pictures can link to a playground on the same host', async ({ page }) => {
      const file = join(folder, config);
      writeFileSync(file, readFileSync(file, 'utf8').replace("theme: 'page'", "home: '/raft'"));
      build(folder, command);
      for (const format of formats) {
        await page.goto(`${blog.address}readme-${format}/`);
        await expect(page.locator('a:has(picture)')).toHaveAttribute('href', /^\/raft\/#raft/);
        await expect(page.getByRole('link', { name: /^Open/ })).toHaveAttribute('href', /\/raft\/#raft/);
        await page.goto(`${blog.address}${format}/`);
        await expectFigure(page);
      }
    });

    for (const format of formats)
      test(`a failed expectation in .${format} stops the build`, () => {
        const file = writePost(folder, generator, 'wrong', format, block(`${STORY}\nexpect leader A`));
        expect(() => runIn(folder, command)).toThrow(`${file}:16: \`expect leader A\` does not hold`);
        rmSync(file);
      });
  });
