// @ts-check
// Measures what a new row of the message flow costs after one and after ten simulated minutes of writes.
//
// The paused stage is moved on by one write at a time, which adds three rows and folds three. The cost is the main thread's CPU time for
// that, including the rest of the stage. The two pages take turns, and the median counts.

/** @import { Browser, Page } from '@playwright/test' */

const WRITE_EVERY_MS = 200;
const WRITES = 60;
const ROWS_PER_WRITE = 3;

/** @type {(browser: Browser, address: string, rounds: number) => Promise<void>} */
export async function measureFlow(browser, address, rounds) {
  const cases = [];
  for (const minutes of [1, 10])
    cases.push({
      minutes,
      page: await openAt(browser, address, minutes),
      costs: /** @type {number[]} */ ([]),
    });
  for (let round = 0; round < rounds; round += 1)
    for (const { page, costs } of cases) costs.push(await costOfRow(page));
  const medians = [];
  for (const { minutes, page, costs } of cases) {
    const median = costs.sort((a, b) => a - b)[costs.length >> 1] ?? 0;
    const elements = await page.locator('.stage-flow *').count();
    console.log(`after ${minutes} min: ${median.toFixed(2)} ms per row, ${elements} elements in the column`);
    medians.push(median);
  }
  const [early = 1, late = 1] = medians;
  console.log(`ratio: ${(late / early).toFixed(2)}`);
}

/** @type {(browser: Browser, address: string, minutes: number) => Promise<Page>} */
async function openAt(browser, address, minutes) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
  await page.goto(
    `${address}#raft+1/0ms+timeout+S1/100ms+load+C1+put+every+${WRITE_EVERY_MS}ms/view=stage/at=90ms`,
  );
  await page.locator('.flow-rows').waitFor();
  const began = performance.now();
  await advance(page, minutes * 60_000, 1);
  await page.locator('.flow-rows[aria-busy=false]').waitFor({ timeout: 600_000 });
  console.log(
    `A jump to ${minutes} min is simulated and read in ${((performance.now() - began) / 1000).toFixed(1)} s.`,
  );
  await advance(page, WRITE_EVERY_MS, WRITES); // the browser compiles the code that runs often
  return page;
}

/** @type {(page: Page, ms: number, times: number) => Promise<void>} */
const advance = (page, ms, times) =>
  page.locator('raft-playground').evaluate(
    async (/** @type {any} */ playground, step) => {
      for (let i = 0; i < step.times; i += 1) {
        await playground.seek(playground.currentTime + step.ms);
        await new Promise(requestAnimationFrame);
      }
    },
    { ms, times },
  );

/** @type {(page: Page) => Promise<number>} */
async function costOfRow(page) {
  const tools = await page.context().newCDPSession(page);
  await tools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const seconds = async () =>
    (await tools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')?.value ??
    0;
  const before = await seconds();
  await advance(page, WRITE_EVERY_MS, WRITES);
  const after = await seconds();
  await tools.detach();
  return (1000 * (after - before)) / (WRITES * ROWS_PER_WRITE);
}
