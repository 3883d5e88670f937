// Measures how soon the page *Editor* follows an edit and a move of the cursor, and compares *What if…?* with it.
// It takes the elapsed time from the key to the paint.

import { inflateRawSync } from 'node:zlib';
import { RELEASED_CASE_URL } from '../../www/test/released-case.mjs';
import { editorUrl } from '../site/live-figures.mjs';

/** In each round. */
const KEYS = 40;
/** As in www/tools/editor/live-text.ts. */
const TYPING_PAUSE_MS = 150;

/**
 * The builds take turns with each key, because a machine's speed can change within seconds.
 *
 * @param {import('@playwright/test').Browser} browser @param {Record<string, string>} builds the URL of each @param {number} rounds
 */
export async function measureEditor(browser, builds, rounds) {
  const editors = [];
  for (const [name, address] of Object.entries(builds)) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
    await page.goto(`${address}?editor=figure-8-overwritten`);
    await page.locator('.cm-line[data-outcome]', { hasText: 'put x=2 to B' }).click();
    await page.keyboard.press('End');
    editors.push({ name, page, moves: [], edits: [] });
  }
  for (let n = 0; n < KEYS; n += 1)
    for (const { page, moves } of editors)
      moves.push(await timeOf(page, n % 10 < 5 ? 'ArrowDown' : 'ArrowUp', false));
  for (let n = 0; n < KEYS * rounds; n += 1)
    for (const { page, edits } of editors) {
      // Each text is new, because the engine remembers the latest ones.
      await page.keyboard.press('End');
      await page.keyboard.press('Shift+Home');
      await page.keyboard.insertText(`put x=${100 + n} to ${n % 2 === 0 ? 'B, ' : ''}S`);
      edits.push((await timeOf(page, n % 2 === 0 ? '3' : '2', true)) - TYPING_PAUSE_MS);
    }
  console.log('\nFigure 8 in the editor: ms from a key to the paint, as median and 95th percentile');
  for (const { name, page, moves, edits } of editors) {
    for (const [what, times] of Object.entries({ 'cursor move': moves, 'edit, after the pause': edits })) {
      times.sort((a, b) => a - b);
      const cells = [0.5, 0.95].map((p) => times[Math.floor(p * times.length)].toFixed(1).padStart(8));
      console.log(`${what.padEnd(24)}${cells.join('')}  ${name}`);
    }
    await page.close();
  }
}

/** @param {import('@playwright/test').Page} page @param {string} key @param {boolean} changesResults */
async function timeOf(page, key, changesResults) {
  const watch = await page.evaluateHandle(watchAnswer, changesResults);
  await page.keyboard.press(key);
  return watch.evaluate(({ ms }) => ms);
}

/** Runs in the page. Times the next key until the new picture, and the new results, are painted. @param {boolean} changesResults */
function watchAnswer(changesResults) {
  const root = document.querySelector('raft-editor').shadowRoot;
  const picture = () => root.querySelector('raft-figure-preview').shadowRoot.textContent;
  const results = () => Array.from(root.querySelectorAll('.cm-line'), (line) => line.dataset.outcome).join();
  async function measure() {
    const { timeStamp, before } = await new Promise((resolve) => {
      const pressed = ({ timeStamp }) => resolve({ timeStamp, before: [picture(), results()] });
      addEventListener('keydown', pressed, { once: true, capture: true });
    });
    do {
      if (performance.now() - timeStamp > 10_000) throw new Error('The editor did not answer.');
      await new Promise(requestAnimationFrame);
    } while (picture() === before[0] || (changesResults && results() === before[1]));
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - timeStamp;
  }
  return { ms: measure() };
}

/** They repeat until the story has its 26 panels. */
const MOVES = ['C crashes', 'Ann writes', 'C restarts', 'Bob reads'];
const MOVE_COUNT = 22;

/** @param {import('@playwright/test').Browser} browser @param {string} address @param {number} rounds */
export async function measureMoves(browser, address, rounds) {
  const runs = { move: [], 'edit, after the pause': [] };
  for (let n = 0; n < rounds; n += 1) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
    const { times, text } = await timeMoves(page, address);
    runs.move.push(times);
    runs['edit, after the pause'].push(await timeSameEdits(page, address, text));
    await page.close();
  }
  console.log(
    '\nThe answer “partition”: median ms from a key to the paint, for the first four moves and the last four of 22',
  );
  const median = (times) =>
    times
      .sort((a, b) => a - b)
      [times.length >> 1].toFixed(1)
      .padStart(8);
  for (const [name, all] of Object.entries(runs)) {
    const parts = [all.flatMap((times) => times.slice(0, 4)), all.flatMap((times) => times.slice(-4))];
    console.log(name.padEnd(24) + parts.map(median).join(''));
  }
}

/** @param {import('@playwright/test').Page} page @param {string} address */
async function timeMoves(page, address) {
  await page.goto(`${address}questions/partition.html#what-if`);
  const button = (text) => page.locator('.moves button', { hasText: text }).first();
  const times = [];
  for (let n = 0; n < MOVE_COUNT; n += 1) {
    await button('More…').click();
    await button(MOVES[n % MOVES.length]).focus();
    const watch = await page.evaluateHandle(watchPanel, n);
    await page.keyboard.press('Enter');
    times.push(await watch.evaluate(({ ms }) => ms));
  }
  const [frame] = await Promise.all([page.waitForEvent('framenavigated'), button('Edit').click()]);
  const deflated = /deflate=([^/]*)/.exec(frame.url())[1].replaceAll('=', '_');
  return { times, text: inflateRawSync(Buffer.from(deflated, 'base64url')).toString() };
}

/** Each move is a step and a `say`. @param {import('@playwright/test').Page} page @param {string} address @param {string} text */
async function timeSameEdits(page, address, text) {
  const lines = text.trim().split('\n');
  const steps = lines.splice(-2 * MOVE_COUNT).filter((line) => line !== 'say');
  await page.goto('about:blank');
  await page.goto(address + editorUrl(lines.join('\n'), 'index.html'));
  await page.locator('.cm-line[data-outcome]').first().waitFor();
  await page.locator('.cm-line').first().click();
  await page.keyboard.press('ControlOrMeta+End');
  const times = [];
  for (const step of steps) {
    const watch = await page.evaluateHandle(watchAnswer, false); // a crash has no result beside its line
    await page.keyboard.insertText(`\n${step}\nsa`);
    await page.keyboard.press('y');
    times.push((await watch.evaluate(({ ms }) => ms)) - TYPING_PAUSE_MS);
  }
  return times;
}

/** Each is a write that can be lost, which has the longest verdict. */
const VERDICT_MOVES = 8;

/**
 * Two tabs take turns with the same moves on nine servers. In one, the engine's binding is changed to report no writes.
 *
 * @param {import('@playwright/test').Browser} browser @param {string} address @param {number} rounds
 */
export async function measureVerdicts(browser, address, rounds) {
  const url = address + RELEASED_CASE_URL.replace('own+5+paper+0', 'own+9+paper+0+split+S1.S2.S3.S4');
  /** @type {number[][]} */
  const times = [[], []];
  for (let round = 0; round < rounds; round += 1) {
    const options = { viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' };
    const pages = [await browser.newPage(options), await browser.newPage(options)];
    await pages[0].route('**/*.js', async (route) => {
      const response = await route.fetch();
      const body = (await response.text())
        .replace('writeFates(){', '$&return [];')
        .replace('analysis(){', '$&return null;');
      await route.fulfill({ contentType: 'text/javascript', body });
    });
    for (const page of pages) await page.goto(url);
    for (let n = 0; n < VERDICT_MOVES; n += 1)
      for (const [verdicts, page] of pages.entries()) {
        await page.locator('.moves button', { hasText: 'Ann writes' }).focus();
        const watch = await page.evaluateHandle(watchPanel, n + 2);
        await page.keyboard.press('Enter');
        times[verdicts].push(await watch.evaluate(({ ms }) => ms));
        if ((await page.locator('.story-analysis').count()) !== verdicts)
          throw new Error('Exactly one of the tabs must have a verdict.');
        await page.locator('.show-how[aria-busy=true]').last().waitFor({ state: 'detached' });
        await page.waitForTimeout(300); // the panel fades in, which would slow the other tab
      }
    for (const page of pages) await page.close();
  }
  const [alone, judged] = times.map((all) => all.sort((a, b) => a - b)[all.length >> 1]);
  console.log('\nA move with nine servers: median ms from a key to the paint');
  console.log(
    `alone ${alone.toFixed(1)}, with its verdict ${judged.toFixed(1)}, ratio ${(judged / alone).toFixed(2)}`,
  );
}

/** Runs in the page. Times the next key until one more panel is painted. @param {number} count */
function watchPanel(count) {
  const grid = document.querySelector('raft-playground').shadowRoot.querySelector('.variation .story-grid');
  async function measure() {
    const { timeStamp } = await new Promise((resolve) =>
      addEventListener('keydown', resolve, { once: true, capture: true }),
    );
    // Polling in each frame would run before that frame's rendering, and see the panel one frame late.
    await new Promise((resolve) => new MutationObserver(resolve).observe(grid, { childList: true }));
    await new Promise((resolve) => setTimeout(resolve));
    if (grid.childElementCount !== count + 1) throw new Error('The move added no panel.');
    return performance.now() - timeStamp;
  }
  return { ms: measure() };
}
