// @ts-check
// `npm run test:slow -- PART…`: what takes too long for `npm test`. CONTRIBUTING.md describes the parts.

import { requireBrowser, tryFirefox } from './browser.mjs';
import { buildAll, installAndCompile } from './build.mjs';
import { DRAFT, PUBLISHED } from './builds.mjs';
import { inWords, one, printTotal, sum } from './counts.mjs';
import { sameAsNative } from './determinism.mjs';
import { fuzzFor } from './fuzz.mjs';
import { releases } from './releases.mjs';
import { requireRust } from './rust.mjs';
import { allSettled, Stop, say, secondsSince } from './shell.mjs';
import { chromiumTests, compileRustTests, firefoxTests, QUICKLY, rustTests, unitTests } from './suites.mjs';

/** @import { Count } from './counts.mjs' */

/** Makes tests try all their cases, and more seeds. */
const SWEEP = { SWEEP: process.env.SWEEP ?? '20' };

/** @type {Record<string, () => Promise<Count[]>>} */
const PARTS = {
  builds,
  browsers: () => inBrowsers({}),
  'browser-sweeps': () => inBrowsers(SWEEP),
  'page-sweeps': async () => {
    await buildAll(DRAFT);
    await installAndCompile(PUBLISHED); // its engine is faster
    return [await unitTests([], SWEEP)];
  },
  // These keep the assertions of a debug build. `record_this_release` is ignored too, but it is no test: it writes files.
  'rust-sweeps': async () => {
    const others = ['--workspace', '--exclude', 'raft-cli', '--exclude', 'raft-hunt'];
    return [await rustTests([...others, '--', '--include-ignored', '--skip', 'record_this_release'], SWEEP)];
  },
  limits: () => optimised(['hostile::']),
  searches: () => optimised(['--ignored', 'hunt::', 'referee::']),
  programs: () => optimised(['--ignored', 'own::slow::']),
  libraries: () => optimised(['--ignored', 'own::libraries::']),
  fuzz: () => fuzzFor(5),
  website: async () => {
    await releases();
    return [await chromiumTests('website', { SITE: PUBLISHED.folder })];
  },
};

/** Runs the parts that the arguments name, or all. Prints the result of each and the total, and fails if a test failed. */
export async function slowTests(names = process.argv.slice(3)) {
  const unknown = names.find((name) => !Object.hasOwn(PARTS, name));
  if (unknown !== undefined)
    throw new Stop(
      `"${unknown}" is no part of the slow tests: choose from ${Object.keys(PARTS).join(', ')}.`,
    );
  requireRust();
  const results = [];
  for (const [name, part] of Object.entries(PARTS)) {
    if (names.length > 0 && !names.includes(name)) continue;
    say(`Slow tests: ${name}`);
    const started = Date.now();
    const count = sum(await part().catch(failure));
    results.push({ count, line: `${name.padEnd(16)}${inWords(count)} in ${secondsSince(started)} s` });
  }
  say(`Results\n${results.map(({ line }) => line).join('\n')}`);
  printTotal(results.map(({ count }) => count));
}

/**
 * A part that cannot be built fails, and the others still run.
 *
 * @param {unknown} error
 */
function failure(error) {
  if (!(error instanceof Stop)) throw error;
  console.error(`\n${error.message}`);
  return [one(false)];
}

/** The published build gives the recorded fingerprints, and those of the native engine for random scenarios. `npm test` shows the same of the draft. */
async function builds() {
  await allSettled([compileRustTests(), installAndCompile(PUBLISHED)]);
  return allSettled([unitTests(['unit/wasm.test', 'unit/own-programs.test']), sameAsNative()]);
}

/**
 * The published build in Chromium and in Firefox.
 *
 * @param {Record<string, string>} sweep
 */
async function inBrowsers(sweep) {
  await allSettled([buildAll(PUBLISHED), compileRustTests()]);
  await requireBrowser();
  await tryFirefox();
  const env = { ...sweep, SITE: PUBLISHED.folder };
  return allSettled([chromiumTests('tests', env), firefoxTests(env)]);
}

/**
 * Some Rust tests in an optimised build. The crates are always the same, so that Cargo builds them once.
 *
 * @param {string[]} choice arguments of the test programs
 */
async function optimised(choice) {
  const crates = ['raft-lab', 'raft-hunt', 'raft-cli'].flatMap((name) => ['--package', name]);
  return [await rustTests(['--profile', 'slow-tests', ...crates, '--', ...choice], QUICKLY)];
}
