// @ts-check
// Compares a move in a puzzle with the same move in free play, on the built page. It counts the main thread's CPU time from the key until
// the page has drawn the result, without the animation.

/** @import { Browser } from '@playwright/test' */

import { chromium } from '@playwright/test';
import { requireBrowser } from '../tasks/browser.mjs';
import { serve } from '../tasks/server.mjs';

const POSITION = 'raft+1/servers+5/leader+S1/put+x=1+to+S2/start/move-by-move/view=stage';
/** No move below reaches this goal, and each is new to the judge. */
const PUZZLE = '/goal=copies+x=1+0/allow=elect,replicate,write,crash,restart,timeout';
/** A digit selects a server. Then “c” crashes or restarts it, and “t” lets it time out. */
const MOVES = ['5c', '2t', '5c', '3c', '1t', '3c', '4c', '2t', '4c', '1t'];
const ROUNDS = 5;
const MOST_RATIO = 1.2;

/** @type {(row: (label: string, value: number, unit?: string) => void) => Promise<void>} */
export async function benchPuzzle(row) {
  const { address, close } = await serve(process.env.SITE ?? 'dist', '0');
  const browser = await chromium.launch({ executablePath: await requireBrowser() });
  let [freeMs, puzzleMs] = [Infinity, Infinity];
  try {
    // The two take turns, so that a busy machine slows both alike.
    for (let round = 0; round < ROUNDS; round++) {
      freeMs = Math.min(freeMs, await msPerMove(browser, `${address}#${POSITION}`, '.stage-analysis'));
      puzzleMs = Math.min(
        puzzleMs,
        await msPerMove(browser, `${address}#${POSITION}${PUZZLE}/flow=1`, '.task-goal'),
      );
    }
  } finally {
    await Promise.all([browser.close(), close()]);
  }
  console.log(`\na move on the stage, mean of ${MOVES.length - 1}, best of ${ROUNDS}:`);
  row('in free play', freeMs, 'ms');
  row('in a puzzle', puzzleMs, 'ms');
  row('  ratio', puzzleMs / freeMs);
  if (puzzleMs > MOST_RATIO * freeMs) {
    console.error(`A move in a puzzle may take at most ${MOST_RATIO} times as long as in free play.`);
    process.exitCode = 1;
  }
}

/**
 * `part` is a selector that must match before and after the moves.
 * @type {(browser: Browser, url: string, part: string) => Promise<number>}
 */
async function msPerMove(browser, url, part) {
  const viewport = { width: 1366, height: 768 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block', reducedMotion: 'reduce' });
  await page.goto(url, { waitUntil: 'networkidle' });
  await page.locator(part).waitFor();
  const tools = await page.context().newCDPSession(page);
  await tools.send('Performance.enable', { timeDomain: 'threadTicks' });
  async function busyMs() {
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done, 150))));
    const { metrics } = await tools.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
  }

  let totalMs = 0;
  for (const [i, [server = '', key = '']] of MOVES.entries()) {
    await page.keyboard.press(server);
    const beforeMs = await busyMs();
    await page.keyboard.press(key);
    await page.keyboard.press('Escape');
    // The first move loads code.
    if (i > 0) totalMs += (await busyMs()) - beforeMs;
    await page.getByRole('button', { name: `Menu of move ${i + 1}`, exact: true }).waitFor();
  }
  await page.locator(part).waitFor();
  await page.close();
  return totalMs / (MOVES.length - 1);
}
