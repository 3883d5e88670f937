// @ts-check
// `npm run check`: format, lints, types and licences.

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { installAndCompile } from './build.mjs';
import { DRAFT } from './builds.mjs';
import { cargoTarget } from './cargo-target.mjs';
import { one, printTotal, without } from './counts.mjs';
import { locked } from './lock.mjs';
import { requireRust } from './rust.mjs';
import { allSettled, ask, npmBin, root, run, runQuietly, Stop, say, which } from './shell.mjs';
import { stage } from './stages.mjs';

/** @import { Count } from './counts.mjs' */

const WORKSPACES = [
  '.',
  'xtask',
  'bench',
  'fuzz',
  'examples/libraries/raft-rs',
  'examples/libraries/noraft',
  'examples/libraries/openraft',
];

/** The workspace and xtask share deny.toml, so each leaves some of its lines unused. */
const DENY = ['check', '--allow', 'unused-wrapper', 'bans', 'licenses', 'sources'];

/** @type {(folder: string) => string[]} */
const manifest = (folder) => ['--manifest-path', `${folder}/Cargo.toml`];

/** @type {(folder: string) => Promise<Count>} */
const format = (folder) => cargo(['fmt', '--all', ...manifest(folder), '--check']);

/** @type {(folder: string, choice: string) => Promise<Count>} */
const lints = (folder, choice) =>
  cargo(['clippy', ...manifest(folder), choice, '--all-targets', '--locked', '--', '-D', 'warnings']);

/** @type {(folder: string) => Promise<Count>} */
const licences = (folder) => ifInstalled('cargo-deny', [...manifest(folder), '--locked', ...DENY]);

/** @type {Record<string, () => Promise<Count>>} */
const CHECKS = {
  ...Object.fromEntries(WORKSPACES.map((folder) => [`Rust format in ${folder}/`, () => format(folder)])),
  'Format and lints of the page and the scripts': () => tool('biome', ['ci', '--error-on-warnings']),
  'Types of the page and the scripts': () => tool('tsc', []),
  Workflows: () => ifInstalled('actionlint', []),
  'Licences of npm packages': npmLicences,
  'Licences and bans of crates': () => licences('.'),
  'Licences and bans of xtask': () => licences('xtask'),
};

/**
 * These often wait for one crate, so the others run beside them.
 *
 * @type {Record<string, () => Promise<Count>>}
 */
const COMPILING_CHECKS = {
  'Rust lints': () => lints('.', '--workspace'),
  'Rust lints of xtask': () => lints('xtask', '--all-features'),
  'Rust documentation': () => cargo(['doc', '--no-deps', '--locked'], { RUSTDOCFLAGS: '-D warnings' }),
};

/** Runs all checks, prints the total, and fails if a check failed. */
export async function check() {
  requireRust();
  await locked('rust', requireComponents);
  await installAndCompile(DRAFT); // TypeScript reads the types of the bindings
  ignoreCargoTarget();
  printTotal((await allSettled([CHECKS, COMPILING_CHECKS].map(inTurn))).flat());
}

/** @param {Record<string, () => Promise<Count>>} checks */
async function inTurn(checks) {
  const counts = [];
  for (const [name, check] of Object.entries(checks)) {
    say(name);
    const count = await stage(name, check);
    counts.push({ ...count, failures: count.failed > 0 ? [name] : [] });
  }
  return counts;
}

/** @type {(args: string[], env?: Record<string, string>) => Promise<Count>} */
const cargo = async (args, env) => one(await run('cargo', args, env));

/** @type {(program: string, args: string[]) => Promise<Count>} */
const tool = async (program, args) => one(await run(npmBin(program), args));

/** @type {(program: string, args: string[]) => Promise<Count>} */
const ifInstalled = async (program, args) =>
  which(program) ? one(await run(program, args)) : without(program);

/** The licences that an npm package may have. deny.toml has those for crates. */
const PERMISSIVE = /^(MIT|MIT-0|ISC|0BSD|BSD-[23]-Clause|Apache-2\.0|BlueOak-1\.0\.0|CC0-1\.0|CC-BY-4\.0)$/;

/** Tools with a weak copyleft. No code of theirs reaches users. */
const ONLY_TOOLS = /node_modules\/(axe-core|lightningcss[\w-]*|@img\/sharp-[\w-]+)$/;

async function npmLicences() {
  /** @type {Record<string, { license?: string, link?: boolean }>} */
  const packages = JSON.parse(readFileSync('package-lock.json', 'utf8')).packages;
  const refused = Object.entries(packages).filter(([path, { license = '', link }]) => {
    const choices = license.replace(/[()]/g, '').split(' OR ');
    return !link && !ONLY_TOOLS.test(path) && !choices.some((choice) => PERMISSIVE.test(choice));
  });
  for (const [path, { license }] of refused) console.error(`${path} has the licence ${license}.`);
  return one(refused.length === 0);
}

/** Otherwise Biome would check Cargo's output if `CARGO_TARGET_DIR` is inside the repository. */
function ignoreCargoTarget() {
  const file = cargoTarget('.gitignore');
  if (!file.startsWith(root) || existsSync(file)) return;
  mkdirSync(cargoTarget('.'), { recursive: true });
  writeFileSync(file, '*\n');
}

/** Adds Clippy and rustfmt if they are missing. */
async function requireComponents() {
  const missing = ['clippy', 'fmt'].some((name) => ask('cargo', [name, '--version']) === undefined);
  if (!missing) return;
  const add = ['component', 'add', 'clippy', 'rustfmt'];
  if (which('rustup') && (await runQuietly('Adding clippy and rustfmt', 'rustup', add))) return;
  throw new Stop('clippy or rustfmt is missing: run "rustup component add clippy rustfmt".');
}
