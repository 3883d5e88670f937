// How a reader gets through a lesson, for the tests that go through all its screens.

import type { Locator, Page } from '@playwright/test';
import { expect, rendered } from './page.ts';

export const largeButton = (page: Page): Locator =>
  page.getByLabel('Lesson', { exact: true }).locator('.primary');

/** The options of a question: boxes before the answer, and buttons after it. */
export const options = (page: Page): Locator => page.locator('.lesson-options .option');

export const hintedMove = (page: Page): Locator => page.locator('.task-controls .chosen');

/** Goes through all screens of the open lesson, with the explanation of every option. It chooses the first option of each question. */
export async function goThroughLesson(
  page: Page,
  by: 'keyboard' | 'touch',
  check: () => Promise<void>,
): Promise<void> {
  const press = async (control: Locator, key: string) => {
    await (by === 'touch' ? control.tap() : page.keyboard.press(key));
    await rendered(page);
    await check();
  };
  await check();
  for (let presses = 0; (await page.locator('.lesson-end').count()) === 0; presses++) {
    expect(presses).toBeLessThan(200);
    const label = await largeButton(page).innerText();
    if (label.startsWith('Ask the logs')) {
      await largeButton(page).press('Enter');
      await expect(page).toHaveURL(/\?logs=figure-7/);
      await page.getByRole('button', { name: 'Close', exact: true }).click();
      await expect(largeButton(page)).toBeFocused();
      continue;
    }
    if (label === 'Show a hint') {
      await press(largeButton(page), 'Enter');
      await press(largeButton(page), 'Enter'); // this moves the focus to the move that the hint names
      await press(hintedMove(page), 'Enter');
      await largeButton(page).focus();
      continue;
    }
    if (label !== 'Check my answer') {
      await press(largeButton(page), label.startsWith('Continue') ? 'ArrowRight' : 'Enter');
      continue;
    }
    await press(largeButton(page), 'Enter'); // without a choice, this moves the focus to the first option
    await press(options(page).first(), 'Space');
    await press(largeButton(page), 'Enter');
    for (const option of await options(page).all()) {
      if (by === 'keyboard') await option.focus();
      await press(option, 'Enter');
    }
    await largeButton(page).focus();
  }
}
