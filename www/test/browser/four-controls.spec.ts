// A newcomer's way through Crash, Split, Timeouts and Compare reads, on each kind of screen.

import type { Page } from '@playwright/test';
import { chooseInMenu, expect, mismatchedNames, readCell, rendered, server, test } from './page.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const sentence = (page: Page) => page.locator('.stage-text');

async function skipOpening(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./');
  await button(page, 'Skip').waitFor();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toContainText('your turn');
  await page.locator('.stage-grid').waitFor();
}

/** Steps on until the stage says this. No sentence on the way is cut off, or changes the size of the cluster. */
async function stepUntil(page: Page, words: RegExp): Promise<void> {
  await rendered(page);
  const area = await page.locator('.stage-cluster').boundingBox();
  for (let steps = 0; steps < 20; steps += 1) {
    const text = await sentence(page).innerText();
    expect(
      await sentence(page).evaluate((one) => one.scrollHeight - one.clientHeight),
      text,
    ).toBeLessThanOrEqual(1);
    expect(await page.locator('.stage-cluster').boundingBox(), text).toEqual(area);
    expect(await mismatchedNames(page)).toEqual([]);
    if (words.test(text)) return;
    await button(page, 'Next step').click();
    await rendered(page);
  }
  await expect(sentence(page)).toContainText(words);
}

for (const [width, height, tag] of [
  [1366, 768, ' @slow'],
  [390, 844, ' @slow'],
  [390, 720, ''],
  [844, 390, ' @slow'],
  [640, 360, ' @slow'],
] as const)
  test(`at ${width}×${height}, each control shows its whole result${tag}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await skipOpening(page);
    await button(page, 'Compare reads').click();
    await readCell(page, 'Lease', 3).click();
    await stepUntil(page, /but x is already 2/);
    for (const mode of ['Any server', 'Through the log'])
      await expect(readCell(page, mode, 3)).toBeInViewport({ ratio: 0.99 });
    await button(page, /^Undo/).click();
    await button(page, 'Compare reads').click();

    await button(page, /^Crash/).click();
    await stepUntil(page, /x=1 survives/);
    await button(page, /^Undo/).click();
    await button(page, /^Split$/).click();
    await stepUntil(page, /is the leader in term 2/);
    await button(page, /^Undo/).click();

    await button(page, 'Timeouts').click();
    await button(page, 'Too short').click();
    await stepUntil(page, /no stable leader/);
    await expect(page.locator('.timeouts .outcome')).toBeInViewport({ ratio: 0.99 });
  });

test('Back returns from an answer to the same moment of the run @slow', async ({ page }) => {
  await skipOpening(page);
  await button(page, /^Crash/).click();
  await stepUntil(page, /x=1 survives/);
  await page.route(
    '**/questions/*',
    (route) => route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
    { times: 1 },
  );
  await button(page, /^Explain/).click();
  await page.getByRole('link', { name: 'Why?' }).click();
  await expect(page).toHaveURL(/questions\/up-to-date-vote\.html$/);
  await page.goBack();
  await expect(server(page, /^S3, .*crashed/)).toBeVisible();
  await expect(sentence(page)).toContainText('x=1 survives');
});

test('a phone has the tools in one menu, and sideways the editor has its text beside the picture @slow', async ({
  page,
}) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await skipOpening(page);
  await expect(page.locator('.title-row').getByRole('button')).toHaveText([
    'Scenarios',
    '5 servers',
    /^Rules/,
    'Options',
    'Explain',
  ]);
  await button(page, 'Stage options').click();
  await button(page, 'Edit this run').press('Escape');
  await expect(button(page, 'Stage options')).toBeFocused();
  await chooseInMenu(page, 'size', '3 servers');
  await expect(page.locator('.server')).toHaveCount(3);
  await button(page, 'Stage options').click();
  await button(page, 'Edit this run').click();
  for (const card of ['.text-card', '.picture-card'])
    await expect(page.locator(card)).toBeInViewport({ ratio: 0.99 });
});
