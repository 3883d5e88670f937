// @ts-check
// `npm test`: the quick tests of the engine's crates and of the page, and the main ways through the page in Chromium.
// It compiles none of the tools. slow-tests.mjs has the other tests.

import { requireBrowser } from './browser.mjs';
import { buildWithEngineOnly } from './build.mjs';
import { DRAFT } from './builds.mjs';
import { printTotal } from './counts.mjs';
import { installPackages } from './packages.mjs';
import { requireRust } from './rust.mjs';
import { allSettled } from './shell.mjs';
import {
  chromiumTests,
  compileRustTests,
  ENGINE_CRATES,
  LONG,
  rustTests,
  unitTests,
  withoutStd,
} from './suites.mjs';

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
  // Each of the two leaves a core idle at times, or waits for the network.
  printTotal((await allSettled([testsOfRust(), testsOfThePage()])).flat());
}

async function testsOfRust() {
  await compileRustTests(ENGINE_CRATES);
  return [await withoutStd(), await rustTests([...ENGINE_CRATES, '--', '--skip', LONG.rust])];
}

async function testsOfThePage() {
  await allSettled([installPackages().then(requireBrowser), buildWithEngineOnly(SAMPLE_ANSWERS)]);
  return [
    await unitTests(['--exclude', `**/*${LONG.unit}*`]),
    await chromiumTests('main', { SITE: DRAFT.folder }),
  ];
}
