// The comparison of the read modes.

import {
  expect,
  freshTest,
  leader,
  open,
  openDrawer,
  playUntil,
  scenarioTitle,
  test,
  timeMs,
} from './page.ts';

test.use({ viewport: { width: 1440, height: 900 } });

test('all read modes are compared, and a click on a stale read opens its run', async ({ page }) => {
  await open(page, 'four-ways-to-read');
  await openDrawer(page, 'Read statistics');
  const table = page.getByRole('table', { name: 'Comparison of read modes' });
  await expect(
    table.getByRole('row', { name: /^ReadIndex 95\.7 % 76\.7 313 11\.1 linearizable/ }),
  ).toBeVisible();
  await table.getByRole('button', { name: '82 stale: list them' }).click();
  const first = table.getByRole('list', { name: 'Stale reads, Any server' }).getByRole('button').first();
  await expect(first).toContainText('C2 get x → nothing; put x=1 was acknowledged');
  await first.click();
  await expect.poll(() => timeMs(page)).toBe(504.011);
  await expect(first).toHaveAttribute('aria-pressed', 'true');
  await openDrawer(page, 'Space-time');
  await expect(page.locator('svg.space-time .op.selected')).toHaveAttribute(
    'aria-label',
    /^C2: get x → none ✗ stale/,
  );
  await expect(page.getByText('C2 wants to get x stale.').last()).toBeVisible();
  await openDrawer(page, 'Read statistics');
  await expect(table.getByRole('button', { name: 'Any server', exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await page.keyboard.press('z');
  await expect(table.getByRole('button', { name: 'Leader alone', exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  );
  await expect(scenarioTitle(page)).toHaveText('Five ways to read');
});

test('the axis shows the share of reads that were answered within a time, with the pointer and with the arrow keys @slow', async ({
  page,
}) => {
  await open(page, 'four-ways-to-read');
  await openDrawer(page, 'Read statistics');
  await expect(page.getByRole('row', { name: /^Through the log 96\.2 % 68\.7 366 5\.8/ })).toBeVisible();
  const axis = page.getByRole('slider', { name: 'Answered within' });
  await axis.focus();
  await expect(axis).toHaveAttribute('aria-valuetext', /^25\.1 ms: Any server \d/);
  await page.keyboard.press('ArrowRight');
  await expect(axis).toHaveAttribute('aria-valuetext', /^27\.6 ms: /);
  await expect(page.locator('.within')).toHaveCount(5);
  const histogram = page.locator('.way .took').last();
  const width = (await histogram.boundingBox())?.width ?? 0;
  await histogram.hover({ position: { x: 0.7 * width, y: 8 } });
  await expect(axis).toHaveAttribute('aria-valuetext', /^1\d\d ms: Any server 9\d\.\d %, .*log 9\d\.\d %$/);
});

test('a button adds reads to a scenario without them, and the comparison follows each change @slow', async ({
  page,
}) => {
  await open(page);
  await playUntil(page, leader(page));
  await expect(page.getByRole('table')).toHaveCount(0);
  await openDrawer(page, 'Read statistics');
  await expect(page.getByText('No client reads in this scenario.')).toBeVisible();
  await page.getByRole('button', { name: /load C1 mixed 80% every 20ms$/ }).click();
  const stale = page.getByRole('row', { name: /^Any server/ });
  await expect(stale).toContainText('%');
  const answered = async () =>
    Number.parseFloat((await stale.textContent())?.match(/([\d.]+) %/)?.[1] ?? '0');
  await expect.poll(answered).toBeGreaterThan(80);
  for (const id of ['1', '2', '3', '4', '5']) {
    await page.keyboard.press(id);
    await page.keyboard.press('c');
  }
  await expect.poll(answered).toBeLessThan(20);
});

freshTest('nothing runs after the comparison is complete @slow', async ({ page }) => {
  await page.addInitScript(() => {
    const counts = { idle: 0 };
    Object.assign(window, { counts });
    const ask = window.requestIdleCallback;
    window.requestIdleCallback = (...given) => {
      if (given[1]?.timeout === 50) counts.idle += 1; // the page also preloads its parts when idle, with a longer timeout
      return ask.apply(window, given);
    };
  });
  await open(page, 'four-ways-to-read');
  await openDrawer(page, 'Read statistics');
  await expect(page.getByRole('row', { name: /^Through the log 96\.2 % 68\.7 366 5\.8/ })).toBeVisible();
  const asked = () => page.evaluate(() => (window as never as { counts: { idle: number } }).counts.idle);
  const before = await asked();
  expect(before).toBeGreaterThan(1);
  await page.waitForTimeout(500);
  expect(await asked()).toBe(before);
});
