// The picture `roles` in motion.

import { expect, test } from './page.ts';

test('a click crashes the leader, and its successor travels along the arrows', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(
    './?embed&show=roles&server-click=crash&narration=none&at=100ms#raft+1/servers+3/0ms+timeout+S1',
  );
  await expect(page.locator('.token.leader .name')).toHaveText('S1');
  const stops = await page.locator('svg.roles').evaluateHandle((picture) => {
    const counts: number[] = [];
    new MutationObserver(() => {
      for (const { effect } of picture.getAnimations({ subtree: true }))
        counts.push((effect as KeyframeEffect).getKeyframes().length);
    }).observe(picture, { subtree: true, attributeFilter: ['transform'] });
    return counts;
  });
  await page.getByRole('button', { name: /S1/ }).click();
  await expect(page.locator('.token.is-down .name')).toHaveText('S1');
  await expect(page.locator('.token.leader .name')).toHaveText(/S[23]/);
  await expect(page.getByRole('img', { name: /S[23]: wins a majority/ })).toBeVisible();
  // A straight way has two.
  expect(Math.max(...(await stops.jsonValue()))).toBeGreaterThan(2);
});
