// "What happens to my etcd cluster if two sites are 80 ms apart?" takes three actions: choose the system, draw a loop, enter the distance.

import type { Page } from '@playwright/test';
import {
  accessibilityProblems,
  chooseInMenu,
  chooseMore,
  expect,
  leader,
  open,
  openEditor,
  playUntil,
  server,
  test,
} from './page.ts';

const menu = (page: Page) => page.locator('.stage-menu.site');
const system = (page: Page) => page.locator('.opens-systems');
const timeouts = (page: Page) => page.getByRole('button', { name: 'Timeouts' });
const sentence = (page: Page) => page.locator('.stage-text');

async function visit(page: Page): Promise<void> {
  await page.goto('./?scenario=five-servers&view=stage');
  await expect(server(page, /^S1, /)).toBeVisible();
}

/** Draws a loop around S4 and S5. `margin` keeps it away from other servers and clients. */
async function circle(page: Page, margin: number): Promise<void> {
  const bodies = [/^S4, /, /^S5, /].map((name) => server(page, name).locator('.body'));
  const boxes = await Promise.all(bodies.map((body) => body.boundingBox()));
  const edges = (of: (box: { x: number; y: number; width: number; height: number }) => number) =>
    boxes.map((box) => (box ? of(box) : Number.NaN));
  const [left, top] = [Math.min(...edges(({ x }) => x)) - margin, Math.min(...edges(({ y }) => y)) - margin];
  const right = Math.max(...edges(({ x, width }) => x + width)) + margin;
  const bottom = Math.max(...edges(({ y, height }) => y + height)) + margin;
  await page.mouse.move(left, bottom);
  await page.mouse.down();
  for (const [x, y] of [
    [right, bottom],
    [right, top],
    [left, top],
    [left, bottom - 4],
  ] as const)
    await page.mouse.move(x, y, { steps: 10 });
  await page.mouse.up();
}

test.describe('on the stage', () => {
  test('a system, a loop and a distance show what a distance means for a cluster', async ({ page }) => {
    await visit(page);
    await timeouts(page).click();
    await chooseInMenu(page, 'systems', 'etcd');
    await expect(system(page)).toHaveText('etcd');
    await page.getByText('Compared with the real system. No fitted values.').click();
    await expect(page.getByText(/^Not modelled: /)).toBeVisible();
    expect(await accessibilityProblems(page)).toEqual([]);
    await timeouts(page).click();
    await playUntil(page, leader(page), 'ArrowRight');
    await circle(page, 20);
    await expect(menu(page).getByRole('textbox', { name: 'Or add latency' })).toBeFocused();
    await expect(page.getByTitle(/^Undo “Run like etcd”/)).toBeVisible(); // the loop has changed nothing
    await page.keyboard.type('80');
    await expect(menu(page)).toContainText('160 ms round trip');
    await page.keyboard.press('Enter');
    await expect(sentence(page)).toHaveText(
      'S4 and S5 are now 80 ms from S1, S2 and S3. Round trip: 160 ms.',
    );
    const report = menu(page).getByRole('status');
    await expect(report.getByRole('row', { name: /^A write/ })).toHaveText(/\d\d\sms/);
    await expect(report.getByRole('row', { name: /^S4 and S5 no outage/ })).toBeVisible();
    await expect(report.getByRole('row', { name: /^S1, S2 and S3 the cluster stops/ })).toBeVisible();
    expect(await accessibilityProblems(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(menu(page)).toHaveCount(0);
    // A client writes, and the leader stays.
    await playUntil(page, sentence(page).filter({ hasText: /\w=\d+ is committed/ }), 'ArrowRight');
    await expect(server(page, /^S1, term 1, leader/)).toBeVisible();
    await page.getByTitle(/^Undo “Set network latency /).click();
    await expect(page.getByTitle(/^Undo “Run like etcd”/)).toBeVisible();
  });

  test('after a loop and Split off, H heals the network and Z takes the partition back @slow', async ({
    page,
  }) => {
    await visit(page);
    await page.keyboard.press('End'); // until the story names the logs, the cluster has their room too
    await expect(sentence(page)).not.toContainText('Five servers keep');
    const place = () => server(page, /^S4, /).locator('.name').boundingBox();
    const usual = await place();
    for (const key of ['h', 'z']) {
      await expect.poll(place).toEqual(usual); // the cluster moves aside while the menu is open
      await circle(page, 20);
      await menu(page).getByRole('button', { name: 'Split off' }).click();
      await expect(menu(page).getByRole('status')).toContainText('S4 and S5 cannot commit writes.');
      await menu(page).getByRole('textbox').press(key);
      await expect(menu(page).getByRole('button', { name: 'Split off' })).toBeVisible();
      await page.keyboard.press('Escape');
    }
  });

  test('the distance of a group is set by keyboard @slow', async ({ page }) => {
    await visit(page);
    await page.keyboard.press('End');
    await page.keyboard.press('4');
    await page.keyboard.press('d');
    await expect(menu(page).getByRole('textbox')).toBeFocused();
    await page.keyboard.press('Shift+Tab');
    await page.keyboard.press('Shift+Tab'); // S5 is the last server before Split off
    await page.keyboard.press('Enter');
    await expect(menu(page)).toHaveAccessibleName('S4 S5 ↔ S1 S2 S3 C1');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Tab');
    await page.keyboard.type('40');
    await page.keyboard.press('Enter');
    await expect(sentence(page)).toContainText('S4 and S5 are now 40 ms from S1, S2 and S3.');
    await menu(page).getByRole('button', { name: 'Reset the latency' }).press('Enter');
    await expect(menu(page).getByRole('textbox')).toHaveValue('');
  });

  test.describe('by touch', () => {
    test.use({ hasTouch: true, isMobile: true, viewport: { width: 390, height: 844 } });

    test('the distance of a group is set without covering the cluster @slow', async ({ page }) => {
      await visit(page);
      await expect(page.getByRole('group', { name: 'Story' }).getByRole('combobox')).toHaveCount(0);
      await timeouts(page).tap();
      await chooseInMenu(page, 'systems', 'Consul server');
      await timeouts(page).tap();
      await playUntil(page, leader(page), 'ArrowRight');
      await server(page, /^S4, /).tap();
      await chooseMore(page, 'Move far away…');
      await menu(page).getByRole('button', { name: 'S5', exact: true }).tap();
      await menu(page).getByRole('textbox').fill('80');
      await menu(page).getByRole('button', { name: 'Set' }).tap();
      await expect(menu(page).getByRole('status')).toContainText('servers wait 5 s to 15 s for the leader');
      const bottom = async (name: RegExp) => (await server(page, name).boundingBox())?.y ?? Number.NaN;
      const top = (await menu(page).boundingBox())?.y ?? 0;
      for (const name of [/^S3, /, /^S4, /]) expect(await bottom(name)).toBeLessThan(top);
    });
  });
});

test('with the drawer open, a distance replaces the partition of a loop and is part of the scenario @slow', async ({
  page,
}) => {
  await open(page);
  await playUntil(page, leader(page));
  await circle(page, 6);
  await menu(page).getByRole('button', { name: 'Split off' }).click();
  await expect(page.getByRole('img', { name: 'Side of S4 S5: 2 of 5, no majority' })).toBeVisible();
  await menu(page).getByRole('textbox').fill('80');
  await page.keyboard.press('Enter');
  await expect(menu(page).getByRole('status')).toContainText('A write takes about');
  await menu(page).getByRole('button', { name: 'Close the menu' }).click();
  const text = await openEditor(page);
  await expect(text).toContainText(/set latency S4->S1 +80ms/);
  await expect(text).not.toContainText('partition');
});
