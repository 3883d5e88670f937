// A double click is one press, unless the button does the same again.

import type { Page } from '@playwright/test';
import { OWN_CASE_URL } from '../../run/scenario/own-case-url.mjs';
import { expect, rendered, test } from './page.ts';

const TIMED = '#raft+1/0ms+timeout+S1/view=stage/at=200ms';
const PLAYABLE = '?embed#raft+1/0ms+timeout+S1/figure=1/playable=1/at=200ms';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const crashed = (page: Page) => page.locator('.server[aria-label*=crashed]');

for (const [place, url] of Object.entries({
  'the stage': TIMED,
  'Move by move': OWN_CASE_URL,
  'a playable embed': PLAYABLE,
}))
  test(`in ${place}, a double click writes twice, and crashes once`, async ({ page }) => {
    await page.goto(`./${url}`);
    await button(page, 'Write x=1').dblclick();
    await expect(button(page, 'Write x=3')).toBeVisible();
    await page.goto('about:blank');
    await page.goto(`./${url}`);
    await button(page, 'Crash S1').dblclick();
    await expect(crashed(page)).toHaveCount(1);
    if (url === PLAYABLE) return;
    await button(page, /^Undo /).click();
    await expect(button(page, 'Nothing to undo')).toBeVisible();
  });

for (const [place, url] of Object.entries({ 'the stage': TIMED, 'a playable embed': PLAYABLE }))
  test(`in ${place}, a double click splits, and two clicks or keys also heal`, async ({ page }) => {
    await page.goto(`./${url}`);
    const network = button(page, /^(Split|Heal)$/);
    await network.dblclick();
    await rendered(page);
    await expect(network).toHaveText('Heal');
    for (const press of [() => network.click(), () => network.press('Enter')])
      for (const label of ['Split', 'Heal']) {
        await press();
        await expect(network).toHaveText(label);
      }
  });

test('a double click switches once, opens a panel, and undoes twice', async ({ page }) => {
  await page.goto(`./${TIMED}`);
  await button(page, 'Timeouts').dblclick();
  await expect(button(page, 'Timeouts')).toHaveAttribute('aria-expanded', 'true');
  await button(page, 'Timeouts').click();
  await button(page, 'Crash S1').click();
  await button(page, 'Split').click();
  await button(page, /^Undo /).dblclick();
  await expect(button(page, 'Nothing to undo')).toBeVisible();
  await page.getByRole('switch', { name: 'Move by move' }).dblclick();
  await expect(button(page, 'Let it run')).toBeVisible();
});
