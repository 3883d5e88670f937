// Runs the tests and prints one line with the total. slow-tests.mjs runs those that take too long.

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { requireBrowser, tryFirefox } from './browser.mjs';
import { build, installNpmPackages } from './build.mjs';
import { countChecks, requireComponents } from './check.mjs';
import { compare } from './determinism.mjs';
import { BARE, cargoFor, requireRust, TESTING, WASM } from './rust.mjs';
import { npmBin, run, runAndRead, Stop, say } from './shell.mjs';

/** Installs what the tests need, runs them, prints the total, and fails if a test failed. */
export async function test() {
  requireRust();
  const bare = await cargoFor(BARE);
  await cargoFor(WASM); // it may install something, and so may the next step
  await requireComponents();
  // Each build leaves a core idle at times, and installing waits for the network. So they all run at once.
  const [{ browser, firefox }] = await allSettled([
    installNpmPackages().then(installBrowsers),
    build(),
    compileRustTests(),
  ]);
  // No suite keeps all cores busy, so two run at a time. One shows its progress, and the other prints its output when it ends.
  const [shown, rust] = await Promise.all([checksAndUnitTests(), cargoTests(['--workspace'], TESTING)]);
  const counts = [...shown, rust, await withoutStd(bare)];
  counts.push(...(await Promise.all([browserTests(browser), firefoxTests(browser, firefox)])));
  printTotal(counts);
}

/** Like `Promise.all`, but lets all steps end before it throws. So the message of a failure is the last thing that is printed. */
async function allSettled(steps) {
  await Promise.allSettled(steps);
  return Promise.all(steps);
}

async function checksAndUnitTests() {
  return [await countChecks(), await unitTests(), await sameEverywhere()];
}

/** Prints one line with the sum of these counts, and fails if a test failed. */
export function printTotal(counts) {
  const total = (key) => counts.reduce((sum, count) => sum + count[key], 0);
  const skipped = total('skipped') > 0 ? `, ${total('skipped')} skipped` : '';
  console.log(`\n${total('passed')} passed, ${total('failed')} failed${skipped}`);
  if (total('failed') > 0) process.exitCode = 1;
}

/** One after the other, because a system installs only one package at a time. */
export async function installBrowsers() {
  return { browser: await requireBrowser(), firefox: await tryFirefox() };
}

/** `raft-core` compiles without the standard library. */
async function withoutStd({ program, args, env }) {
  say('The core without the standard library');
  const build = ['build', '--package', 'raft-core', '--no-default-features', '--locked', ...args];
  const ok = await run(program, build, env);
  return honest(ok, { passed: Number(ok), failed: 0, skipped: 0 });
}

const CARGO_TEST = ['test', '--no-fail-fast', '--locked'];

/** Also builds `target/debug/raft`. */
export async function compileRustTests() {
  say('Compiling and linting the Rust tests');
  if (!(await run('cargo', [...CARGO_TEST, '--workspace', '--no-run'], TESTING))) {
    throw new Stop('The Rust code has errors or warnings: see above.');
  }
}

/** Runs `cargo test` with these arguments and this environment. */
export async function cargoTests(args, env) {
  const { ok, output } = await runAndRead('cargo', [...CARGO_TEST, '--quiet', ...args], env);
  say(`Rust tests\n${output}`);
  const count = { passed: 0, failed: 0, skipped: 0 };
  for (const [, passed, failed, ignored] of output.matchAll(/ (\d+) passed; (\d+) failed; (\d+) ignored/g)) {
    count.passed += Number(passed);
    count.failed += Number(failed);
    count.skipped += Number(ignored);
  }
  return honest(ok, count);
}

/** Unit tests of the page and of the compiled engine, in Node. */
export async function unitTests() {
  say("Tests of the page's parts");
  const report = freshReport('vitest');
  const ok = await run(npmBin('vitest'), [
    'run',
    '--reporter=default',
    '--reporter=json',
    `--outputFile.json=${report}`,
  ]);
  const { numPassedTests = 0, numFailedTests = 0, numPendingTests = 0 } = read(report);
  return honest(ok, { passed: numPassedTests, failed: numFailedTests, skipped: numPendingTests });
}

/** A few random scenarios run the same natively and in WebAssembly. `npm run determinism` tests more. The Rust tests have built `raft`. */
async function sameEverywhere() {
  const wrong = await compare(60, 'target/debug/raft', []);
  for (const sentence of wrong) console.error(sentence);
  return { passed: Number(wrong.length === 0), failed: wrong.length, skipped: 0 };
}

/** Tests of the built page in Chromium. */
export async function browserTests(browser) {
  say('Tests in a browser');
  const report = freshReport('playwright');
  const env = { BROWSER_PATH: browser, PLAYWRIGHT_JSON_OUTPUT_FILE: report };
  const ok = await run(npmBin('playwright'), ['test', '--project=tests', '--reporter=list,json'], env);
  const { expected = 0, unexpected = 0, flaky = 0, skipped = 0 } = read(report).stats ?? {};
  return honest(ok, { passed: expected + flaky, failed: unexpected, skipped });
}

/** What differs between browsers, in Firefox. */
export async function firefoxTests(browser, firefox) {
  const env = { BROWSER_PATH: browser, ...(firefox && { FIREFOX_PATH: firefox }) };
  const tests = ['--test', '--test-reporter=spec', 'www/test/firefox/firefox.test.mjs'];
  const { ok, output } = await runAndRead(process.execPath, tests, env);
  say(`Tests in Firefox\n${output}`);
  const of = (what) => Number(output.match(new RegExp(`^\\W*${what} (\\d+)`, 'm'))?.[1] ?? 0);
  return honest(ok, { passed: of('pass'), failed: of('fail'), skipped: of('skipped') });
}

/** A suite that failed without reporting a failed test counts as one failure. */
function honest(ok, count) {
  return ok || count.failed > 0 ? count : { ...count, failed: 1 };
}

/** The path for a test runner's report. Deletes the old report, so that it cannot be taken for the new one. */
function freshReport(runner) {
  mkdirSync('target', { recursive: true });
  const report = `${process.cwd()}/target/${runner}.json`;
  rmSync(report, { force: true });
  return report;
}

function read(report) {
  return existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : {};
}
