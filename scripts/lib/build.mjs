// Builds `dist/` from the sources. Each step runs only if its inputs changed.

import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { ifChanged } from './if-changed.mjs';
import { requireUnix } from './machine.mjs';
import { cargoFor, requireRust, WASM } from './rust.mjs';
import { writeServiceWorker } from './service-worker.mjs';
import { npmBin, root, run, runQuietly, Stop, say, which } from './shell.mjs';

/** Builds the page and, unless `all` is false, also the files for other websites, the front page and the documentation. */
export async function build({ all = true } = {}) {
  await installAndCompile();
  await buildPage();
  if (!all) return;
  await buildEmbeds();
  await buildSite();
}

/**
 * Builds the element if npm installs this repository as a dependency of another project. npm calls this after each installation, also in a
 * clone, where there is nothing to do.
 */
export async function buildAsDependency() {
  const installsFor = process.env.npm_config_local_prefix ?? root;
  if (realpathSync(installsFor) === realpathSync(root)) return;
  requireUnix();
  await buildEngine(['raft-wasm']);
  await buildQuickjs();
  await buildEmbeds();
}

/** Installs and compiles at the same time, because one waits for the network and the other for the processor. */
export async function installAndCompile() {
  await Promise.all([installNpmPackages(), buildEngine()]);
  await buildQuickjs();
}

let installing;

/** Installs `node_modules/` from the lock file. Steps that run at the same time share one installation. */
export function installNpmPackages() {
  installing ??= installFromLockFile();
  return installing;
}

async function installFromLockFile() {
  await ifChanged('node_modules', ['package-lock.json'], async () => {
    if (!which('npm')) throw new Stop('npm is missing: install Node together with npm.');
    const args = ['ci', '--no-audit', '--no-fund'];
    if (!(await runQuietly('Installing npm packages', 'npm', args))) {
      throw new Stop('The npm packages could not be installed: check the connection and run "npm ci".');
    }
  });
}

/** The WebAssembly modules: the engine of the page, what the page runs in workers, and the reader of traces. */
const MODULES = ['raft-wasm', 'raft-worker-wasm', 'raft-import-wasm'];

/** Compiles the WebAssembly modules and writes them with their JavaScript bindings to `www/pkg/`. The element needs only the engine. */
export async function buildEngine(names = MODULES) {
  const inputs = ['Cargo.toml', 'Cargo.lock', 'crates', 'xtask', 'scripts/lib/build.mjs'];
  await ifChanged('www/pkg', inputs, async () => {
    requireRust();
    const { program, args, env } = await cargoFor(WASM);
    say('Compiling the engine to WebAssembly');
    const packages = names.flatMap((name) => ['--package', name]);
    if (!(await run(program, ['build', '--profile', 'page', ...packages, '--locked', ...args], env))) {
      throw new Stop('The Rust code could not be compiled: see above.');
    }
    for (const name of names) await writeBindings(name);
  });
}

async function writeBindings(name) {
  say(`Writing the JavaScript bindings of ${name}`);
  const module = `target/${WASM}/page/${name.replaceAll('-', '_')}.wasm`;
  if (!(await xtask('bindings', module, 'www/pkg'))) {
    throw new Stop('The JavaScript bindings could not be written: see above.');
  }
}

/** Writes QuickJS to `www/pkg/quickjs/`, changed so that the page can stop any program. It needs `node_modules/`. */
export async function buildQuickjs() {
  const [module, folder] = ['node_modules/quickjs-wasi/quickjs.wasm', 'www/pkg/quickjs'];
  await ifChanged(folder, [module, 'xtask'], async () => {
    say('Giving QuickJS a deadline');
    mkdirSync(folder, { recursive: true });
    if (!(await xtask('meter', module, `${folder}/quickjs.wasm`))) {
      throw new Stop('QuickJS could not be changed: see above.');
    }
  });
}

/** It has its own target folder, because a second Cargo in the same folder would wait for the first. */
function xtask(...args) {
  const options = [
    '--quiet',
    '--locked',
    '--manifest-path',
    'xtask/Cargo.toml',
    '--target-dir',
    'target/xtask',
  ];
  return run('cargo', ['run', ...options, '--', ...args]);
}

/** The inputs of the page. `www` includes the compiled engine. */
const PAGE = [
  'index.html',
  'www',
  'scenarios',
  'lessons',
  'vite.config.ts',
  'package-lock.json',
  'scripts/lib',
];

async function buildPage() {
  await ifChanged('dist', PAGE, async () => {
    await bundle('the page', 'production');
    await writeServiceWorker('dist');
    mkdirSync('dist/releases', { recursive: true });
    writeFileSync('dist/releases/versions.txt', ''); // `npm run releases` fills this list
  });
}

/** Builds the element for other websites, and the page as one file. */
async function buildEmbeds() {
  await ifChanged('dist/embed', [...PAGE, 'package.json'], async () => {
    await bundle('the element for other websites', 'embed');
    await bundle('the element as one file', 'whole');
    await bundle('what draws first pictures for other websites', 'ahead');
    await bundle('the page as one file', 'single');
  });
}

/** The inputs of the front page and the documentation. Git's configuration says where the project is published. */
const SITE = [
  ...PAGE,
  'docs',
  'bench/README.md',
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  '.git/config',
];

/** Writes the front page, the pages for links, and the documentation. */
async function buildSite() {
  await ifChanged('dist/start', SITE, async () => {
    say('Writing the front page and the documentation');
    const { writeSite } = await import('./site.mjs'); // it needs `node_modules`
    await writeSite('dist');
  });
}

async function bundle(what, mode) {
  say(`Bundling ${what}`);
  if (!(await run(npmBin('vite'), ['build', '--logLevel', 'warn', '--mode', mode]))) {
    throw new Stop(`Vite could not bundle ${what}: see above.`);
  }
}
