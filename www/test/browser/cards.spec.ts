// The cards on a stage that runs.

import { REFUSED_VOTE } from '../refused-vote.ts';
import { accessibilityProblems, expect, server, test } from './page.ts';

test('a key opens the card of a message while the cluster runs, and a replay plays', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(`./${REFUSED_VOTE}/view=stage/at=300ms/play=1`);
  const pause = page.getByRole('button', { name: 'Pause', exact: true });
  await expect(pause).toBeVisible();
  await expect(server(page, /^S1, .*leader/)).toBeVisible();
  await page.keyboard.press('o');
  const card = page.getByRole('region', { name: 'Inspector' });
  await expect(card).toBeFocused();
  await expect(pause).toHaveCount(0);
  expect(await accessibilityProblems(page, '.inspect-card')).toEqual([]);
  await card.getByRole('button', { name: 'What if nobody checked this?' }).first().press('Enter');
  await expect(page.getByRole('alert')).toContainText('No violation follows.');
  await expect(pause).toBeVisible();
});
