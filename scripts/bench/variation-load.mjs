// @ts-check
// Measures the page's history: how soon a click on a variation is painted, the memory of 20 variations of 50 moves, and whether an action
// after ten minutes of load blocks the page.

/** @import { Browser, Page } from '@playwright/test' */

const START = 'raft+1/0ms+timeout+S3/70ms+C1+put+x=1';
const TIMED = ['crash+S1', 'C1+put+x=2', 'restart+S1', 'C1+put+x=3', 'C1+put+x=4'];
const SWITCHES = 20;

/** @type {(count: number, isTyped: boolean) => string} */
function movesOf(count, isTyped) {
  const lines = Array.from({ length: count }, (_, i) => TIMED[i % TIMED.length] ?? '');
  if (!isTyped) return lines.map((line, i) => `/${400 * (i + 1)}ms+${line}`).join('');
  return `/300ms+move-by-move${lines.map((line) => `/move/try+${line}`).join('')}`;
}

/** @type {(browser: Browser, address: string) => Promise<void>} */
export async function measureVariations(browser, address) {
  for (const isTyped of [false, true]) {
    const page = await open(browser, `${address}#${START}${movesOf(10, isTyped)}/view=stage/at=end`);
    await addVariation(page, 2, 4);
    const times = [];
    for (let n = 0; n < SWITCHES; n++) times.push((await timed(page, () => switchVariation(page))).paintMs);
    const [first = 0] = times;
    times.sort((a, b) => a - b);
    const figures = [first, times[SWITCHES >> 1] ?? 0, times.at(-1) ?? 0].map((ms) => ms.toFixed(0));
    console.log(
      `a switch among ten ${isTyped ? 'typed' : 'timed'} moves, first / median / longest: ${figures.join(' / ')} ms`,
    );
    await page.close();
  }
  await measureMemory(browser, address);
  await measureLongRun(browser, address);
}

/** @type {(browser: Browser, address: string) => Promise<void>} */
async function measureMemory(browser, address) {
  const page = await open(browser, `${address}#${START}${movesOf(50, false)}/view=stage/at=end`);
  console.log(`one run of 50 moves: ${await memory(page)}`);
  for (let n = 1; n < 20; n++) await addVariation(page, 1, 2 + (n % 4), n);
  for (let round = 1; round <= 3; round++) {
    for (let n = 0; n < 40; n++) {
      await page.keyboard.press('b');
      await page
        .locator('.tree .branch')
        .nth(n % 20)
        .click();
      await page.keyboard.press('Escape');
      await page.keyboard.press('End');
      await idle(page);
    }
    console.log(`20 variations of it, after ${40 * round} switches: ${await memory(page)}`);
  }
  await page.close();
}

/** @type {(browser: Browser, address: string) => Promise<void>} */
async function measureLongRun(browser, address) {
  const run = `${START}/100ms+load+C1+put+every+100ms/1s+crash+S1/2s+restart+S1/599s+crash+S2`;
  const page = await open(browser, `${address}#${run}/view=stage/at=600s`);
  const key = (/** @type {string} */ name) => () => page.keyboard.press(name);
  /** @type {[string, () => Promise<unknown>][]} */
  const actions = [
    ['Instead… at move 2, and Play the rest', () => addVariation(page, 2, 4)],
    ['Undo', key('z')],
    ['Redo', key('Shift+Z')],
    ['a switch', () => switchVariation(page)],
    ['End', key('End')],
    ['Move by move on', () => key('j')().then(() => page.getByRole('switch', { checked: true }).waitFor())],
    ['a typed move', key('c')],
    ['Undo', key('z')],
    ['a switch', () => switchVariation(page)],
    ['a switch back', () => switchVariation(page)],
  ];
  console.log('after ten minutes of load, the longest task and the whole time:');
  for (const [name, act] of actions) {
    const { blockedMs, wholeMs } = await timed(page, act);
    console.log(
      `  ${name.padEnd(40)}${blockedMs.toFixed(0).padStart(6)}${wholeMs.toFixed(0).padStart(8)} ms`,
    );
  }
  await page.close();
}

/** @type {(browser: Browser, url: string) => Promise<Page>} */
async function open(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
  page.setDefaultTimeout(300_000);
  // The engine's memory is not part of the JavaScript heap.
  await page.addInitScript(() => {
    for (const name of /** @type {const} */ (['instantiate', 'instantiateStreaming'])) {
      const original = /** @type {Function} */ (WebAssembly[name]);
      Reflect.set(WebAssembly, name, async (/** @type {unknown[]} */ ...values) => {
        const result = await original(...values);
        if (!Reflect.has(window, 'engineMemory'))
          Reflect.set(window, 'engineMemory', (result.instance ?? result).exports.memory);
        return result;
      });
    }
  });
  await page.goto(url);
  await idle(page);
  return page;
}

/** @type {(page: Page) => Promise<void>} */
async function idle(page) {
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  await page.locator('progress').first().waitFor({ state: 'detached' });
  await page.locator('.flow-rows[aria-busy=false]').waitFor();
}

/**
 * Crashes a server in place of a move, and plays the rest. `earlierMs` makes the crash differ from others in that place.
 * @type {(page: Page, move: number, server: number, earlierMs?: number) => Promise<void>}
 */
async function addVariation(page, move, server, earlierMs = 0) {
  await page.keyboard.press('Home');
  await page.locator('.flow-rows').evaluate((list) => list.scrollTo(0, 0));
  await page.getByRole('button', { name: `Menu of move ${move}`, exact: true }).click();
  await page.getByRole('button', { name: 'Instead…' }).click();
  if (earlierMs > 0)
    await page.locator('raft-playground').evaluate((element, ms) => {
      Reflect.set(element, 'currentTime', Reflect.get(element, 'currentTime') - ms);
    }, earlierMs);
  await page.getByRole('button', { name: new RegExp(`^S${server}, `) }).click();
  await page.keyboard.press('c');
  await page.getByRole('button', { name: 'Play the rest' }).click();
  await page.getByText('The moves were played again.').first().waitFor();
  await page.locator('raft-playground').evaluate((element) => Reflect.get(element, 'pause').call(element));
  await idle(page);
}

/** @type {(page: Page) => Promise<void>} */
async function switchVariation(page) {
  await page.locator('.flow-rows').evaluate((list) => list.scrollTo(0, 0));
  await page
    .getByRole('gridcell', { name: /^Variation, / })
    .first()
    .click();
}

/**
 * The time from the last click to the next paint, the longest task, and the time until the page is idle.
 * @type {(page: Page, act: () => Promise<unknown>) => Promise<{ paintMs: number, blockedMs: number, wholeMs: number }>}
 */
async function timed(page, act) {
  const watch = await page.evaluateHandle(() => {
    const times = { paintMs: 0, blockedMs: 0 };
    const observer = new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) times.blockedMs = Math.max(times.blockedMs, duration);
    });
    observer.observe({ type: 'longtask' });
    const clicked = () => {
      const began = performance.now();
      requestAnimationFrame(() =>
        setTimeout(() => {
          times.paintMs = performance.now() - began;
        }),
      );
    };
    addEventListener('click', clicked, { capture: true, once: true });
    return { times, observer };
  });
  const began = performance.now();
  await act();
  await idle(page);
  const wholeMs = performance.now() - began;
  const times = await watch.evaluate(({ times, observer }) => {
    observer.disconnect();
    return times;
  });
  return { ...times, wholeMs };
}

/** @type {(page: Page) => Promise<string>} */
async function memory(page) {
  const tools = await page.context().newCDPSession(page);
  await tools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await tools.send('Runtime.getHeapUsage');
  const engine = await page.evaluate(() => Reflect.get(window, 'engineMemory').buffer.byteLength);
  return `${(usedSize / 1e6).toFixed(0)} MB of JavaScript, ${(engine / 1e6).toFixed(0)} MB of engine`;
}
