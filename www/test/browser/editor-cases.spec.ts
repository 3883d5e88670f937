// A story with two endings: from the editor to a post, a link and the stage.

import type { Page } from '@playwright/test';
import {
  button,
  copied,
  drawn,
  expectText,
  line,
  openArticle,
  openEditor,
  press,
  saved,
  sentence,
  unfold,
  write,
} from './editor-page.ts';
import { accessibilityProblems, expect, test } from './page.ts';

const SHARED =
  'servers A B C\nleader A\nput x=1 to B\nsay "A and B store x=1, so it is committed."\ncrash A\n';
const ENDING = 'try elect C\nsay "B refuses, because C lacks x=1."\nleader B\nget x\nexpect C1 read 1\n';
const WITHOUT = 'Without “Vote only for an up-to-date log”';

const figure = (page: Page) => page.locator('.figure');
const clusters = (page: Page) => page.locator('.figure [data-figure=cluster]');
const chosenCase = (page: Page) =>
  page.getByRole('region', { name: 'Cases' }).getByRole('button', { pressed: true });

const wordsOf = async (page: Page) => (await page.locator('[data-figure] text').allTextContents()).join(' ');

/** Presses *Next* up to the last stop, and returns what is drawn at each. */
async function stepThrough(page: Page): Promise<string[]> {
  const counter = page.locator('.figure-stops');
  await expect(counter).toContainText(/\d of \d/);
  const [first = 0, last = 0] = ((await counter.innerText()).match(/\d+/g) ?? []).map(Number);
  const stops = [(await drawn(page)).join('\n')];
  for (let stop = first + 1; stop <= last; stop += 1) {
    await press(page, /Next/);
    await expect(counter).toContainText(`${stop} of ${last}`);
    stops.push((await drawn(page)).join('\n'));
  }
  return stops;
}

test('a click forks a story, and a post and a link show both cases @long', async ({ page, browser }) => {
  await openEditor(page);
  await write(page, SHARED + ENDING);
  await unfold(page, 'try elect C');
  await press(page, /^C to B vote\?/);
  await page
    .locator('.editor-card .stops')
    .getByRole('button', { name: 'What if nobody checked this?' })
    .click();
  await expectText(page).toContain(
    `${SHARED}\ncase "Raft"\n${ENDING}\ncase "${WITHOUT}"\noff up-to-date-vote\nelect C\n`,
  );
  await expect(chosenCase(page)).toHaveText('All cases');
  await expect(clusters(page)).toHaveCount(2);
  await expect(figure(page)).toContainText(/refuses.*wins/s);

  // The author lets C stay the leader, and explains why it has won.
  await line(page, /leader B/)
    .last()
    .click({ position: { x: 20, y: 10 } });
  await expect(chosenCase(page)).toHaveText(WITHOUT);
  await press(page, /^Remove line/);
  await line(page, /^elect C/).click({ position: { x: 20, y: 10 } });
  await page.keyboard.press('End');
  await page.keyboard.type('\nsay "B votes for C."');
  await expect(sentence(page)).toHaveText('B votes for C.');
  await press(page, 'Export');
  const exported = (await saved(page, 'SVG')).toString().match(/<text.*?<\/text>/gs);
  expect(exported?.join(' ').replace(/<.*?>/gs, '')).toMatch(/B refuses.*B votes for C/s);
  await page.keyboard.press('Escape');
  await page.getByLabel('One stop at a time').check();
  const [markdown, link] = [await copied(page, 'Markdown'), await copied(page, 'link')];

  const code = markdown.replace(/^```raft\n|```$/g, '');
  const post = `<script type="module" src="embed/markdown.js"></script><pre><code class="language-raft">${code}</code></pre>`;
  await page.setViewportSize({ width: 700, height: 900 });
  await openArticle(page, post);
  await expect(clusters(page)).toHaveCount(1);
  const wide = await stepThrough(page);
  expect(wide.filter((stop) => /refuses.*votes for/s.test(stop))).toHaveLength(1);
  await expect(clusters(page)).toHaveCount(2);
  await expect(figure(page)).toContainText(/reads x=1.*lost/s);
  const words = await wordsOf(page);

  await page.setViewportSize({ width: 390, height: 800 });
  await openArticle(page, post);
  expect((await stepThrough(page)).join()).toMatch(/refuses.*reads x=1/s);
  await expect(clusters(page)).toHaveCount(1);
  await press(page, WITHOUT);
  await expect(page.locator('.figure-pictures')).toContainText('lost');
  await press(page, /Back/);
  await expect(page.locator('.figure-pictures')).toContainText('B votes for C.');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);

  const fresh = await browser.newPage({ viewport: { width: 712, height: 900 }, reducedMotion: 'reduce' });
  await fresh.goto(link);
  expect(await stepThrough(fresh)).toHaveLength(wide.length);
  expect(await wordsOf(fresh)).toEqual(words);
  await fresh.close();
});

test('clicks and “Play from here” go to the chosen case, and the stage offers the other @slow', async ({
  page,
}) => {
  await openEditor(page);
  await write(page, `${SHARED}case "Raft"\ntry elect C\ncase "Unchecked"\noff up-to-date-vote\nelect C`);
  await press(page, 'Raft', 'Elect…', 'B', 'Everyone');
  await expectText(page).toContain('try elect C\nelect B\ncase');
  await press(page, 'All cases');
  await expect(clusters(page)).toHaveCount(2);
  await button(page, 'Server C').click();
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('C, leader');
  await page.getByRole('menuitem', { name: 'Crash' }).click();
  await expectText(page).toMatch(/\nelect C\ncrash C$/);
  expect(await accessibilityProblems(page)).toEqual([]);

  await line(page, 'off up-to-date-vote').click();
  await press(page, 'Play from here');
  await expect(page.locator('.stage .rules-off')).toBeVisible();
  await expect(chosenCase(page)).toHaveText('Unchecked');
  await press(page, 'Raft');
  await expect(page.locator('.rules-off')).toBeHidden();
  expect(await accessibilityProblems(page)).toEqual([]);
  await press(page, 'Stage options', /^Edit/);
  await expectText(page).toMatch(/case "Raft".*case "Unchecked"\n/s);
});

test('“What if nobody checked this?” says if the rule changes nothing', async ({ page }) => {
  await openEditor(page);
  await write(page, 'servers A B C\nelect A');
  await unfold(page, /^elect A$/);
  await press(page, /^A to .*vote\?/, 'What if nobody checked this?');
  await expect(page.locator('.editor-notice')).toContainText('This story ends the same without');
  await expectText(page).toBe('servers A B C\nelect A');
});

test('a phone has one row of cases, and none is cut off', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto('./?editor=questions/pre-vote');
  await press(page, 'All cases');
  await expect(page.locator('.figure-tabs')).toBeAttached();
  await expect(page.locator('.figure-tabs button:visible')).toHaveCount(0);
  const areCut = await page
    .locator('.case-switch button')
    .evaluateAll((all) => all.map((one) => one.scrollWidth > one.clientWidth));
  expect(areCut).toEqual([false, false, false]);
});
