// @ts-check
// `npm run test:slow -- PART…`: what takes too long for `npm test`. CONTRIBUTING.md describes the parts.

import { requireBrowser, tryFirefox } from './browser.mjs';
import { buildAll, usingBuild } from './build.mjs';
import { DRAFT, PUBLISHED } from './builds.mjs';
import { honest, inWords, one, printTotal, sum } from './counts.mjs';
import { sameAsNative } from './determinism.mjs';
import { fuzzFor } from './fuzz.mjs';
import { installGenerators } from './generators.mjs';
import { requireRust } from './rust.mjs';
import { allSettled, run, Stop, say, secondsSince } from './shell.mjs';
import {
  chromiumTests,
  compileRustTests,
  ENGINE_CRATES,
  firefoxTests,
  LONG,
  OTHER_CRATES,
  QUICKLY,
  rustTests,
  unitTests,
  webkitTests,
} from './suites.mjs';
import { SAMPLE_ANSWERS } from './test.mjs';

/** @import { Count } from './counts.mjs' */

/** Makes tests try all their cases, and more seeds. */
const SWEEP = { SWEEP: process.env.SWEEP ?? '20' };

/** The ignored tests of raft-cli and raft-hunt that have a part of their own. `rust-sweeps` runs all others, so none can be forgotten. */
const IGNORED = {
  searches: ['hunt::', 'referee::'],
  programs: ['own::slow::', 'own::departures::'],
  libraries: ['own::libraries::'],
};

/** @type {Record<string, () => Promise<Count[]>>} */
const PARTS = {
  long: () => usingBuild(DRAFT, longTests),
  builds: () => usingBuild(PUBLISHED, builds),
  browsers: () => usingBuild(PUBLISHED, () => inBrowsers({})),
  'browser-sweeps': () => usingBuild(PUBLISHED, () => inBrowsers(SWEEP)),
  'page-sweeps': () =>
    usingBuild(DRAFT, async () => {
      await allSettled([buildAll(DRAFT), compileRustTests()]);
      return [await unitTests([], SWEEP)];
    }),
  'rust-sweeps': rustSweeps,
  limits: () => optimised(['hostile::']),
  searches: () => optimised(['--ignored', ...IGNORED.searches]),
  programs: () => optimised(['--ignored', ...IGNORED.programs]),
  libraries: () => optimised(['--ignored', ...IGNORED.libraries]),
  fuzz: () => fuzzFor(5),
  toolchains: () =>
    usingBuild(PUBLISHED, async () => {
      await buildAll(PUBLISHED);
      return [one(await run(process.execPath, ['scripts/toolchains.mjs']))];
    }),
  generators: () =>
    usingBuild(PUBLISHED, async () => {
      await allSettled([buildAll(PUBLISHED), compileRustTests(), installGenerators()]);
      return [await chromiumTests('generators', { SITE: PUBLISHED.folder })];
    }),
  hosting: () =>
    usingBuild(PUBLISHED, async () => {
      await buildAll(PUBLISHED);
      return [await chromiumTests('website', { SITE: PUBLISHED.folder })];
    }),
};

/** Runs the parts that the arguments name, or all. Prints the result of each and the total, and fails if a test failed. */
export async function slowTests(names = process.argv.slice(3)) {
  const unknown = names.find((name) => !Object.hasOwn(PARTS, name));
  if (unknown !== undefined)
    throw new Stop(
      `"${unknown}" is not a part of the slow tests: choose from ${Object.keys(PARTS).join(', ')}.`,
    );
  requireRust();
  const results = [];
  for (const [name, part] of Object.entries(PARTS)) {
    if (names.length > 0 && !names.includes(name)) continue;
    say(`Slow tests: ${name}`);
    const started = Date.now();
    const total = sum(await part().catch(failure));
    // A part that was asked for by name must not pass by skipping everything.
    const count = names.length > 0 ? honest(true, total) : total;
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

/** The tests that are marked as long, and those of the crates that `npm test` does not compile. */
async function longTests() {
  await allSettled([buildAll(DRAFT, SAMPLE_ANSWERS), compileRustTests()]);
  const inRust = async () => [
    await rustTests([...ENGINE_CRATES, '--', LONG.rust]),
    await rustTests(OTHER_CRATES),
  ];
  const ofThePage = async () => [
    await unitTests([LONG.unit]),
    await chromiumTests('long', { SITE: DRAFT.folder }),
  ];
  return (await allSettled([inRust(), ofThePage()])).flat();
}

/** The published build has its licence notices, and its engine agrees with the native one. */
async function builds() {
  await allSettled([compileRustTests(), buildAll(PUBLISHED)]);
  return allSettled([unitTests(['test/notices.long'], { SITE: PUBLISHED.folder }), sameAsNative(60)]);
}

/**
 * The published build in Chromium, and meanwhile in Firefox and then WebKit.
 *
 * @param {Record<string, string>} sweep
 */
async function inBrowsers(sweep) {
  await allSettled([buildAll(PUBLISHED), compileRustTests()]);
  await requireBrowser();
  await tryFirefox();
  const env = { ...sweep, SITE: PUBLISHED.folder };
  const others = async () => sum([await firefoxTests(env), await webkitTests(env)]);
  return allSettled([chromiumTests('tests', env), others()]);
}

/** All Rust tests with more seeds, and the ignored ones that no other part runs. They keep the assertions of a debug build. */
async function rustSweeps() {
  /** @type {(option: string, values: string[]) => string[]} */
  const each = (option, values) => values.flatMap((value) => [option, value]);
  /** @type {(crates: string[], skipped: string[]) => Promise<Count>} */
  const sweep = (crates, skipped) =>
    rustTests([...crates, '--', '--include-ignored', ...each('--skip', skipped)], SWEEP);
  // Two runs, because a filter such as `referee::` also matches tests of other crates.
  const crates = ['raft-cli', 'raft-hunt'];
  return [
    await sweep(['--workspace', ...each('--exclude', crates)], ['record_this_release']), // not a test: it writes files
    await sweep(each('--package', crates), Object.values(IGNORED).flat()),
  ];
}

/**
 * Some Rust tests in an optimised build. The crates are always the same, so that Cargo builds them once.
 *
 * @param {string[]} choice arguments of the test programs
 */
async function optimised(choice) {
  const crates = ['raft-session', 'raft-hunt', 'raft-cli'].flatMap((name) => ['--package', name]);
  return [await rustTests(['--profile', 'slow-tests', ...crates, '--', ...choice], QUICKLY)];
}
