// Tests that random scenarios run the same natively and in WebAssembly. `raft determinism` runs each one natively in several ways and prints
// its fingerprint. This script runs it in WebAssembly in several ways and compares the fingerprints.

import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { PUBLISHED } from './builds.mjs';
import { one } from './counts.mjs';
import { buildModules } from './modules.mjs';
import { run, Stop, say } from './shell.mjs';
import { stage } from './stages.mjs';

/** Runs `npm run determinism -- COUNT`. Without a number it tests 1,000 scenarios. */
export async function determinism() {
  const count = Number(process.argv[3] ?? 1000);
  if (!(count > 0)) throw new Stop('Usage: npm run determinism -- COUNT');
  await buildModules(PUBLISHED);
  const begun = performance.now();
  const raft = 'run --quiet --locked --release -p raft-cli --'.split(' ');
  const wrong = await compare(count, 'cargo', raft);
  const seconds = ((performance.now() - begun) / 1000).toFixed(0);
  for (const sentence of wrong) console.error(sentence);
  if (wrong.length > 0) throw new Stop(`${wrong.length} of ${count} random scenarios differ.`);
  console.log(`${count} random scenarios: the same natively and in WebAssembly (${seconds} s).`);
}

/**
 * The same test with a few scenarios, for the engine in `www/pkg/`. The Rust tests have built `raft`.
 *
 * @param {number} count
 */
export async function sameAsNative(count) {
  const args = ['scripts/tasks/same-as-native.mjs', String(count)];
  return one(await stage('Native and WebAssembly runs', () => run(process.execPath, args)));
}

/** Runs `count` random scenarios both ways and returns a sentence for each difference. `program` and `args` start `raft`. */
export async function compare(count, program, args) {
  say(`${count} random scenarios natively and in WebAssembly`);
  const engine = await import(`../../www/pkg/raft_wasm.js?${Date.now()}`); // Node would keep the module of another build
  engine.initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
  const native = spawn(program, [...args, 'determinism', '--count', String(count)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise((resolve) => native.on('close', resolve));
  const wrong = [];
  let seen = 0;
  for await (const line of createInterface({ input: native.stdout })) {
    const known = JSON.parse(line);
    const difference = differs(engine, known);
    if (difference) wrong.push(`seed ${known.seed}: ${difference}`);
    seen += 1;
  }
  if ((await ended) !== 0 || seen !== count)
    wrong.push(`the native run ended after ${seen} of ${count} scenarios`);
  return wrong;
}

/** The first difference from the native run, or `undefined`. */
function differs({ Run, Session }, known) {
  for (const [how, slices] of Object.entries({
    'in one go': () => known.ends_us,
    '1 ms at a time': (at) => at + 1000,
    'in uneven slices': (at, n) => at + 1 + ((known.seed * 7919 + n * 104_729) % 700_000),
  })) {
    const run = Run.open(known.text, false);
    for (let at = 0, n = 0; at < known.ends_us; n += 1) {
      at = Math.min(slices(at, n), known.ends_us);
      run.until(at);
    }
    const found = run.fingerprint();
    run.free();
    if (found !== known.fingerprint) return `${how}: ${found} instead of ${known.fingerprint}`;
  }
  const session = Session.open(known.text);
  try {
    return wandered(session, known);
  } finally {
    session.free();
  }
}

/** Plays a session in slices with jumps back, starts a branch, and returns to the first one. Returns the first difference, or `undefined`. */
function wandered(session, known) {
  const now = () => session.fingerprint();
  for (let at = 0; at < known.ends_us;) {
    at = Math.min(at + 1 + ((known.seed * 15_485_863 + at) % 1_500_000), known.ends_us);
    while (session.playTo(at, 1) < at) {}
    session.seek(at / 3);
    session.stepBack();
    session.stepForward();
    session.toEnd();
  }
  if (now() !== known.fingerprint)
    return `after playing and seeking: ${now()} instead of ${known.fingerprint}`;
  const text = session.text();
  session.seek(known.branch_us);
  session.command(known.command);
  session.seek(known.branch_until_us);
  if (now() !== known.branch) return `the branch: ${now()} instead of ${known.branch}`;
  session.changeTo(text);
  session.seek(known.ends_us);
  if (now() !== known.fingerprint) return `after the branch: ${now()} instead of ${known.fingerprint}`;
  return undefined;
}
