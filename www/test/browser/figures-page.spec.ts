// The page *Figures*, and what its *Embed* puts into a post on another origin.

import type { Locator, Page } from '@playwright/test';
import { figureGroups, itemsOf } from '../../../scripts/site/catalog.mjs';
import { hosts } from './hosts.ts';
import { accessibilityProblems, expect, freshTest, goToPage, openIntro, sample, test } from './page.ts';

const NAMES: string[] = itemsOf(figureGroups()).map(({ name }) => name);
const PHONE = { width: 390, height: 844 };

/** The words in a figure's pictures, and the names of its controls. */
async function lookOf(figure: Locator): Promise<string[]> {
  const shown = figure.locator('.figure').filter({ visible: true });
  await expect(shown.locator('.figure-link a')).toBeVisible();
  return shown.locator('svg text, .figure-sentence, button, .figure-slider b').allTextContents();
}

/** Uses the control, and returns what the figure then shows. */
async function use(figure: Locator): Promise<string[]> {
  const before = await lookOf(figure);
  const slider = figure.locator('.figure-slider input');
  const button = figure
    .locator(
      '.figure-buttons button:not([aria-pressed=true]), .figure-servers button, .figure-stops button:first-child',
    )
    .first();
  if ((await slider.count()) > 0) await slider.press((await slider.inputValue()) === '0' ? 'End' : 'Home');
  else await button.click();
  // With reduced motion, a command waits for *Play*.
  if (
    (await figure.locator('button.reset:not(.absent)').count()) + (await slider.count()) > 0 ||
    before.includes('Crash the leader')
  )
    await expect(figure.locator('button.reset')).toBeVisible();
  if ((await figure.locator('.figure-controls > .tool').count()) > 0)
    await figure.evaluate((one: HTMLElementTagNameMap['raft-playground']) => one.seek(one.currentTime + 500));
  await expect.poll(() => lookOf(figure)).not.toEqual(before);
  return lookOf(figure);
}

async function copied(page: Page, format: string): Promise<string> {
  await page
    .getByRole('dialog')
    .getByRole('button', { name: `Copy ${format}` })
    .click();
  return page.getByRole('textbox', { name: 'Text to copy' }).inputValue();
}

for (const name of sample(NAMES, 27))
  freshTest(`${name} is the same in a post, as Markdown, HTML and iframe`, async ({ page }) => {
    const site = await hosts();
    await page.setViewportSize(PHONE);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`${site.home}figures/#${name}`);
    const original = page.locator(`#${name} raft-playground`);
    await original.locator('.about').click();
    const first = await lookOf(original);
    const height = (await original.boundingBox())?.height ?? 0;
    expect(height).toBeLessThanOrEqual(700);
    const used = await use(original);

    await page.locator(`#${name}`).getByRole('link', { name: 'Embed' }).click();
    const block = (await copied(page, 'Markdown')).replace(/^```raft\n|```$/g, '').replaceAll('<', '&lt;');
    const script = await page.locator('.share-script').textContent();
    const posts = [
      `${script}<pre><code class="language-raft">${block}</code></pre>`,
      await copied(page, 'HTML'),
      await copied(page, 'iframe'),
    ];
    for (const post of posts) {
      // An iframe has a card, whose padding takes 24 px.
      const isFrame = post.startsWith('<iframe');
      await page.setViewportSize({ ...PHONE, width: isFrame ? 422 : 398 });
      await page.goto(site.post(post));
      const figure = (isFrame ? page.frameLocator('iframe') : page).locator('raft-playground');
      await expect.poll(() => lookOf(figure)).toEqual(first);
      expect(Math.abs(((await figure.boundingBox())?.height ?? 0) - height)).toBeLessThan(60);
      expect(await use(figure)).toEqual(used);
    }
    site.close();
  });

freshTest('a figure’s code is three clicks from the playground', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openIntro(page);
  await goToPage(page, 'Figures');
  await page.getByRole('region', { name: 'Log repair' }).getByRole('link', { name: 'Embed' }).click();
  await copied(page, 'Markdown');
  await expect(page.getByRole('dialog')).toContainText('under the MIT or the Apache 2.0 licence');
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^```raft\nraft 1\ntitle Log repair\n/,
  );
});

freshTest('the engine loads when a figure is used, and that press counts', async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.goto('figures/#fsync', { waitUntil: 'networkidle' });
  expect(requests.filter((url) => /embed\/|assets\//.test(url))).toEqual([]);
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.locator('#fsync').getByRole('button', { name: 'Next' }).click();
  await expect(page.locator('#fsync')).toContainText('x=1 is lost');
  await expect(page.locator('#fsync').getByRole('button', { name: 'Next' })).toBeFocused();
});

test('Embed on the Chinese page copies the Chinese text', async ({ page }) => {
  await page.goto('figures/zh/');
  await page.locator('#split-brain').getByRole('link', { name: '嵌入' }).click();
  await expect(page.getByRole('textbox', { name: 'Text to copy' })).toHaveValue(
    /#\| lang: zh\n.*case "网络中断"/s,
  );
});

test('a chart is copied as an SVG', async ({ page }) => {
  await page.goto('./?editor&export=embed#raft+1/chart=batching');
  await expect(page.getByRole('button', { name: 'Copy SVG' })).toBeEnabled();
  expect(await copied(page, 'SVG')).toMatch(/^<svg .*by max-entries</s);
});

freshTest('without JavaScript, each figure has its picture and its text', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ baseURL: String(baseURL), javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto('figures/');
  await expect(page.locator('section:has(.figure .picture) pre:visible')).toHaveCount(NAMES.length);
  await context.close();
});
