// The bar below the stage: its timeline, and the places and order of its buttons.

import type { Locator, Page } from '@playwright/test';
import { accessibilityProblems, chooseControls, expect, openDrawer, rendered, server, test } from './page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const CRASH = '#raft+1/0ms+timeout+S1/600ms+crash+S1/700ms+timeout+S3';

const timeline = (page: Page) => page.getByRole('slider', { name: 'Time', exact: true });
const control = (page: Page, name: string) => page.locator(`[data-control=${name}]`);
const atUs = async (page: Page) => Number(await timeline(page).getAttribute('aria-valuenow'));

async function middleOf(part: Locator): Promise<[x: number, y: number]> {
  const box = await part.boundingBox();
  if (!box) throw new Error('It is not visible.');
  return [box.x + box.width / 2, box.y + box.height / 2];
}

test('the timeline shows who led, and a click or a drag moves the playhead to the pointer', async ({
  page,
}) => {
  await page.goto(`./${CRASH}/view=stage/at=1500ms`);
  const bands = timeline(page).locator('.band.leader');
  const lanes = (await openDrawer(page, 'Timers')).locator('.run-timeline');
  await expect(lanes.locator('.band.leader')).toHaveText(['leader, term 1', 'leader, term 2']);
  await expect(lanes).toContainText(/no leader for 1\d\d ms/);
  await page.getByRole('button', { name: 'Close the drawer' }).click();
  await expect(bands).toHaveText(['S1 leads, term 1', 'S3 leads, term 2']);
  expect(await accessibilityProblems(page)).toEqual([]);
  const second = await middleOf(bands.last());
  await page.mouse.click(...second);
  const playheadX = async () => (await middleOf(timeline(page).locator('.now circle')))[0];
  await expect.poll(async () => Math.abs((await playheadX()) - second[0])).toBeLessThan(2);
  await page.mouse.click(...(await middleOf(bands.first())));
  await expect.poll(() => atUs(page)).toBeLessThan(330_000);
  expect(await atUs(page)).toBeGreaterThan(290_000);
  await page.mouse.down();
  await page.mouse.move(...second, { steps: 3 });
  await page.mouse.up();
  await expect.poll(() => atUs(page)).toBeGreaterThan(1_050_000);
  await expect(server(page, /^S3, term 2, leader/)).toBeVisible();
  await timeline(page).press('End');
  await expect.poll(() => atUs(page)).toBe(1_500_000);
});

test('one drag reaches the start of a long run, and a click returns to its end', async ({ page }) => {
  await page.goto(`./${CRASH}/view=stage/at=30000ms`);
  await expect(timeline(page).locator('.band.leader')).toHaveText(['S3 leads, term 2']);
  const [x, y] = await middleOf(timeline(page));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(1, y, { steps: 3 });
  await page.mouse.up();
  await expect(timeline(page).locator('.band.leader')).toHaveCount(2);
  expect(await atUs(page)).toBe(0);
  const end = await timeline(page)
    .locator('.track')
    .evaluateAll((all) => Math.max(...all.map((one) => one.getBoundingClientRect().right)));
  await page.mouse.click(Math.ceil(end), y);
  await expect.poll(() => atUs(page)).toBe(30_000_000);
});

test('no button moves when Restart appears @slow', async ({ page }) => {
  const places = () =>
    page
      .locator('.control:not([data-control=restart]), .stage-controls > .tool')
      .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())));
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=500ms');
  for (const [width, height] of [
    [390, 844],
    [640, 360],
    [800, 600],
    [1280, 720],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(control(page, 'restart')).toHaveCount(0);
    await expect(page.locator(height < 480 ? '.stage.low' : '.stage:not(.low)')).toBeVisible();
    const before = await places();
    await control(page, 'crash').click();
    await expect(control(page, 'restart')).toBeInViewport({ ratio: 1 });
    expect(await places(), `${width}`).toEqual(before);
    await page.getByRole('button', { name: /^Undo/ }).click();
  }
});

test('the next moves leave room for the list of speeds @slow', async ({ page }) => {
  await page.goto('./?scenario=figure-8-moves');
  const speeds = page.getByRole('combobox', { name: 'Speed' });
  await speeds.selectOption({ label: '1/1000×' });
  const edge = (part: Locator, side: 'left' | 'right') =>
    part.evaluate((one, name) => one.getBoundingClientRect()[name], side);
  for (const width of [390, 720, 1000, 1100, 1200, 1280, 1920]) {
    await page.setViewportSize({ width, height: 720 });
    await rendered(page);
    const neighbour = page.locator(width < 720 ? '.move-openers' : '.move-slots');
    const gap = async () => (await edge(neighbour, 'left')) - (await edge(speeds, 'right'));
    await expect.poll(gap, { message: `${width} px` }).toBeGreaterThanOrEqual(0);
  }
});

test('the Tab key reaches Write before the picture', async ({ page }) => {
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=500ms');
  await page.getByRole('button', { name: 'Explain', exact: true }).press('Tab');
  await expect(control(page, 'write')).toBeFocused();
});

test('a panel opens beside the drawer, whose events stay at the playhead @slow', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`./${CRASH}/view=workbench/at=1500ms`);
  await openDrawer(page, 'Events');
  await control(page, 'reads').click();
  await expect(page.getByRole('region', { name: 'Compare reads' }).locator('.read-cell')).toHaveCount(20);
  await page.keyboard.press('Escape');
  await expect(control(page, 'reads')).toBeFocused();
  await server(page, /^S2, /).click();
  await page.keyboard.press('Escape');
  await expect(page.locator('.event.current')).toBeInViewport({ ratio: 0.9 });
  await chooseControls(page, 'Members');
  await expect(page.locator('.event.current')).toBeInViewport({ ratio: 0.5 });
});
