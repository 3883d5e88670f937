// The front page.

import { readFileSync } from 'node:fs';
import { accessibilityProblems, expect, inTurn, sample, scenarioTitle, server, test } from './page.ts';

test('the front page shows a running cluster and links to every scenario', async ({ page }) => {
  await page.goto('./start/');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Raft Playground');
  await expect(page.locator('raft-playground').getByRole('button', { name: /^S1, / })).toBeVisible();
  const lines = readFileSync('scenarios/order', 'utf8').trim().split(/\n+/);
  const questions = lines.filter((line) => line.startsWith('# '));
  const region = page.getByRole('region', { name: 'Scenarios' });
  await expect(region.getByRole('heading', { level: 3 })).toHaveText(questions.map((line) => line.slice(2)));
  await expect(region.getByRole('link')).toHaveCount(lines.length - questions.length);
  const lessons = readFileSync('lessons/order', 'utf8').trim().split('\n').length;
  await expect(page.locator('.lessons li')).toHaveCount(lessons);
  const picture = await (await page.request.get('./start/pictures/leader-crash.svg')).text();
  expect(picture).toContain('class="t1"'); // its second term has a colour of its own
  expect(picture).toMatch(/\.t1\{stroke:#/);
  await page.getByRole('link', { name: 'The leader crashes' }).click();
  await expect(server(page, /^S5, /)).toBeVisible();
  await expect(scenarioTitle(page)).toHaveText('The leader crashes');
});

for (const colorScheme of inTurn(['light', 'dark'] as const, 0))
  test(`the front page is accessible, ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.goto('./start/');
    await expect(page.locator('raft-playground').getByRole('button', { name: /^S1, / })).toBeVisible();
    for (const width of [1920, 1440, 800, 390]) {
      await page.setViewportSize({ width, height: 844 });
      expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), `${width}`).toBe(width);
    }
    expect(await accessibilityProblems(page)).toEqual([]);
  });

for (const colorScheme of inTurn(['light', 'dark'] as const, 0))
  test(`the documentation and the pages for links are accessible, ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    for (const path of sample(
      [
        'docs/',
        'docs/scenario.html',
        'docs/verification.html',
        'start/break.html',
        'start/lessons/02-elections.html',
        'start/scenarios/broken/one-vote.html',
      ],
      2,
    )) {
      await page.goto(`./${path}`);
      for (const width of [1280, 390]) {
        await page.setViewportSize({ width, height: 844 });
        expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), path).toBe(width);
      }
      expect.soft(await accessibilityProblems(page), path).toEqual([]);
    }
  });

test('a page for a link opens its scenario', async ({ page }) => {
  await page.goto('./start/scenarios/leader-crash.html');
  await page.getByRole('link', { name: 'Play it' }).click();
  await expect(scenarioTitle(page)).toHaveText('The leader crashes');
});
