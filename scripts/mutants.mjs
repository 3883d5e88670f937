// Measures the stages of *Write Raft* with mistakes that nobody chose: `raft own` must fail each mutant of the solution, unless
// `harmless-mutants.txt` says why it is no mistake.
//
// `--raft FILE`   uses this `raft`, and builds none
// `--only TEXT`   tries only the mutants whose names contain the text

import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { cargoTarget } from './tasks/cargo-target.mjs';
import { mutantsOf } from './tasks/mutate.mjs';

const { values: options } = parseArgs({
  options: { raft: { type: 'string' }, only: { type: 'string', default: '' } },
});
if (options.raft === undefined)
  execFileSync('cargo', ['build', '--release', '--locked', '-p', 'raft-cli'], { stdio: 'inherit' });
const raft = options.raft ?? cargoTarget('release/raft');

const all = mutantsOf(readFileSync('crates/raft-own/src/course/solution.js', 'utf8'));
const listed = readFileSync('scripts/harmless-mutants.txt', 'utf8').split('\n');
const harmless = new Set(listed.filter((line) => line !== '' && !line.startsWith('#')));
const folder = mkdtempSync(join(tmpdir(), 'mutants-'));

/** The report of the last stage that `raft own` has run. */
function lastStage(program, number) {
  const file = join(folder, `${number}.js`);
  writeFileSync(file, program);
  return new Promise((resolve, reject) =>
    execFile(raft, ['own', '--json', '--timeout', '60', file], (error, output) =>
      output === '' ? reject(error) : resolve(JSON.parse(output.trimEnd().split('\n').at(-1))),
    ),
  );
}

function outcomeOf({ passed, wrongStep, mistakes, violations, refusal }) {
  if (passed) return 'passes';
  if (wrongStep !== null) return 'wrong step';
  if (mistakes.length > 0 || refusal !== undefined) return 'mistake';
  return violations.length > 0 ? 'violation' : 'missed goal';
}

const counts = {};
const surprises = [...harmless]
  .filter((name) => all.every((mutant) => mutant.name !== name))
  .map((name) => `no such mutant: ${name}`);
const queue = all.filter(({ name }) => name.includes(options.only)).entries();
async function work() {
  for (const [number, { name, program }] of queue) {
    const report = await lastStage(program, number);
    const outcome = outcomeOf(report);
    counts[outcome] = (counts[outcome] ?? 0) + 1;
    console.log(`${outcome.padEnd(11)} ${String(report.stage).padStart(2)}  ${name}`);
    if (report.passed !== harmless.has(name))
      surprises.push(`${report.passed ? 'passes, and is not listed' : 'is listed, but fails'}: ${name}`);
  }
}
try {
  await Promise.all(Array.from({ length: availableParallelism() }, work));
} finally {
  rmSync(folder, { recursive: true });
}
console.table(counts);
for (const surprise of surprises) console.error(surprise);
process.exitCode = surprises.length > 0 ? 1 : 0;
