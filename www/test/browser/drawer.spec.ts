// The drawer: its place below the stage, and how it answers the pointer and the keyboard.

import type { Page } from '@playwright/test';
import { accessibilityProblems, expect, openDrawer, rendered, test, timeMs } from './page.ts';
import { visibleTexts } from './small-text.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const RUN = [
  './#raft+1/clients+2/0ms+timeout+S3/100ms+C1+put+x=1',
  '300ms+partition+S2+S3+C1+.b+S1+S4+S5+C2/350ms+C1+put+x=2/1000ms+heal',
  'view=stage/at=1110ms',
].join('/');

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('the drawer opens below the stage, steps by event, and closes @main', async ({ page }) => {
  await page.goto(RUN);
  const drawer = await openDrawer(page, 'Space-time');
  const move = page.getByRole('gridcell', { name: /^\d\. Heal/ });
  for (const part of [
    page.locator('svg.cluster'),
    page.locator('svg.logs'),
    page.locator('.stage-text'),
    move,
  ])
    await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect(drawer.getByRole('group', { name: 'Space-time diagram' })).toBeInViewport({ ratio: 0.99 });
  await openDrawer(page, 'Events');
  await button(page, 'Next event').click();
  await expect.poll(() => timeMs(page)).toBeGreaterThan(1110); // the code of this button may still be loading
  await button(page, 'Close the drawer').click();
  await expect(drawer).toHaveCount(0);
  await expect(page.locator('.opens-drawer')).toBeFocused();
});

test('each tab is accessible, has no text below 12 px, and loads no diagnosis', async ({ page }) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  await page.goto(RUN);
  for (const [tab, content] of [
    ['Timers', '.run-timeline'],
    ['Space-time', 'svg.space-time .playhead'],
    ['Events', '.event.current'],
    ['Log details', 'svg.logs'],
    ['Read statistics', '.reads-card .none'],
    ['Checks', '.checks-report'],
    ['Script', '[role=textbox]'],
  ] as const) {
    await expect((await openDrawer(page, tab)).locator(content)).toBeVisible();
    await rendered(page);
    // Rotated text has no horizontal scale.
    const small = (await visibleTexts(page)).filter(({ size }) => size > 0.1 && size < 11.95);
    expect(small, tab).toEqual([]);
    expect(await accessibilityProblems(page, '.drawer'), tab).toEqual([]);
  }
  expect(requested.filter((url) => /diagnosis-|raft_worker/.test(url))).toEqual([]);
});

test('the arrow keys go through the tabs, and past Script', async ({ page }) => {
  await page.goto(RUN);
  const drawer = await openDrawer(page, 'Checks');
  await page.keyboard.press('ArrowRight');
  await expect(drawer.getByRole('textbox', { name: 'Scenario' })).toBeVisible();
  await expect(drawer.getByRole('tab', { name: 'Script' })).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(drawer.getByRole('tab', { name: 'Timers' })).toBeFocused();
  expect(await timeMs(page)).toBe(1110);
  await page.keyboard.press('e');
  await expect(drawer.getByRole('textbox', { name: 'Scenario' })).toBeFocused();
});

test('the pointer and the keys change its height, until it fills the stage', async ({ page }) => {
  await page.goto(RUN);
  const drawer = await openDrawer(page, 'Events');
  const handle = page.getByRole('separator', { name: 'Height of the drawer' });
  const top = async () => Math.round((await drawer.boundingBox())?.y ?? 0);
  const before = await top();
  await page.mouse.move(300, before + 4);
  await page.mouse.down();
  await page.mouse.move(300, before - 60);
  await page.mouse.up();
  await expect.poll(top).toBeLessThan(before - 55);
  const dragged = await top();
  await handle.press('ArrowDown');
  await expect.poll(top).toBe(dragged + 24);
  await handle.press('End');
  await expect(page.locator('svg.cluster')).toBeHidden();
  await expect(page.locator('.stage-text')).toBeInViewport();
  await button(page, 'Fill the stage').click();
  await expect.poll(top).toBe(before);
  await handle.press('Enter');
  await expect(handle).toHaveAttribute('aria-valuenow', (await handle.getAttribute('aria-valuemin')) ?? '');
  await handle.press('Enter');
  await expect.poll(top).toBe(before);
  await expect(drawer.locator(`#${await handle.getAttribute('aria-controls')}`)).toBeVisible();
});

test('at 1280×800, the head of Events is one row', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto('./#raft+1/0ms+timeout+S1/view=stage/at=398ms/drawer=events');
  const tab = await page.getByRole('tab', { name: 'Events' }).boundingBox();
  for (const name of ['Next event', 'Close the drawer'])
    expect((await button(page, name).boundingBox())?.y, name).toBeLessThan((tab?.y ?? 0) + 10);
});
