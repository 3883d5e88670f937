// *What if…?* on answers, on story pages and in other people's posts.

import type { Page } from '@playwright/test';
import { picker } from '../sample.ts';
import { button, expectText } from './editor-page.ts';
import { hosts } from './hosts.ts';
import {
  accessibilityProblems,
  captionsOf,
  expect,
  expectProblems,
  freshTest,
  hold,
  rendered,
  sample,
  test,
} from './page.ts';

const PARTITION = './questions/partition.html';
const STORY = 'servers A B C\nleader A\nstart\nput x=1 to B\nsay "One."\ncrash C\nsay "Two."';

const whatIf = (page: Page, panel: number) => page.locator('.what-if:visible').nth(panel - 1);
const captions = (page: Page) => page.locator('.added .story-caption');

/** The captions of the reader's panels, and the descriptions of their pictures. */
async function addedPanels(page: Page) {
  const panels = page.locator('.story-panel.added');
  const pictures = await panels.evaluateAll((all) =>
    all.map((one) => one.querySelector('[role=img]')?.ariaLabel),
  );
  return (await captionsOf(panels)).map((caption, i) => [caption, pictures[i]]);
}

/** Waits for the effect, because the buttons then change places. */
async function makeMove(page: Page, name: string): Promise<void> {
  const before = await addedPanels(page);
  await button(page, name).click();
  await expect.poll(() => addedPanels(page)).not.toEqual(before);
}

const QUESTIONS: [slug: string, panel: number, moves: string[], answer: RegExp][] = [
  ['partition', 3, ['B crashes', 'The network heals', 'Let it run'], /Bob’s.*x=2/],
  ['leader-dies-mid-write', 1, ['x=1 reaches C', 'A crashes', 'Let it run'], /Ann’s.*x=1/],
  [
    'own-term-commit',
    3,
    ['Ann writes x=4', 'S1 crashes', 'S5 restarts', 'S5 runs for leader'],
    /S5 cannot win/,
  ],
  ['stale-read', 2, ['A crashes', 'Ann reads x from C (Any server)'], /stale/],
  ['joint-consensus', 2, ['C crashes', 'Let it run'], /change/],
];

const WINDOWS = [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
];

for (const [n, [slug, panel, moves, answer]] of sample(QUESTIONS, 4).entries())
  test(`suggested moves answer a question about ${slug}, on a laptop and on a phone`, async ({ page }) => {
    await page.goto(`./questions/${slug}.html`);
    const place = () =>
      whatIf(page, panel).evaluate((one) => Math.round(one.getBoundingClientRect().top + scrollY));
    const before = [];
    for (const viewport of n % 2 === 0 ? WINDOWS : WINDOWS.toReversed()) {
      await page.setViewportSize(viewport);
      before.unshift({ viewport, top: await place() });
    }
    await whatIf(page, panel).click();
    for (const move of moves.slice(0, -1)) await makeMove(page, move);
    // The last move decides where the page scrolls to, so it is made in each window.
    for (const [i, { viewport, top }] of before.entries()) {
      if (i > 0) await makeMove(page, 'Undo');
      await page.setViewportSize(viewport);
      await expect.poll(place).toBe(top);
      await button(page, moves.at(-1) ?? '').click();
      await expect(captions(page).last()).toHaveText(answer);
      await expect(captions(page).last()).toBeInViewport();
      expect(await place()).toBe(top);
    }
  });

for (const width of [320, 390])
  test(`the moves stay in place when the buttons of a verdict arrive, at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await page.goto('./questions/own-term-commit.html#what-if-3');
    const heights = await button(page, 'S1 crashes').evaluate(async (move: HTMLElement) => {
      const section = move.closest('.variation') as HTMLElement;
      const seen = [];
      move.click();
      while (!section.querySelector('.added')) await new Promise(requestAnimationFrame);
      while (section.querySelector('.show-how[aria-busy=true]')) {
        seen.push(section.offsetHeight);
        await new Promise(requestAnimationFrame);
      }
      return [...seen, section.offsetHeight];
    });
    await expect(page.locator('.show-how button')).toHaveCount(4);
    expect(heights.length).toBeGreaterThan(1);
    expect([...new Set(heights)]).toHaveLength(1);
  });

test('on a phone held sideways, the next moves stand beside the new panel', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  await page.goto(`${PARTITION}#what-if-3`);
  for (const move of ['B crashes', 'The network heals']) {
    await button(page, move).click();
    await rendered(page);
    await expect(captions(page).last()).toBeInViewport();
    await expect(page.locator('.moves')).toBeInViewport({ ratio: 0.99 });
  }
});

test('the keyboard reaches a server’s moves, and the original ending keeps the variation', async ({
  page,
}) => {
  await page.goto(PARTITION);
  await whatIf(page, 3).press('Enter');
  await expect(page.getByRole('heading', { name: 'What happens next?' })).toBeFocused();
  await button(page, 'What happens to C?').press('Enter');
  await button(page, 'C pauses').press('Space');
  await expect(page.locator('.variation > [role=status]')).toContainText('C is paused');
  await expect(whatIf(page, 4)).toBeHidden();
  await button(page, 'Show the original ending').click();
  await expect(whatIf(page, 4)).toBeVisible();
  await expect(captions(page)).toHaveCount(1);
  expect(await accessibilityProblems(page)).toEqual([]);
  await whatIf(page, 1).press('ControlOrMeta+z');
  await expect(captions(page)).toHaveCount(0);
});

freshTest('a press shows that it is loading, and a failed download can be tried again', async ({ page }) => {
  expectProblems(page);
  await page.goto(PARTITION);
  await page.route(/\/assets\//, (route) => route.abort());
  await whatIf(page, 2).click();
  await expect(whatIf(page, 2)).toContainText('Try again');
  await page.unrouteAll();
  const release = await hold(page, /\/assets\//);
  await whatIf(page, 2).click();
  await expect(whatIf(page, 2)).toContainText('Loading…');
  release();
  await button(page, 'B crashes').click();
  await expect(page.locator('.added .story-number')).toHaveText('3');
});

test('a variation of an answer that has changed opens on the story page', async ({ page }) => {
  await page.goto(`${PARTITION}#what-if`);
  await button(page, 'B crashes').click();
  await page.goto(page.url().replace('partition.html', 'stale-read.html'));
  await expect(page.getByText('A shared story')).toBeVisible();
  await expect(captions(page)).toContainText('B crashes');
});

test('the URL of a variation opens as it arrives in a chat or a mail @slow', async ({ page }) => {
  await page.goto(`${PARTITION}#what-if-3.`);
  await button(page, 'B crashes').click();
  await expect(captions(page)).toContainText('B crashes');
  await button(page, 'The network heals').click();
  await page.waitForURL(/\+heal$/);
  const url = page.url();
  const endings = ['.', ')', '?utm_source=x'].map((ending) => url + ending);
  for (const arrived of [...endings, url.replaceAll('=', '%3D'), url.replace('#', '%23')]) {
    await page.goto('about:blank');
    await page.goto(arrived, { waitUntil: 'commit' });
    await expect(captions(page), arrived).toContainText(['B crashes', 'The network heals']);
    await expect(page).toHaveURL(/partition\.html#/);
  }
  expectProblems(page); // the status 404 of the URL with %23
});

test('a story with times opens on the stage', async ({ page }) => {
  await page.goto('./questions/failover-time.html');
  await whatIf(page, 2).click();
  await expect(page).toHaveURL(/view=stage\/at=\d/);
});

for (const [place, url] of sample(
  Object.entries({
    'an answer': PARTITION,
    'a story page': './#raft+1/servers+3/leader+S1/crash+S3/restart+S3/figure=1/story=1',
  }),
  2,
))
  freshTest(`a random walk on ${place} loses no variation @slow`, async ({ page, context, browser }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const pick = picker(url.length);
    await page.goto(url);
    await whatIf(page, 2).click();
    /** What each *Undo* must bring back. The last one is shown. */
    const history: Awaited<ReturnType<typeof addedPanels>>[] = [[]];
    async function move(): Promise<void> {
      await button(page, 'More…').click();
      await page.locator('.moves-more').first().waitFor();
      await pick(await page.locator('.moves-row > button:not([aria-expanded])').all()).click();
      await rendered(page);
      history.push(await addedPanels(page));
    }
    async function undo(): Promise<void> {
      await button(page, 'Undo').click();
      history.pop();
    }
    async function fork(): Promise<void> {
      await whatIf(page, 1).click();
      history.push([]);
    }
    async function leaveAndReturn(): Promise<void> {
      await page.locator('[data-action=edit]').click();
      await page.waitForURL(/\?editor/);
      await expectText(page).toContain('title What if');
      await page.goBack();
    }
    async function check(): Promise<void> {
      await expect(page.locator('.moves')).toBeVisible();
      await expect.poll(() => addedPanels(page)).toEqual(history.at(-1));
    }
    // Each round has every action once, in a random order.
    for (let round = 0; round < (process.env.SWEEP ? 6 : 1); round++) {
      const actions = new Set([move, undo, fork, leaveAndReturn, () => page.reload()]);
      while (actions.size > 0) {
        const action = pick([...actions]);
        actions.delete(action);
        await move();
        await action();
        await check();
      }
    }
    await move();
    await page.locator('[data-action=share]').click();
    await button(page, 'Copy link').click();
    await expect(page.getByRole('dialog')).toContainText('Copied');
    await page.keyboard.press('Escape');
    const recipient = await browser.newPage({ serviceWorkers: 'block' });
    await recipient.goto(await page.evaluate(() => navigator.clipboard.readText()));
    await expect.poll(() => addedPanels(recipient)).toEqual(history.at(-1));
    await recipient.close();
    while (history.length > 1) {
      await undo();
      await check();
    }
  });

freshTest(
  'in a post, it lifts a reserved height and leaves the URL alone; on a slide, it opens the story page',
  async ({ page, context }) => {
    const { empty, close } = await hosts();
    await page.setViewportSize({ width: 374, height: 844 });
    await page.goto(empty);
    await page.evaluate((story) => {
      localStorage.clear(); // the fixture has written to it
      const figure = (more: string) =>
        `<raft-playground figure ${more}><pre>${story}</pre></raft-playground>`;
      document.body.innerHTML = `${figure('')}${figure('hide="what-if"')}<div class="slidev-page">${figure('')}</div>`;
    }, STORY);
    const figures = page.locator('raft-playground');
    await expect(page.locator('.figure-link a')).toHaveCount(3);
    const [height, without] = await figures.evaluateAll((all) => all.map((one) => one.clientHeight));
    expect(height).toBe(without);
    await figures.first().evaluate((one) => one.style.setProperty('height', `${one.clientHeight}px`));
    await whatIf(page, 1).click();
    await button(page, 'A crashes').click();
    await expect(captions(page)).toContainText('A crashes');
    expect(await figures.first().evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
    expect(await page.evaluate(() => [location.href, localStorage.length, sessionStorage.length])).toEqual([
      empty,
      0,
      0,
    ]);

    const [opened] = await Promise.all([context.waitForEvent('page'), whatIf(page, 2).click()]);
    await expect(button(opened, 'A crashes')).toBeVisible();
    close();
  },
);
