// @ts-check
// Compiles the WebAssembly modules, and writes them with their JavaScript bindings to `www/pkg/`.

import { mkdirSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { PUBLISHED } from './builds.mjs';
import { cargoTarget } from './cargo-target.mjs';
import { buildStep, digest } from './if-changed.mjs';
import { requireRust, requireTarget, WASM } from './rust.mjs';
import { allSettled, run, Stop, say } from './shell.mjs';
import { stage } from './stages.mjs';

/** @import { Build } from './builds.mjs' */

/** The module that the first page and the element need. */
export const ENGINE = 'raft-wasm';

/** The engine, what the page runs in workers, the reader of traces, and the answers about logs. */
const MODULES = [ENGINE, 'raft-worker-wasm', 'raft-import-wasm', 'raft-outlook-wasm'];

/** The engine optimises these crates for size alone. The other modules do not, because that would slow their experiments and searches. */
const SMALL_CRATES = ['raft-session', 'raft-outlook', 'raft-program'].map(
  (name) => `--config=profile.page.package.${name}.opt-level='z'`,
);

/** What the modules are compiled from. */
export const RUST = [
  'Cargo.toml',
  'Cargo.lock',
  'crates',
  'scenarios/own',
  'xtask',
  'scripts/tasks/modules.mjs',
];

/**
 * Writes these modules of a build, in place of those of the other profile.
 *
 * @param {Build} build
 */
export async function buildModules({ profile }, names = MODULES) {
  const inputs = digest(RUST, profile);
  /** @type {Promise<void> | undefined} */
  let compiling;
  for (const name of names) {
    await buildStep('modules', `www/pkg/.stamp-${name}`, inputs, async () => {
      compiling ??= compile(profile, names);
      await compiling;
      say(`Writing the JavaScript bindings of ${name}`);
      const task = profile === PUBLISHED.profile ? 'sorted-bindings' : 'bindings';
      await xtask(task, cargoTarget(`${WASM}/${profile}/${name.replaceAll('-', '_')}.wasm`), 'www/pkg');
    });
  }
}

/** Compresses the engine for the published build. */
export async function compressEngine() {
  const engine = 'www/pkg/raft_wasm_bg.wasm';
  await buildStep('modules', 'www/pkg/.stamp-compressed', digest([engine, 'xtask']), () =>
    xtask('compress', engine, `${engine}.bin`, ['--features', 'compress']),
  );
}

/** Writes QuickJS to `www/pkg/quickjs/`, changed so that the page can stop any program. It needs `node_modules/`. */
export async function buildQuickjs() {
  const [module, folder] = ['node_modules/quickjs-wasi/quickjs.wasm', 'www/pkg/quickjs'];
  await buildStep('modules', `${folder}/.stamp`, digest([module, 'xtask']), async () => {
    say('Giving QuickJS a deadline');
    mkdirSync(folder, { recursive: true });
    await xtask('meter', module, `${folder}/quickjs.wasm`);
  });
}

function xtaskOptions() {
  const options = ['--quiet', '--locked', '--manifest-path', 'xtask/Cargo.toml'];
  // A moved target directory applies to `xtask` too, which would then wait while Cargo compiles the tests.
  if (cargoTarget('.') !== resolve('target')) options.push('--target-dir', cargoTarget('xtask'));
  return options;
}

/**
 * Compiles `xtask` at the same time, because the last crates of the engine wait for each other and leave a core idle.
 * A lower priority moves most of its work into that time.
 *
 * @type {(profile: string, names: string[]) => Promise<void>}
 */
async function compile(profile, names) {
  requireRust();
  await requireTarget(WASM);
  say(`Compiling ${names.join(', ')} to WebAssembly`);
  /** @type {(modules: string[], ...options: string[]) => Promise<boolean>} */
  const build = async (modules, ...options) => {
    if (modules.length === 0) return true;
    const packages = modules.flatMap((name) => ['--package', name]);
    const command = ['build', '--profile', profile, ...packages, ...options, '--locked', '--target', WASM];
    const what = modules.includes(ENGINE) ? 'the engine' : 'the modules of the tools';
    return stage(`Compiling ${what}`, () => run('cargo', command));
  };
  const small = profile === PUBLISHED.profile && names.includes(ENGINE) ? [ENGINE] : [];
  const others = names.filter((name) => !small.includes(name));
  const compiled = await allSettled([
    build(small, ...SMALL_CRATES).then((isBuilt) => isBuilt && build(others)),
    stage('Compiling xtask', () => run('nice', ['-n', '5', 'cargo', 'build', ...xtaskOptions()])),
  ]);
  if (compiled.includes(false)) throw new Stop('The Rust code could not be compiled: see above.');
}

/** @type {(task: string, module: string, output: string, options?: string[]) => Promise<void>} */
async function xtask(task, module, output, options = []) {
  const command = ['run', ...xtaskOptions(), ...options, '--', task, module, output];
  if (!(await stage(`xtask ${task} ${basename(module)}`, () => run('cargo', command)))) {
    throw new Stop(`${output} could not be written: see above.`);
  }
}
