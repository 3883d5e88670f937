// @ts-check
// `npm test`: the quick tests of each crate and of the page, and each main way through the page in Chromium. slow-tests.mjs has the others.

import { requireBrowser } from './browser.mjs';
import { buildAll } from './build.mjs';
import { DRAFT } from './builds.mjs';
import { printTotal } from './counts.mjs';
import { sameAsNative } from './determinism.mjs';
import { LONG_RUST_TESTS, LONG_UNIT_TESTS } from './long-tests.mjs';
import { installPackages } from './packages.mjs';
import { requireRust } from './rust.mjs';
import { allSettled } from './shell.mjs';
import { chromiumTests, compileRustTests, rustTests, unitTests, withoutStd } from './suites.mjs';

/** Drawing all answers, topics and puzzles would take too long. These have different pictures. */
export const SAMPLE_ANSWERS = [
  'up-to-date-vote',
  'own-term-commit',
  'how-write-works',
  'failover-time',
  'joint-consensus',
  'learn/index.html', // with the topics
  'puzzles/lost-write.html',
];

/** Installs what the tests need, runs them, prints the total, and fails if a test failed. */
export async function test() {
  requireRust();
  // Each step leaves a core idle at times, or waits for the network. So several run at once.
  await allSettled([
    installPackages().then(requireBrowser),
    buildAll(DRAFT, SAMPLE_ANSWERS),
    compileRustTests(),
  ]);
  printTotal((await allSettled([testsOfRust(), testsOfThePage()])).flat());
}

async function testsOfRust() {
  const skipped = LONG_RUST_TESTS.flatMap((name) => ['--skip', name]);
  // The first two use one core, so they run while the page's tests keep the other busy.
  return [await withoutStd(), await sameAsNative(10), await rustTests(['--', ...skipped])];
}

async function testsOfThePage() {
  const skipped = LONG_UNIT_TESTS.flatMap((file) => ['--exclude', file]);
  return [await unitTests(skipped), await chromiumTests('main', { SITE: DRAFT.folder })];
}
