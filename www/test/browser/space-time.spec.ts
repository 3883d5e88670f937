// The space-time diagram in a browser: signs and labels for servers, disks and the network, and the legend that explains them.

import { expect, open, openText, test, timeMs } from './page.ts';

const FAULTS = `raft 1
servers 5
clients 1
voters 4
seed 3
@100ms timeout S1
@300ms C1 put x=1
@400ms pause S2
@450ms resume S2
@460ms add S5
@500ms set disk S3 lies
@520ms clock-jump S3 +50ms
@550ms partition S1 S2 C1 | S3 S4 S5
@580ms power-off S3
@600ms heal
@650ms end
`;

test('faults, configurations and partitions are marked, can be selected, and are in the legend', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openText(page, FAULTS);
  await page.keyboard.press('End');
  await page.keyboard.press('0');
  const diagram = page.getByRole('group', { name: 'Space-time diagram' });
  for (const name of [
    'S2: pause',
    'S2: resume',
    'S3: power off',
    'S3: clock +50 ms',
    'S1: voters S1 S2 S3 S4 S5',
    'S3: disk S3 lies',
    'Cluster: split S1 S2 C1 | S3 S4 S5',
  ])
    await expect(diagram.getByRole('button', { name, exact: true })).toHaveCount(1);
  await expect(diagram.locator('.period.paused')).toHaveAttribute('d', /^M\d/);
  await expect(diagram.locator('.period.unpowered')).toHaveAttribute('d', /^M\d/);
  await expect(diagram.locator('.wall').first()).toHaveAttribute('d', /^M[\d.]+ [\d.]+L[\d. ]+$/); // a single wall, between S2 and S3

  const legend = page.locator('.signs');
  await expect(legend.getByText('paused')).toBeHidden();
  await legend.getByText('Legend').click();
  for (const text of ['paused', 'no power', 'configuration', 'clock', 'disk', 'partition'])
    await expect(legend.getByRole('listitem').filter({ hasText: text }).first()).toBeVisible();
  await expect(legend.getByText('blocked')).toHaveCount(0);

  await diagram.getByRole('button', { name: 'S2: pause' }).click();
  await expect.poll(() => timeMs(page)).toBe(400);
  await page.keyboard.press('n');
  await expect.poll(() => timeMs(page), 'the next notable event is close').toBeLessThanOrEqual(450);
});

test('a server that waits for a decision has a band until the decision arrives @slow', async ({ page }) => {
  await open(page, 'two-phase-commit-blocks');
  await page.keyboard.press('End');
  await page.keyboard.press('0');
  const diagram = page.getByRole('group', { name: 'Space-time diagram' });
  for (const outage of ['prepared', 'blocked'])
    await expect(diagram.locator(`.period.${outage}`)).toHaveAttribute('d', /^(M[^M]+z){4,}$/);
  await page.locator('.signs').getByText('Legend').click();
  await expect(page.locator('.signs').getByText('in doubt', { exact: true })).toBeVisible();
  await diagram.getByRole('button', { name: 'S3: blocked by C1.1' }).click();
  await expect.poll(() => timeMs(page)).toBeGreaterThanOrEqual(1300);
  expect(await timeMs(page)).toBeLessThan(1400);
});

test('disk writes are visible after zooming in', async ({ page }) => {
  await open(page, 'three-commands');
  await page.keyboard.press('End');
  const synced = page.getByRole('group', { name: 'Space-time diagram' }).locator('.synced');
  await page.keyboard.press('0');
  await expect(synced).toHaveCount(0);
  const diagram = page.getByRole('group', { name: 'Space-time diagram' });
  await diagram.getByRole('button', { name: /leader, term 1/ }).click();
  for (let n = 0; n < 6; n++) await page.keyboard.press(']');
  await expect(synced).toHaveAttribute('d', /^M/);
});

test('a shortcut applies to the state after the last action, even before it is rendered', async ({
  page,
}) => {
  await open(page, 'two-phase-commit-blocks');
  await page.evaluate(() => {
    for (const key of ['End', '0'])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, composed: true }));
  });
  await expect(page.getByRole('button', { name: 'S3: blocked by C1.1' })).toBeVisible();
});
