// The search in the bar. scripts/test/search.test.mjs tests its ranking.

import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { total, weigh } from '../../../scripts/tasks/size.mjs';
import { accessibilityProblems, expect, expectProblems, freshTest, hold, open, test } from './page.ts';

const field = (page: Page) => page.getByRole('combobox', { name: 'Search' });
const options = (page: Page) => page.getByRole('listbox', { name: 'Results' }).getByRole('option');
const status = (page: Page) => page.getByRole('search').getByRole('status');

for (const path of ['./', 'docs/cli.html'])
  freshTest(
    `on ${path}, the search loads on use, and at most 150 kB before its first results`,
    async ({ page }) => {
      const loaded: string[] = [];
      page.on('response', (response) => loaded.push(new URL(response.url()).pathname.slice(1)));
      await hold(page, /search\/(?!answers)\w+\.json/);
      await page.goto(path, { waitUntil: 'networkidle' });
      // On a busy machine, the network is idle before the stage loads its panels.
      if (path === './') await expect.poll(() => loaded.join()).toContain('five-reads');
      expect(loaded.splice(0).join()).not.toMatch(/combobox|search\/.*json/);
      await field(page).fill('why does a voter compare logs');
      await expect(options(page).first()).toHaveAttribute('href', /questions\/up-to-date-vote\.html$/);
      expect(loaded).toContain('search/answers.json');
      const files = loaded.map((name) => weigh(SITE, name));
      expect(total('', files).gzip, loaded.join()).toBeLessThanOrEqual(150_000);
    },
  );

test('the keyboard finds a lesson, which opens at the sentence that matched @slow', async ({ page }) => {
  await open(page);
  await page.keyboard.press('/');
  await page.keyboard.type('matchIndex');
  await expect(status(page)).toHaveText('Results for “matchIndex”.');
  expect(await accessibilityProblems(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(options(page)).toHaveCount(0);
  await page.keyboard.press('ArrowDown');
  const lesson = page.getByRole('group', { name: 'Lessons' }).getByRole('option').first();
  const sentence = await lesson.locator('span').innerText();
  expect(sentence).toContain('matchIndex');
  while ((await lesson.getAttribute('aria-selected')) !== 'true') await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\?lesson=05-repair&step=/);
  await expect(page.locator('raft-playground')).toContainText(sentence);
});

test('a slash in the editor is text', async ({ page }) => {
  await page.goto('./?editor');
  await page.locator('.cm-content').pressSequentially('a/b');
  await expect(page.locator('.cm-content')).toContainText('a/b');
});

test('a query stays text, and one without a match offers the index @slow', async ({ page }) => {
  const query = '<zebra>&zzqq;';
  await page.goto(`questions/?q=${encodeURIComponent(query)}`);
  await expect(page.locator('#search-results')).toContainText(`No results for “${query}”.`);
  await field(page).click();
  await expect(status(page)).toHaveText(`No results for “${query}”. No page mentions “zebra”.`);
  await options(page).click();
  await expect(page).toHaveURL(/questions\/$/);
  await field(page).fill('选举限制是什么');
  await page.getByRole('option', { name: 'Show more results' }).click();
  await expect(page.locator('#search-results a').first()).toHaveAttribute('href', /up-to-date-vote/);
});

test('the bar fits at all widths', async ({ page }) => {
  await open(page);
  for (const width of [320, 360, 380, 720, 820, 980, 1100]) {
    await page.setViewportSize({ width, height: 700 });
    const overflows = await page
      .locator('.site-bar, .site-bar nav')
      .evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth));
    expect(overflows, `${width}`).toEqual([0, 0]);
  }
});

test('Escape returns to the place and the focus from before the slash', async ({ page }) => {
  await page.goto('docs/cli.html');
  const link = page.locator('main p a').last();
  await link.focus();
  const top = await page.evaluate(() => scrollY);
  await page.keyboard.type('/until');
  await expect(options(page).first()).toHaveAttribute('href', /steps\.html#until/);
  for (const _ of ['closes the list', 'leaves the field']) await page.keyboard.press('Escape');
  await expect(link).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(top);
});

freshTest(
  'a click survives the arrival of an index, and Back returns to its place @slow',
  async ({ page }) => {
    const release = await hold(page, /search\/article\.json/);
    await page.goto('questions/?q=snapshot');
    const result = page.locator('#search-results a[href*="docs/"]').first();
    await page.getByRole('heading', { name: 'Lessons' }).waitFor();
    await result.hover();
    const top = await page.evaluate(() => scrollY);
    await page.mouse.down();
    release();
    // The list below the field tells when everything has been indexed.
    await field(page).dispatchEvent('input');
    await expect(status(page)).toContainText('Results for');
    await field(page).dispatchEvent('blur');
    await page.evaluate((y) => scrollTo(0, y), top);
    await page.mouse.up();
    await expect(page).toHaveURL(/docs\//);
    await page.goBack();
    await expect(page.locator('#search-results')).toContainText('Results for');
    expect(await page.evaluate(() => scrollY)).toBe(top);
  },
);

freshTest(
  'a script that fails and an index that hangs are reported, and tried again @slow',
  async ({ page }) => {
    await page.route(/combobox/, (route) => route.abort(), { times: 1 });
    await page.route(/search\/article\.json/, () => {}, { times: 1 });
    await page.goto('docs/cli.html');
    await field(page).fill('snapshot');
    await expect(page.getByRole('alert')).toContainText('could not be loaded');
    await page.keyboard.press('Enter');
    const results = page.locator('#search-results');
    await expect(results).toContainText('Some pages could not be searched');
    await field(page).focus();
    await expect(results.getByRole('heading', { name: 'Article' })).toBeVisible();
    expectProblems(page);
  },
);

test('weak results name the unknown word, and lead to Your own case', async ({ page }) => {
  await page.goto('docs/cli.html');
  await field(page).fill('split brain among zebras and giraffes');
  await expect(status(page)).toContainText(/^Results for .* No page mentions “zebras”/);
  await page.getByRole('option', { name: 'Try your own case' }).click();
  await expect(page.getByRole('switch', { name: 'Move by move' })).toBeChecked();
});
