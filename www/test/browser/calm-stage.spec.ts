// The free stage starts with few controls, and draws each fact once.

import type { Page } from '@playwright/test';
import { expect, openDrawer, openIntro, playUntil, rendered, test } from './page.ts';
import { visibleTexts } from './small-text.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const START =
  '#raft+1/set+storage+write-first/set+client-retry+never/set+client-window+100/0ms+timeout+S3/70ms+C1+put+x=1+via+S3';
const PLAIN_MOVES = `${START}/224ms+crash+S3/700ms+C1+put+x=2+via+S2/900ms+restart+S3/view=stage/at=1300ms`;
const THREE_MOVES = [
  START,
  '224174us+crash+S3',
  '842988us+clients+2/842988us+partition+S1+S4+S5+C2+.b+S2+S3+C1',
  '1390074us+C1+put+x=2+via+S2/1390074us+C2+put+x=3+via+S1',
  'view=stage/at=1800ms',
].join('/');

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const messageRows = (page: Page) => page.locator('.move-lines .flow-rule');

test('before the first move, the stage has at most 15 controls, and the others move nothing aside', async ({
  page,
}) => {
  await openIntro(page);
  await button(page, 'Skip').click();
  await expect(button(page, 'Explain')).toHaveAttribute('aria-expanded', 'false');
  const controls = page.locator('.stage :is(button:not(.link, .opens-tools), select):visible');
  expect(await controls.count(), (await controls.allTextContents()).join('|')).toBeLessThanOrEqual(15);
  await expect(messageRows(page)).toHaveCount(0);
  await expect(button(page, /undo/i)).toHaveCount(0);

  const places = () =>
    Promise.all([/^(Play|Pause)$/, 'More…'].map((name) => button(page, name).boundingBox()));
  const before = await places();
  await button(page, 'Write x=2').click();
  await expect(button(page, /^Undo/)).toBeVisible();
  await expect(button(page, 'Start over')).toBeVisible();
  expect(await places()).toEqual(before);
  await playUntil(page, button(page, 'See the messages'), 'ArrowRight');
  await button(page, 'See the messages').press('Enter');
  await expect(messageRows(page)).not.toHaveCount(0);
  await expect(button(page, 'Explain')).toBeFocused();
});

test('the browser remembers Explain, and a link shows what its sender had open', async ({ page }) => {
  await openIntro(page);
  await button(page, 'Skip').click();
  await expect(page).toHaveURL(/five\+servers.*flow=0/);
  const closed = page.url();
  await button(page, 'Explain').click();
  await expect(page).toHaveURL(/flow=1/);
  const later = await page.context().newPage();
  for (const [url, isOpen] of [
    ['./', true],
    [closed, false],
  ] as const) {
    await later.goto(url);
    await expect(button(later, 'Explain')).toHaveAttribute('aria-expanded', String(isOpen));
  }
});

test('the opening shows the word no-op only once it has explained it', async ({ page }) => {
  await openIntro(page);
  const sentence = page.locator('.stage-text', { hasText: 'no-op' });
  await expect(page.locator('.entry.committed').first()).toBeVisible();
  expect(await wordsOn(page)).not.toContain('no-op');
  await playUntil(page, sentence, 'ArrowRight');
  await expect(page.locator('.entry .content', { hasText: 'no-op' })).toHaveCount(5);
});

test('after Split and Write on each side, the stage has at most 110 words, and a large cluster', async ({
  page,
}) => {
  await openIntro(page);
  for (const name of ['Skip', 'Split']) await button(page, name).click();
  await playUntil(page, button(page, 'Write on each side'), 'ArrowRight');
  await button(page, 'Write on each side').click();
  await playUntil(page, page.locator('.stage-text button.link'), 'ArrowRight');
  const words = await wordsOn(page);
  expect(words).toEqual(expect.arrayContaining(['Explain', 'x=3', 'Timeouts']));
  expect(words.length, words.join(' ')).toBeLessThanOrEqual(110);
  const cluster = await page.locator('svg.cluster').boundingBox();
  expect(cluster?.width).toBeGreaterThanOrEqual(509);
  expect(cluster?.height).toBeGreaterThanOrEqual(492);
});

/** The words below the top bar, which ends with *Share*. A number such as 1 400 is one word. */
async function wordsOn(page: Page): Promise<string[]> {
  const words = (await visibleTexts(page)).flatMap(
    ({ text }) => text.replaceAll('\u202f', '').match(/\S*[\p{L}\d]\S*/gu) ?? [],
  );
  return words.slice(words.indexOf('Share') + 1);
}

for (const [name, link, labels] of [
  ['a crash, a write and a restart', PLAIN_MOVES, [/./]],
  ['a crash, a split and two writes', THREE_MOVES, ['x=3', 'x=2: lost']],
] as const)
  test(`after ${name}, the list folds its messages beside the diagram, and the words stay few`, async ({
    page,
  }) => {
    await page.goto(`./${link}`);
    await expect(messageRows(page)).not.toHaveCount(0);
    const drawer = await openDrawer(page, 'Space-time');
    await expect(drawer.locator('.message-label')).toContainText([...labels]);
    await expect(messageRows(page)).toHaveCount(0);
    await rendered(page);
    const words = await wordsOn(page);
    expect(words.length, words.join(' ')).toBeLessThanOrEqual(230);
  });

test('the timeline says what it has under the pointer, and at the playhead while it has the focus', async ({
  page,
}) => {
  await page.goto(`./${THREE_MOVES}`);
  const [timeline, tip] = [page.getByRole('slider', { name: 'Time' }), page.locator('.timeline-tip')];
  await expect(page.locator('.move-title').last()).toHaveText('Write on each side');
  const ticks = await timeline.locator('.commands').getAttribute('d');
  const [, crashX = 0] = Array.from(ticks?.matchAll(/M(\d+)/g) ?? [], ([, x]) => Number(x));
  await expect(async () => {
    await timeline.hover({ position: { x: crashX + 1, y: 12 } });
    await expect(tip).toContainText('Crash the leader, S3', { timeout: 1000 });
  }).toPass();
  await timeline.hover({ position: { x: crashX + 20, y: 12 } });
  await expect(tip).toHaveText(/^no leader for \d+ ms$/);
  await page.mouse.move(300, 100);
  await expect(tip).toBeHidden();
  await page.keyboard.press('Tab');
  await timeline.focus();
  await expect(tip).toHaveText('S1 leads, term 3 · S2: stale leader');
});

test('Timers says what is left on the timer under the pointer, and on all of them while it has the focus', async ({
  page,
}) => {
  await page.goto(`./${THREE_MOVES}/drawer=timers`);
  const [timers, tip] = [page.locator('.drawer .run-timeline'), page.locator('.drawer .timeline-tip')];
  const wedge = await timers.locator('.time-left.expired').first().boundingBox();
  if (!wedge) throw new Error('no timer has run out');
  await page.mouse.move(wedge.x + wedge.width / 2, wedge.y + wedge.height / 2);
  await expect(tip).toHaveText(/\nS1: follower, term 2 · \d+ ms left on its election timer, which runs out$/);
  await page.mouse.move(300, 100);
  await page.keyboard.press('Tab');
  await timers.focus();
  await expect(tip).toHaveText(/S1: leader, term 3\n.*\nS3: crashed\nS4: follower, term 3 · \d+ ms left/);
});

test('in a low window, the head of the drawer has one row', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await page.goto(`./${PLAIN_MOVES}/drawer=space-time`);
  await expect(page.getByRole('group', { name: 'Space-time diagram' })).toBeVisible();
  const tops = [page.locator('.drawer-list'), button(page, 'Fill the stage')].map(
    async (one) => (await one.boundingBox())?.y,
  );
  expect(new Set(await Promise.all(tops)).size).toBe(1);
});

test('on a phone, each refusal of a split vote has its reason', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const moves = '224ms+crash+S3/300ms+timeout+S1/300ms+timeout+S5';
  await page.goto(`./${START}/${moves}/view=stage/at=345ms/drawer=space-time`);
  await expect(page.locator('.message-label', { hasText: 'voted for' })).toHaveCount(4);
});
