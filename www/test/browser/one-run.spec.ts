// One run goes from the stage to the editor and back.

import type { Page } from '@playwright/test';
import { button, expectText, line, press, textOf, unfold } from './editor-page.ts';
import { expect, rendered, test } from './page.ts';

/** Steps through the stage's story until it says this. */
async function playUntilSaid(page: Page, words: RegExp): Promise<void> {
  const said = page.locator('.stage-text');
  for (let n = 0; n < 30 && !words.test(await said.innerText()); n += 1) {
    await press(page, 'Next step');
    await rendered(page);
  }
  await expect(said).toHaveText(words);
}

/** Each step without its comment, and its result. */
const results = (page: Page): Promise<string[]> =>
  page
    .locator('.cm-line[data-outcome]')
    .evaluateAll((lines) =>
      lines.map((one) => `${one.textContent.replace(/\s*#.*/, '')}: ${one.getAttribute('data-outcome')}`),
    );

test('the first experiment becomes steps, which are edited, played on and passed on @slow', async ({
  page,
  browser,
}) => {
  await page.goto('./');
  await press(page, 'Skip', /^Split/);
  await playUntilSaid(page, /is the leader in term 2/);
  await press(page, /^Write on each side/);
  await playUntilSaid(page, /so it cannot commit/);
  await press(page, /^Heal/);
  await playUntilSaid(page, /same log/);
  await press(page, 'Stage options', 'Edit this run');

  const lost = page.locator('.cm-line[data-outcome*="not committed"]');
  await expect(lost).toHaveCount(1);
  await expect(page.locator('.cm-content')).toBeFocused();
  const steps = (await textOf(page)).replace(/^(raft|title|servers|clients|seed|set) .*\n/gm, '').trim();
  expect(steps).toMatch(/partition.*put.*put.*heal/s);
  expect(steps).not.toMatch(/@|\d(us|ms|s)\b/);
  expect(steps.split('\n').length).toBeLessThanOrEqual(10);

  const write = await lost.innerText();
  await lost.click({ position: { x: 10, y: 10 } });
  await page.keyboard.press('End');
  await page.keyboard.type('  # never acknowledged');
  const rows = await unfold(page, '# never acknowledged');
  await expect(rows.filter({ hasText: /lost/i }).first()).toBeVisible();
  const text = await textOf(page);
  const kept = text.slice(0, text.indexOf('\n', text.indexOf(write)) + 1);
  expect(kept).toMatch(/# never acknowledged\n$/);

  await press(page, 'Play from here');
  await expect(page.locator('.stage-controls button').first()).toBeFocused();
  await press(page, /^Crash/);
  await page.reload();
  await press(page, 'Stage options', 'Edit this run');
  await expect(line(page, /^crash/)).toBeVisible();
  expect((await textOf(page)).slice(0, kept.length)).toBe(kept);
  await expect(page.locator('.cm-lineNumbers .ed-new').first()).toHaveText(String(kept.split('\n').length));

  await expect(page).toHaveURL(/\?editor#.*deflate=/);
  await expect(lost.first()).toBeVisible();
  const fresh = await browser.newPage();
  await fresh.goto(page.url());
  await expect.poll(() => results(fresh)).toEqual(await results(page));
  await expectText(fresh).toBe(await textOf(page));
  await fresh.close();

  await press(page, 'Examples');
  await expect(page.locator('.draft')).toHaveCount(2);
  await expect(button(page, 'Use the exact times')).toBeAttached();
  await press(page, 'Close', 'Open the original');
  await expectText(page).toBe(text);
});
