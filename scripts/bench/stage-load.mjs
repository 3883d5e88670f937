// Measures how busy the playing stage keeps the main thread, by Chromium's TaskDuration.
//
// It opens a link at 1366×768, waits two seconds, and counts tasks and animation frames for ten more. The builds take turns, and the
// median of three runs counts. Then it does the same after a simulated hour. Without `--against`, it compares that hour with the first
// minute. `--cpu-time` suits a busy machine: each frame then advances the page by 1/60 s, however long it takes.

import { serve } from '../tasks/server.mjs';

/** Five servers and a write every 200 ms, at 1/50×. @param {string} end @param {number} atMs */
const linkTo = (end, atMs) =>
  `#raft+1/0ms+timeout+S1/100ms+load+C1+put+every+200ms/${end}view=stage/speed=0.02/at=${atMs}ms/play=1`;

/** The busy run at 1×, with two servers cut off. All lines of the analysis are shown, and each write changes two of them. */
const SPLIT = linkTo('250ms+partition+S1+S2+S3+C1+%7C+S4+S5/', 300).replace(
  'speed=0.02',
  'analysis=all/speed=1',
);

/**
 * @typedef {{ seconds: number, rounds: number, cpuTime?: boolean, against?: string }} LoadOptions
 * @typedef {{ task: number, script: number, style: number, layout: number, fps: number, perFrame: number }} Load
 */

/** @param {import('@playwright/test').Browser} browser @param {string} address @param {LoadOptions} options */
export async function measureStageLoad(browser, address, options) {
  const other = options.against ? await serve(options.against, '0') : null;
  const [start, minute, hour] = [linkTo('60s+end/', 300), linkTo('', 60_300), linkTo('', 3_600_300)];
  console.log(
    `\nMain thread ${options.cpuTime ? 'CPU ' : ''}time in ms per second, median of ${options.rounds} runs of ${options.seconds} s`,
  );
  printRow('', ['task', 'script', 'style', 'layout', 'frames/s', 'ms/frame']);
  await compare(browser, options, {
    ...(other && { 'other build': other.address + start }),
    'this build': address + start,
  });
  await compare(browser, options, {
    ...(other ? { 'other, an hour': other.address + hour } : { 'after a minute': address + minute }),
    'after an hour': address + hour,
  });
  if (other)
    await compare(browser, options, {
      'other, split': other.address + SPLIT,
      'split, at 1×': address + SPLIT,
    });
  other?.close();
}

/**
 * Compares the stage and its space-time diagram with those of another build.
 * @param {import('@playwright/test').Browser} browser @param {string} address @param {LoadOptions} options
 */
export async function measureDrawerLoad(browser, address, options) {
  const other = options.against ? await serve(options.against, '0') : null;
  printRow('', ['task', 'script', 'style', 'layout', 'frames/s', 'ms/frame']);
  for (const servers of [5, 101])
    for (const speed of [0.1, 1]) {
      const link = `#raft+1/servers+${servers}/0ms+timeout+S1/100ms+load+C1+put+every+200ms/speed=${speed}/at=300ms/play=1`;
      await compare(browser, options, {
        ...(other && { 'other build': other.address + link }),
        [`${servers} at ${speed}×`]: address + link,
      });
    }
  other?.close();
}

/**
 * Compares a cluster on the map with the same run without regions, in which each link has its own latency.
 * @param {import('@playwright/test').Browser} browser @param {string} address @param {LoadOptions} options
 */
export async function measureMapLoad(browser, address, options) {
  const regions = { virginia: ['S1', 'S2', 'C1'], frankfurt: ['S3', 'S4'], tokyo: ['S5'] };
  const distances = /** @type {const} */ ([
    ['virginia', 'frankfurt', 48],
    ['virginia', 'tokyo', 86],
    ['frankfurt', 'tokyo', 118],
  ]);
  const onMap = Object.entries(regions).map(([name, members]) => `region ${name} ${members.join(' ')}`);
  const plain = [];
  for (const [one, other, ms] of distances) {
    onMap.push(`set latency ${one}<->${other} ${ms}ms`);
    for (const from of regions[one])
      for (const to of regions[other]) plain.push(`set latency ${from}<->${to} ${ms}ms`);
  }
  const run = ['set election-timeout 1s..2s', '0ms timeout S1', '400ms load C1 put every 200ms'];
  /** @param {string[]} lines */
  const link = (lines) =>
    `${address}#raft+1/${[...lines, ...run].map(encodeURIComponent).join('/')}/view=stage/speed=0.1/at=900ms/play=1`;
  printRow('', ['task', 'script', 'style', 'layout', 'frames/s', 'ms/frame']);
  await compare(browser, options, { 'without a map': link(plain), 'with the map': link(onMap) });
}

/**
 * The pages take turns, so that a change in the machine's load affects both.
 * @param {import('@playwright/test').Browser} browser @param {LoadOptions} options @param {Record<string, string>} urls
 */
async function compare(browser, options, urls) {
  const cases = Object.entries(urls).map(([name, url]) => ({ name, url, runs: [] }));
  for (let round = 0; round < options.rounds; round += 1)
    for (const { url, runs } of cases) runs.push(await measure(browser, url, options));
  const medians = [];
  for (const { name, runs } of cases) {
    const median = Object.values(runs.sort((a, b) => a.task - b.task)[runs.length >> 1]);
    printRow(
      name,
      median.map((value) => value.toFixed(1)),
    );
    medians.push(median);
  }
  const [first, second] = medians;
  if (second)
    printRow(
      'ratio',
      second.map((value, i) => (value / first[i]).toFixed(2)),
    );
}

/** @param {string} name @param {string[]} cells */
const printRow = (name, cells) =>
  console.log(name.padEnd(16) + cells.map((cell) => cell.padStart(10)).join(''));

/** @param {import('@playwright/test').Browser} browser @param {string} url @param {LoadOptions} options @returns {Promise<Load>} */
async function measure(browser, url, { seconds, cpuTime }) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
  // A link gives up if its time takes too long to reach, so the page's stopwatch stands still until then.
  await page.addInitScript(() => {
    performance.now = () => 0;
  });
  if (cpuTime) await page.addInitScript(useSteadyFrames);
  await page.goto(url);
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor({ timeout: 100_000 });
  // The list of moves loads later, and then has to read the run so far.
  await page.locator('.flow-rows[aria-busy=false], .card.space-time').waitFor({ timeout: 600_000 });
  await page.evaluate(() => delete performance.now);
  await page.evaluate(countFrames, 2); // the page loads its other parts, and the story reads ahead
  const tools = await page.context().newCDPSession(page);
  await tools.send('Performance.enable', { timeDomain: cpuTime ? 'threadTicks' : 'timeTicks' });
  const read = async () => {
    const { metrics } = await tools.send('Performance.getMetrics');
    return Object.fromEntries(metrics.map(({ name, value }) => [name, value]));
  };
  const before = await read();
  const frames = await page.evaluate(countFrames, seconds);
  const after = await read();
  await page.close();
  const elapsed = after.Timestamp - before.Timestamp;
  const [task, script, style, layout] = ['Task', 'Script', 'RecalcStyle', 'Layout'].map(
    (name) => (1000 * (after[`${name}Duration`] - before[`${name}Duration`])) / elapsed,
  );
  return { task, script, style, layout, fps: frames / elapsed, perFrame: (task * elapsed) / frames };
}

/** Runs in the page. @param {number} seconds */
async function countFrames(seconds) {
  const end = (await new Promise(requestAnimationFrame)) + 1000 * seconds;
  let frames = 0;
  return new Promise((resolve) => {
    requestAnimationFrame(function count(now) {
      frames += 1;
      if (now < end) requestAnimationFrame(count);
      else resolve(frames);
    });
  });
}

/** Runs in the page. Each frame gets a time 1/60 s after the last, so it simulates the same amount on a slow and on a fast machine. */
export function useSteadyFrames() {
  const request = window.requestAnimationFrame.bind(window);
  let [real, frame] = [0, 0];
  window.requestAnimationFrame = (callback) =>
    request((now) => {
      if (now !== real) [real, frame] = [now, frame + 1];
      callback((frame * 1000) / 60);
    });
}
