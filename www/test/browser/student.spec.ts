// What only a real browser shows of a student's homework. www/test/unit/features/homework/homework-student.test.ts has the rest.

import type { Page } from '@playwright/test';
import released from '../released-homework.json' with { type: 'json' };
import { accessibilityProblems, expect, expectProblems, freshTest, server, test } from './page.ts';

const ASSIGNMENT = `./?homework#${released.assignment}`;

const follow = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click();
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

async function solveFirst(page: Page): Promise<void> {
  await button(page, 'Run for leader…').click();
  for (const name of [/^B, /, /^C, /]) await server(page, name).click();
  await button(page, /^B runs for leader and asks only/).click();
  await expect(page.getByText('Solved in 1 move')).toBeVisible();
}

freshTest('a student hands in although the browser blocks all storage @slow', async ({ page }) => {
  await page.addInitScript(() => {
    for (const area of ['localStorage', 'sessionStorage'])
      Object.defineProperty(window, area, {
        get() {
          throw new DOMException('Blocked', 'SecurityError');
        },
      });
  });
  await page.goto(ASSIGNMENT);
  await expect(page.getByRole('alert')).toContainText('Hand it in before you close this tab.');
  await follow(page, 'Start with the first one');
  await solveFirst(page);
  await follow(page, 'Next puzzle');
  await follow(page, 'Hand in');
  await page.getByLabel('Your name').fill('Ada');
  await page.reload();
  await expect(page.locator('.homework-status')).toHaveText(['Solved']);
  await expect(page.getByLabel('The link to hand in')).toHaveValue(/#hand-in=/);
  await button(page, 'Start afresh').click();
  expect(await accessibilityProblems(page)).toEqual([]);
});

freshTest(
  'a puzzle waits for the code of homework, and the first answer requests persistence @slow',
  async ({ page }) => {
    await page.addInitScript(() => {
      navigator.storage.persist = async () =>
        Boolean(document.documentElement.toggleAttribute('data-persists'));
    });
    await page.goto(ASSIGNMENT);
    await expect(page.getByLabel('Your name')).toBeVisible();
    await page.route(/\/assets\/keeper-\w+\.js/, (route) => route.abort());
    await follow(page, 'Start with the first one');
    await expect(page.getByRole('alert')).toContainText('Are you offline?');
    await button(page, 'Try again').click();
    await expect(button(page, 'Reload the page')).toBeVisible();
    await page.unrouteAll();
    await button(page, 'Reload the page').click();
    await solveFirst(page);
    await expect(page.locator('html')).toHaveAttribute('data-persists');
    await follow(page, 'Hand in');
    await expect(page.locator('.homework-status')).toHaveText(['Solved']);
    expectProblems(page);
  },
);

test('an answered puzzle’s buttons fit a phone', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(ASSIGNMENT);
  await follow(page, 'Start with the first one');
  await solveFirst(page);
  await button(page, 'Start over').click();
  await expect(page.getByText('Answer: your solution in 1 move.')).toBeVisible();
  for (const one of await page.locator('.task-buttons > *').all())
    await expect(one).toBeInViewport({ ratio: 0.99 });
});

test('homework in a frame offers to open a tab', async ({ page }) => {
  const body = `<iframe width="900" height="600" src="${ASSIGNMENT}"></iframe>`;
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./course.html');
  const frame = page.frameLocator('iframe');
  const opened = page.context().waitForEvent('page');
  await frame.getByRole('link', { name: 'Open it in a new tab' }).click();
  await expect((await opened).getByText('This browser stores your work')).toBeVisible();
  await expect(frame.getByText('This browser stores your work')).toHaveCount(0);
});
