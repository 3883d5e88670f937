// The example article, as Hugo builds it.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { serve } from '../../../scripts/tasks/server.mjs';

test.skip(
  spawnSync('hugo', ['version']).error !== undefined && !process.env.ALL_TOOLS,
  'Hugo is not installed',
);

let folder: string;
let blog: Awaited<ReturnType<typeof serve>>;

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hugo-'));
  execFileSync('hugo', ['--noBuildLock', '--source', 'examples/embed', '--destination', folder]);
  blog = await serve(folder, '0');
});

test.afterAll(() => {
  blog.close();
  rmSync(folder, { recursive: true });
});

for (const [width, colorScheme] of [
  [390, 'light'],
  [390, 'dark'],
  [712, 'light'],
] as const) {
  test(`twelve figures fit a column of ${width} px in the ${colorScheme} theme`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme });
    await page.goto(blog.address);
    const elements = page.locator('raft-playground');
    await expect(elements).toHaveCount(12);
    const heights = [];
    for (const element of await elements.all()) {
      await element.scrollIntoViewIfNeeded();
      await expect(element.locator('.figure .picture').first()).toBeVisible();
      await expect(element).toHaveCSS('color-scheme', colorScheme);
      heights.push((await element.boundingBox())?.height ?? Infinity);
    }
    await expect(page.getByRole('alert')).toHaveCount(0);
    expect(Math.max(...heights)).toBeLessThanOrEqual(700);
    expect(heights.reduce((sum, height) => sum + height)).toBeLessThanOrEqual(7000);
  });
}
