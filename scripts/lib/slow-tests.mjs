// Runs what takes too long for `npm test`: the ignored Rust tests, all sweeps in full, and all tests in browsers.

import { build } from './build.mjs';
import { countChecks, RUST_LINTS } from './check.mjs';
import { requireRust } from './rust.mjs';
import { say, which } from './shell.mjs';
import {
  browserTests,
  cargoTests,
  compileRustTests,
  firefoxTests,
  installBrowsers,
  printTotal,
  unitTests,
} from './test.mjs';

/** The slow tests of these crates run programs and searches. They need a release build. The others keep the assertions of a debug build. */
const IN_RELEASE = ['raft-cli', 'raft-hunt', 'raft-own'];

/** Also the other tests run again, because SWEEP gives some of them more seeds. `record_this_release` is ignored too, but it is no test: it writes files. */
const IGNORED = ['--', '--include-ignored', '--skip', 'record_this_release'];

/** Some tests use these programs, and pass without them. */
const OPTIONAL = { go: 'Go', javac: 'Java', python3: 'Python' };

const eachCrate = (option) => IN_RELEASE.flatMap((name) => [option, name]);

/** Runs the slow tests, prints the total, and fails if a test failed. */
export async function slowTests() {
  requireRust();
  await build();
  const { browser, firefox } = await installBrowsers();
  await compileRustTests(); // the tests in browsers use `raft`
  process.env.SWEEP ??= '20';
  const counts = [await countChecks([RUST_LINTS]), await unitTests()];
  counts.push(await browserTests(browser), await firefoxTests(browser, firefox));
  say('Running the slow Rust tests. This takes more than an hour.');
  counts.push(await cargoTests(['--workspace', ...eachCrate('--exclude'), ...IGNORED], {}));
  counts.push(await cargoTests(['--release', ...eachCrate('--package'), ...IGNORED], {}));
  for (const [program, language] of Object.entries(OPTIONAL)) {
    if (!which(program))
      say(`The tests of programs in ${language} were skipped: ${program} is not installed.`);
  }
  printTotal(counts);
}
