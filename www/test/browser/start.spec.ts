// The front page.

import type { Page } from '@playwright/test';
import { collisions } from './collisions.ts';
import {
  accessibilityProblems,
  expect,
  freshTest,
  hold,
  inTurn,
  sample,
  scenarioTitle,
  test,
} from './page.ts';

const FIGURES = 20;
const pictures = (page: Page) => page.locator('.figure-pictures:visible');
const heights = (page: Page) =>
  page.locator('figure').evaluateAll((all) => all.map((one) => one.clientHeight));

/** The sum of all layout shifts since the page began to load. */
function layoutShift(): number {
  const observer = new PerformanceObserver(() => {});
  observer.observe({ type: 'layout-shift', buffered: true });
  return observer.takeRecords().reduce((sum, entry) => sum + entry.toJSON().value, 0);
}

for (const [path, width, colorScheme] of sample(
  [
    ['start/', 1280, 'light'],
    ['start/', 390, 'dark'],
    ['start/zh/', 390, 'light'],
    ['start/zh/', 1280, 'dark'],
  ] as const,
  4,
))
  freshTest(
    `the article at ${path} loads without moving, is accessible and prints, at ${width} px`,
    async ({ page }) => {
      freshTest.slow();
      await page.setViewportSize({ width, height: 844 });
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      const release = await hold(page, /\/engine-/);
      await page.goto(`./${path}`);
      await expect(pictures(page)).toHaveCount(FIGURES);
      const before = await heights(page);
      release();
      for (const figure of await page.locator('raft-playground').all()) {
        await figure.scrollIntoViewIfNeeded();
        await expect(figure.locator('[slot=first-picture]')).toHaveCount(0);
      }
      expect.soft(await heights(page)).toEqual(before);
      expect.soft(await page.evaluate(layoutShift)).toBeLessThan(0.02);
      expect.soft(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      expect.soft(await accessibilityProblems(page)).toEqual([]);

      for (const figure of sample(await page.locator('raft-playground').all(), 3)) {
        const id = `#${await figure.getAttribute('id')}`;
        await figure.scrollIntoViewIfNeeded();
        expect.soft(await collisions(page, id), id).toEqual([]);
        const next = figure.getByRole('button', { name: /^(Next|下一步)/ });
        for (let stop = 1; (await next.count()) > 0 && (await next.isEnabled()); stop++) {
          await next.click();
          expect.soft(await collisions(page, id), `${id}, stop ${stop}`).toEqual([]);
        }
        for (const button of await figure.locator('.button, .figure-servers button').all()) {
          if (await button.isDisabled()) continue;
          await button.click();
          expect.soft(await collisions(page, id), `${id}, ${await button.textContent()}`).toEqual([]);
        }
        for (const slider of await figure.locator('.figure-slider input').all())
          for (const key of ['Home', 'End']) {
            await slider.press(key);
            expect.soft(await collisions(page, id), `${id}, ${key}`).toEqual([]);
          }
      }
      await expect(page.locator('.figure-problem')).toHaveCount(0);

      await page.emulateMedia({ media: 'print' });
      await expect(pictures(page)).toHaveCount(FIGURES);
      await expect(page.locator('button:visible')).toHaveCount(0);
    },
  );

freshTest(
  'figures print before the engine loads, and a button acts on one that is playing @slow',
  async ({ page }) => {
    await page.emulateMedia({ media: 'print', reducedMotion: 'no-preference' });
    const release = await hold(page, /\/engine-/);
    await page.goto('./start/');
    await expect(page.locator('raft-playground:not(:defined)')).toHaveCount(FIGURES);
    await expect(pictures(page)).toHaveCount(FIGURES);
    await page.emulateMedia({ media: 'screen' });
    release();
    const figure = page.locator('#fig-5');
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator('[slot=first-picture]')).toHaveCount(0);
    for (const term of [4, 5]) {
      await figure.getByRole('button', { name: 'Crash the leader' }).click();
      await expect(figure.getByRole('img', { name: new RegExp(`leader, term ${term}`) })).toBeVisible();
    }
  },
);

freshTest.describe('without JavaScript', () => {
  freshTest.use({ javaScriptEnabled: false });
  freshTest(
    'the article has still pictures in both languages, which link to each other',
    async ({ page }) => {
      await page.goto('./start/');
      for (const [link, lang] of [
        ['简体中文', 'zh-Hans'],
        ['English', 'en'],
      ] as const) {
        await page.getByRole('link', { name: link }).click();
        await expect(page.locator('html')).toHaveAttribute('lang', lang);
        await expect(pictures(page)).toHaveCount(FIGURES);
        await expect(page.locator('.figure-controls:visible')).toHaveCount(0);
      }
    },
  );
});

for (const colorScheme of inTurn(['light', 'dark'] as const, 0))
  test(`the documentation and the pages for links are accessible, ${colorScheme} @slow`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    for (const path of sample(
      [
        'docs/',
        'docs/scenario.html',
        'docs/verification.html',
        'docs/steps.html',
        'docs/reference/fields.html',
        'start/break.html',
        'start/lessons/02-elections.html',
        'start/scenarios/leader-crash.html',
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
  const picture = await (await page.request.get('./start/pictures/leader-crash.svg')).text();
  expect(picture).toContain('class="t1"'); // its second term has a colour of its own
  expect(picture).toMatch(/\.t1\{stroke:#/);
  await page.getByRole('link', { name: 'Play it' }).click();
  await expect(scenarioTitle(page)).toHaveText('The leader crashes');
});
