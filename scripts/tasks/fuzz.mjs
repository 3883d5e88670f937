// Runs the fuzzer. It needs `cargo install cargo-fuzz`. It writes each input that fails to `fuzz/artifacts/`. After the
// fix, add that input to `fuzz/seeds/`.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { one, printTotal, without } from './counts.mjs';
import { run, Stop, say, which } from './shell.mjs';

/** The fuzz targets and their shares of the time. `steer` runs the most code. */
const SHARES = { steer: 0.4, parse: 0.15, link: 0.15, trace: 0.2, answers: 0.1 };

/** Useful inputs that the grammar does not list: line ends, typical values, percent-encoded characters. */
const MORE_WORDS = ['\n', '\n---\n', 'raft 1', '@1ms ', 'S1', 'S9', 'C1', '150ms..300ms', '1us', '24', '%20'];
const ACTIONS = ['seek ', 'play ', 'back', 'forward', 'start', 'end', 'frame ', 'lanes '];

/** Runs `npm run fuzz -- MINUTES`. Without a number it takes an hour. */
export async function fuzz() {
  const minutes = Number(process.argv[3] ?? 60);
  if (!(minutes > 0)) throw new Stop('Usage: npm run fuzz -- MINUTES');
  if (!which('cargo-fuzz')) throw new Stop('cargo-fuzz is missing: run "cargo install cargo-fuzz --locked".');
  printTotal(await fuzzFor(minutes));
}

/**
 * Fuzzes all targets, and counts each as one test.
 *
 * @param {number} minutes
 */
export async function fuzzFor(minutes) {
  if (!which('cargo-fuzz')) return [without('cargo-fuzz')];
  const counts = [];
  mkdirSync('target', { recursive: true });
  writeFileSync('target/fuzz.dict', dictionary());
  for (const [target, share] of Object.entries(SHARES)) {
    const corpus = `fuzz/corpus/${target}`;
    mkdirSync(corpus, { recursive: true });
    const seconds = Math.round(minutes * 60 * share);
    say(`${target}, ${seconds} s`);
    const folders = [
      corpus,
      `fuzz/seeds/${target}`,
      'examples/steps',
      'scenarios',
      'scenarios/broken',
      'scenarios/experiments',
    ];
    const options = ['-dict=target/fuzz.dict', `-max_total_time=${seconds}`, '-timeout=20', '-max_len=4096'];
    // The code is safe Rust, so a sanitizer would only slow it down, and it would need a nightly compiler.
    const fuzz = ['fuzz', 'run', '--sanitizer', 'none', target, ...folders, '--', ...options];
    counts.push(one(await run('cargo', fuzz)));
  }
  return counts;
}

/** The words of the scenario language's grammar, as a dictionary for libFuzzer. */
function dictionary() {
  const grammar = readFileSync('docs/scenario.ebnf', 'utf8');
  const words = [...grammar.matchAll(/"([^"]+)"/g)].map(([, word]) => word);
  const all = [...new Set([...words, ...MORE_WORDS, ...ACTIONS])];
  return all.map((word) => `${JSON.stringify(word).replaceAll('\\n', '\\x0a')}\n`).join('');
}
