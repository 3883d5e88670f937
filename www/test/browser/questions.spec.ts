// The pages of the answers.

import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import sharp from 'sharp';
import { readAnswers } from '../../../scripts/site/answers.mjs';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { inTurn } from '../sample.ts';
import { button, expectText } from './editor-page.ts';
import { accessibilityProblems, expect, expectProblems, fileTest, freshTest, sample, test } from './page.ts';
import { inReaderMode } from './reader-mode.ts';

const ANSWERS = readAnswers();
const URL_OF_ONE = './questions/up-to-date-vote.html';

test('an answer is found in the index, plays in place, and can be embedded @main', async ({ page }) => {
  await page.goto('./questions/');
  await page.getByRole('link', { name: 'Why does a voter compare logs?' }).click();
  await expect(page.locator('.is-violated .story-drawing > svg:visible').first()).toContainText(
    'voted for C',
  );
  await button(page, 'Play').click();
  await expect(button(page, 'Next')).toBeVisible();
  await expect(page.locator('#stills')).toBeHidden();
  await button(page, 'Show all steps').click();
  await expect(page.locator('raft-playground .story-panel').first()).toBeVisible();
  await button(page, 'Share').click();
  await button(page, 'Embed').click();
  await expect(page.getByLabel('Text to copy')).toHaveValue(/^```raft\n.*off up-to-date-vote/s);
});

test('reader mode keeps an answer’s text, and a picture that nobody else downloads', async ({ page }) => {
  await page.goto(URL_OF_ONE, { waitUntil: 'networkidle' });
  await expect(page.locator('.for-reader-mode')).toHaveJSProperty('naturalWidth', 0);
  const { content, textContent } = await inReaderMode(page);
  for (const text of await page.locator('.story-paragraph p, .story-caption, .notes p').allTextContents())
    expect(textContent).toContain(text);
  expect(content).toMatch(/ src=\S+\/questions\/pictures\/up-to-date-vote\.svg/);
});

test('Edit opens the story, and Back returns to the answer', async ({ page }) => {
  await page.goto(URL_OF_ONE);
  await page.getByRole('link', { name: 'Edit', exact: true }).click();
  await expectText(page).toContain('put x=1 to B');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Why does a voter compare logs?');
});

freshTest('the editor’s link opens the story under its own title @slow', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(URL_OF_ONE);
  await page.getByRole('link', { name: 'Edit', exact: true }).click();
  await page.getByLabel('Title', { exact: true }).fill('Is <b> up?');
  await page.getByLabel('Paragraph').fill('My words.');
  await button(page, 'Copy link').click();
  await expect(page.getByText('The link opens the whole story.')).toBeVisible();
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(page).toHaveTitle(/^Is <b> up\? · A shared story/);
  await expect(page.locator('.story-header')).toContainText(/compare logs\?\s+Is <b> up\?\s+My words\./);
  await button(page, 'Share').click();
  for (const name of ['Image', 'Copy image']) await button(page, name).click();
  await expect(page.getByRole('dialog')).toContainText('Copied');
  expect(await accessibilityProblems(page)).toEqual([]);
});

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
])
  freshTest(`the player fits a screen of ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('./questions/stale-read.html');
    await button(page, 'Play').click();
    await expect(page.locator('.figure')).toBeInViewport({ ratio: 0.99 });
    await expect(button(page, 'Next')).toBeInViewport({ ratio: 0.99 });
  });

freshTest('Share needs no engine, and Escape returns to its button', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(URL_OF_ONE);
  await page.route(/\/(assets|embed)\//, (route) => route.abort());
  await button(page, 'Share').click();
  await expect(page.getByLabel('Text to copy')).toHaveValue(page.url());
  for (const name of ['Image', 'Copy image']) await button(page, name).click();
  await expect(page.getByRole('dialog')).toContainText('Copied');
  expect(await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types)).toEqual([
    'image/png',
  ]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(button(page, 'Share')).toBeFocused();
});

freshTest('without a connection, Play keeps the pictures and can be tried again', async ({ page }) => {
  expectProblems(page);
  await page.goto(URL_OF_ONE);
  await page.route('**/*', (route) => route.abort());
  await button(page, 'Play').click();
  await expect(page.locator('.story-status')).toContainText('could not be loaded');
  await expect(page.locator('#stills')).toBeVisible();
  await page.unrouteAll();
  await button(page, 'Play').click();
  await expect(button(page, 'Next')).toBeVisible();
});

freshTest('Play says at once if the engine does not arrive', async ({ page }) => {
  expectProblems(page);
  await page.goto(URL_OF_ONE);
  await page.route(/raft_wasm_bg/, (route) => route.abort());
  await button(page, 'Play').click();
  await expect(page.locator('.story-status').first()).toContainText('could not be loaded');
});

freshTest('the largest answer loads at most 35 kB', async ({ page }) => {
  const sizeOf = (path: string) => gzipSync(readFileSync(`${SITE}/${path}`)).length;
  const paths = ANSWERS.map(({ slug }) => `questions/${slug}.html`).sort((a, b) => sizeOf(b) - sizeOf(a));
  let bytes = 0;
  page.on('request', (request) => {
    bytes += sizeOf(new URL(request.url()).pathname);
  });
  await page.goto(`./${paths[0]}`, { waitUntil: 'networkidle' });
  expect(bytes).toBeGreaterThan(10_000);
  expect(bytes).toBeLessThanOrEqual(35_000);
});

test('answers fit a phone with their captions and without scripts @slow', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } });
  for (const { slug, story } of sample(ANSWERS, 6)) {
    await page.goto(`${baseURL}questions/${slug}.html`);
    // A locator would first load Playwright's selector engine into each of these pages.
    const { captions, pictures, width } = await page.evaluate(() => ({
      captions: Array.from(document.querySelectorAll('figcaption > :last-child'), (one) => one.textContent),
      pictures: [...document.querySelectorAll('.story-panel .story-drawing > svg')].filter(
        (svg) => svg.checkVisibility({ visibilityProperty: true }) && svg.clientWidth * svg.clientHeight > 0,
      ).length,
      width: document.documentElement.scrollWidth,
    }));
    expect(new Set(captions), slug).toEqual(new Set(story.match(/(?<=\bsay ").*(?=")/g)));
    expect(pictures, slug).toBe(captions.length);
    expect(width, slug).toBe(390);
  }
  await page.close();
});

fileTest('each answer has a readable image and a preview', async () => {
  for (const { slug } of ANSWERS) {
    const image = readFileSync(`${SITE}/questions/pictures/${slug}.svg`, 'utf8');
    expect(image, slug).toMatch(/^<svg[^>]* width="650"/);
    expect(image.match(/font-size="\d(\.\d+)?"/g), `labels below 10 px in ${slug}`).toBeNull();
    const preview = await sharp(`${SITE}/questions/previews/${slug}.png`).metadata();
    expect(preview).toMatchObject({ width: 1200, height: 630 });
  }
});

for (const colorScheme of inTurn(['light', 'dark'] as const, 0))
  freshTest(`axe finds nothing in the ${colorScheme} index and answers`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    for (const slug of ['index', 'stale-read', ...sample(ANSWERS, 60).map((answer) => answer.slug)]) {
      await page.goto(`./questions/${slug}.html`);
      expect(await accessibilityProblems(page), slug).toEqual([]);
    }
  });
