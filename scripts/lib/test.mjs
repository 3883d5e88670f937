// @ts-check
// `npm test`: all Rust tests, the unit tests of the page, and each main way through the page in Chromium. slow-tests.mjs has the others.

import { requireBrowser } from './browser.mjs';
import { buildAll } from './build.mjs';
import { DRAFT } from './builds.mjs';
import { printTotal } from './counts.mjs';
import { sameAsNative } from './determinism.mjs';
import { installPackages } from './packages.mjs';
import { BARE, cargoFor, requireRust, WASM } from './rust.mjs';
import { allSettled } from './shell.mjs';
import { chromiumTests, compileRustTests, rustTests, unitTests, withoutStd } from './suites.mjs';

/** Installs what the tests need, runs them, prints the total, and fails if a test failed. */
export async function test() {
  requireRust();
  for (const target of [WASM, BARE]) await cargoFor(target); // a system installs only one package at a time
  // Each step leaves a core idle at times, or waits for the network. So the two sequences run at once.
  const compiled = compileRustTests();
  const counts = await allSettled([compiled.then(testsOfRust), testsOfThePage(compiled)]);
  printTotal([...counts.flat(), await sameAsNative()]);
}

async function testsOfRust() {
  return [await withoutStd(), await rustTests()];
}

/** @param {Promise<void>} compiled the Rust tests and `raft`, which tests in Chromium may start */
async function testsOfThePage(compiled) {
  await allSettled([installPackages().then(requireBrowser), buildAll(DRAFT)]);
  const units = await unitTests();
  await compiled;
  return [units, await chromiumTests('main', { SITE: DRAFT.folder })];
}
