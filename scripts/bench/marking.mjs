// @ts-check
// Marks a class on the built page, from choosing the file until the table is drawn. One answer in four is the author's solution. The
// others are random moves, so the judge seldom meets a run that it knows.

/** @import { Browser } from '@playwright/test' */

import { readFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { requireBrowser } from '../tasks/browser.mjs';
import { serve } from '../tasks/server.mjs';
import { pageModules } from './page-modules.mjs';

const PUZZLES = ['three-leaders', 'lost-write', 'acknowledged-write', 'figure-8', 'applied-twice'];
const [CLASS, LARGE_CLASS] = [80, 800];
const RANDOM_MOVES = 6;
const MOST_SECONDS = 10;
const MOST_RATIO = 12;

/** @type {(row: (label: string, value: number, unit?: string) => void) => Promise<void>} */
export async function benchMarking(row) {
  const { key, handIns } = await classOf(LARGE_CLASS);
  const { address, close } = await serve(process.env.SITE ?? 'dist', '0');
  const browser = await chromium.launch({ executablePath: await requireBrowser() });
  const seconds = [];
  console.log(`\nmarking ${PUZZLES.length} puzzles:`);
  try {
    for (const students of [CLASS, LARGE_CLASS]) {
      const { ms, longestMs, cpuSeconds } = await marked(
        browser,
        `${address}?homework#${key}`,
        handIns.slice(0, students),
      );
      seconds.push(ms / 1000);
      row(`${students} students`, ms / 1000, 's');
      row('  CPU time of the main thread', cpuSeconds, 's');
      row('  longest wait for a frame', longestMs, 'ms');
    }
  } finally {
    await Promise.all([browser.close(), close()]);
  }
  const [small = NaN, large = NaN] = seconds;
  row('ratio', large / small);
  if (small > MOST_SECONDS || large > MOST_RATIO * small) {
    console.error(
      `${CLASS} students may take at most ${MOST_SECONDS} s, and ${LARGE_CLASS} at most ${MOST_RATIO} times as long.`,
    );
    process.exitCode = 1;
  }
}

/** @type {(students: number) => Promise<{ key: string, handIns: string[] }>} */
async function classOf(students) {
  const page = await pageModules(
    'pkg/raft_wasm.js',
    'features/homework/links.ts',
    'features/homework/puzzles.ts',
    'features/puzzles/judge.ts',
    'features/puzzles/offers.ts',
    'features/puzzles/puzzle.ts',
    'features/puzzles/solution.ts',
    'run/scenario/hash.ts',
  );
  page.initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
  const puzzles = PUZZLES.map(
    (name) => page.readPuzzleText(readFileSync(`puzzles/${name}.md`, 'utf8').split(/```\w*\n/)[1]).puzzle,
  );
  const key = { title: 'Benchmark', puzzles: puzzles.map((puzzle, i) => page.keyPuzzle(PUZZLES[i], puzzle)) };

  /** @type {(puzzle: any, seed: string) => { moves: string[], rule: string | null }} */
  function answer(puzzle, seed) {
    /** @type {(choices: number, draw: number) => number} */
    const random = (choices, draw) => (page.hashOf(`${draw} ${seed}`) >>> 8) % choices;
    if (random(4, -1) === 0) {
      const solution = /** @type {string[][] | null} */ (page.solutionOf(puzzle));
      return { moves: solution?.map((move) => move.join(' ')) ?? [], rule: puzzle.impossible };
    }
    const judge = new page.PuzzleJudge(puzzle);
    /** @type {string[]} */
    const moves = [];
    while (moves.length < RANDOM_MOVES) {
      const text = page.runOf(puzzle.position, { moves });
      const { offers } = judge.progress({ text, scenario: page.parseScenario(text) });
      const offered = offers.flatMap((/** @type {any} */ { pick }) => page.movesOf(pick));
      if (offered.length === 0) break;
      moves.push(offered[random(offered.length, moves.length)].join(' '));
    }
    return { moves, rule: null };
  }

  const handIns = [];
  for (let student = 1; student <= students; student++) {
    const answers = puzzles.map((puzzle, i) => answer(puzzle, `${student} ${i}`));
    const content = { name: `Student ${student}`, assignment: page.idOf(key), nonce: '', answers };
    handIns.push(await page.writeFragment({ kind: 'hand-in', content }));
  }
  return { key: await page.writeFragment({ kind: 'key', content: key }), handIns };
}

/** @type {(browser: Browser, keyUrl: string, handIns: string[]) => Promise<{ ms: number, longestMs: number, cpuSeconds: number }>} */
async function marked(browser, keyUrl, handIns) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' });
  await page.goto(keyUrl, { waitUntil: 'networkidle' });
  const input = page.getByLabel('Choose files…');
  await input.waitFor({ state: 'attached' });
  const tools = await page.context().newCDPSession(page);
  await tools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const watch = await input.evaluateHandle((element) => {
    const root = /** @type {ShadowRoot} */ (element.getRootNode());
    async function untilDrawn() {
      await new Promise((done) => root.addEventListener('change', done, { capture: true }));
      const startMs = performance.now();
      let [longestMs, hadProgress, isDrawn] = [0, false, false];
      while (!isDrawn) {
        const beforeMs = performance.now();
        isDrawn =
          root.querySelector('table') !== null || Boolean(root.querySelector('[role=alert]')?.textContent);
        await new Promise(requestAnimationFrame);
        longestMs = Math.max(longestMs, performance.now() - beforeMs);
        hadProgress ||= root.querySelector('progress') !== null;
      }
      const totals = root.querySelectorAll('td b').length;
      return { ms: performance.now() - startMs, longestMs, hadProgress, totals };
    }
    return { result: untilDrawn() };
  });
  const links = handIns.map((fragment) => `https://example.org/?homework#${fragment}`);
  await input.setInputFiles({
    name: 'class.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from(links.join('\n')),
  });
  const { ms, longestMs, hadProgress, totals } = await watch.evaluate(({ result }) => result);
  const { metrics } = await tools.send('Performance.getMetrics');
  const cpuSeconds = metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN;
  await page.close();
  if (!hadProgress) throw new Error('The page has not shown its progress.');
  if (totals !== handIns.length)
    throw new Error(`The page has marked ${totals} of ${handIns.length} hand-ins.`);
  return { ms, longestMs, cpuSeconds };
}
