// markdown.js replaces the pictures of `raft markdown --live`, the editor and the remark plugin with live figures.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import sharp from 'sharp';
import { remarkHtml } from '../../../scripts/site/remark-html.mjs';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { cargoTarget } from '../../../scripts/tasks/cargo-target.mjs';
import { serve } from '../../../scripts/tasks/server.mjs';
import { openEditor, press, saved, sentence, write } from './editor-page.ts';
import { expect, expectProblems, freshTest, test } from './page.ts';
import { inReaderMode } from './reader-mode.ts';

const HOME = 'https://playground.example/';
const STORY = 'raft 1\nservers A B C\nleader A\nput x=1\nsay "One."\ncrash A\nelect B\nsay "Two."';

let folder: string;
let host: Awaited<ReturnType<typeof serve>>;
let blog: typeof host;
let url: string;

const urlIn = (markdown: string): string => /\]\((http[^)]*)\)/.exec(markdown)?.[1] ?? '';

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'blog-'));
  blog = await serve(folder, '0');
  host = await serve(SITE, '0', { 'Access-Control-Allow-Origin': '*' });
  const post = join(folder, 'post.md');
  writeFileSync(post, `\`\`\`raft\n${STORY}\n\`\`\`\n`);
  execFileSync(cargoTarget('debug/raft'), ['markdown', post, '-o', post, '--live', '--home', HOME]);
  url = urlIn(readFileSync(post, 'utf8'));
});

test.afterAll(() => {
  blog.close();
  host.close();
  rmSync(folder, { recursive: true });
});

const IMAGE = '<img src="post.1.svg" alt="A story">';
const picture = (id: string, image = IMAGE, href = url) => `<p id="${id}"><a href="${href}">${image}</a></p>`;
const figure = (page: Page, id: string) => page.locator(`#${id} raft-playground`);
const image = (page: Page, id: string) => page.locator(`#${id} img[src$=".svg"]`);

/** Opens a post without the script. Its images have loaded, unless they are lazy. */
async function openPost(page: Page, width: number, content: string, css = ''): Promise<void> {
  writeFileSync(
    join(folder, 'index.html'),
    `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">
    <style>main{width:${width}px} img{max-width:100%} ${css}</style><main>${content}</main>`,
  );
  await page.goto(blog.address);
}

const addScript = (page: Page) =>
  page.addScriptTag({ type: 'module', url: `${host.address}embed/markdown.js` });

const topsOf = (page: Page, selector: string) =>
  page.locator(selector).evaluateAll((all) => all.map((one) => one.getBoundingClientRect().top + scrollY));

freshTest('a figure replaces its picture at the same moment, and the text stays @long', async ({ page }) => {
  const foreign: string[] = [];
  await page.route(`${HOME}**`, (route) => {
    foreign.push(route.request().url());
    return route.abort();
  });
  const pictures = {
    plain: IMAGE,
    large: IMAGE,
    block: `<picture>${IMAGE}</picture>`,
    prose: `<picture>${IMAGE}</picture>`,
    middle: `<span>${IMAGE}</span>`,
  };
  const withQuery = url.replace('#', '?src=other.raft&scenario=figure-8#');
  await openPost(
    page,
    680,
    Object.entries(pictures)
      .map(
        ([id, markup]) =>
          `<div class="${id}">${picture(id, markup, withQuery)}<p class="text">Text</p></div>`,
      )
      .join(''),
    `.prose :is(picture,img){display:block} .prose picture{margin:2em 0}
    .large{font:22px/2 serif} .block img{display:block;margin:2em auto} .middle{font:13px/1 serif} .middle img{vertical-align:middle}`,
  );
  const before = await topsOf(page, '.text');
  await addScript(page);
  for (const id of Object.keys(pictures)) {
    await expect(figure(page, id)).toBeVisible();
    await expect(image(page, id)).toBeHidden();
    await expect(figure(page, id).locator('.figure-sentence')).toHaveText('Two.');
  }
  for (const [i, top] of (await topsOf(page, '.text')).entries())
    expect(Math.abs(top - (before[i] ?? 0))).toBeLessThanOrEqual(2);
  await figure(page, 'plain').getByRole('button', { name: 'Back' }).click();
  await expect(figure(page, 'plain').locator('.figure-sentence')).not.toHaveText('Two.');
  expect(foreign).toEqual([]);

  // A framework removes only its own nodes, and a live preview edits them.
  await page.locator('#large > a').evaluate((link) => link.remove());
  await page.locator('#block > a').evaluate((link) => link.setAttribute('href', 'other.html'));
  await expect(page.locator('raft-playground')).toHaveCount(3);
  await expect(image(page, 'block')).toBeVisible();
});

for (const [site, css, theme, ofPicture, ofFigure] of [
  ['a site without a dark mode', '', undefined, 'light', 'light'],
  ['a dark site', ':root{color-scheme:dark}', undefined, 'light', 'dark'],
  ['a dark site', ':root{color-scheme:dark}', 'page', 'dark', 'dark'],
] as const)
  test(`with a dark system, the remark plugin gives ${site} a ${ofPicture} picture and a ${ofFigure} figure`, async ({
    page,
  }) => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await openPost(page, 680, `<div id="one">${await remarkHtml(SITE, STORY, { theme })}</div>`, css);
    const { dominant } = await sharp(await page.locator('#one img').screenshot()).stats();
    expect(dominant.g < 128 ? 'dark' : 'light').toBe(ofPicture);
    await addScript(page);
    await expect(figure(page, 'one')).toBeVisible();
    await expect(figure(page, 'one')).toHaveCSS('color-scheme', ofFigure);
  });

for (const [screen, column] of [
  [1280, 720],
  [390, 358],
  [390, 342],
  [360, 328],
] as const)
  test(`the README’s figure from the remark plugin comes alive in place in a column of ${column} px`, async ({
    page,
  }) => {
    const [, text = ''] = /^```raft\n(.*?)^```/ms.exec(readFileSync('README.md', 'utf8')) ?? [];
    await page.setViewportSize({ width: screen, height: 720 });
    await openPost(page, column, `<div id="one">${await remarkHtml(SITE, text, { home: HOME })}</div><hr>`);
    await page.evaluate(() => addEventListener('error', ({ message }) => console.error(message)));
    const [before = 0] = await topsOf(page, 'hr');
    await addScript(page);
    await expect(figure(page, 'one').getByRole('button', { name: 'Next' })).toBeVisible();
    await expect(figure(page, 'one').getByRole('link')).toHaveAttribute('href', new RegExp(`^${HOME}#`));
    expect(await topsOf(page, 'hr')).toEqual([expect.closeTo(before, 0)]);
    const whatIf = page.getByRole('button', { name: 'What if…?' });
    expect(await whatIf.evaluate((button) => button.scrollWidth - button.clientWidth)).toBe(0);
  });

test('a picture without a link comes alive, and follows a live preview', async ({ page }) => {
  const fragment = new URL(url).hash.slice(1);
  await openPost(page, 680, `<p id="one"><span data-raft-link="${fragment}">${IMAGE}</span></p>`);
  await addScript(page);
  await expect(image(page, 'one')).toBeHidden();
  await expect(figure(page, 'one').locator('.figure-sentence')).toHaveText('Two.');
  await page.locator('#one > span').evaluate((span) => span.removeAttribute('data-raft-link'));
  await expect(image(page, 'one')).toBeVisible();
});

test('a playing figure whose picture shows the end starts from the beginning', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPost(page, 680, await remarkHtml(SITE, `${STORY}\n#| playing: true\n#| speed: 1/1000`));
  await expect(page.getByRole('img', { name: 'Two.' })).toBeVisible();
  await addScript(page);
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect(page.locator('.figure-sentence')).not.toHaveText('Two.');
});

test('in a narrow column, only a picture below the viewport is replaced unasked', async ({ page }) => {
  const lazy = IMAGE.replace('.svg"', '.svg?lazy" loading="lazy"');
  const gap = (height: number) => `<div style="height:${height}px"></div>`;
  const content = `${picture('tap')}${picture('key')}${picture('text')}<button data-raft-for="text" data-raft-at="0ms">Start</button>`;
  await openPost(page, 358, `${content}${gap(1000)}${picture('below')}${gap(9000)}${picture('lazy', lazy)}`);
  const before = await topsOf(page, '#key, #text');
  await addScript(page);
  const buttons = page.getByRole('button', { name: 'Make interactive' });
  await expect(figure(page, 'below')).toBeVisible();
  await expect(buttons).toHaveCount(3);
  await expect(figure(page, 'tap')).toBeHidden();
  expect(await topsOf(page, '#key, #text')).toEqual(before);

  await page.getByRole('button', { name: 'Start' }).click();
  await expect(figure(page, 'text')).toBeVisible();
  await buttons.last().press('Enter');
  await expect(figure(page, 'key').getByRole('button', { name: 'Back' })).toBeFocused();
  await image(page, 'tap').click();
  await expect(figure(page, 'tap').locator('.figure-sentence')).toBeVisible();
  await expect(buttons).toHaveCount(0);

  await page
    .locator('#lazy')
    .evaluate((one) => scrollBy(0, one.getBoundingClientRect().top - innerHeight - 200));
  await expect(figure(page, 'lazy')).toBeVisible();
});

test('a picture stays if its figure would move the text within a column of fixed height', async ({
  page,
}) => {
  const css = 'main{height:900px} img{display:block} raft-playground{margin-bottom:40px!important}';
  await openPost(page, 680, `${picture('one')}<p>Text</p>`, css);
  await addScript(page);
  await expect(page.getByRole('button', { name: 'Make interactive' })).toBeVisible();
});

test('a story takes over at its own height, unasked only if no text in sight moves', async ({ page }) => {
  const story = `${url}/story=1`;
  const tall = IMAGE.replace('>', ' height="2000" width="650">');
  await openPost(page, 680, picture('whole', IMAGE, story) + picture('begun', tall, story));
  await addScript(page);
  await expect(figure(page, 'begun').locator('.story-body')).toBeVisible();
  await page.getByRole('button', { name: 'Make interactive' }).click();
  await expect(figure(page, 'whole').locator('.story-body')).toBeVisible();
  expect(await figure(page, 'whole').evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
});

test('a picture fits its column in a theme without a rule for images', async ({ page }) => {
  await openPost(page, 358, picture('one'));
  await page.locator('style').evaluate((style) => style.replaceChildren('main{width:358px}'));
  await addScript(page);
  await expect(image(page, 'one')).toHaveJSProperty('offsetWidth', 358);
});

test('a picture stays if its link is unreadable, cut off, invalid or unmarked', async ({ page }) => {
  const broken = [
    `${HOME}#section/live=1`,
    url.replace('/crash+A', ''),
    `${HOME}#raft+1/servers+many/live=1`,
    `${url}/show=nothing`,
  ];
  let refusals = 0;
  page.on('console', (message) => {
    if (message.text().startsWith('This picture stays')) refusals += 1;
  });
  const links = [...broken, url.replace('/live=1', '')];
  await openPost(page, 680, links.map((href, i) => picture(`p${i}`, IMAGE, href)).join('') + picture('good'));
  await addScript(page);
  await expect(figure(page, 'good')).toBeVisible();
  await expect.poll(() => refusals).toBe(broken.length);
  await expect(page.locator('raft-playground')).toHaveCount(1);
  await expect(page.locator('main a > img:visible')).toHaveCount(links.length);
  expectProblems(page);
});

freshTest('a picture stays, without a notice, until the engine can be loaded', async ({ page }) => {
  const engine = '**/{raft-playground*,assets/*.bin}';
  await page.route(engine, (route) => route.abort());
  await openPost(page, 680, picture('one'));
  const failure = page.waitForEvent('console', (message) => message.text().includes('TypeError'));
  await addScript(page);
  await failure;
  await expect(image(page, 'one')).toBeVisible();
  await expect(page.locator('raft-playground, [role=alert]')).toHaveCount(0);
  await page.unroute(engine);
  await page.evaluate(() => dispatchEvent(new Event('online')));
  await expect(figure(page, 'one')).toBeVisible();
  expectProblems(page);
});

test('a figure takes over from an image that is not found', async ({ page }) => {
  const missing = '<img src="missing.svg" alt="A story about three servers, one of which crashes">';
  const lazy = picture('lazy', '<img src="later.svg" alt="" loading="lazy">');
  await openPost(page, 680, `${picture('one', missing)}<div style="height:9000px"></div>${lazy}`);
  await addScript(page);
  await expect(figure(page, 'one')).toBeVisible();
  await expect(figure(page, 'one')).toHaveCSS('width', '680px');
  await page.locator('#lazy').evaluate((one) => one.scrollIntoView());
  await expect(figure(page, 'lazy')).toBeVisible();
  expectProblems(page);
});

test('the editor’s live picture opens at the first stop, unless its author chooses another @slow', async ({
  page,
}) => {
  await openEditor(page);
  await write(page, STORY);
  await expect(sentence(page)).toHaveText('Two.');
  await press(page, 'Export', 'Live picture', 'Dark');
  const field = page.getByLabel('Line of Markdown');
  async function save(id: string): Promise<string> {
    writeFileSync(join(folder, `${id}.svg`), await saved(page, 'SVG'));
    return picture(id, `<img src="${id}.svg" alt="">`, urlIn(await field.inputValue()));
  }
  const first = await save('first');
  await expect(field).toHaveValue(/^\[!\[.+\]\(\/images\/one-\w+\.svg\)\]\(http.*\/theme=dark.*\/live=1\)$/);
  await page.getByLabel('Folder URL').fill('/my (old) blog');
  await expect(field).toHaveValue(/\]\(\/my%20%28old%29%20blog\/one-/);
  await page.getByLabel('Open at the moment after line 8').check();

  await openPost(page, 680, first + (await save('last')));
  await addScript(page);
  await expect(figure(page, 'first').getByRole('button', { name: 'Back' })).toBeDisabled();
  await expect(figure(page, 'first').getByRole('button', { name: 'Next' })).toBeEnabled();
  await expect(figure(page, 'last')).toBeVisible();
  await expect(figure(page, 'last').locator('.figure-sentence')).toHaveText('Two.');
});

test('reader mode keeps a picture that has come alive', async ({ page }) => {
  await openPost(page, 680, `<p>${'Some words about our cluster. '.repeat(20)}</p>${picture('one')}`);
  await addScript(page);
  await expect(figure(page, 'one')).toBeVisible();
  await expect(image(page, 'one')).toBeHidden();
  expect((await inReaderMode(page)).content).toContain('post.1.svg');
});
