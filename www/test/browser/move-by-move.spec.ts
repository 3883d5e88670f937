// The controls of *Move by move*: a laptop uses the mouse and the keyboard, and a phone uses touch.

import type { Locator, Page } from '@playwright/test';
import { inTurn } from '../sample.ts';
import { accessibilityProblems, expect, rendered, server, test } from './page.ts';

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 844 };

const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true });
const moveSwitch = (page: Page) => page.getByRole('switch', { name: 'Move by move' });
const nextMoves = (page: Page) => page.getByRole('group', { name: 'Next moves' });
const openCase = (page: Page, servers: number) =>
  page.goto(`./#raft+1/servers+${servers}/leader+S1/start/move-by-move/view=stage`);

/** A new size is measured in one frame, and drawn in the next. */
async function boxes(page: Page, selector: string): Promise<number[][]> {
  await rendered(page);
  await rendered(page);
  return page.locator(selector).evaluateAll((all) =>
    all.map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      return [x, y, width, height].map(Math.round);
    }),
  );
}

async function clippedLabels(page: Page): Promise<(string | null)[]> {
  await rendered(page);
  return page
    .locator('.move-bar button')
    .evaluateAll((all) =>
      all
        .filter((one) => one.scrollHeight > one.clientHeight || one.scrollWidth > one.clientWidth)
        .map((one) => one.textContent),
    );
}

for (const viewport of inTurn([LAPTOP, PHONE], 0))
  test.describe(`at ${viewport.width}×${viewport.height}`, () => {
    const hasTouch = viewport === PHONE;
    const press = (target: Locator) => (hasTouch ? target.tap() : target.click());
    test.use({ viewport, hasTouch });

    test('four clicks lose a write that has reached two of five servers', async ({ page }) => {
      await page.goto('./');
      await press(button(page, 'Skip'));
      await expect(page.locator('.stage-grid')).toBeVisible();
      await expect(button(page, 'Explain')).toBeVisible();
      // The analysis appears with the switch, and takes its room from the logs.
      const parts = '.server > .body, .stage-footer, .move-switch';
      const before = await boxes(page, parts);

      if (hasTouch) await press(button(page, 'Stage options'));
      await press(moveSwitch(page));
      await expect(page.locator('.timer-held')).toHaveCount(4);
      await expect(page.locator('.stage-analysis')).toContainText('S3 can commit writes');
      expect(await boxes(page, parts)).toEqual(before);
      const slots = await boxes(page, '.move-bar button');
      await press(button(page, /x=2 reaches only S\d and S\d$/));
      await press(button(page, 'Crash S3'));
      await expect(server(page, /^S3, .*crashed/)).toBeVisible();
      await expect(button(page, 'Show how it survives')).toBeInViewport({ ratio: 1 });
      expect(await boxes(page, '.move-bar button')).toEqual(slots);
      await press(button(page, 'Show how it is lost'));
      await expect(page.locator('.stage-analysis').getByText(/x=2 (is|will be) lost/)).toBeInViewport();
    });

    test('the picture, the analysis and the next moves stay in view for ten moves with seven servers @slow', async ({
      page,
    }) => {
      await openCase(page, 7);
      await press(button(page, 'Split…'));
      const toggles = await boxes(page, '.moves-server');
      await press(server(page, /^S4, /));
      await press(button(page, 'S5'));
      expect(await boxes(page, '.moves-server')).toEqual(toggles);
      await press(button(page, 'Split off S4 and S5'));
      for (let move = 2; move <= 10; move += 1) {
        expect(await clippedLabels(page)).toEqual([]);
        await press(
          nextMoves(page)
            .getByRole('button')
            .nth(move % 4),
        );
      }
      await expect(page.locator('.server')).toHaveCount(7);
      for (const part of await page.locator('.server, svg.logs, .analysis-line, .move-bar button').all())
        await expect(part).toBeInViewport({ ratio: 0.98 });
      if (hasTouch) await press(button(page, 'Explain'));
      await expect(button(page, 'Menu of move 10')).toBeVisible();
    });
  });

test('the keyboard keeps its place through moves, menus and the question whether time may run @slow', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP);
  await openCase(page, 3);
  await button(page, 'More…').press('Enter');
  await expect(page.getByRole('searchbox', { name: /^Find a move/ })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(button(page, 'More…')).toBeFocused();
  for (const name of ['More…', 'Cut or delay a link…', 'S1', 'S3', 'S1’s messages to S3 are delayed'])
    await button(page, name).press('Enter');
  await expect(page.getByText('S1’s messages to S3 are still delayed.')).toBeInViewport();
  await expect(button(page, 'More…')).toBeFocused();

  await server(page, /^S1, /).press('Enter');
  for (const name of ['More', /reaches only S1$/])
    await button(page.locator('.inspect-card'), name).press('Enter');
  await expect(page.locator('.inspect-card')).toHaveCount(0);
  await button(page, 'Crash S1').press('Enter');
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await expect(nextMoves(page).locator(':focus')).toHaveCount(1);

  await button(page, 'More…').press('Enter');
  await page.getByRole('searchbox', { name: /^Find a move/ }).fill('Timeouts');
  const opensTimeouts = button(page.locator('.found').first(), 'Open');
  await expect(opensTimeouts).toBeVisible();
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await accessibilityProblems(page)).toEqual([]);
  }
  await opensTimeouts.press('Enter');
  const slider = page.locator('.timeouts').getByRole('slider').first();
  await slider.press('ArrowLeft');
  await expect(page.getByRole('alertdialog', { name: 'Time will run' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(slider).toBeFocused();
  await expect(moveSwitch(page)).toBeChecked();
  await slider.press('ArrowLeft');
  await button(page, 'Let time run').press('Enter');
  await expect(moveSwitch(page)).not.toBeChecked();
});
