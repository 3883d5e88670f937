// The cluster diagram and the controls for time.

import { chooseControls, expect, leader, open, openDrawer, playUntil, server, test, timeMs } from './page.ts';

test('after the leader crashes, the others elect a new one @main', async ({ page }) => {
  await open(page);
  await expect(leader(page)).toHaveCount(0);
  await playUntil(page, leader(page));
  const first = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
  await leader(page).click();
  await page.getByLabel('Inspector').getByRole('button', { name: 'Crash' }).click();
  await expect(server(page, new RegExp(`^${first}, .*crashed`))).toBeVisible();
  await expect(leader(page)).toHaveCount(0);
  await playUntil(page, leader(page));
  await expect(leader(page)).not.toHaveAttribute('aria-label', new RegExp(`^${first}`));
  await expect(page.getByRole('tab', { name: /^Checks \d+ properties hold\./ })).toBeVisible();
});

test('a partition isolates the leader, the others elect a new one, and healing reunites the cluster @slow', async ({
  page,
}) => {
  await open(page);
  await playUntil(page, leader(page));
  const old = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
  await chooseControls(page, 'Network');
  await page.getByRole('button', { name: 'Other…' }).click();
  // The test isolates the leader by a click on it in the cluster.
  await leader(page).click();
  await page.getByRole('button', { name: 'Split them off' }).click();
  const other = server(page, new RegExp(`^S[^${old[1]}], .*leader`));
  await playUntil(page, other);
  await expect(server(page, new RegExp(`^${old}, .*leader`))).toBeVisible(); // the old leader does not know about the new one
  await page.getByRole('group', { name: 'Main controls' }).getByRole('button', { name: 'Heal' }).click();
  await playUntil(page, server(page, new RegExp(`^${old}, .*follower`)));
  await expect(leader(page)).toHaveCount(1);
});

test('a link is cut in both directions and mended', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Network');
  await expect(page.getByRole('button', { name: 'Cut', exact: true })).toBeDisabled(); // no link is selected
  await page.getByLabel('From', { exact: true }).selectOption('S1');
  await page.getByLabel('To', { exact: true }).selectOption('S2');
  await page.getByLabel('Direction', { exact: true }).selectOption({ label: '↔ both ways' });
  await page.getByRole('button', { name: 'Cut', exact: true }).click();
  await page.getByRole('button', { name: 'S1 → S2: mend' }).click();
  await page.getByRole('button', { name: 'S2 → S1: mend' }).click();
  await expect(page.getByRole('button', { name: /→ S\d: mend/ })).toHaveCount(0);
});

test('the form of the clients sends a write', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Clients');
  await page.getByLabel('Key', { exact: true }).fill('colour');
  await page.getByLabel('Value').fill('blue');
  await page.getByRole('button', { name: 'Send', exact: true }).click();
  await expect(page.getByRole('button', { name: /^Client C1, .*colour=blue/ })).toBeVisible();
});

test('a command in the past starts a variation, and the old one stays @slow', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  const first = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
  const before = await timeMs(page);
  await leader(page).click();
  await page.keyboard.press('c');
  const crashed = server(page, new RegExp(`^${first}, .*crashed`));
  await expect(crashed).toBeVisible();
  await playUntil(page, leader(page));
  const second = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
  expect(second).not.toBe(first);

  await expect(async () => {
    await page.keyboard.press(',');
    expect(await crashed.count()).toBe(0);
  }).toPass({ intervals: [5] });
  expect(await timeMs(page)).toBeLessThan(before + 0.002); // the crash came a microsecond later

  await chooseControls(page, 'Faults');
  await page.getByRole('button', { name: 'Leader', exact: true }).click(); // not the server that is selected in the cluster
  await page.getByRole('button', { name: second, exact: true }).click();
  await page.getByRole('button', { name: `Crash ${second}` }).click();
  await expect(server(page, new RegExp(`^${second}, .*crashed`))).toBeVisible();
  await expect(crashed).toHaveCount(0);
  // The first one has the scenario's own later commands.
  await page.keyboard.press('b');
  await expect(page.getByRole('dialog', { name: 'Variations' }).getByRole('listitem')).toHaveCount(3);
  await page.getByRole('button', { name: new RegExp(`^what if: crash ${first}`) }).click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('End');
  await expect(crashed).toBeVisible();
});

test('playback starts, pauses and keeps the chosen speed', async ({ page }) => {
  await open(page);
  await page.getByLabel('Speed').selectOption('8');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Play' }).click();
  await expect.poll(() => timeMs(page)).toBeGreaterThan(50);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible(); // the page has been drawn again
  const paused = await timeMs(page);
  await page.waitForTimeout(150);
  expect(await timeMs(page)).toBe(paused);
});

test('a click on an event moves to its time and shows its causes', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  await openDrawer(page, 'Events');
  const list = page.getByLabel('Events around the playhead');
  await list
    .getByRole('button', { name: /election timer expired/ })
    .first()
    .click();
  await expect(leader(page)).toHaveCount(0);
  await expect(server(page, /candidate/)).toHaveCount(1);
  await expect(page.getByRole('region', { name: 'Inspector' }).getByText('Caused by')).toBeVisible();
});

test('the playhead can be dragged in the timeline and in the space-time diagram', async ({ page }) => {
  await open(page);
  await page.keyboard.press('End');
  await expect.poll(() => timeMs(page)).toBe(1200);
  const end = 1200;
  const drag = async (picture: string, from: number, to: number) => {
    const box = await page.locator(`[data-picture=${picture}]`).boundingBox();
    if (!box) throw new Error(`no ${picture}`);
    const y = box.y + box.height / 2;
    await page.mouse.move(box.x + box.width * from, y);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width * ((from + to) / 2), y, { steps: 3 });
    await page.mouse.move(box.x + box.width * to, y, { steps: 3 });
    await page.mouse.up();
  };
  await drag('timeline', 0.7, 0.2);
  await expect.poll(() => timeMs(page)).toBeLessThan(end * 0.35);
  const there = await timeMs(page);
  await page.getByRole('slider', { name: 'Playhead', exact: true }).focus();
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => timeMs(page)).toBeGreaterThan(there);
});

test('gestures in the cluster cut links, create partitions and expire timers; the keyboard can do the same @slow', async ({
  page,
}) => {
  await open(page, 'minority-partition');
  const centre = async (id: string) => {
    const box = await server(page, new RegExp(`^${id}, `))
      .locator('.body')
      .boundingBox();
    if (!box) throw new Error(`no ${id}`);
    return [box.x + box.width / 2, box.y + box.height / 2, box.width / 2] as const;
  };
  const drag = async (points: readonly (readonly number[])[]) => {
    await page.mouse.move(points[0]?.[0] ?? 0, points[0]?.[1] ?? 0);
    await page.mouse.down();
    for (const [x = 0, y = 0] of points) await page.mouse.move(x, y, { steps: 4 });
    await page.mouse.up();
  };
  const [x, y, r] = await centre('S1');
  await drag([[x, y], [x, y + 60], await centre('S3')]);
  await expect(page.getByRole('button', { name: 'Link S1 to S3, cut in this direction' })).toHaveCount(1);
  await expect(page.getByRole('region', { name: 'Inspector', exact: true })).toHaveCount(0); // a drag selects nothing

  const out = r + 6;
  await drag([
    [x - out, y - 1],
    [x - out * 0.7, y + out * 0.7],
    [x + out * 0.7, y + out * 0.7],
    [x + out, y],
    [x + 2, y - out],
  ]);
  await expect(server(page, /^S1, .*candidate/)).toBeVisible();

  await drag([
    [x - r - 20, y - r - 5],
    [x + r + 20, y - r - 5],
    [x + r + 20, y + r + 10],
    [x - r - 20, y + r + 10],
  ]);
  await page.getByRole('button', { name: 'Split off', exact: true }).click();
  await expect(page.getByRole('img', { name: 'Side of S1: 1 of 5, no majority' })).toBeVisible();
  await page.keyboard.press('Escape');

  await page.keyboard.press('2');
  const link = page.getByRole('button', { name: /^Link S2 to S4/ });
  await link.focus();
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Cut S2 → S4' }).press('Enter');
  await expect(page.getByRole('button', { name: 'Link S2 to S4, cut in this direction' })).toHaveCount(1);
});

test('the space-time diagram zooms from an hour to microseconds and shows the causes of an event @slow', async ({
  page,
}) => {
  await open(page);
  await playUntil(page, leader(page));
  const axis = page.locator('svg.space-time .tick');
  await page.locator('svg.space-time .mark-label.elected').click(); // the playhead is on its sign
  await expect(page.locator('svg.space-time .chain')).toHaveAttribute('d', /M.*L/);
  for (let n = 0; n < 20; n++) await page.keyboard.press(']');
  await expect(axis.first()).toHaveText(/\.\d\d ms$/); // the labels are tens of microseconds apart
  for (let n = 0; n < 30; n++) await page.keyboard.press('[');
  await expect(axis.last()).toHaveText(/^[34].?\d00 s$/);
  await page.keyboard.press('0');
  await expect(axis.last()).toHaveText(/ms$/);
});

test('an embed labels copies of a message and held messages @slow', async ({ page }) => {
  await page.goto('./?embed&view=workbench#raft+1/servers+3/set+latency+40ms/10ms+timeout+S1/at=30ms');
  const asks = (marks: string) =>
    server(page, new RegExp(`^S1 to S2, requests a vote, term 1${marks}, vote`));
  const inspector = page.getByRole('region', { name: 'Inspector', exact: true });
  const doTo = async (marks: string, what: string) => {
    await asks(marks).last().press('Enter');
    await inspector.getByRole('button', { name: what }).click();
  };
  await doTo('', 'Duplicate');
  await doTo(', a copy', 'Duplicate');
  await expect(asks(', a copy')).toHaveCount(2);
  await asks(', a copy').last().press('Enter');
  await expect(inspector).toContainText('The network duplicated this message.');
  await expect(inspector).toContainText('lastLogIndex');
  await inspector.getByRole('button', { name: 'Hold' }).click();
  await expect(asks(', a copy, held')).toHaveCount(1);
  await page.getByText('Legend', { exact: true }).click();
  await expect(page.getByRole('listitem').filter({ hasText: 'held message' })).toBeVisible();
});

test('undo removes one command after the other', async ({ page }) => {
  await open(page);
  await expect(page.getByRole('button', { name: 'Nothing to undo' })).toBeVisible();
  await playUntil(page, leader(page));
  await page.keyboard.press('1');
  await page.keyboard.press('c');
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await page.keyboard.press('n');
  await page.keyboard.press('2');
  await page.keyboard.press('c');
  await expect(server(page, /^S2, .*crashed/)).toBeVisible();
  await page.getByRole('button', { name: /^Undo “Crash .*S2”$/ }).click();
  await expect(server(page, /^S2, .*crashed/)).toHaveCount(0);
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await page.keyboard.press('ControlOrMeta+z');
  await expect(server(page, /^S1, .*crashed/)).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Nothing to undo' })).toBeVisible();
});
