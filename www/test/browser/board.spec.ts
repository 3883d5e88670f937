// The stage with its column open, after four moves: how much it says, how large, and how its menus answer the keyboard.

import type { Locator, Page } from '@playwright/test';
import { accessibilityProblems, expect, rendered, test } from './page.ts';
import { visibleTexts, visibleTextsBelow } from './small-text.ts';

/** The leader crashes, the network splits, each side gets a write, and the network heals. */
const FOUR_MOVES = [
  '#raft+1/servers+5/clients+1/seed+1/set+storage+write-first/set+client-retry+never/set+client-window+100',
  '0ms+timeout+S3/70ms+C1+put+x=1+via+S3',
  '224174us+crash+S3',
  '842988us+clients+2/842988us+partition+S1+S4+S5+C2+.b+S2+S3+C1',
  '1390074us+C1+put+x=2+via+S2/1390074us+C2+put+x=3+via+S1',
  '1876105us+heal',
  'view=stage/at=2260ms',
].join('/');

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const list = (page: Page) => page.getByRole('grid', { name: 'Moves and messages' });
const heal = (page: Page) => list(page).getByRole('gridcell', { name: /^4\. Heal.*x=2 is overwritten/ });

async function openBoard(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.goto(`./${FOUR_MOVES}`);
  await expect(button(page, 'Stage options')).toBeVisible();
  await expect(page.locator('.run-timeline')).toBeVisible();
  if (width < 1200) await expect(button(page, 'Explain')).toBeVisible();
  else {
    await expect(heal(page)).toBeVisible();
    await expect(page.locator('.analysis-line')).toContainText('S1 can commit writes');
  }
  // A new size is measured in one frame, and drawn in the next.
  await rendered(page);
  await rendered(page);
}

const shareOfWindow = (part: Locator): Promise<number> =>
  part.evaluate((element) => {
    const { width, height } = element.getBoundingClientRect();
    return (width * height) / (innerWidth * innerHeight);
  });

test('at 1366×768, the words are few and large, and the pictures have most room', async ({ page }) => {
  await openBoard(page, 1366, 768);
  const words = (await visibleTexts(page)).flatMap(({ text }) => text.match(/\S*[\p{L}\d]\S*/gu) ?? []);
  expect(words).toEqual(expect.arrayContaining(['Playground', 'crashed', 'overwritten.', 'Timeouts']));
  expect(words.length, words.join(' ')).toBeLessThanOrEqual(250);
  expect(await visibleTextsBelow(page, 14)).toEqual([]);
  const cluster = await shareOfWindow(page.locator('svg.cluster'));
  expect(cluster).toBeGreaterThanOrEqual(0.22);
  expect(cluster + (await shareOfWindow(page.locator('svg.logs')))).toBeGreaterThanOrEqual(0.45);
});

test('the list cuts no row below the heading of a long move', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 720 });
  await page.goto(
    './#raft+1/servers+5/clients+2/0ms+timeout+S3/300ms+partition+S2+S3+C1+%7C+S1+S4+S5+C2/700ms+C1+put+x=2+via+S3/720ms+C2+put+x=3/1000ms+heal/view=stage/at=1150ms',
  );
  await expect(button(page, '3 earlier moves')).toBeVisible();
  const gapToNearestRow = () =>
    page.locator('.move-top.is-tall').evaluate((heading) => {
      const edge = heading.getBoundingClientRect().bottom;
      const rows = heading.parentElement?.querySelectorAll('.move-lines .flow-rule') ?? [];
      return Math.min(...Array.from(rows, (row) => Math.abs(row.getBoundingClientRect().top - edge)));
    });
  await expect.poll(gapToNearestRow).toBeLessThan(3);
  await button(page, '3 earlier moves').click();
  await expect(list(page).getByRole('gridcell', { name: /^1\. / })).toBeInViewport({ ratio: 0.99 });
});

test('at 390×844, no text is smaller than 12 px', async ({ page }) => {
  await openBoard(page, 390, 844);
  expect(await visibleTextsBelow(page, 12)).toEqual([]);
});

test('at 1366×650, the pictures, the current move, the main line and the controls are in view', async ({
  page,
}) => {
  await openBoard(page, 1366, 650);
  const rows = list(page).getByRole('rowgroup').last().getByRole('row');
  await expect(rows).toContainText([/Heal the network/, /heartbeat/, /append/, /C1/]);
  const parts = page.locator('svg.cluster, svg.logs, .analysis-line');
  const controls = ['Timeouts', 'Crash S1', 'Split', 'Compare reads'].map((name) => button(page, name));
  const cells = (await rows.all()).map((row) => row.getByRole('gridcell').first());
  await expect(parts).toHaveCount(3);
  for (const part of [...(await parts.all()), ...cells, ...controls])
    await expect(part).toBeInViewport({ ratio: 0.99 });
});

test('at 568×320, Explain leaves the cluster its room', async ({ page }) => {
  await openBoard(page, 568, 320);
  await button(page, 'Explain').click();
  await expect(
    list(page)
      .getByRole('row', { name: /append no-op, x=3/ })
      .getByRole('gridcell')
      .first(),
  ).toBeInViewport();
  const box = await page.locator('svg.cluster').boundingBox();
  expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThan(150);
});

for (const { id, label, item, changed } of [
  { id: 'size', label: '5 servers', item: '3 servers', changed: '3 servers' },
  { id: 'rules', label: 'Rules', item: 'etcd', changed: 'Rules: etcd' },
])
  test(`in the menu “${label}”, only Enter changes the run`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.goto('./#raft+1/servers+5/leader+S1/start/move-by-move/view=stage');
    const opener = page.locator(`.opens-${id}`);
    const wanted = page.locator(`#${id}-menu`).getByRole('button', { name: item, exact: true });
    const undo = page.getByRole('button', { name: /^Undo/, disabled: false });
    await expect(opener).toHaveText(label);
    await expect(button(page, 'More…')).toBeVisible();

    for (const key of ['ArrowDown', 'ArrowUp', 'End', 'Enter']) await opener.press(key);
    await expect(wanted).toBeVisible();
    for (const key of ['ArrowDown', 'End', 'ArrowRight', 'ArrowLeft']) await page.keyboard.press(key);
    await expect(async () => {
      await page.keyboard.press('ArrowDown');
      expect(await wanted.evaluate((one) => one.matches(':focus'))).toBe(true);
    }).toPass({ intervals: [0] });
    await expect(opener).toHaveText(label);

    await page.keyboard.press('Enter');
    await expect(opener).toHaveText(changed);
    await expect(opener).toBeFocused();
    // That was the only change.
    await undo.click();
    await expect(opener).toHaveText(label);
    await expect(undo).toHaveCount(0);
  });

test('the keyboard opens the menu of a move, and keeps its place in the list', async ({ page }) => {
  await openBoard(page, 1366, 768);
  const opener = button(page, 'Menu of move 1');
  await list(page).focus();
  for (const key of ['Home', 'ArrowDown', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(button(page, 'Instead…')).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(button(page, 'Leave out')).toBeFocused();
  await expect(button(page, 'Leave out')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(button(page, 'Leave out')).toBeHidden();
  await expect(list(page)).toBeFocused();
  await expect(list(page)).toHaveAttribute('aria-activedescendant', (await opener.getAttribute('id')) ?? '');
  await expect(heal(page)).toBeVisible();

  for (const key of ['Enter', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  const next = list(page).getByRole('gridcell', { name: /^1\. Split/ });
  await expect(list(page)).toHaveAttribute('aria-activedescendant', (await next.getAttribute('id')) ?? '');
  await expect(list(page)).toBeFocused();
  expect(await accessibilityProblems(page)).toEqual([]);
});

test('a sentence of two lines fits beside Timeouts at 1280×800', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const caption =
    'The leader has crashed, so the followers hear nothing, and one of them will soon begin an election.';
  await page.goto(
    `./#raft+1/0ms+timeout+S1/100ms+say+.q${caption.replaceAll(',', '.c').replace(/\.$/, '').replaceAll(' ', '+')}.q/view=stage/at=100ms/panel=timeouts`,
  );
  const sentence = page.locator('.stage-text', { hasText: 'begin an election' });
  const { lines, overflow } = await sentence.evaluate((one) => {
    const text = new Range();
    text.selectNodeContents(one);
    const lineHeight = Number.parseFloat(getComputedStyle(one).lineHeight);
    return {
      lines: Math.round(text.getBoundingClientRect().height / lineHeight),
      overflow: one.scrollHeight - one.clientHeight,
    };
  });
  expect([lines, overflow]).toEqual([2, 0]);
});
