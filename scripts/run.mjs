// The entry point of all npm commands. It imports only built-in modules, because it runs before `node_modules` exists.

import { build, buildAsDependency } from './lib/build.mjs';
import { check } from './lib/check.mjs';
import { determinism } from './lib/determinism.mjs';
import { dev } from './lib/dev.mjs';
import { fuzz } from './lib/fuzz.mjs';
import { requireNode, requireUnix } from './lib/machine.mjs';
import { releases } from './lib/releases.mjs';
import { openInBrowser, serve } from './lib/server.mjs';
import { Stop } from './lib/shell.mjs';
import { sizeTable } from './lib/size.mjs';
import { slowTests } from './lib/slow-tests.mjs';
import { test } from './lib/test.mjs';

const commands = {
  /** Builds the page, serves it and opens it in the browser. Then builds the rest, to which the page links. */
  async start() {
    await build({ all: false });
    const anySite = { 'Access-Control-Allow-Origin': '*' }; // an author can try the element on a page of another server
    const { address } = await serve('dist', process.env.PORT, anySite);
    openInBrowser(address);
    await build();
    console.log(`\nThe element for your own page is at ${address}embed/raft-playground.js`);
  },
  /** Builds everything into `dist/`. */
  build: () => build(),
  /** Adds the earlier releases of the page to `dist/`. */
  releases,
  /** npm calls this after each installation. */
  prepare: buildAsDependency,
  /** Serves `dist/` without building. The browser tests use it. */
  async serve() {
    await serve('dist', process.env.PORT);
  },
  /** Serves the page and rebuilds it after every change, also of Rust code. */
  dev,
  /** Checks format, lints and types. */
  check,
  /** Builds the page and prints the size of a first visit. */
  async size() {
    await build();
    console.log(`\n${sizeTable('dist')}`);
  },
  /** Runs the tests and checks. */
  test,
  /** Runs the tests that take too long for `test`. */
  'test:slow': slowTests,
  /** Compares random scenarios natively and in WebAssembly. */
  determinism,
  /** Runs the fuzzer. */
  fuzz,
};

const name = process.argv[2] ?? '';
try {
  requireNode();
  if (name !== 'prepare') requireUnix(); // in a clone, it has nothing to do
  if (!Object.hasOwn(commands, name)) {
    throw new Stop(`Usage: node scripts/run.mjs ${Object.keys(commands).join('|')}`);
  }
  await commands[name]();
} catch (error) {
  // A `Stop` is a message for the user. Any other error is a defect of these scripts, so its stack is printed.
  console.error(error instanceof Stop ? `\n${error.message}` : error);
  process.exitCode = 1;
}
