// @ts-check
// Starts the test runners, and counts their results. test.mjs and slow-tests.mjs say which run.

import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { findWebKit, requireBrowser, tryFirefox } from './browser.mjs';
import { honest, inWords, one, without } from './counts.mjs';
import { locked } from './lock.mjs';
import { BARE, requireTarget } from './rust.mjs';
import { npmBin, run, runAndRead, Stop, say } from './shell.mjs';
import { stage } from './stages.mjs';

/** @import { Count } from './counts.mjs' */
/** @typedef {Record<string, string>} Environment */

const CARGO_TEST = ['test', '--no-fail-fast', '--locked'];

/** Makes Cargo compile tests with less effort. */
export const QUICKLY = {
  RUSTC_WRAPPER: process.env.RUSTC_WRAPPER ?? resolve('scripts/tasks/compile-quickly.sh'),
};

/** What the name of a long test contains: the module of a Rust test, and the suffix of a file of unit tests. */
export const LONG = { rust: '::long::', unit: '.long.test.' };

/** The crates of the engine. raft-program is not among them, because its tests need QuickJS. */
const ENGINE = [
  'raft-playground-core',
  'two-phase',
  'raft-trace',
  'raft-scenario',
  'raft-outlook',
  'raft-sim',
  'raft-session',
];

/** Cargo's options for the crates that `npm test` tests, and for all others. raft-wasm's manifest says why both have it. */
export const ENGINE_CRATES = [...ENGINE, 'raft-wasm'].flatMap((name) => ['--package', name]);
export const OTHER_CRATES = ['--workspace', ...ENGINE.flatMap((name) => ['--exclude', name])];

/**
 * Compiles the tests of these crates. The default is the whole workspace, with `raft`, which other tests start.
 *
 * @param {string[]} crates
 */
export async function compileRustTests(crates = []) {
  say('Compiling the Rust tests');
  const compile = () => run('cargo', [...CARGO_TEST, ...crates, '--no-run'], QUICKLY);
  if (!(await locked('debug-tests', () => stage('Compiling the Rust tests', compile)))) {
    throw new Stop('The Rust code could not be compiled: see above.');
  }
}

/**
 * Runs `cargo test`. It prints a count now and then, and the output at the end, so that another suite can run beside it.
 *
 * @param {string[]} args
 * @param {Environment} env
 * @returns {Promise<Count>}
 */
export async function rustTests(args = [], env = {}) {
  /** @type {(soFar: string, seconds: number) => string} */
  const progress = (soFar, seconds) => {
    const state = /^running /m.test(soFar) ? inWords(countRustTests(soFar)) : 'compiling';
    const failed = soFar.match(/^test .* FAILED$/gm) ?? [];
    return [`  … Rust tests after ${seconds} s: ${state}`, ...failed].join('\n    ');
  };
  // Two runs of one profile would share their test programs and temporary files.
  const lock = args.includes('--profile') ? 'optimised-tests' : 'debug-tests';
  const { ok, output } = await locked(lock, () =>
    stage('Rust tests', () => runAndRead('cargo', [...CARGO_TEST, ...args], env, progress)),
  );
  say(`Rust tests\n${output.replace(/^(test .* \.\.\. ok|running \d+ tests?|)\n/gm, '')}`);
  return honest(ok, countRustTests(output));
}

/** @type {(output: string) => Count} */
function countRustTests(output) {
  /** @param {string} result */
  const count = (result) => output.match(new RegExp(`^test .* \\.\\.\\. ${result}`, 'gm'))?.length ?? 0;
  const failures = output.match(/(?<=^test ).*(?= \.\.\. FAILED)/gm) ?? [];
  return { passed: count('ok'), failed: failures.length, skipped: count('ignored'), failures };
}

/** The core compiles without the standard library. */
export async function withoutStd() {
  await requireTarget(BARE);
  say('The core without the standard library');
  const check = [
    'check',
    '--package',
    'raft-playground-core',
    '--no-default-features',
    '--locked',
    '--target',
    BARE,
  ];
  return one(await stage('The core without the standard library', () => run('cargo', check)));
}

/**
 * The unit tests of the page and of the modules in `www/pkg/`, in Node.
 *
 * @param {string[]} args which files to run or exclude; all by default
 * @param {Environment} env
 * @returns {Promise<Count>}
 */
export async function unitTests(args = [], env = {}) {
  say('Unit tests');
  return locked('vitest', async () => {
    const report = freshReport('vitest');
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const ok = await stage('Unit tests', () => run(npmBin('vitest'), ['run', ...reporters, ...args], env));
    const { numPassedTests = 0, numFailedTests = 0, numPendingTests = 0, testResults = [] } = read(report);
    const failures = [];
    for (const { name, assertionResults } of testResults)
      for (const { status, title } of assertionResults)
        if (status === 'failed') failures.push(`${basename(name)}: ${title}`);
    return honest(ok, { passed: numPassedTests, failed: numFailedTests, skipped: numPendingTests, failures });
  });
}

/**
 * The tests of a project in playwright.config.ts.
 *
 * @param {'main' | 'long' | 'tests' | 'website' | 'generators'} project
 * @param {Environment} env
 * @returns {Promise<Count>}
 */
export async function chromiumTests(project, env = {}) {
  return locked('playwright', async () => {
    const report = freshReport('playwright');
    const all = { ...env, BROWSER_PATH: await requireBrowser(), PLAYWRIGHT_JSON_OUTPUT_FILE: report };
    say('Tests in Chromium');
    const args = ['test', `--project=${project}`, '--reporter=list,json'];
    const ok = await stage(`Tests in Chromium (${project})`, () => run(npmBin('playwright'), args, all));
    const { stats = {}, suites = [] } = read(report);
    const { expected = 0, unexpected = 0, flaky = 0, skipped = 0 } = stats;
    return honest(ok, {
      passed: expected + flaky,
      failed: unexpected,
      skipped,
      failures: suites.flatMap(failuresIn),
    });
  });
}

/** @type {(suite: import('@playwright/test/reporter').JSONReportSuite) => string[]} */
const failuresIn = ({ specs, suites = [] }) => [
  ...specs.filter(({ ok }) => !ok).map(({ file, title }) => `${file}: ${title}`),
  ...suites.flatMap(failuresIn),
];

/**
 * What differs between browsers, in Firefox.
 *
 * @param {Environment} env
 * @returns {Promise<Count>}
 */
export async function firefoxTests(env) {
  const firefox = await tryFirefox();
  if (firefox === undefined) return without('Firefox');
  return nodeTests('Firefox', 'www/test/firefox/firefox.test.mjs', { ...env, FIREFOX_PATH: firefox });
}

/**
 * The stage, links and embeds in WebKitGTK.
 *
 * @type {(env: Environment) => Promise<Count>}
 */
export async function webkitTests(env) {
  if (findWebKit() === undefined) return without('WebKitGTK');
  return nodeTests('WebKitGTK', 'www/test/webkit/webkit.test.mjs', env);
}

/** @type {(browser: string, file: string, env: Environment) => Promise<Count>} */
async function nodeTests(browser, file, env) {
  const args = ['--test', '--test-reporter=spec', file];
  const { ok, output } = await stage(`Tests in ${browser}`, () => runAndRead(process.execPath, args, env));
  say(`Tests in ${browser}\n${output}`);
  /** @param {string} what */
  const of = (what) => Number(output.match(new RegExp(`^\\W*${what} (\\d+)`, 'm'))?.[1] ?? 0);
  // The reporter ends with each failed test, and below it the first line of its error.
  const failures = [];
  for (const [, title, error] of output.matchAll(/^test at .*\n\W*(.*)\n\s*(.*)/gm))
    failures.push(`${browser}: ${title}: ${error}`);
  return honest(ok, { passed: of('pass'), failed: of('fail'), skipped: of('skipped'), failures });
}

/**
 * The path for a test runner's report. Deletes the old report, so that it cannot be taken for the new one.
 *
 * @param {string} runner
 */
function freshReport(runner) {
  mkdirSync('target', { recursive: true });
  const report = `${process.cwd()}/target/${runner}.json`;
  rmSync(report, { force: true });
  return report;
}

/** @param {string} report */
function read(report) {
  return existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : {};
}
