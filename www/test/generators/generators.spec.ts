// An author copies each form of a figure from Share, and pastes it into a post. Each real generator must then show that figure.

import { readFileSync } from 'node:fs';
import { test as base, expect, type Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { checkGenerated } from '../../../scripts/tasks/generated.mjs';
import { EXAMPLES } from '../../../scripts/tasks/generators.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { LABELS, POST, recordOf } from './blocks.ts';
import { buildSite, FORMS, type Form, GENERATORS, type Generator, siteOf } from './sites.ts';

const FIGURE = readFileSync(`${EXAMPLES}/figure.raft`, 'utf8');
const SENTENCE = '网络分区: "a" <-> <b>b</b>, 1..2, {c} {{ d }} `e` ```f``` &amp; _g_';
const CAPTION = `S1<->S3 is down -- "quoted", 'single', *stars*, $1 & $2...`;
const ALT = 'Three servers. The link between 北京 and C is cut.';

interface Playground {
  readonly url: string;
  readonly copied: Readonly<Record<Form, string>>;
}

const test = base.extend<object, { playground: Playground }>({
  contextOptions: { reducedMotion: 'reduce' },
  playground: [
    async ({ browser }, use) => {
      const { address, close } = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
      const page = await browser.newPage({ serviceWorkers: 'block' });
      const copied = await copyFromEditor(page, address);
      await page.close();
      await use({ url: address, copied });
      close();
    },
    { scope: 'worker' },
  ],
});

async function copyFromEditor(page: Page, url: string): Promise<Record<Form, string>> {
  await page.goto(url);
  await expect(page.locator('[slot=first-picture]')).toHaveCount(0);
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  }, FIGURE);
  for (const name of ['Edit this figure', 'Export', 'Embed'])
    await page.getByRole('button', { name, exact: true }).click();
  const copied = { Markdown: '', HTML: '', iframe: '' };
  for (const form of FORMS) {
    await page
      .getByRole('dialog')
      .getByRole('button', { name: `Copy ${form}` })
      .click();
    copied[form] = await page.getByRole('textbox', { name: 'Text to copy' }).inputValue();
  }
  return copied;
}

/** One post for each form, one with several labels, and one without a figure. All link to each other. */
function postsFor({ kind }: Generator, copied: Playground['copied']): Record<string, string> {
  const contents = { start: '```\nraft run first.raft\n```', labels: POST, ...copied };
  const links = Object.keys(contents).map((name) => `[To ${name}](./${name.toLowerCase()}.md)`);
  const posts: Record<string, string> = {};
  for (const [name, content] of Object.entries(contents))
    posts[name.toLowerCase()] =
      kind === 'slides'
        ? `# First slide\n\n---\n\n### The ${name} post\n\n${content}\n\nThe end.\n`
        : `# The ${name} post\n\n${kind === 'app' ? links.join(' ') : 'Look:'}\n\n${content}\n\nThe end.\n`;
  return posts;
}

const withoutScript = (page: Page) =>
  page.route('**/embed/markdown.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));

async function expectFigure(page: Page, form: Form): Promise<void> {
  await expect(page.getByRole('heading', { name: `The ${form} post` })).toBeVisible();
  const embed = page.locator('raft-playground, iframe').filter({ visible: true }); // not those of other slides
  await expect(embed).toHaveCount(1);
  const figure = form === 'iframe' ? embed.contentFrame().locator('raft-playground') : embed;
  await expect(figure.locator('.figure-sentence')).toHaveText(SENTENCE);
  await expect(figure.locator('[data-name^=S]')).toHaveText(['北京', '上海', 'C']);
  await expect(figure.locator('.about span')).toHaveText(CAPTION);
  await expect(figure.locator('.figure')).toBeInViewport({ ratio: 0.99 });
  await expect(figure.getByRole('alert')).toHaveCount(0);
  await figure.getByRole('button', { name: 'Repair {all}' }).click();
  await expect(figure.getByText(SENTENCE)).toBeHidden();
  await expect(page.locator('pre, marp-pre, p').filter({ hasText: 'timeout S2', visible: true })).toHaveCount(
    0,
  );
  await expect(page.getByText('The end.', { exact: true }).filter({ visible: true })).toBeVisible();
}

for (const [name, generator] of Object.entries(GENERATORS))
  test.describe(name, () => {
    test.describe.configure({ mode: 'default' }); // one build for all its tests
    const { kind, forms = FORMS, ignoresScripts, isUnpinned, urlOf = (post) => `${post}.html` } = generator;
    let blog: Awaited<ReturnType<typeof serve>>;
    let errors: string[];

    test.beforeAll(async ({ playground: { url, copied } }) => {
      test.setTimeout(900_000);
      blog = await serve(siteOf(name), '0');
      const urls = { 'https://your.host/raft/': url, 'https://your.blog/': blog.address };
      buildSite(name, postsFor(generator, copied), urls);
    });
    test.afterAll(() => blog.close());

    test.beforeEach(async ({ page }) => {
      errors = [];
      page.on('pageerror', ({ message }) => errors.push(message));
      // Frameworks report a failed hydration here, some only as a warning.
      page.on('console', (message) => {
        const isError = message.type() === 'error' || /hydrat/i.test(message.text());
        if (isError && !message.location().url.includes('favicon')) errors.push(message.text());
      });
    });
    test.afterEach(() => expect(errors).toEqual([]));

    async function open(page: Page, post: string): Promise<void> {
      await page.goto(blog.address + urlOf(post.toLowerCase()));
      if (kind !== 'slides') return;
      await expect(page.getByRole('heading', { name: 'First slide' })).toBeVisible();
      await page.keyboard.press('ArrowRight');
    }

    for (const form of forms)
      test(`shows the figure of the ${form}`, async ({ page }) => {
        // The HTML and the iframe need no script of the site.
        if (form !== 'Markdown' && !ignoresScripts) await withoutScript(page);
        await open(page, form);
        await expectFigure(page, form);
      });

    if (!isUnpinned || process.env.UPDATE)
      test('writes the code blocks that the unit tests read', async ({ page }) => {
        await withoutScript(page);
        await open(page, 'labels');
        await page.waitForLoadState('networkidle'); // a theme's script adds its buttons
        const blocks: Record<string, string> = {};
        for (const label of LABELS)
          blocks[label] = await page
            .locator(`p:text-is("Label ${label}") + *`)
            .evaluate((block) => block.outerHTML);
        const json = `${JSON.stringify(blocks, null, 2)}\n`;
        checkGenerated(recordOf(name), json, 'UPDATE=1 npm run test:slow -- generators');
      });

    if (kind === 'app')
      test('shows each figure after client-side navigation', async ({ page }) => {
        const requests: string[] = [];
        page.on('request', (request) => requests.push(request.url()));
        await page.goto(blog.address + urlOf('start'), { waitUntil: 'networkidle' });
        expect(requests.filter((url) => /\/(raft-playground\.js|engine-.*)$/.test(url))).toEqual([]);
        await page.evaluate(() => Object.assign(window, { isFirstDocument: true }));
        for (const form of [...FORMS, 'Markdown'] as const) {
          await page.getByRole('link', { name: `To ${form}` }).click();
          await expectFigure(page, form);
        }
        await page.getByRole('link', { name: 'To start' }).click();
        await expect(page.locator('raft-playground')).toHaveCount(0);
        expect(await page.evaluate(() => 'isFirstDocument' in window)).toBe(true);
      });

    if (kind !== 'slides' && forms.includes('iframe'))
      test.describe('without JavaScript', () => {
        test.use({ javaScriptEnabled: false });

        test('describes the figure, and shows no other', async ({ page }) => {
          for (const form of forms.filter((one) => one !== 'Markdown')) {
            await open(page, form);
            await expect(page.getByRole('link', { name: ALT })).toBeVisible();
            for (const frame of page.frames()) await expect(frame.locator('.server')).toHaveCount(0);
          }
        });
      });
  });
