// Exports: saves files as a reader would, and opens the pictures in a browser without scripts.

import { readFile } from 'node:fs/promises';
import type { Browser, BrowserContextOptions, Page } from '@playwright/test';
import { chooseScenario, expect, open, openDrawer, openShareOptions, runText, test, timeMs } from './page.ts';

test.use({ viewport: { width: 1440, height: 900 } });

const dialog = (page: Page) => page.getByRole('dialog', { name: 'Pictures and data' });

async function openDialog(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await openShareOptions(page);
  await page.getByRole('button', { name: 'Pictures and data' }).click();
  await expect(dialog(page).getByText('Trace', { exact: true })).toBeVisible();
}

/** Clicks a button of the export dialog, and returns the saved file. */
async function save(page: Page, name: string): Promise<{ name: string; bytes: Buffer; text: string }> {
  const downloading = page.waitForEvent('download');
  await dialog(page).getByRole('button', { name, exact: true }).click();
  const download = await downloading;
  const bytes = await readFile(await download.path());
  await expect(dialog(page).getByRole('status')).toContainText(`Saved ${download.suggestedFilename()}, `);
  return { name: download.suggestedFilename(), bytes, text: bytes.toString() };
}

const PICTURES = ['Cluster', 'Space-time diagram', 'Logs', 'Terms'];

/** Opens pictures in a page without scripts, as images like in a README. With `reducedMotion` it opens the first one as a document. */
async function openPictures(
  browser: Browser,
  svgs: readonly string[],
  options: BrowserContextOptions = {},
): Promise<Page> {
  const viewport = { width: 1100, height: 700 };
  const context = await browser.newContext({ javaScriptEnabled: false, viewport, ...options });
  const page = await context.newPage();
  const addresses = svgs.map((svg) => `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`);
  if (options.reducedMotion) await page.goto(addresses[0] ?? '');
  else
    await page.setContent(
      `<body style="margin:0">${addresses.map((address) => `<img alt="" style="display:block" src="${address}">`).join('')}`,
    );
  return page;
}

/** Counts the pixels of each colour in an image. An empty picture has a single colour. */
async function colours(page: Page, png: Buffer): Promise<Map<string, number>> {
  const entries = await page.evaluate(
    async (address) => {
      const image = new Image();
      image.src = address;
      await image.decode();
      const canvas = document.createElement('canvas');
      [canvas.width, canvas.height] = [image.width, image.height];
      const context = canvas.getContext('2d') as CanvasRenderingContext2D;
      context.drawImage(image, 0, 0);
      const { data } = context.getImageData(0, 0, image.width, image.height);
      const counts: Record<string, number> = {};
      for (let i = 0; i < data.length; i += 4) {
        const key = `${data[i]},${data[i + 1]},${data[i + 2]}`;
        counts[key] = (counts[key] ?? 0) + 1;
      }
      return Object.entries(counts);
    },
    `data:image/png;base64,${png.toString('base64')}`,
  );
  return new Map(entries);
}

/**
 * Lists the parts of an SVG document that could run scripts, load resources or fail in old programs. It reads the document in an empty page,
 * because the playground's policy would report its styles.
 */
async function faults(page: Page, svg: string): Promise<string[]> {
  const empty = await page.context().newPage();
  const found = await empty.evaluate((text) => {
    const parsed = new DOMParser().parseFromString(text, 'image/svg+xml');
    const found: string[] = [];
    if (parsed.querySelector('parsererror')) found.push('is not valid XML');
    if (!parsed.querySelector('svg > title')?.textContent || !parsed.querySelector('svg > desc')?.textContent)
      found.push('has no title or description');
    for (const element of parsed.querySelectorAll('*')) {
      if (/^(script|foreignObject|image|iframe|a)$/.test(element.localName)) found.push(element.localName);
      for (const { name, value } of element.attributes) {
        if (/^on|^style$/.test(name) || (name.endsWith('href') && !value.startsWith('#'))) found.push(name);
        if (/url\((?!['"]?#)/.test(value) || /^\s*javascript:/.test(value)) found.push(`${name}=${value}`);
      }
    }
    const css = parsed.querySelector('style')?.textContent ?? '';
    if (/@import|url\((?!['"]?#)|var\(|light-dark|color-mix/.test(css))
      found.push('has CSS that old programs or other sites do not support');
    return found;
  }, svg);
  await empty.close();
  return found;
}

test('every diagram can be saved as SVG, which works without scripts on light and dark pages @slow', async ({
  page,
  browser,
}) => {
  await open(page, 'leader-crash');
  await page.keyboard.press('End');
  await openDialog(page);
  const svgs: string[] = [];
  for (const name of PICTURES) {
    const svg = await save(page, `${name}: SVG`);
    expect(svg.name).toMatch(/^leader-crash\.[\w-]+\.svg$/);
    expect(await faults(page, svg.text)).toEqual([]);
    svgs.push(svg.text);
  }
  for (const [colorScheme, paper] of [
    ['light', '255,255,255'],
    ['dark', '30,32,36'],
  ] as const) {
    const viewer = await openPictures(browser, svgs, { colorScheme });
    for (const [i, name] of PICTURES.entries()) {
      const counts = await colours(page, await viewer.locator('img').nth(i).screenshot());
      expect(counts.size, `${name}, ${colorScheme}`).toBeGreaterThan(20);
      expect(counts.get(paper), `${name}, ${colorScheme}`).toBeGreaterThan(1000);
    }
    await viewer.context().close();
  }
});

test('a PNG has twice the resolution of the page @slow', async ({ page }) => {
  await open(page);
  await page.keyboard.press('n');
  await openDialog(page);
  const { text } = await save(page, 'Space-time diagram: SVG');
  const { bytes } = await save(page, 'Space-time diagram: PNG');
  expect(bytes.subarray(1, 4).toString()).toBe('PNG');
  const [, width] = /width="(\d+)"/.exec(text) ?? [];
  expect(bytes.readUInt32BE(16)).toBe(2 * Number(width));
  expect((await colours(page, bytes)).size).toBeGreaterThan(20);
});

test('a picture can have fixed light or dark colours @slow', async ({ page, browser }) => {
  await open(page);
  await openDialog(page);
  await dialog(page).getByRole('combobox', { name: 'for pages' }).selectOption('dark');
  const { text } = await save(page, 'Cluster: SVG');
  expect(text).not.toContain('prefers-color-scheme');
  const viewer = await openPictures(browser, [text], { colorScheme: 'light' });
  const counts = await colours(page, await viewer.locator('img').screenshot());
  expect(counts.get('30,32,36')).toBeGreaterThan(1000);
  await viewer.context().close();
});

test('the pictures have the names of the servers @slow', async ({ page }) => {
  await open(page, 'leader-crash');
  await runText(page, 'servers Athens Byzantium Cy\n@0ms timeout Athens\n@90ms C1 put x=1\n@200ms end');
  await page.keyboard.press('End');
  await openDialog(page);
  for (const name of [...PICTURES.map((picture) => `${picture}: SVG`), 'Cluster: Animated SVG']) {
    const { text } = await save(page, name);
    const words = text.replace(/<style>.*?<\/style>|<[^>]*>/gs, ' ');
    expect(words, name).toContain('Athens');
    expect(words, name).not.toMatch(/\bS\d\b/);
  }
});

test('the animated cluster moves without scripts, but not if the viewer prefers reduced motion @slow', async ({
  page,
  browser,
}) => {
  await open(page, 'leader-crash');
  await page.keyboard.press('End');
  const before = await timeMs(page);
  await openDialog(page);
  const { text, bytes, name } = await save(page, 'Cluster: Animated SVG');
  expect(name).toBe('leader-crash.cluster.animated.svg');
  expect(bytes.length).toBeLessThan(300_000);
  expect(await faults(page, text)).toEqual([]);
  const moving = await openPictures(browser, [text]);
  const first = await moving.screenshot();
  await moving.waitForTimeout(1500);
  expect((await moving.screenshot()).equals(first)).toBe(false);
  expect((await colours(page, first)).size).toBeGreaterThan(20);
  await moving.context().close();
  const still = await openPictures(browser, [text], { reducedMotion: 'reduce' });
  const once = await still.screenshot();
  await still.waitForTimeout(1500);
  expect((await still.screenshot()).equals(once)).toBe(true);
  expect((await colours(page, once)).size).toBeGreaterThan(20);
  await still.context().close();
  await page.keyboard.press('Escape');
  expect(await timeMs(page), 'the page keeps its playhead').toBe(before);
});

test.describe('without a policy that would hide that a script could run', () => {
  test.use({ bypassCSP: true });

  test('markup in a scenario stays text in every export', async ({ page }) => {
    await open(page);
    const caption = '</text><script>window.caught = 1</script><image href=//x.y/z />]]>&amp;';
    await runText(
      page,
      `raft 1\ntitle <b>"'&]]>\nservers 3\nclients 1\nseed 1\n@5ms say "${caption}"\n@10ms timeout S1\n@200ms end\n`,
    );
    await page.keyboard.press('End');
    await openDialog(page);
    for (const name of [...PICTURES.map((picture) => `${picture}: SVG`), 'Cluster: Animated SVG']) {
      const { text } = await save(page, name);
      expect(await faults(page, text), name).toEqual([]);
    }
    const { text } = await save(page, 'Space-time diagram: Mermaid');
    expect(text).toMatch(/^sequenceDiagram\n {2}participant S1\n/);
    expect(text).toContain('#60;script#62;window.caught = 1#60;/script#62;');
    expect(text.replace(/-?->>/g, '')).not.toMatch(/[<>&"]/);
    expect(await page.evaluate(() => 'caught' in window)).toBe(false);
  });
});

test('the trace and the history can be saved as JSON Lines with the keyboard @slow', async ({ page }) => {
  await open(page, 'leader-crash');
  await page.keyboard.press('End');
  await page.keyboard.press('x');
  await expect(dialog(page)).toBeVisible();
  for (const [name, minLines] of [
    ['Trace', 200],
    ['History', 2],
  ] as const) {
    const button = dialog(page).getByRole('button', { name: `${name}: JSON Lines` });
    await button.focus();
    const downloading = page.waitForEvent('download');
    await page.keyboard.press('Enter');
    const lines = (await readFile(await (await downloading).path(), 'utf8')).trimEnd().split('\n');
    expect(lines.length).toBeGreaterThanOrEqual(minLines);
    for (const line of lines) expect(() => JSON.parse(line)).not.toThrow();
    await expect(dialog(page).getByRole('status')).toContainText(
      `${lines.length} ${name === 'Trace' ? 'events' : 'operations'}`,
    );
  }
  await page.keyboard.press('Escape');
  await expect(dialog(page)).toHaveCount(0);
});

test('the comparison of the read modes can be saved as a picture @slow', async ({ page, browser }) => {
  await open(page);
  await chooseScenario(page, 'Five ways to read');
  await openDrawer(page, 'Read statistics');
  await expect(page.getByRole('table', { name: 'Comparison of read modes' })).toBeVisible();
  await expect(page.getByRole('progressbar', { name: 'Progress of the runs' })).toHaveCount(0);
  await openDialog(page);
  const { text } = await save(page, 'Read modes: SVG');
  expect(await faults(page, text)).toEqual([]);
  expect(text).toContain('>✗ 82 stale<');
  for (const way of ['Any server', 'Leader alone', 'Lease', 'ReadIndex', 'Through the log'])
    expect(text).toContain(`>${way}<`);
  const viewer = await openPictures(browser, [text]);
  expect((await colours(page, await viewer.locator('img').screenshot())).size).toBeGreaterThan(20);
  await viewer.context().close();
});

test('a picture of a run with a rule off names that rule', async ({ page }) => {
  await page.goto('./?scenario=broken/synced-ack&view=workbench');
  await openDialog(page);
  for (const name of PICTURES)
    expect((await save(page, `${name}: SVG`)).text).toContain('>Raft rule off: synced-ack<');
});
