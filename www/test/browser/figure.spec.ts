// Figures on another website, under a strict Content Security Policy. unit/figure.long.test.ts has what needs no browser.

import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { SITE } from '../../../scripts/tasks/builds.mjs';
import { recipe } from '../figure-files.ts';
import { hosts } from './hosts.ts';
import { accessibilityProblems, expect, fileTest, hold, freshTest as test } from './page.ts';
import { strict } from './policy.mjs';

const RUN =
  'raft 1\nservers 3\n@0ms timeout S1\n@100ms say "S1 leads."\n@400ms partition S1 | S2 S3\n@2s end';

let sites: Awaited<ReturnType<typeof hosts>>;
test.beforeAll(async () => {
  sites = await hosts();
});
test.afterAll(() => sites.close());

async function post(page: Page, attributes: string, after = '') {
  await page.goto(sites.empty);
  await page.evaluate((markup) => {
    document.body.innerHTML = markup;
  }, `<div id="around"><raft-playground id="one" ${attributes}>${RUN}</raft-playground></div>${after}`);
  await expect(page.locator('.server')).toHaveCount(3);
  return page.locator('raft-playground');
}

test('a figure has the colours of its page, and loads only what it shows', async ({ page }) => {
  const files: string[] = [];
  page.on('request', (request) => files.push(request.url()));
  await page.emulateMedia({ colorScheme: 'dark' });
  const element = await post(page, 'narration="own" at="200ms"');
  await expect(element).toHaveCSS('color-scheme', 'light');
  await page.evaluate(() => document.body.style.setProperty('color', 'oklch(0.9 0 0)'));
  await expect(element).toHaveCSS('color-scheme', 'dark');
  await page.getByRole('slider').click();
  await element.evaluate((one) => one.setAttribute('names', 'A, B, C'));
  await expect(page.locator('.figure-sentence')).toHaveText('A leads.');
  expect(files.join()).not.toMatch(/drawer|later-sheets|chart|extras|presets|menu/);
});

test('the keyboard and the author’s text control a figure, which keeps its height', async ({ page }) => {
  const element = await post(
    page,
    'narration="own" slider="heartbeat 10ms..90ms" buttons="Heal: heal"',
    '<a href="#one" data-raft-at="500ms">later</a> <button data-raft-for="around" data-raft-command="crash S2">crash</button> <button data-raft-at="soon">wrong</button>',
  );
  const box = await element.boundingBox();
  await page.getByText('later').click();
  await expect(page.locator('.island')).toHaveCount(2);
  await page.getByRole('button', { name: 'crash' }).click();
  await expect(page.getByRole('img').first()).toHaveAccessibleName(/S2: crashed/);
  const slider = page.getByRole('slider', { name: /Heartbeat/ });
  await slider.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', /^51/);
  expect(await element.boundingBox()).toEqual(box);
  expect(await accessibilityProblems(page, '.figure')).toEqual([]);
  await page.getByRole('button', { name: 'Reset' }).press('Space');
  await expect(slider).toHaveValue('40');
  await expect(page.getByRole('button', { name: 'Play' })).toBeFocused();
  await page.getByText('wrong').click();
  await expect(page.getByRole('alert')).toContainText('“data-raft-at” takes a time');
});

test('with rerun, the picture follows a handle that is still held', async ({ page }) => {
  await post(page, 'rerun slider="servers 3..7" readouts="quorum" narration="none" at="300ms"');
  const slider = page.getByRole('slider', { name: /Servers/ });
  const box = (await slider.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  await slider.hover({ position: { x: 8, y: box.height / 2 } });
  await page.mouse.down();
  await page.mouse.move(box.x + box.width, box.y + box.height / 2, { steps: 8 });
  await expect(page.locator('.server')).toHaveCount(7);
  await expect(page.getByRole('img', { name: '4 make a majority; 3 may fail' })).toBeVisible();
  expect(await slider.boundingBox()).toEqual(box);
  await page.mouse.up();
  await page.getByRole('button', { name: 'Reset' }).click();
  await expect(slider).toHaveValue('0');
});

test('server-click works with the pointer and the keyboard', async ({ page }) => {
  await post(page, 'server-click="crash" narration="none" at="200ms"');
  const server = await page.locator('.server', { hasText: 'S2' }).getByText('S2').boundingBox();
  await page.mouse.click(server?.x ?? 0, server?.y ?? 0);
  await expect(page.getByRole('button', { name: 'Restart S2' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Crash S2' })).toBeFocused();
  expect(await accessibilityProblems(page, '.figure')).toEqual([]);
});

test('a figure’s link opens the stage at what its reader sees @slow', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await post(page, 'names="A, B, C" clip="200ms..900ms" buttons="Stop B: crash S2"');
  await page.getByRole('button', { name: 'Stop B' }).click();
  await expect(page.getByRole('link')).toHaveAttribute('href', /crash\+S2/);
  const { hash } = new URL((await page.getByRole('link').getAttribute('href')) ?? '');
  await page.goto(`./${hash}`);
  await expect(page.getByRole('button', { name: 'Restart S2' })).toBeVisible();
});

test('a permalink shows the figure, and an iframe fits it into any height', async ({ page }) => {
  const hash =
    '#raft+1/servers+3/0ms+timeout+S1/100ms+say+.qA+leads.q/2s+end/figure=1/narration=own/clip=200ms..900ms';
  await page.goto(`./${hash}`);
  await expect(page.locator('.figure-sentence')).toHaveText('A leads');
  await expect(page.getByRole('button', { name: 'Edit this figure' })).toBeVisible();
  await page.setViewportSize({ width: 680, height: 260 });
  await page.goto(`./?embed${hash}`);
  for (const part of [page.locator('.server').first(), page.getByRole('slider'), page.getByRole('link')])
    await expect(part).toBeInViewport({ ratio: 1 });
});

test('controls="none" offers no Heal @slow', async ({ page }) => {
  const element = await post(page, 'view="cluster" at="500ms"');
  await expect(page.locator('.heal')).toBeVisible();
  await element.evaluate((one) => one.setAttribute('controls', 'none'));
  await expect(page.locator('.heal')).toBeHidden();
});

test('Back and Next take keys only with the focus, and have methods', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 680, height: 400 }); // the figure fills the window
  const element = await post(page, 'controls="steps"');
  const counter = page.locator('.figure-stops span');
  const call = (name: 'next' | 'previous') =>
    element.evaluate((one: HTMLElementTagNameMap['raft-playground'], method) => one[method](), name);
  for (const key of ['PageDown', 'ArrowRight', ' ']) await page.keyboard.press(key);
  expect([await call('previous'), await call('next'), await call('next')]).toEqual([false, true, false]);
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(counter).toHaveText('1 of 2');
  await page.keyboard.press('ArrowRight');
  await expect(counter).toHaveText('2 of 2');
  await expect(page.getByRole('link', { name: 'Open in' })).toHaveAttribute('href', /view=stage\/at=2/);
  expect(await accessibilityProblems(page, '.figure')).toEqual([]);
});

fileTest('cases and a storyboard can be prerendered', async () => {
  const ahead: typeof import('../../embed/types/first-picture.d.ts') = await import(
    pathToFileURL(`${SITE}/embed/first-picture.js`).href
  );
  const drawn = (name: string) => ahead.firstPicture({ text: recipe(name) });
  expect(await drawn('four-systems')).toMatch(/>Databend<.*>Another run</s);
  expect(await drawn('figure-8')).toContain('(d) S5 wins');
  expect(await drawn('figure-8-both-endings')).toMatch(/>Either<.*>Or</s);
  expect(await drawn('talk')).toMatch(/>Back<.*>Next<.*>1 of 20</s);
});

test('a prerendered figure has the height of the live one', async ({ page }) => {
  const ahead: typeof import('../../embed/types/first-picture.d.ts') = await import(
    pathToFileURL(`${SITE}/embed/first-picture.js`).href
  );
  await expect(ahead.firstPicture({ hide: 'all' })).rejects.toThrow('“hide” takes');
  const fields = {
    names: '<b>, B, C',
    narration: 'own',
    clip: '200ms..900ms',
    buttons: 'Heal: heal',
  } as const;
  const attributes = Object.entries(fields).map(([name, value]) => `${name}="${value}"`);
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="embed/raft-playground.js"></script>
    <raft-playground ${attributes.join(' ')}><pre hidden>${RUN}</pre>${await ahead.firstPicture({ ...fields, text: RUN, stylesheet: 'post.css' })}</raft-playground><hr>`;
  await page.route('**/post.html', (route) =>
    route.fulfill({ body, contentType: 'text/html', headers: strict('/') }),
  );
  await page.route('**/post.css', (route) => route.fulfill({ body: ahead.styles, contentType: 'text/css' }));
  await page.setViewportSize({ width: 696, height: 700 });
  const release = await hold(page, /raft-playground\.js$/);
  await page.goto('./post.html', { waitUntil: 'commit' });
  await expect(page.locator('.figure-sentence:visible')).toHaveText(['<b> leads.']);
  const below = await page.locator('hr').boundingBox();
  release();
  await expect(page.locator('[slot=first-picture]')).toHaveCount(0);
  await expect(page.getByRole('link')).toBeVisible();
  expect(await page.locator('hr').boundingBox()).toEqual(below);
});
