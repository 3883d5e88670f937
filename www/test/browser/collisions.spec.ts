// No text is covered, crossed or cut off: on the stage, in the lessons and in embeds.

import type { Page } from '@playwright/test';
import { itemsOf, lessonGroups } from '../../../scripts/site/catalog.mjs';
import { REFUSED_VOTE } from '../refused-vote.ts';
import { collisions } from './collisions.ts';
import { goThroughLesson, largeButton } from './lesson-moves.ts';
import { expect, inTurn, openDrawer, rendered, sample, server, test } from './page.ts';
import { smallFigureTexts } from './small-text.ts';

const WINDOWS = [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
  { width: 320, height: 568 },
  { width: 844, height: 390 },
  { width: 768, height: 1024 },
  { width: 1920, height: 1080 },
];
/** The default heights of an embed, in the column of an article and on a phone. */
const columns = (height: number) => [680, 320].map((width) => ({ width, height }));

const LESSONS = itemsOf(lessonGroups()).map(({ name }) => name);

/** Presses of the five controls. After each, the story goes on to its end. */
const SEQUENCES = [
  ['split', 'write', 'split'],
  ['crash', 'write', 'crash'],
  ['split', 'write', 'reads'],
  ['write', 'write', 'write', 'write', 'split', 'write', 'split'],
  ['split', 'crash', 'timeouts'],
  ['reads'],
];

/** Scenarios with many different signs, and the times at which an article shows them. */
const MOMENTS: readonly (readonly [scenario: string, ms: readonly number[]])[] = [
  ['clock-jump-lease', [101, 112, 312, 512, 1470, 1475, 1600]],
  ['figure-7', [0, 601, 612, 657, 797]],
  ['minority-partition', [500, 1000, 1320, 2000]],
  ['split-vote', [101, 110, 119]],
  ['figure-8', [445, 680, 728, 868, 1005]],
  ['joint-consensus', [790, 815, 900]],
  ['two-phase-commit-blocks', [120, 1520]],
];

const text = async (page: Page): Promise<string> =>
  (await page.locator('.stage-text, .lesson-words, .figure-sentence').first().innerText()).trim();

async function expectClear(page: Page): Promise<void> {
  expect.soft(await collisions(page), await text(page)).toEqual([]);
}

/** Checks each step from here to the end of the story. */
async function goThroughStory(page: Page): Promise<void> {
  for (let [steps, last] = [0, '']; steps < 20 && last !== (await text(page)); steps++) {
    await expectClear(page);
    last = await text(page);
    await page.keyboard.press('ArrowRight');
    await rendered(page);
  }
}

async function visit(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await expect(server(page, /^S1, /)).toBeVisible();
}

async function play(page: Page, controls: readonly string[]): Promise<void> {
  await page.keyboard.press('End');
  for (const control of controls) {
    await page.locator(`raft-playground .page [data-control=${control}]`).first().click();
    await expect(page.getByText(/^Loading/)).toHaveCount(0);
    await goThroughStory(page);
  }
}

const sized = ({ width, height }: { width: number; height: number }): string => `${width}×${height}`;

test('a line, a shape, a text and an edge are each found', async ({ page }) => {
  await visit(page, './');
  const spoil = (selector: string, attribute: string, value: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((part, [name = '', to = '']) => part.setAttribute(name, to), [attribute, value]);
  const placeOf = async (id: string) =>
    (await server(page, new RegExp(`^${id}, `)).getAttribute('transform')) ?? '';
  await spoil('.server .body', 'r', '6');
  await spoil('.server[aria-label^=S3]', 'transform', await placeOf('S2'));
  await spoil('.server[aria-label^=S4]', 'transform', 'translate(-900 0)');
  const found = (await collisions(page)).join('\n');
  for (const fault of [
    'circle.body runs through “S1”',
    'circle.body covers “S2”',
    '“S3” covers “S2”',
    'cuts off “S4”',
  ])
    expect(found).toContain(fault);
});

for (const size of sample(WINDOWS, 3))
  test(`the opening at ${sized(size)}`, async ({ page }) => {
    await page.setViewportSize(size);
    await visit(page, './');
    await goThroughStory(page);
  });

for (const [n, controls] of sample(SEQUENCES, 7).entries()) {
  for (const size of inTurn(WINDOWS, n))
    test(`${controls.join(', ')} at ${sized(size)}`, async ({ page }) => {
      await page.setViewportSize(size);
      await visit(page, './');
      await play(page, controls);
    });
  for (const size of inTurn(columns(520), n))
    test(`${controls.join(', ')} in an embed of ${sized(size)}`, async ({ page }) => {
      await page.setViewportSize(size);
      await visit(page, './?embed&view=stage&controls=explore');
      await server(page, /^S1, /).focus();
      await play(page, controls);
    });
}

for (const [n, [scenario, times]] of sample(MOMENTS, 4).entries())
  for (const size of inTurn(columns(428), n))
    test(`${scenario} in an article of ${sized(size)}`, async ({ page }) => {
      await page.setViewportSize(size);
      for (const ms of times) {
        await page.goto(`./?embed&view=stage&scenario=${scenario}&at=${ms}ms`);
        await expect(page.locator('.figure .server').first()).toBeVisible();
        await expectClear(page);
      }
    });

for (const [n, lesson] of sample(LESSONS, 28).entries())
  for (const size of inTurn([...WINDOWS, ...columns(520).slice(0, 1)], n))
    test(`the lesson ${lesson} at ${sized(size)}`, async ({ page }) => {
      await page.setViewportSize(size);
      await page.goto(`./?lesson=${lesson}`);
      await expect(largeButton(page)).toBeFocused();
      await goThroughLesson(page, 'keyboard', () => expectClear(page));
    });

/** The card is whole, and leaves each diagram room of its own. */
async function expectCardClear(page: Page, title: RegExp): Promise<void> {
  await expect(page.locator('.inspect-title')).toHaveText(title);
  await expect(page.locator('.inspect-card')).toBeInViewport({ ratio: 0.99 });
  await expectClear(page);
  const covered = await page.locator('.inspect-card').evaluate((card) => {
    const a = card.getBoundingClientRect();
    return [
      ...(card.getRootNode() as ShadowRoot).querySelectorAll('.drawing:not([data-picture=timeline])'),
    ].filter((area) => {
      const b = area.getBoundingClientRect();
      return b.height < 50 || (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom);
    }).length;
  });
  expect(covered).toBe(0);
}

const CARD_PAGES = [
  ...[{ width: 1366, height: 768 }, ...WINDOWS.slice(0, 4)].map((size) => ({ size, query: '' })),
  ...columns(520).map((size) => ({ size, query: '?embed&controls=explore' })),
];

for (const { size, query } of sample(CARD_PAGES, 4))
  test(`the cards at ${sized(size)}${query && ' in an embed'}`, async ({ page }) => {
    await page.setViewportSize(size);
    await visit(page, `./${query}${REFUSED_VOTE}/view=stage/at=18ms`);
    await server(page, /^S2 to S1/).click();
    // The search for collisions tries a narrow font, which resets the card's scrolling.
    await expect(page.locator('.stops').first()).toBeInViewport({ ratio: 0.95 });
    await expectCardClear(page, /^Why S2 refused/);
    await expect(page.locator('.entry.marked')).toHaveCount(2);
    await page.getByRole('button', { name: /^S2 entry 3/ }).click();
    await expectCardClear(page, /^Entry 3 of S2/);
    await page.keyboard.press('1');
    await expectCardClear(page, /^S1, candidate/);
    await expect(page.locator('.tiles dd').first()).toBeInViewport();
    await expect(page.locator('.inspect-actions .opens-menu')).toBeInViewport();
  });

for (const size of WINDOWS.slice(0, 2))
  test(`the cards in a lesson at ${sized(size)}`, async ({ page }) => {
    await page.setViewportSize(size);
    await page.goto('./?lesson=05-repair');
    await expect(largeButton(page)).toBeFocused();
    await page.keyboard.press('o');
    await expectCardClear(page, /S\d/);
  });

test('the cards show all fields and checks in the workbench at 1366×768', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await visit(page, `./${REFUSED_VOTE}/200ms+C1+put+x=1+via+S1/view=workbench/at=215ms`);
  await server(page, /^S1 to S2, sends entries/).press('Enter');
  await expect(page.locator('.checks-made li')).toHaveCount(4);
  for (const part of ['.tiles', '.checks-made', '.inspect-actions'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
});

for (const size of [{ width: 1366, height: 768 }, ...WINDOWS.slice(0, 1)])
  test(`the drawer with two leaders and a stalled disk at ${sized(size)}`, async ({ page }) => {
    await page.setViewportSize(size);
    const script =
      '0ms+timeout+S1/100ms+C1+put+x=1/300ms+partition+S1+S2+C1+|+S3+S4+S5/310ms+C1+put+x=2/320ms+stall+S2+1s';
    await visit(page, `./#raft+1/${script}/view=workbench/at=700ms`);
    for (const [tab, content] of [
      ['Space-time', 'svg.space-time .playhead'],
      ['Log details', 'svg.logs .next'],
      ['Events', '.event.current'],
      ['Checks', '.checks-report'],
    ] as const) {
      await expect((await openDrawer(page, tab)).locator(content).first()).toBeVisible();
      expect.soft(await collisions(page), tab).toEqual([]);
    }
  });

const namesLike = (name: (n: number) => string): string =>
  ['S1', 'S2', 'S3', 'S4', 'S5', 'C1', 'north', 'south'].map((id, n) => `${id}=${name(n + 1)}`).join();
/** Names that just fit into a circle, and the longest ones. */
const NAMINGS = [
  { names: namesLike((n) => `etcd-frankfurt-${n}`), labels: 'leader=primary replica, term=epoch' },
  { names: namesLike((n) => `北京市朝阳区数据中心第${n}号服务器`), lang: 'zh' },
  { names: namesLike((n) => `node ${n}`) },
];
const FIGURE =
  'raft+1/voters+4/region+north+S1+S2+C1/region+south+S3+S4+S5/0ms+timeout+S1/100ms+C1+put+x=1/200ms+voters+S1+S3+S5/205ms+partition+S1+S2+C1+|+S3+S4+S5/600ms+end';
const SHOWN = [
  'cluster links leases values logs',
  'cluster regions voters',
  'cluster disks',
  'space-time logs indexes',
];

for (const [n, show] of sample(SHOWN, 2).entries())
  for (const naming of inTurn(NAMINGS, n))
    test(`a figure of ${show} with ${naming.names.split(',')[0]}`, async ({ page }) => {
      // Before the write has ended, the space-time diagram veils it on purpose.
      for (const at of [show.startsWith('space-time') ? '600ms' : '20ms', '208ms']) {
        await page.goto(
          `./?embed&${new URLSearchParams({ show, at, narration: 'none' })}&${new URLSearchParams(Object.entries(naming))}#${FIGURE}`,
        );
        await expect(page.locator('.figure .picture').first()).toBeVisible();
        await expect(page.locator('.figure-problem')).toHaveCount(0);
        for (const width of [680, 390]) {
          await page.setViewportSize({ width, height: 1400 }); // a lower iframe would scale the figure down
          await rendered(page);
          const found = [...(await collisions(page)), ...(await smallFigureTexts(page))];
          expect.soft(found, `${at} at ${width} px`).toEqual([]);
        }
      }
    });

/** The majority's first election after *Split*, in which S4 and S5 split the vote. */
const ELECTION_IN_SPLIT =
  '#raft+1/clients+2/seed+1/0ms+timeout+S3/70ms+C1+put+x=1+via+S3/260ms+partition+S1+S4+S5+C2+.b+S2+S3+C1/420ms+timeout+S4/421ms+timeout+S5/view=stage/flow=0';

for (const size of [
  { width: 390, height: 844 },
  { width: 360, height: 740 },
])
  test(`at ${size.width}×${size.height}, an election in a split covers no label, also with Compare reads open`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await page.goto(`./${ELECTION_IN_SPLIT}/at=426ms`);
    await expect(page.locator('.message .content', { hasText: 'vote?' })).toHaveCount(2); // one for each candidate
    for (const panel of [null, page.locator('.read-table[aria-busy=false]')]) {
      if (panel) await page.locator('[data-control=reads]').click();
      await panel?.waitFor();
      for (const ms of [423, 428, 434, 440]) {
        await page.evaluate((at) => document.querySelector('raft-playground')?.seek(at), ms);
        await rendered(page);
        await expectClear(page);
        await expect(page.locator('.term-dot')).toHaveCount(0);
      }
    }
  });
