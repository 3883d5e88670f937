// Checks format, lints, types and licences.

import { buildEngine, installNpmPackages } from './build.mjs';
import { LINTING, requireRust } from './rust.mjs';
import { ask, npmBin, run, runQuietly, Stop, say, which } from './shell.mjs';

const XTASK = ['--manifest-path', 'xtask/Cargo.toml', '--target-dir', 'target/xtask'];
const DENY = ['bans', 'licenses', 'sources'];
const DOC = ['doc', '--no-deps', '--locked'];
const NO_WARNINGS = { RUSTDOCFLAGS: '-D warnings' };

/** The name, program and arguments of each check, and its environment. */
const CHECKS = [
  ['Rust format', 'cargo', ['fmt', '--all', '--check']],
  ['Rust format of xtask', 'cargo', ['fmt', '--all', '--manifest-path', 'xtask/Cargo.toml', '--check']],
  ['Rust format of bench', 'cargo', ['fmt', '--manifest-path', 'bench/Cargo.toml', '--check']],
  ['Rust format of fuzz', 'cargo', ['fmt', '--manifest-path', 'fuzz/Cargo.toml', '--check']],
  ...['raft-rs', 'noraft'].map((name) => [
    `Rust format of the adapter for ${name}`,
    'cargo',
    ['fmt', '--manifest-path', `examples/libraries/${name}/Cargo.toml`, '--check'],
  ]),
  ['Format and lints of the page', npmBin('biome'), ['ci', '--error-on-warnings']],
  ['Types of the page', npmBin('tsc'), []],
  ['Rust lints of xtask', 'cargo', ['build', '--quiet', '--locked', ...XTASK], LINTING],
  ['Rust documentation of the published crate', 'cargo', [...DOC, '-p', 'raft-playground-core'], NO_WARNINGS],
];

/** Lints all Rust code. The tests lint it while they compile it. */
export const RUST_LINTS = [
  'Rust lints',
  'cargo',
  ['clippy', '--workspace', '--all-targets', '--locked', '--', '-D', 'warnings'],
];

/** Checks that read all Rust code. */
const ALL_RUST = [RUST_LINTS, ['Rust documentation', 'cargo', [...DOC, '--workspace'], NO_WARNINGS]];

/** Checks that need cargo-deny. */
const DENIALS = [
  ['Licences and bans', 'cargo', ['deny', '--all-features', 'check', ...DENY]],
  ['Licences and bans of xtask', 'cargo', ['deny', '--manifest-path', 'xtask/Cargo.toml', 'check', ...DENY]],
];

/** Runs all checks and stops if one failed. */
export async function check() {
  const { failed } = await countChecks(ALL_RUST);
  if (failed > 0) throw new Stop(`${failed} of the checks failed: see above.`);
}

/** Runs the checks, and `more` of them, and returns how many passed and failed. */
export async function countChecks(more = []) {
  await installNpmPackages();
  requireRust();
  await requireComponents();
  await buildEngine(); // TypeScript reads the types of the bindings
  const deny = which('cargo-deny') !== undefined;
  if (!deny) say('Licences and bans are not checked: cargo-deny is not installed.');
  const count = { passed: 0, failed: 0, skipped: 0 };
  for (const [name, program, args, env] of [...CHECKS, ...more, ...(deny ? DENIALS : [])]) {
    say(name);
    count[(await run(program, args, env)) ? 'passed' : 'failed'] += 1;
  }
  return count;
}

/** Adds Clippy and rustfmt if they are missing. */
export async function requireComponents() {
  const missing = ['clippy', 'fmt'].some((name) => ask('cargo', [name, '--version']) === undefined);
  if (!missing) return;
  const add = ['component', 'add', 'clippy', 'rustfmt'];
  if (which('rustup') && (await runQuietly('Adding clippy and rustfmt', 'rustup', add))) return;
  throw new Stop('clippy or rustfmt is missing: run "rustup component add clippy rustfmt".');
}
