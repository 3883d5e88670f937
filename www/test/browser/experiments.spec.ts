// The page "Experiments".

import { readFileSync } from 'node:fs';
import type { Download, Page } from '@playwright/test';
import { accessibilityProblems, expect, goToPage, inTurn, test } from './page.ts';

/** Small enough for a slow machine. */
const SMALL = `vary election-timeout 150ms..160ms, 150ms..300ms
runs 40
measure leaderless`;

const lines = (page: Page) => page.getByRole('textbox', { name: 'What varies' });
const chart = (page: Page) => page.getByRole('slider', { name: 'Chart' });
const status = (page: Page) => page.getByRole('status').filter({ hasText: 'runs' });

/** Runs a small experiment and waits for all its results. */
async function runSmall(page: Page): Promise<void> {
  await lines(page).fill(SMALL);
  await lines(page).press('ControlOrMeta+Enter');
  await expect(status(page)).toHaveText('80 runs');
}

/** Opens the same experiment by its link, so that the 5,000 runs of the page's first experiment do not start. */
async function openSmall(page: Page): Promise<void> {
  const first = readFileSync('scenarios/experiments/election-timeouts.raft', 'utf8');
  const text = first.replace(/^#.*\n/gm, '').replace(/^vary .*\nruns .*\nmeasure .*/m, SMALL);
  await page.goto(`./?experiments#${encodeURIComponent(text)}`);
  await expect(status(page)).toHaveText('80 runs');
}

const contentOf = async (download: Download): Promise<string> => readFileSync(await download.path(), 'utf8');

test('a reader chooses a question, changes one thing and opens the worst run @long', async ({ page }) => {
  await page.goto('./?experiments');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('?');
  await expect(page.getByRole('row').nth(1)).toContainText('ms');
  await runSmall(page);
  await expect(page).toHaveURL(/\?experiments#raft\+1/);
  const rows = page.getByRole('table').getByRole('row');
  await expect(rows).toHaveCount(3);
  await rows.nth(1).getByRole('link', { name: 'open the worst run' }).click();
  await expect(page.getByRole('group', { name: 'Cluster' })).toBeVisible();
});

test('a link shows the same numbers, with and without workers @slow', async ({ page, context }) => {
  await page.goto('./?experiments');
  await runSmall(page);
  const numbers = await page.getByRole('table').innerText();
  const other = await context.newPage();
  await other.addInitScript(() => {
    window.Worker = class {
      constructor() {
        throw new DOMException('forbidden', 'SecurityError');
      }
    } as unknown as typeof Worker;
  });
  await other.goto(page.url());
  await expect(status(other)).toHaveText('80 runs');
  expect(await other.getByRole('table').innerText()).toBe(numbers);
});

test('a changed experiment has no conclusion, and Back returns to it and to an edit that has not run @slow', async ({
  page,
}) => {
  await page.goto('./?experiments');
  await expect(page.locator('.look-for')).toBeVisible();
  await runSmall(page);
  await expect(page.locator('.look-for')).toHaveCount(0);
  const edit = SMALL.replace('runs 40', 'runs 4');
  await lines(page).fill(edit);
  await page.getByRole('link', { name: 'Batching' }).click();
  await expect(page.locator('.look-for')).toBeVisible();
  await page.goBack();
  await expect(status(page)).toHaveText('80 runs');
  await expect(lines(page)).toHaveValue(edit);
  await expect(page.locator('.look-for')).toHaveCount(0);
  await page.goForward();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('per message?');
});

test('a mistake is shown at its line, and can be corrected', async ({ page }) => {
  await page.goto('./?experiments');
  await lines(page).fill(SMALL.replace('runs 40', 'runs many'));
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByRole('alert')).toContainText('found "many"');
  await expect(page.locator('.wrong')).toHaveText('runs many');
  await runSmall(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('the chart can be explored and opened with the keyboard', async ({ page }) => {
  await openSmall(page);
  await page.getByRole('button', { name: 'All runs' }).focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(chart(page)).toBeFocused();
  await expect(chart(page)).toHaveAttribute('aria-valuetext', /^150–160 ms, half within/);
  // Both keys come before the next picture.
  await chart(page).evaluate((plot) => {
    for (const key of ['ArrowDown', 'ArrowRight'])
      plot.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, composed: true }));
  });
  await expect(chart(page)).toHaveAttribute('aria-valuetext', /^150–300 ms, 75 % within/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: 'Cluster' })).toBeVisible();
});

test('results can be saved', async ({ page }) => {
  await openSmall(page);
  const save = async (name: string) => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name, exact: true }).click(),
    ]);
    return file;
  };
  expect((await contentOf(await save('CSV'))).split('\n')[0]).toMatch(/^election-timeout,/);
  expect(await contentOf(await save('SVG'))).toContain('150–160 ms');
  await page.getByText('⋯').click();
  expect((await contentOf(await save('JSON Lines'))).trim().split('\n')).toHaveLength(80);
  await page.getByText('⋯').click();
  expect((await save('PNG')).suggestedFilename()).toMatch(/\.png$/);
});

for (const colorScheme of inTurn(['light', 'dark'] as const, 0))
  test(`the page is accessible, also on a phone (${colorScheme})`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await openSmall(page);
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(page.getByRole('combobox', { name: 'Experiment' })).toBeVisible();
    expect(await accessibilityProblems(page)).toEqual([]);
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(overflow).toBeLessThanOrEqual(0);
  });

test.describe('on a first visit', () => {
  test('the playground leads to the experiments, and each has its own address @slow', async ({ page }) => {
    await page.goto('./');
    await goToPage(page, 'Experiments');
    await page.getByRole('link', { name: 'Batching' }).click();
    await expect(page).toHaveURL(/\?experiments=batching$/);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('per message?');
    await expect(page.getByRole('link', { name: 'open the typical run' }).first()).toBeVisible();
  });
});
