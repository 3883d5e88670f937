// Measures how long a new visitor waits on a slow phone: for the playground's first picture, its engine and the answer to a tap, for
// the article's first figure, for the page of an answer and its link as a story, for *Learn*, its first lesson, a topic's page and *Figures*,
// and for the README's figure in a blog, as a code block and as a marked picture.
// Headless Chromium slows down its processor and its network. The files are compressed with gzip, as most hosts do.
//
// `--visits N`   the number of visits (7). Each begins with an empty cache. The result is the median.
// `--slower N`   how many times slower than this machine the phone computes (4)
// `--against DIR` compares `dist/` with the `dist/` of another checkout, on slow 4G. Their visits alternate.
// `--blog`       measures only the blog, with 3 visits
// `--mermaid`    instead compares the README's figure from the remark plugin with a Mermaid diagram, on slow 4G. Mermaid comes from npm.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { chromium, devices } from '@playwright/test';
import { kept } from '../../www/test/browser/caching.mjs';
import { readAnswers } from '../site/answers.mjs';
import { editorUrl } from '../site/live-figures.mjs';
import { requireBrowser } from '../tasks/browser.mjs';
import { serve } from '../tasks/server.mjs';
import { compareWithMermaid, writeComparedPosts } from './mermaid-comparison.mjs';

const { values: options } = parseArgs({
  options: {
    visits: { type: 'string' },
    blog: { type: 'boolean', default: false },
    mermaid: { type: 'boolean', default: false },
    slower: { type: 'string', default: '4' },
    against: { type: 'string' },
  },
});

const VISITS = Number(options.visits ?? (options.blog ? 3 : 7));

const MBIT = 1e6 / 8;
const NETWORKS = {
  /** Chromium's preset *Fast 4G*, without the tenth that it takes off. */
  '4G': { latency: 165, downloadThroughput: 9 * MBIT, uploadThroughput: 1.5 * MBIT },
  /** The line that Lighthouse calls *Slow 4G*. */
  'slow 4G': { latency: 150, downloadThroughput: 1.6 * MBIT, uploadThroughput: 0.75 * MBIT },
};

const MEASURES = {
  ...(!options.blog && {
    painted: 'first picture painted',
    drawn: 'engine has taken over',
    answered: 'tap 1 s later answered in',
    article: "article's figure is live",
    answer: 'answer page complete',
    learn: 'Learn complete',
    lesson: 'lesson after Start at 5 s',
    topic: "topic's page complete",
    figures: 'Figures complete',
    story: "story's first panel",
  }),
  block: 'code block drawn',
  picture: 'marked picture visible',
};

// An earlier release may not understand today's block, so both draw the one from its checkout.
const README = join(options.against ?? 'dist', '..', 'README.md');
const [BLOCK, TEXT] = /^```raft\n(.*?)^```/ms.exec(readFileSync(README, 'utf8'));
const { story } = readAnswers().find(({ slug }) => slug === 'own-term-commit');
const STORY = `${editorUrl(story, '').replace('?editor', '')}/figure=1/play=0/story=1`;

const ANSWER = 'questions/own-term-commit.html';

const published = [];
const browser = await chromium.launch({
  executablePath: await requireBrowser(),
  chromiumSandbox: process.getuid?.() !== 0,
});
try {
  await (options.mermaid ? measureAgainstMermaid() : measureSites());
} finally {
  await browser.close();
  for (const { close, folder } of published) {
    close();
    rmSync(folder, { recursive: true });
  }
}

async function measureAgainstMermaid() {
  const { address } = await serveCompressed(compressed(await writeComparedPosts('dist', TEXT)));
  const visits = [];
  for (let n = 0; n < VISITS; n += 1)
    visits.push(await compareWithMermaid((post) => open(address + post, NETWORKS['slow 4G'])));
  console.log(`\n${VISITS} alternating visits on slow 4G:`);
  printRow('', ['median', 'min', 'max']);
  for (const label of Object.keys(visits[0])) {
    const all = visits.map((visit) => visit[label]);
    printRow(
      label,
      [median(all), Math.min(...all), Math.max(...all)].map((number) => number.toFixed(2)),
    );
  }
}

async function measureSites() {
  const marked = markedPicture();
  const folders = ['dist', ...(options.against ? [options.against] : [])];
  const sites = await Promise.all(folders.map((folder) => publish(folder, marked)));
  for (const [name, network] of Object.entries(NETWORKS)) {
    if (options.against && name !== 'slow 4G') continue;
    const visits = sites.map(() => []);
    for (let n = 0; n < VISITS; n += 1)
      for (const [i, { address }] of sites.entries()) {
        const playground = options.blog ? {} : await visitPlayground(address, network);
        if (!options.blog) {
          playground.article = await visitFigure(`${address}start/`, network);
          // The other checkout may have no answers, so the comparison is with this one's stage.
          playground.answer = i === 0 ? await visitStatic(address + ANSWER, network) : visits[0][n].drawn;
          Object.assign(playground, i === 0 ? await visitCourse(address, network) : {});
          // A release without stories opens this link as a figure.
          playground.story = await visitFigure(address + STORY, network);
        }
        const block = await visitFigure(`${address}post.html`, network);
        // The other checkout may have no marked pictures, so the comparison is with its code block.
        const picture = i === 0 ? await visitPicture(address, network) : block;
        visits[i].push({ ...playground, block, picture });
      }
    console.log(`\nMedians of ${VISITS} visits on ${name}, in seconds:`);
    if (options.against) printRow('', ['dist', 'other', 'ratio']);
    for (const [key, label] of Object.entries(MEASURES)) {
      const numbers = visits.map((ofSite) => median(ofSite.map((times) => times[key])) / 1000);
      if (numbers.some(Number.isNaN))
        numbers.length = 1; // only this checkout's course is measured
      else if (options.against) numbers.push(numbers[0] / numbers[1]);
      printRow(
        label,
        numbers.map((number) => number.toFixed(2)),
      );
    }
    for (const [key, most] of Object.entries(options.blog ? {} : { learn: 1.2, topic: 1.2, figures: 1.5 })) {
      const [time, answer] = [key, 'answer'].map((one) => median(visits[0].map((times) => times[one])));
      console.log(
        `  ${MEASURES[key]}: ${(time / answer).toFixed(2)} times as long as the answer (at most ${most})`,
      );
    }
    if (options.against && !options.blog) console.log("  The answer is compared with dist's own stage.");
  }
}

function printRow(label, cells) {
  console.log(`  ${label.padEnd(26)}${cells.map((cell) => cell.padStart(7)).join('')}`);
}

/** A marked picture of the README's code block, and the URL of its link. */
function markedPicture() {
  const folder = mkdtempSync(join(tmpdir(), 'first-visit-'));
  try {
    const post = join(folder, 'post.md');
    writeFileSync(post, `${BLOCK}\n`);
    const flags = ['-o', post, '--live', '--home', 'https://playground.example/'];
    execFileSync('cargo', ['run', '-p', 'raft-cli', '--', 'markdown', post, ...flags], { stdio: 'inherit' });
    const [url] = /https:\/\/playground\.example\/[^)\s]*/.exec(readFileSync(post, 'utf8'));
    return { url, svg: readFileSync(join(folder, 'post.1.svg')) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Serves a compressed copy of a website, with a post for each form of the README's figure. */
function publish(site, picture) {
  const folder = compressed(site);
  const head = `<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
    <script type="module" src="embed/markdown.js"></script>`;
  const files = {
    'post.html': `${head}<pre><code class="language-raft">${TEXT}</code></pre>`,
    'picture.html': `${head}<p><a href="${picture.url}"><img src="post.svg" alt="" style="max-width:100%" elementtiming="picture"></a></p>`,
    'post.svg': picture.svg,
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), gzipSync(content));
  return serveCompressed(folder);
}

async function serveCompressed(folder) {
  const site = {
    folder,
    ...(await serve(folder, '0', (path) => ({ 'Content-Encoding': 'gzip', ...kept(path) }))),
  };
  published.push(site);
  return site;
}

/** Begins to load a page on a phone with an empty cache. */
async function open(address, network, settings = {}) {
  const context = await browser.newContext({ ...devices['Pixel 7'], ...settings });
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
          else requestAnimationFrame(lookAfterRendering);
        };
        // The element renders in a later callback of the same frame. A new observer is called after all of those.
        const lookAfterRendering = () =>
          new ResizeObserver((_, observer) => {
            observer.disconnect();
            look();
          }).observe(document.documentElement);
        requestAnimationFrame(lookAfterRendering);
      });
    window.loaded = new Promise((resolve) =>
      window.addEventListener('load', () =>
        requestAnimationFrame(() => setTimeout(() => resolve(performance.now()))),
      ),
    );
    window.tapped = new Promise((resolve) =>
      window.addEventListener('pointerdown', ({ timeStamp }) => resolve(timeStamp), { capture: true }),
    );
  });
  await page.goto(address, { waitUntil: 'commit' });
  return page;
}

async function visitFigure(url, network) {
  const page = await open(url, network);
  const drawn = await page.evaluate(() => window.seen('.figure-pictures svg, .story-drawing svg'));
  await page.context().close();
  return drawn;
}

/** A static page is complete when its files have loaded and the next frame is painted. */
async function visitStatic(url, network) {
  const page = await open(url, network);
  const complete = await page.evaluate(() => window.loaded);
  await page.locator('main svg').first().waitFor({ state: 'attached' }); // an error page would be quick too
  await page.context().close();
  return complete;
}

/** Presses *Start* five seconds after *Learn* is complete, and waits for the lesson's main button. */
async function visitCourse(address, network) {
  const topic = await visitStatic(`${address}learn/reads.html`, network);
  const figures = await visitStatic(`${address}figures/`, network);
  // Chromium would not slow down a service worker's requests.
  const page = await open(`${address}learn/`, network, { serviceWorkers: 'block' });
  const learn = await page.evaluate(() => window.loaded);
  await page.evaluate((atMs) => {
    setTimeout(() => document.querySelector('.up-next .primary').click(), atMs - performance.now());
  }, learn + 5000);
  await page.waitForURL(/lesson=/, { waitUntil: 'commit' });
  const lesson = await page.evaluate(() => window.seen('.lesson .stage-controls .primary'));
  await page.context().close();
  return { topic, figures, learn, lesson };
}

async function visitPicture(address, network) {
  const page = await open(`${address}picture.html`, network);
  const painted = await page.evaluate(
    () =>
      new Promise((resolve) => {
        const observer = new PerformanceObserver((list) => resolve(list.getEntries()[0].startTime));
        observer.observe({ type: 'element', buffered: true });
      }),
  );
  await page.context().close();
  return painted;
}

/** Taps on a server one second after the engine has drawn it. Returns the times in milliseconds. */
async function visitPlayground(address, network) {
  const page = await open(address, network);
  const server = '[aria-label^="S1, "]';
  const drawn = await page.evaluate((selector) => window.seen(selector), server);
  const card = page.evaluate(async () => (await window.seen('.inspect-card')) - (await window.tapped));
  // A locator would need so long on this phone that the tap came late.
  const [x, y] = await page.evaluate(
    async ([selector, atMs]) => {
      await new Promise((resolve) => setTimeout(resolve, atMs - performance.now()));
      const circle = document.querySelector('raft-playground').shadowRoot.querySelector(`${selector} .body`);
      const { x, y, width, height } = circle.getBoundingClientRect();
      return [x + width / 2, y + height / 2];
    },
    [server, drawn + 1000],
  );
  await page.touchscreen.tap(x, y);
  const answered = await card;
  // The page has no content before its first picture.
  const painted = await page.evaluate(
    () => performance.getEntriesByName('first-contentful-paint')[0].startTime,
  );
  await page.context().close();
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
  return sorted[Math.floor(sorted.length / 2)];
}
