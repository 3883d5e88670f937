// The picture that stands in the HTML until the engine has loaded.

import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { expect, hold, rendered, sample, freshTest as test } from './page.ts';
import { strict } from './policy.mjs';

const firstPicture = (page: Page) => page.locator('[slot="first-picture"]');
const servers = (page: Page) => page.locator('.server:visible');

/** The text and the place of each server and control, and of the sentence. */
const places = (page: Page): Promise<string[]> =>
  page
    .locator('.server .name:visible, .stage-text, .figure-sentence:visible, .control')
    .evaluateAll((parts) =>
      parts.map((part) => {
        const { x, y, width } = part.getBoundingClientRect();
        return `${part.textContent?.trim()} ${[x, y, width].map(Math.round)}`;
      }),
    );

/** Checks at each size of the window that the engine draws what the first picture has shown. */
async function expectNoJump(page: Page, release: () => void, sizes: readonly (readonly [number, number])[]) {
  await expect(servers(page)).toHaveCount(5);
  const before = [];
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    await rendered(page);
    before.push({ width, height, drawn: await places(page) });
  }
  await expect(firstPicture(page)).toBeVisible();
  release();
  await expect(firstPicture(page)).toHaveCount(0);
  for (const { width, height, drawn } of before) {
    await page.setViewportSize({ width, height });
    await expect.poll(() => places(page), { message: `${width} by ${height}` }).toEqual(drawn);
  }
}

test('the story is there before the script of the page, and the engine takes over without a jump', async ({
  page,
}) => {
  const release = await hold(page, /\/index-.*\.js$/);
  await page.goto('./', { waitUntil: 'commit' });
  await expect(page.locator('.stage-text')).toHaveText(
    /^Raft keeps the same data on several servers, even if some crash/,
  );
  await expect(page.locator('.server .value:visible')).toHaveText(Array(5).fill('x=1'));
  await expectNoJump(
    page,
    release,
    sample(
      [
        [1280, 720],
        [1920, 1080],
        [1440, 900],
        [390, 844],
        [360, 640],
        [1024, 700],
        [768, 1024],
      ] as const,
      3,
    ),
  );
});

test('a phone that is held sideways keeps the first picture while the engine loads', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  const release = await hold(page, /\.(wasm|bin)$/);
  await page.goto('./?utm_source=news', { waitUntil: 'domcontentloaded' });
  await expectNoJump(page, release, [[844, 390]]);
});

test('a click on a server of the first picture selects it once the engine has loaded', async ({ page }) => {
  const release = await hold(page, /\.(wasm|bin)$/);
  await page.goto('./', { waitUntil: 'domcontentloaded' });
  await servers(page).filter({ hasText: 'S2' }).click();
  release();
  await expect(page).toHaveURL(/select=S2/);
});

test('a link, another page and a view do not begin with the story', async ({ page }) => {
  await page.route(/\/index-.*\.js$/, (route) => route.fulfill({ contentType: 'text/javascript', body: '' }));
  for (const address of ['./#raft+1/servers+3', './?own', './?view=workbench']) {
    await page.goto(address);
    await expect(firstPicture(page), address).toHaveCount(0);
  }
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the page says what it is and shows the picture', async ({ page }) => {
    await page.goto('./');
    await expect(servers(page)).toHaveCount(5);
    await expect(page.getByRole('link', { name: 'Raft Playground' })).toBeVisible();
    expect(await page.locator('noscript').innerText()).toContain('the Raft consensus protocol');
  });
});

test('an article that is built ahead has its first picture too', async ({ page }) => {
  const ahead: typeof import('../../embed/types/first-picture.d.ts') = await import(
    pathToFileURL(`${SITE}/embed/first-picture.js`).href
  );
  await expect(ahead.firstPicture({ text: 'raft 1\n@1s crash S9' })).rejects.toThrow(/line 2/i);
  const noted = await ahead.firstPicture({ text: '#| controls: none\nleader S1\nnote S1 "<b>leads</b>"' });
  expect(noted).toMatch(/<text [^>]*>&lt;b(>|&gt;)leads/);
  await expect(ahead.firstPicture({ scenario: 'mine' })).rejects.toThrow('no scenario named “mine”');
  const text = 'raft 1\n@0ms timeout S1\n@90ms say "<b>S1</b> leads & costs $&"\n@1s end';
  const picture = await ahead.firstPicture({
    text,
    at: '100ms',
    caption: 'A leader',
    stylesheet: 'post.css',
  });
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="embed/raft-playground.js"></script>
    <raft-playground view="stage" at="100ms" caption="A leader"><script type="text/raft">${text}</script>${picture}</raft-playground>`;
  await page.route('**/post.html', (route) =>
    route.fulfill({ body, contentType: 'text/html', headers: strict('/') }),
  );
  await page.route('**/post.css', (route) => route.fulfill({ body: ahead.styles, contentType: 'text/css' }));
  const release = await hold(page, /raft-playground\.js$/);
  await page.goto('./post.html', { waitUntil: 'commit' });
  await expect(page.locator('.figure-sentence:visible')).toHaveText('<b>S1</b> leads & costs $&');
  await expectNoJump(page, release, [
    [656, 720],
    [390, 844],
  ]);
});
