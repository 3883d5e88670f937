// Long logs, the inspector for log entries, and the faults that the cluster and the inspector show.

import type { Locator, Page } from '@playwright/test';
import { expect, openDrawer, openText, rendered, test, timeMs } from './page.ts';

const LONG = 'raft 1\nservers 3\n@0ms timeout S1\n@200ms load C1 put every 20ms\n@3s end\n';

const overview = (within: Page | Locator): Locator =>
  within.getByRole('slider', { name: 'First entry shown' });
const follow = (drawer: Locator): Locator =>
  drawer.getByRole('switch', { name: 'Follow the end of the logs' });
const first = async (within: Page | Locator): Promise<number> =>
  Number(await overview(within).getAttribute('aria-valuenow'));
const entry = (within: Page | Locator, name: RegExp | string): Locator =>
  within.getByRole('group', { name: 'Logs' }).getByRole('button', { name });

/** Opens long logs in *Log details*, and returns the drawer. */
async function openLong(page: Page): Promise<Locator> {
  await openText(page, LONG);
  await page.keyboard.press('End');
  const drawer = await openDrawer(page, 'Log details');
  await expect(overview(drawer)).toBeVisible();
  return drawer;
}

test('a long log scrolls with keys, wheel and pointer, and follows new entries again at its end', async ({
  page,
}) => {
  const drawer = await openLong(page);
  await expect(follow(drawer)).toBeChecked();
  const end = await first(drawer);
  expect(end).toBeGreaterThan(30);
  await overview(drawer).focus();
  await page.keyboard.press('ArrowLeft');
  await expect(follow(drawer)).not.toBeChecked();
  expect(await first(drawer)).toBe(end - 1);
  await page.keyboard.press('Home');
  await expect(entry(drawer, /^S2 entry 1: no-op/)).toBeVisible();
  await expect(entry(drawer, /^S2 entry 1: no-op/).getByText('no-op', { exact: true })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(entry(drawer, /^S2 entry 1: no-op/)).toHaveCount(0);
  // The wheel scrolls by fractions of a column.
  const there = await first(drawer);
  await entry(drawer, 'Log of S2').hover();
  await page.mouse.wheel(0, 29);
  await expect.poll(() => first(drawer)).toBeCloseTo(there + 0.5, 0);
  // Dragging scrolls the logs and selects nothing.
  const box = await page.locator('[data-picture=drawer]').boundingBox();
  if (!box) throw new Error('no logs');
  const before = await first(drawer);
  const [x, y] = [box.x + box.width * 0.7, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 60, y, { steps: 4 });
  await page.mouse.move(x - 130, y, { steps: 4 });
  await page.mouse.up();
  expect(await first(drawer)).toBeGreaterThan(before + 1);
  await expect(page.getByRole('region', { name: 'Inspector', exact: true })).toHaveCount(0);
  await follow(drawer).click();
  await expect(follow(drawer)).toBeChecked();
  expect(await first(drawer)).toBe(end);
});

// One page back is fewer entries where the oldest ones show only their terms, so that their texts come into view.
for (const [width, height, entries, back, flow] of [
  [1366, 768, 8, 7, 0],
  [1366, 768, 8, 3, 1],
  [390, 844, 8, 4, 0],
] as const)
  test(`the stage shows ${entries} entries at ${width} px with flow=${flow}, and scrolls to the earlier ones`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.goto(
      `./#raft+1/0ms+timeout+S1/200ms+load+C1+put+every+20ms/2s+load+C1+stop/view=stage/flow=${flow}/at=2500ms`,
    );
    const cells = entry(page, /^S2 entry /);
    await expect(cells).toHaveCount(entries);
    const end = await first(page);
    await page.locator('.paging .earlier').click();
    await expect.poll(() => first(page)).toBe(end - back);
    expect(await cells.count()).toBeGreaterThan(back);
    const place = await cells.first().boundingBox();
    if (!place) throw new Error('no entry');
    await overview(page).press('Home');
    await expect(entry(page, /^S2 entry 1, term 1: (t1, )?no-op/)).toBeVisible();
    expect(await cells.count()).toBeGreaterThan(back);
    expect(await cells.first().boundingBox()).toMatchObject({ x: place.x, y: place.y, height: place.height });
    // A drag by three columns selects nothing.
    const xOf = async (n: number) => (await cells.nth(n).boundingBox())?.x ?? 0;
    const pitch = (await xOf(2)) - (await xOf(1));
    await page.mouse.move(place.x + 3.5 * pitch, place.y + 5);
    await page.mouse.down();
    await page.mouse.move(place.x + 0.5 * pitch, place.y + 5, { steps: 4 });
    await expect.poll(() => first(page)).toBe(4);
    await page.mouse.up();
    await expect(page.locator('#inspector')).toHaveCount(0);
    await overview(page).press('Home');
    await page.locator('.page [data-control=write]').click();
    await expect.poll(() => first(page)).toBeGreaterThanOrEqual(end);
  });

test('the lower edge of a leader’s card cuts no row', async ({ page }) => {
  await page.goto('./#raft+1/servers+9/0ms+timeout+S1/200ms+C1+put+x=1/view=stage/at=500ms/select=S1');
  await expect(page.locator('.follower-indexes tbody td')).toHaveCount(2 * 8);
  const cutRows = (body: Element) => {
    const { bottom } = body.getBoundingClientRect();
    return [...body.querySelectorAll('.follower-indexes tr, .tiles > div')].filter((row) => {
      const box = row.getBoundingClientRect();
      return box.top < bottom - 1 && box.bottom > bottom + 1;
    }).length;
  };
  for (const height of [720, 730, 768]) {
    await page.setViewportSize({ width: 1280, height });
    await rendered(page);
    await expect.poll(() => page.locator('.inspect-body').evaluate(cutRows)).toBe(0);
  }
});

test('only the visible entries of long logs are drawn @slow', async ({ page }) => {
  const drawer = await openLong(page);
  const cells = drawer.locator('svg.logs .entry');
  expect(await cells.count()).toBeLessThan(60);
  await overview(drawer).focus();
  for (const key of ['PageUp', 'PageUp', 'Home', 'End']) {
    await page.keyboard.press(key);
    await expect.poll(() => cells.count()).toBeLessThan(60);
  }
});

test('the inspector shows which servers have an entry and since when it is committed, also if it is not visible @slow', async ({
  page,
}) => {
  const drawer = await openLong(page);
  await overview(drawer).focus();
  await page.keyboard.press('Home');
  await entry(drawer, /^S1 entry 3: /).click();
  const inspector = page.getByRole('region', { name: 'Inspector', exact: true });
  await expect(inspector).toContainText('Confirmed by 2 of 3');
  await expect(inspector.getByRole('row', { name: /^S\d on disk/ })).toHaveCount(3);
  await follow(drawer).click();
  await expect(inspector.getByRole('row', { name: /^S3 on disk \d+/ })).toBeVisible();
  const end = await timeMs(page);
  await inspector.getByRole('row', { name: /^S3/ }).getByRole('button').click();
  await expect.poll(() => timeMs(page)).toBeLessThan(end);
  await expect(inspector).toContainText('Entry 3 of S1');
  await page.keyboard.press('ArrowLeft');
  await expect(inspector.getByRole('row', { name: /^S3 on disk –/ })).toBeVisible();
});

test('the inspector names the majorities that an uncommitted entry needs @slow', async ({ page }) => {
  await openText(
    page,
    'raft 1\nservers 6\nvoters 3\n@0ms timeout S1\n@100ms C1 put x=1\n@190ms crash S3\n@200ms voters S1 S4 S5\n@201ms end\n',
  );
  await page.keyboard.press('End');
  const drawer = await openDrawer(page, 'Log details');
  await entry(drawer, /^S1 entry 3: voters S1 S2 S3 → S1 S4 S5/).click();
  await expect(page.getByRole('region', { name: 'Inspector', exact: true })).toContainText(
    'It is on 1 of 3 new voters and 1 of 3 old voters; 2 and 2 are needed',
  );
});
