// Measures how soon *Compare reads* has its tables for a cluster across regions, and the longest task meanwhile.

const LAYOUTS = {
  '3 regions, 3 servers': { Virginia: 1, Frankfurt: 1, Tokyo: 1 },
  '5 regions, 9 servers': { Virginia: 2, Frankfurt: 2, Tokyo: 2, 'São Paulo': 2, Sydney: 1 },
};

/** @param {import('@playwright/test').Browser} browser @param {string} address @param {number} rounds */
export async function measurePlacement(browser, address, rounds) {
  console.log(`\nms after the click, median of ${rounds} new pages: latencies, both tables, longest task`);
  for (const [name, layout] of Object.entries(LAYOUTS)) {
    const runs = [];
    while (runs.length < rounds) {
      const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });
      await page.goto(`${address}?scenario=five-servers&view=stage&panel=regions`);
      for (const [city, servers] of Object.entries(layout)) {
        await page.getByRole('button', { name: city, exact: true }).click();
        await page.getByLabel(`Servers in ${city}`).selectOption(String(servers));
      }
      await page.getByRole('button', { name: 'Start this cluster' }).click();
      await page.waitForTimeout(2000);
      runs.push(await page.getByRole('button', { name: 'Compare reads' }).evaluate(clickAndWait));
      await page.close();
    }
    const median = (/** @type {number} */ column) =>
      runs.map((run) => run[column]).sort((a, b) => a - b)[rounds >> 1];
    console.log(name, ...[0, 1, 2].map((column) => median(column).toFixed(0).padStart(8)));
  }
}

/** Runs in the page. A task of under 50 ms counts as 0. @param {HTMLElement} button */
async function clickAndWait(button) {
  const root = /** @type {ShadowRoot} */ (button.getRootNode());
  let longest = 0;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) longest = Math.max(longest, duration);
  }).observe({ type: 'longtask' });
  const began = performance.now();
  button.click();
  const times = [];
  for (const selector of [
    '.latencies tr:last-child td:last-child button',
    '.placement-tables[aria-busy=false]',
  ]) {
    while (!root.querySelector(selector)) await new Promise(requestAnimationFrame);
    times.push(performance.now() - began);
  }
  return [...times, longest];
}
