// An author turns a run into a figure with the editor's options, and leaves with a snippet or a file.

import type { Page } from '@playwright/test';
import sharp from 'sharp';
import {
  answer,
  button,
  copied,
  expectText,
  openArticle,
  openEditor,
  press,
  publish,
  rename,
  saved,
  sentence,
  textOf,
  toCopy,
  write,
} from './editor-page.ts';
import { chooseInMenu, expect, leader, test } from './page.ts';

const ELECTION = '#raft+1/servers+3/100ms+timeout+S1/2s+end/show=cluster/narration=own/loop=1';
const MARKUP = '</pre><b>"a" &amp; {{< b >}} \\ # 北京';

const status = (page: Page) => page.locator('.share-copy').getByRole('status');

async function startCluster(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('./');
  await expect(page.locator('[slot=first-picture]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Skip' }).click();
  await chooseInMenu(page, 'size', '3 servers');
  await expect(page.locator('.server')).toHaveCount(3);
}

async function say(page: Page, text: string): Promise<void> {
  await press(page, 'Caption');
  await answer(page, text);
  await expect(sentence(page)).toHaveText(text);
}

test.describe('from a first visit, clicks make', () => {
  test.slow();

  test('a silent loop of an election among A, B and C @slow', async ({ page }) => {
    await startCluster(page);
    await press(
      page,
      'Stage options',
      'Edit this run',
      'Use the exact times',
      'Options',
      'None',
      'Term numbers',
      'Roles',
    );
    await rename(page, { S1: 'A', S2: 'B', S3: 'C' });
    const figure = await publish(page);
    await expect(figure).toContainText('#| loop: true');
    await expect(figure.getByRole('img', { name: /^A: follower.*B: follower.*C: follower/ })).toBeVisible();
    await figure.getByRole('slider').press('End');
    await expect(figure.getByRole('img', { name: /[ABC]: leader/ })).toBeVisible();
    await expect(figure.locator('.logs, .figure-sentence')).toHaveCount(0);
  });

  test('a broken link between node 1 and node 3 @slow', async ({ page }) => {
    const words = 'The switch drops traffic between node 1 and node 3.';
    await startCluster(page);
    await leader(page).waitFor();
    await press(page, 'Pause');
    await button(page, /^Link (S1 to S3|S3 to S1)/).dispatchEvent('click'); // a message may lie on its middle
    await press(
      page,
      /^Cut both ways/,
      'Stage options',
      'Edit this run',
      'Use the exact times',
      'Options',
      'Links',
      'Term numbers',
      'Roles',
      'Mine',
    );
    await rename(page, { S1: 'node 1', S2: 'node 2', S3: 'node 3' });
    await say(page, words);
    await expectText(page).toMatch(/show: cluster links.*cut S[13]->S[13].*cut S[13]->S[13]/s);
    const figure = await publish(page);
    await figure.getByRole('slider').press('End');
    await expect(sentence(page)).toHaveText(words);
    await expect(figure.locator('[data-name]')).toHaveText(['node 1', 'node 2', 'node 3']);
  });

  test('ReadIndex at a follower as a sequence diagram @slow', async ({ page }) => {
    await startCluster(page);
    const id = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
    const [a = '', b = ''] = ['S1', 'S2', 'S3'].filter((other) => other !== id);
    await press(page, /^Write /);
    await button(page, /^Client C1, .*(ok|done|✓)/).waitFor();
    await press(page, 'Compare reads');
    await page.getByRole('combobox', { name: 'Server', exact: true }).selectOption(a);
    await press(page, 'Show the messages: ReadIndex', 'Stage options', 'Edit this run', 'Options');
    await rename(page, { C1: 'client', [id]: 'leader', [a]: 'follower A', [b]: 'follower B' });
    const figure = await publish(page);
    await expect(figure.locator('[data-name]')).toHaveText(['client', 'follower A', 'leader', 'follower B']);
    await expect(figure.locator('svg.sequence')).toContainText(/get x.*ReadIndex\?.*x=1.*still the leader/s);
  });
});

test('the link of a figure opens it for editing again, with each playback @slow', async ({ page }) => {
  await openEditor(page, ELECTION);
  await press(page, 'Options', 'Crash', 'Write', 'Split');
  await page.getByRole('slider', { name: 'Start' }).press('ArrowRight');
  await expectText(page).toContain('clip: 1ms..2000ms');
  await expect(button(page, 'Heal')).toBeVisible();
  // A link has its own order of fields.
  const lines = async () => (await textOf(page)).match(/^#\|.*/gm)?.sort();
  for (const playback of ['Still', 'Back and Next', 'Endless']) {
    await press(page, playback);
    const [link, before] = [await copied(page, 'link'), await lines()];
    await page.goto(link);
    await press(page, 'Edit this figure', 'Options');
    await expect(button(page, playback)).toHaveAttribute('aria-pressed', 'true');
    expect(await lines()).toEqual(before);
  }
});

test('an author’s text stays text in an SVG and in both snippets, which ignore a dark system', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await openEditor(page, ELECTION);
  await rename(page, { S1: '"><i>' });
  await say(page, MARKUP);
  await press(page, 'Options', 'Still', 'Export');
  const texts = await page.evaluate(
    (svg) =>
      Array.from(
        new DOMParser().parseFromString(svg, 'image/svg+xml').querySelectorAll('text'),
        (text) => text.textContent,
      ),
    String(await saved(page, 'SVG')).replace(/<style>.*<\/style>/, ''), // the page's policy forbids styles
  );
  expect(texts).toEqual(expect.arrayContaining(['"><i>', MARKUP]));

  await press(page, 'Embed', 'Copy HTML');
  await expect(page.getByText(/^Others cannot open this URL/)).toBeVisible();
  const tag = await toCopy(page).inputValue();
  await press(page, 'Copy iframe');
  const both = tag + (await toCopy(page).inputValue());
  expect(both).not.toContain('{{');
  for (const figure of [await openArticle(page, both), page.frameLocator('iframe')]) {
    await expect(figure.locator('.figure-sentence')).toHaveText(MARKUP);
    await expect(figure.locator('[data-name=S1]')).toHaveText('"><i>');
    await expect(figure.locator('.figure')).toHaveCSS('color', 'rgb(31, 30, 27)');
  }
  await expect(page.frameLocator('iframe').locator('.figure')).toHaveCSS(
    'background-color',
    'rgb(255, 255, 255)',
  );
  const onDark = await openArticle(page, tag, 'background:#111;color:#eee');
  await expect(onDark.locator('.figure')).toHaveCSS('color', 'rgb(236, 234, 228)');
});

test('the editor names a slider that it does not offer itself, and the way to a GIF', async ({ page }) => {
  await openEditor(page, `${ELECTION}/slider=fsync+S3+1ms..200ms`);
  await press(page, 'Options');
  await expect(page.getByRole('combobox', { name: 'Slider' })).toHaveValue('fsync S3');
  await press(page, 'Still', 'Export');
  await expect(page.getByText('For a GIF, choose another playback')).toBeVisible();
});

test('a GIF plays the clip, can be cancelled, and is refused if it is too long @slow', async ({ page }) => {
  await openEditor(page, `${ELECTION}/clip=100ms..2s/speed=0.02`);
  const endAt = async (ms: string) => {
    await press(page, 'Close');
    await page.getByRole('spinbutton', { name: 'End' }).fill(ms);
    await page.keyboard.press('Enter');
  };
  await press(page, 'Options', 'Export', 'Save GIF');
  await expect(status(page)).toHaveText(/at most 45 seconds.* End it at 1000 ms/);
  await press(page, 'Save it 2.2× as fast');
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', /^0\.\d/);
  await press(page, 'Cancel');
  await endAt('1000');
  await press(page, 'Export', 'Save GIF');
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', /^0\.\d/);
  await press(page, 'Cancel');
  await expect(status(page)).toHaveText('Cancelled.');

  await endAt('115');
  await say(page, 'Votes are on their way.');
  await press(page, 'Export');
  const gif = await saved(page, 'GIF');
  const { delay = [] } = await sharp(gif).metadata();
  expect(gif.length).toBeLessThan(200 * delay.reduce((sum, ms) => sum + ms));
  expect(await sharp(gif).metadata()).toMatchObject({ width: 1360, pages: 16, loop: 0 });
  // The preview rests at the end of the clip, so the PNG shows the frame on which the GIF rests.
  const last = await sharp(gif, { page: delay.indexOf(Math.max(...delay)) })
    .removeAlpha()
    .raw()
    .toBuffer();
  const still = await sharp(await saved(page, 'PNG'))
    .removeAlpha()
    .raw()
    .toBuffer();
  expect(last.length).toBe(still.length);
  expect(last.filter((value, i) => Math.abs(value - (still[i] ?? 0)) > 16).length / last.length).toBeLessThan(
    0.0005,
  );
});

test('a figure is copied as an image, and its SVG opens again as a new draft @slow', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openEditor(page);
  const text = 'raft 1\n#| show: cluster\n# ]]> </metadata> --\nservers A B C\nsay "北京 leads."\nleader A\n';
  await write(page, `${text}expect leader A\n`);
  await press(page, 'Export', 'Copy image');
  await expect(status(page)).toHaveText(/^Copied/);
  expect(await page.evaluate(async () => (await navigator.clipboard.read())[0]?.types)).toEqual([
    'image/png',
  ]);
  const buffer = await saved(page, 'SVG');
  await expect(status(page)).toHaveText(/^Saved 北京-leads-\w{6}\.svg/);
  await press(page, 'Close', 'Examples');
  await page.getByLabel('Open an SVG').setInputFiles({ name: 'a.svg', mimeType: 'image/svg+xml', buffer });
  await expect.poll(() => textOf(page)).toBe(text);
  await page.goBack();
  await expect.poll(() => textOf(page)).toContain('expect leader A');
});

test('replaced entries are struck out in a file too', async ({ page }) => {
  await page.goto('./?scenario=figure-8&show=logs&narration=auto');
  await press(page, 'Edit this figure', 'Export');
  await expect(page.locator('.figure .removed').first()).toBeVisible();
  // A file has wider columns, but the same stroke across each entry.
  const strokes = String(await saved(page, 'SVG')).match(/<path class="\w+"[^>]* d="M1 \d+L[\d.]+ 1"/g);
  expect(strokes).toHaveLength(await page.locator('.figure .removed path').count());
});

test('each kind of figure has a small picture of the run, and a file is named after a Chinese title @slow', async ({
  page,
}) => {
  await page.goto('./?scenario=leader-crash&figure');
  await press(page, 'Edit this figure', /^Picture/);
  await expect(button(page, 'Storyboard').locator('img')).toBeVisible({ timeout: 30_000 });
  await expect(page.locator('.tile img')).toHaveCount(await page.locator('.tile').count());
  await press(page, 'Storyboard', 'Options');
  await expect(button(page, 'Loop')).toHaveCount(0);
  await press(page, 'More…');
  await page.getByRole('textbox', { name: 'Title' }).fill('领导者 宕机');
  await page.keyboard.press('Enter');
  await press(page, 'Export', 'Save SVG');
  await expect(status(page)).toHaveText(/^Saved 领导者-宕机\.svg/);
});

test('a still has no controls in an article, and keeps its caption and colours', async ({ page }) => {
  await openEditor(page, `${ELECTION}/figure=1/caption=Mine/theme=dark`);
  await press(page, 'Options', 'Still');
  const figure = await publish(page);
  await expect(figure.locator('.figure')).toHaveCSS('background-color', 'rgb(30, 32, 36)');
  await expect(figure.locator('.about > span')).toHaveText('Mine');
  await expect(figure.locator('.figure').locator('button, input')).toHaveCount(0);
});

// @codemirror/view 6.44.5 drops the line break after a block widget, such as a step's rows. So www/package.json stays at 6.43.
test('typing at the end of a step keeps the next line apart', async ({ page }) => {
  await page.goto('./?editor=figure-8-overwritten');
  await page.locator('.cm-line[data-outcome]', { hasText: 'put x=2 to B' }).click();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.type('put x=7 to B C');
  expect(await page.locator('.cm-line', { hasText: 'x=7' }).textContent()).toBe('put x=7 to B C');
});
