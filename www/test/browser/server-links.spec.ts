// How a visitor finds the links between servers, and where their card opens.

import { overlap } from '../../diagrams/geometry.ts';
import { expect, server, test } from './page.ts';

const IDLE = './#raft+1/0ms+timeout+S3/view=stage/at=220ms';

test('pointing at the cluster or selecting a server shows idle links', async ({ page }) => {
  await page.mouse.move(0, 0);
  await page.goto(IDLE);
  const wire = page.getByLabel('Link S1 to S2').locator('.wire');
  await expect(wire).toHaveCSS('stroke', 'none');
  await server(page, /^S4, /).hover();
  await expect(wire).not.toHaveCSS('stroke', 'none');
  await page.mouse.move(0, 0);
  await server(page, /^S1, /).press('Enter');
  await expect(wire).not.toHaveCSS('stroke', 'none');
});

for (const [width, height] of [
  [1280, 720],
  [390, 844],
  [844, 390],
] as const)
  test(`at ${width}×${height}, the card of a link covers neither of its servers`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(IDLE);
    const card = page.locator('.inspect-card');
    const named = (id: string) => server(page, new RegExp(`^${id}, `));
    for (const [from, to] of [
      ['S1', 'S3'],
      ['S2', 'S5'],
      ['S3', 'S4'],
    ] as const) {
      await named(from).press('Enter');
      await page.getByRole('group', { name: 'Links' }).getByRole('button', { name: to }).click();
      await expect(card).toBeFocused();
      await expect(card).toBeInViewport({ ratio: 0.99 });
      for (const id of [from, to])
        await expect(async () => {
          const [a, b] = [await card.boundingBox(), await named(id).locator('> .focus').boundingBox()];
          expect(a && b && overlap(a, b), id).toBe(false);
        }).toPass();
      await page.keyboard.press('Escape');
      await expect(named(from)).toBeFocused();
    }
  });
