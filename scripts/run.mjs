// The entry point of all npm commands. It imports only built-in modules, because it runs before `node_modules` exists.

import { buildAll, buildAsDependency, isComplete, usingBuild } from './tasks/build.mjs';
import { DRAFT, PUBLISHED } from './tasks/builds.mjs';
import { check } from './tasks/check.mjs';
import { DEPLOY_FOLDER, prepareDeploy } from './tasks/deploy.mjs';
import { determinism } from './tasks/determinism.mjs';
import { dev } from './tasks/dev.mjs';
import { fuzz } from './tasks/fuzz.mjs';
import { generate } from './tasks/generate.mjs';
import { requireNode, requireUnix } from './tasks/machine.mjs';
import { release } from './tasks/release.mjs';
import { run, Stop } from './tasks/shell.mjs';
import { sizeTable } from './tasks/size.mjs';
import { slowTests } from './tasks/slow-tests.mjs';
import { start } from './tasks/start.mjs';
import { test } from './tasks/test.mjs';

const commands = {
  /** Builds a draft of the page, serves it and opens it in the browser. */
  start: () => usingBuild(DRAFT, start),
  /** Builds everything into `dist/`. */
  build: () => usingBuild(PUBLISHED, () => buildAll(PUBLISHED)),
  /** Builds everything into `dist/`, and keeps that build in place while the program in the arguments runs. */
  'build-and-run': () =>
    usingBuild(PUBLISHED, async () => {
      await buildAll(PUBLISHED);
      if (!(await run(process.argv[3], process.argv.slice(4)))) process.exitCode = 1;
    }),
  /** Copies `dist/` to `target/deploy/`, and adds the hashed files of the published website in the argument. */
  'prepare-deploy': async () => {
    const [published, ...others] = process.argv.slice(3);
    if (!published || others.length > 0)
      throw new Stop(
        'Usage: node scripts/run.mjs prepare-deploy URL-OR-DIRECTORY (of the published website)',
      );
    await usingBuild(PUBLISHED, async () => {
      if (!isComplete(PUBLISHED)) throw new Stop('Run `npm run build` first.');
      await prepareDeploy(PUBLISHED.folder, published, DEPLOY_FOLDER);
    });
  },
  /** Takes one step of a release. */
  release,
  /** npm calls this after each installation. */
  prepare: buildAsDependency,
  /** Serves the page and rebuilds it after every change, also of Rust code. */
  dev,
  /** Checks format, lints, types and licences. */
  check: () => usingBuild(DRAFT, check),
  /** Builds the page and prints the size of a first visit. */
  size: () =>
    usingBuild(PUBLISHED, async () => {
      await buildAll(PUBLISHED);
      console.log(`\n${sizeTable(PUBLISHED.folder)}`);
    }),
  /** Updates the generated files that are in the repository. */
  generate: () => usingBuild(DRAFT, generate),
  /** Runs the tests. */
  test: () => usingBuild(DRAFT, test),
  /** Runs the tests that take too long for `test`, or some parts of them. */
  'test:slow': slowTests,
  /** Compares random scenarios natively and in WebAssembly. */
  determinism: () => usingBuild(PUBLISHED, determinism),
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
