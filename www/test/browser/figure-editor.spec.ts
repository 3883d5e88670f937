// An author makes a figure in the dialog *Share*, and leaves with a link, a snippet or a file.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import sharp from 'sharp';
import { accessibilityProblems, expect, hold, leader, test } from './page.ts';

test.use({ isFirstVisit: true });

const ELECTION = './#raft+1/servers+3/100ms+timeout+S1/2s+end/show=cluster/narration=own/loop=1';
const MARKUP = '</pre><b>"a" &amp; {{< b >}} \\ # 北京';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last();
const toCopy = (page: Page) => page.getByRole('textbox', { name: 'Text to copy' });
const preview = (page: Page) => page.getByRole('dialog').locator('.figure');
const status = (page: Page) => page.locator('.share-copy').getByRole('status');

/** Uses the page with the mouse, and counts the clicks. */
class Author {
  clicks = 0;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  async startCluster(): Promise<void> {
    await this.#page.emulateMedia({ reducedMotion: 'no-preference' });
    await this.#page.goto('./');
    await expect(this.#page.locator('[slot=first-picture]')).toHaveCount(0);
    await this.select('Servers', '3');
    await expect(this.#page.locator('.server')).toHaveCount(3);
  }

  async press(...names: (string | RegExp)[]): Promise<void> {
    for (const name of names) await button(this.#page, name).click();
    this.clicks += names.length;
  }

  async select(name: string, value: string): Promise<void> {
    await this.#page.getByRole('combobox', { name, exact: true }).selectOption(value);
    this.clicks += 2;
  }

  /** Clicks a text of the preview, and types over it. */
  async replace(place: Locator, text: string): Promise<void> {
    const field = this.#page.locator('.editor-preview > input');
    // The pictures are inert, so Playwright cannot wait for them to settle after the previous change.
    await expect(async () => {
      await place.click({ force: true });
      await expect(field).toBeFocused({ timeout: 500 });
    }).toPass();
    await this.#page.keyboard.insertText(text);
    await this.#page.keyboard.press('Enter');
    await expect(place).toHaveText(text);
    this.clicks += 1;
  }

  async rename(names: Record<string, string>): Promise<void> {
    for (const [id, name] of Object.entries(names))
      await this.replace(preview(this.#page).locator(`[data-name=${id}]`), name);
  }

  /** Copies the HTML, and shows it in an article. */
  async publish(): Promise<Locator> {
    await this.press('Copy HTML');
    expect(this.clicks).toBeLessThanOrEqual(20);
    return openArticle(this.#page, await toCopy(this.#page).inputValue());
  }
}

async function openArticle(page: Page, snippet: string, style = ''): Promise<Locator> {
  const body = `<!doctype html><meta charset="utf-8"><body style="max-width:680px;${style}">${snippet}`;
  await page.route('**/article.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./article.html');
  return page.locator('raft-playground');
}

async function edit(page: Page, link: string, tab: string): Promise<Author> {
  const author = new Author(page);
  await page.goto('about:blank');
  await page.goto(link);
  await author.press('Edit this figure', tab);
  await expect(preview(page)).toBeVisible();
  return author;
}

async function saved(page: Page, format: string): Promise<Buffer> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, `Save ${format}`).click(),
  ]);
  return readFileSync(await download.path());
}

test.describe('from a first visit, 20 clicks are enough for', () => {
  test.slow();

  test('a silent loop of an election among A, B and C', async ({ page }) => {
    const author = new Author(page);
    await author.startCluster();
    await author.press('Share or embed', 'Embed', 'None', 'Term numbers', 'Roles');
    await author.rename({ S1: 'A', S2: 'B', S3: 'C' });
    const figure = await author.publish();
    await expect(figure).toContainText('#| loop: true');
    await expect(figure.getByRole('img', { name: /^A: follower.*B: follower.*C: follower/ })).toBeVisible();
    await figure.getByRole('slider').press('End');
    await expect(figure.getByRole('img', { name: /[ABC]: leader/ })).toBeVisible();
    await expect(figure.locator('.logs, .figure-sentence')).toHaveCount(0);
  });

  test('a broken link between node 1 and node 3', async ({ page }) => {
    const sentence = 'The switch drops traffic between node 1 and node 3.';
    const author = new Author(page);
    await author.startCluster();
    await leader(page).waitFor();
    await author.press('Pause');
    await button(page, /^Link (S1 to S3|S3 to S1)/).dispatchEvent('click'); // a message may lie on its middle
    author.clicks += 1;
    await author.press(/^Cut both ways/, 'Share or embed', 'Embed', 'Links', 'Term numbers', 'Roles', 'Mine');
    await author.rename({ S1: 'node 1', S2: 'node 2', S3: 'node 3' });
    await author.replace(preview(page).locator('.figure-sentence'), sentence);
    await expect(toCopy(page)).toHaveValue(/show: cluster links.*cut S[13]->S[13].*cut S[13]->S[13]/s);
    const figure = await author.publish();
    await expect(figure.locator('.figure-sentence')).toHaveText(sentence);
    await expect(figure.locator('[data-name]')).toHaveText(['node 1', 'node 2', 'node 3']);
  });

  test('ReadIndex at a follower as a sequence diagram', async ({ page }) => {
    const author = new Author(page);
    await author.startCluster();
    const id = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
    const [a = '', b = ''] = ['S1', 'S2', 'S3'].filter((other) => other !== id);
    await author.press(/^Write/);
    await button(page, /^Client C1, .*(ok|done|✓)/).waitFor();
    await author.press('Compare reads');
    await author.select('Server', a);
    await author.press('Show the messages: ReadIndex', 'Share or embed', 'Embed');
    await author.rename({ C1: 'client', [id]: 'leader', [a]: 'follower A', [b]: 'follower B' });
    const figure = await author.publish();
    await expect(figure.locator('[data-name]')).toHaveText(['client', 'follower A', 'leader', 'follower B']);
    await expect(figure.locator('svg.sequence')).toContainText(/get x.*ReadIndex\?.*x=1.*still the leader/s);
  });
});

test('the keyboard edits a figure on a phone, and its link opens it for editing again', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await edit(page, ELECTION, 'Embed');
  const type = async (text: string, key: string) => {
    await page.keyboard.insertText(text);
    await page.keyboard.press(key);
  };
  await button(page, 'Change a name').press('Enter');
  await type('12345678901234567', 'Tab');
  await expect(page.getByRole('alert')).toHaveText('A name can have at most 16 characters. This one has 17.');
  await page.keyboard.press('Backspace');
  await page.keyboard.press('Tab');
  await type('a, b=c', 'Tab');
  await type('discarded', 'Escape');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await type('First.', 'Enter');
  await button(page, /^elected at/).press('Enter');
  await expect(preview(page).getByRole('img', { name: /: leader/ })).toBeVisible();
  await button(page, /^Add a sentence/).press('Enter');
  await type('Second.', 'Enter');
  for (const name of ['S3', 'Crash', 'Write', 'Split']) await button(page, name).press('Space');
  await page.getByRole('slider', { name: 'Start' }).press('ArrowRight');
  await expect(toCopy(page)).toHaveValue(
    /names: 1234567890123456, a\\, b\\=c.*clip: 1ms..2000ms.*@0ms +say "First\.".*say "Second\." about S3/s,
  );
  await expect(preview(page).getByRole('button', { name: 'Heal' })).toBeVisible();
  expect(await accessibilityProblems(page)).toEqual([]);
  expect(await page.locator('.sheet-body').evaluate((body) => body.scrollWidth - body.clientWidth)).toBe(0);

  for (const playback of ['Loop', 'Still', 'Endless']) {
    await button(page, playback).click();
    await expect(toCopy(page)).toHaveValue(/^```raft/);
    const lines = async () => (await toCopy(page).inputValue()).replace(/ +/g, ' ').split('\n').sort();
    const snippet = await lines();
    await page.keyboard.press('Escape');
    await button(page, 'Edit this figure').click();
    await expect(toCopy(page)).toHaveValue(/^http/);
    await edit(page, await toCopy(page).inputValue(), 'Embed');
    await expect.poll(lines).toEqual(snippet); // a link has its own order of fields
  }
});

test('an author’s text stays text in an SVG and in both snippets, which ignore a dark system', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const author = await edit(page, ELECTION, 'Picture or GIF');
  await author.rename({ S1: '"><i>' });
  await author.replace(preview(page).locator('.figure-sentence'), MARKUP);
  const texts = await page.evaluate(
    (svg) =>
      Array.from(
        new DOMParser().parseFromString(svg, 'image/svg+xml').querySelectorAll('text'),
        (text) => text.textContent,
      ),
    String(await saved(page, 'SVG')).replace(/<style>.*<\/style>/, ''), // the page's policy forbids styles
  );
  expect(texts).toEqual(expect.arrayContaining(['"><i>', MARKUP]));

  await author.press('Embed', 'Copy HTML');
  await expect(page.getByText(/^Others cannot open this URL/)).toBeVisible();
  const tag = await toCopy(page).inputValue();
  await author.press('Copy iframe');
  const both = tag + (await toCopy(page).inputValue());
  expect(both).not.toContain('{{');
  for (const figure of [await openArticle(page, both), page.frameLocator('iframe')]) {
    await expect(figure.locator('.figure-sentence')).toHaveText(MARKUP);
    await expect(figure.locator('[data-name=S1]')).toHaveText('"><i>');
    await expect(figure.locator('.figure')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  }
  const onDark = await openArticle(page, tag, 'background:#111;color:#eee');
  await expect(onDark.locator('.figure')).toHaveCSS('background-color', 'rgb(30, 32, 36)');
});

test('the editor names a slider that it does not offer itself, and the way to a GIF', async ({ page }) => {
  const author = await edit(page, `${ELECTION}/slider=fsync+S3+1ms..200ms`, 'Embed');
  await expect(page.getByRole('combobox', { name: 'Slider' })).toHaveValue('fsync S3');
  await author.press('Picture or GIF', 'Still');
  await expect(page.getByText('For a GIF, choose Once or Loop.')).toBeVisible();
});

test('the tabs stay in their place while the editor loads', async ({ page }) => {
  const release = await hold(page, /\/editor-/);
  await page.goto(ELECTION);
  await button(page, 'Edit this figure').click();
  const before = await button(page, 'Picture or GIF').boundingBox();
  release();
  await expect(preview(page)).toBeVisible();
  expect(await button(page, 'Picture or GIF').boundingBox()).toEqual(before);
});

test('a GIF plays the clip, can be cancelled, and is refused if it is too long', async ({ page }) => {
  const author = await edit(page, `${ELECTION}/clip=100ms..2s/speed=0.02`, 'Picture or GIF');
  const endAt = async (ms: string) => {
    await page.getByRole('spinbutton', { name: 'End' }).fill(ms);
    await page.keyboard.press('Enter');
  };
  await author.press('Save GIF');
  await expect(status(page)).toHaveText(/at most 45 seconds.* End it at 1000 ms/);
  await author.press('Save it 2.2× as fast');
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', /^0\.\d/);
  await author.press('Cancel');
  await endAt('1000');
  await author.press('Save GIF');
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', /^0\.\d/);
  await author.press('Cancel');
  await expect(status(page)).toHaveText('Cancelled.');

  await endAt('115');
  await author.replace(preview(page).locator('.figure-sentence'), 'Votes are on their way.');
  const gif = await saved(page, 'GIF');
  const { delay = [] } = await sharp(gif).metadata();
  expect(gif.length).toBeLessThan(200 * delay.reduce((sum, ms) => sum + ms));
  expect(await sharp(gif).metadata()).toMatchObject({ width: 1360, pages: 16, loop: 0 });
  // The preview rests at the end of the clip, so the PNG shows the last frame.
  const last = await sharp(gif, { page: 15 }).removeAlpha().raw().toBuffer();
  const still = await sharp(await saved(page, 'PNG'))
    .removeAlpha()
    .raw()
    .toBuffer();
  expect(last.length).toBe(still.length);
  expect(last.filter((value, i) => Math.abs(value - (still[i] ?? 0)) > 16).length / last.length).toBeLessThan(
    0.0005,
  );
});

test('replaced entries are struck out in a file too', async ({ page }) => {
  const author = await edit(page, './?scenario=figure-8&show=logs&narration=auto', 'Picture or GIF');
  await preview(page).getByRole('slider').press('End');
  await author.press('Still');
  await expect(preview(page).locator('.removed').first()).toBeVisible();
  expect(String(await saved(page, 'SVG'))).toContain('text-decoration:line-through');
});

const textField = (page: Page) => page.getByRole('textbox', { name: 'The figure’s text' });

test('typing, clicking and undo edit one text, which a reload and Back keep', async ({ page }) => {
  const author = await edit(page, ELECTION, 'Embed');
  await author.press('Text');
  const typed = `# Mine\n${await textField(page).inputValue()}#| names: 甲\n`;
  await textField(page).fill(typed);
  await expect(preview(page).locator('[data-name=S1]')).toHaveText('甲');
  await author.press('Options', 'More…', 'Dark', 'Once');
  await page.keyboard.press('ControlOrMeta+z');
  await page.keyboard.press('ControlOrMeta+z');
  await author.press('Redo', 'Text');
  const text = `${typed}#| theme: dark\n`;
  await expect(textField(page)).toHaveValue(text);
  await textField(page).fill(`${text}@1s crsh S1`);
  await expect(page.getByText(/line \d+.*crash/i)).toBeVisible();

  await page.goto('./frame.html');
  await page.goBack();
  await page.reload();
  await expect(page.locator('.figure [data-name=S1]')).toHaveText('甲');
  await expect(page.locator('.figure')).toHaveCSS('background-color', 'rgb(30, 32, 36)');
  await author.press('Edit this figure');
  await expect(textField(page)).toHaveValue(`${text}@1s crsh S1`);
  await author.press('Undo');
  await expect(textField(page)).toHaveValue(text);
  await author.press('Options');
  await page.getByRole('radio', { name: 'Timeline' }).check({ force: true });
  await expect(toCopy(page)).toHaveValue(/show=timeline.*theme=dark/);
  await author.press('Close');
  await expect(page.locator('.figure [data-figure=timeline]')).toBeVisible();
});

test('a trimmed clip and its sentences outlast another command on the stage, and a reload', async ({
  page,
}) => {
  const author = new Author(page);
  await page.goto('./#raft+1/servers+3/0ms+timeout+S1/100ms+C1+put+x=1/view=stage/at=700ms');
  await author.press('Share or embed', 'Embed', 'Mine');
  await author.replace(preview(page).locator('.figure-sentence'), 'Late.');
  for (const [name, ms] of [
    ['Time of the sentence', '190'],
    ['End', '150'],
  ] as const) {
    await page.getByRole('spinbutton', { name }).fill(ms);
    await page.keyboard.press('Enter');
  }
  await author.press('Close', /^Write/);
  await expect(page).toHaveURL(/put.*put/);
  await page.reload();
  await author.press('Share or embed', 'Embed', 'Text');
  await expect(textField(page)).toHaveValue(/clip: 0ms..150ms.*put x=1.*@190ms +say "Late\.".*put/s);
});

test('an automatic sentence is edited at its own time, and Escape changes nothing', async ({ page }) => {
  const author = await edit(page, './#raft+1/servers+3/100ms+timeout+S1/2s+end/figure=1/at=300ms', 'Embed');
  const sentence = preview(page).locator('.figure-sentence');
  await expect(sentence).toContainText('S1');
  const automatic = await sentence.innerText();
  await author.press('Change the sentence');
  await expect(page.getByRole('textbox', { name: 'Sentence' })).toHaveValue(automatic);
  await page.keyboard.press('Escape');
  await expect(button(page, 'Undo')).toBeDisabled();
  await author.replace(sentence, 'It has won.');
  await expect(toCopy(page)).toHaveValue(/@177ms +say "It has won\."/);
  await expect(button(page, 'Automatic')).toHaveAttribute('aria-pressed', 'true');
});

test('each kind of figure has a small picture of the run, and a file is named after a Chinese title', async ({
  page,
}) => {
  const author = await edit(page, './?scenario=leader-crash&figure', 'Picture or GIF');
  const kinds = page.getByRole('radiogroup', { name: 'Picture' });
  await expect(kinds.locator('img')).toHaveCount(await kinds.getByRole('radio').count());
  await kinds.getByRole('radio', { name: 'Storyboard' }).check({ force: true });
  await expect(button(page, 'Loop')).toHaveCount(0);
  await author.press('More…');
  await page.getByRole('textbox', { name: 'Title' }).fill('领导者 宕机');
  await page.keyboard.press('Enter');
  await author.press('Save SVG');
  await expect(status(page)).toHaveText(/^Saved 领导者-宕机\.svg/);
});

test('a still from Share has no controls in an article, and keeps its caption and colours', async ({
  page,
}) => {
  const author = await edit(page, `${ELECTION}/figure=1/caption=Mine/theme=dark`, 'Embed');
  await author.press('Still');
  const figure = await author.publish();
  await expect(figure.locator('.figure')).toHaveCSS('background-color', 'rgb(30, 32, 36)');
  await expect(figure.locator('.about > span')).toHaveText('Mine');
  await expect(figure.locator('.figure').locator('button, input')).toHaveCount(0);
});
