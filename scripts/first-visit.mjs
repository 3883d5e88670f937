// Measures how long a new visitor waits on a slow phone: until the first picture is painted, until the engine draws the cluster, and until the
// first tap on a server has an effect.
// Headless Chromium slows down its processor and its network. The files are compressed with gzip, as most hosts do.
//
// `--visits N`   the number of visits (7). Each begins with an empty cache. The result is the median.
// `--slower N`   how many times slower than this machine the phone computes (4)

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { chromium, devices } from '@playwright/test';
import { requireBrowser } from './lib/browser.mjs';
import { serve } from './lib/server.mjs';

const { values: options } = parseArgs({
  options: { visits: { type: 'string', default: '7' }, slower: { type: 'string', default: '4' } },
});

const MBIT = 1e6 / 8;
const NETWORKS = {
  /** Chromium's preset *Fast 4G*, without the tenth that it takes off. */
  '4G': { latency: 165, downloadThroughput: 9 * MBIT, uploadThroughput: 1.5 * MBIT },
  /** The line that Lighthouse calls *Slow 4G*. */
  'slow 4G': { latency: 150, downloadThroughput: 1.6 * MBIT, uploadThroughput: 0.75 * MBIT },
};

const folder = compressed('dist');
const { address, close } = await serve(folder, '0', { 'Content-Encoding': 'gzip' });
const browser = await chromium.launch({
  executablePath: await requireBrowser(),
  chromiumSandbox: process.getuid?.() !== 0,
});
try {
  for (const [name, network] of Object.entries(NETWORKS)) {
    const visits = [];
    for (let n = 0; n < Number(options.visits); n += 1) visits.push(await visit(network));
    console.log(`\nMedians of ${visits.length} visits on ${name}, in seconds:`);
    console.log(`  first picture painted   ${median(visits.map(({ painted }) => painted))}`);
    console.log(`  engine has taken over   ${median(visits.map(({ drawn }) => drawn))}`);
    console.log(`  first tap answered      ${median(visits.map(({ answered }) => answered))} later`);
  }
} finally {
  await browser.close();
  close();
  rmSync(folder, { recursive: true });
}

/** Opens the page as a new visitor and taps on a server as soon as it is there. Returns the times in milliseconds. */
async function visit(network) {
  const context = await browser.newContext(devices['Pixel 7']);
  const page = await context.newPage();
  const tools = await context.newCDPSession(page);
  await tools.send('Network.enable');
  await tools.send('Network.emulateNetworkConditions', { offline: false, ...network });
  await tools.send('Emulation.setCPUThrottlingRate', { rate: Number(options.slower) });
  await page.addInitScript(() => {
    /** The time of the first frame with such an element in the playground. */
    window.seen = (selector) =>
      new Promise((resolve) => {
        const look = () => {
          const there = document.querySelector('raft-playground')?.shadowRoot?.querySelector(selector);
          if (there)
            setTimeout(() => resolve(performance.now())); // after this frame
          else requestAnimationFrame(look);
        };
        look();
      });
    window.tapped = new Promise((resolve) =>
      window.addEventListener('pointerdown', ({ timeStamp }) => resolve(timeStamp), { capture: true }),
    );
  });
  await page.goto(address, { waitUntil: 'commit' });
  const drawn = await page.evaluate(() => window.seen('[aria-label^="S1, "]'));
  const menu = page.evaluate(async () => (await window.seen('.inspect-card')) - (await window.tapped));
  await page.locator('[aria-label^="S1, "]').tap({ force: true });
  const answered = await menu;
  // The page has no content before its first picture.
  const painted = await page.evaluate(
    () => performance.getEntriesByName('first-contentful-paint')[0].startTime,
  );
  await context.close();
  return { painted, drawn, answered };
}

/** A copy of a folder in which every file is compressed. */
function compressed(from) {
  const to = mkdtempSync(join(tmpdir(), 'first-visit-'));
  for (const name of readdirSync(from, { recursive: true })) {
    const file = join(from, name);
    if (!statSync(file).isFile()) continue;
    mkdirSync(dirname(join(to, name)), { recursive: true });
    writeFileSync(join(to, name), gzipSync(readFileSync(file)));
  }
  return to;
}

function median(times) {
  const sorted = times.toSorted((a, b) => a - b);
  return (sorted[Math.floor(sorted.length / 2)] / 1000).toFixed(2).padStart(6);
}
