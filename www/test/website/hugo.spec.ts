// The example article, as Hugo builds it.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { serve } from '../../../scripts/tasks/server.mjs';
import { hold } from '../browser/page.ts';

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
  [712, 'light'],
  [390, 'dark'],
] as const) {
  test(`twelve figures appear at ${width} px, move no text, and rest out of view`, async ({ page }) => {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme, reducedMotion: 'no-preference' });
    const release = await hold(page, /raft-playground\.js$/);
    await page.goto(blog.address, { waitUntil: 'commit' });
    const elements = page.locator('raft-playground');
    await expect(elements).toHaveCount(12);
    await expect(page.locator('body')).toHaveCSS('max-width', '680px');
    const headings = () =>
      page.locator('main > h2').evaluateAll((all: HTMLElement[]) => all.map((one) => one.offsetTop));
    const before = await headings();
    release();
    for (const element of await elements.all()) {
      await element.scrollIntoViewIfNeeded();
      await expect(element.locator('.figure .picture').first()).toBeVisible();
      await expect(element).toHaveCSS('color-scheme', colorScheme);
    }
    await expect(page.getByRole('alert')).toHaveCount(0);
    expect(await headings()).toEqual(before);

    const times = () =>
      elements.evaluateAll((all: HTMLElementTagNameMap['raft-playground'][]) =>
        all.map((one) => one.currentTime),
      );
    const earlier = await times();
    await expect.poll(async () => (await times()).at(-1)).not.toBe(earlier.at(-1));
    expect((await times()).slice(0, 8)).toEqual(earlier.slice(0, 8));
  });
}
