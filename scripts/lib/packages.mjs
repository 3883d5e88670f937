// @ts-check
// Installs `node_modules/` from the lock file.

import { digest, ifChanged, isBuiltFrom } from './if-changed.mjs';
import { runQuietly, Stop, which } from './shell.mjs';

const ALL = 'node_modules/.stamp';
const lockFile = () => digest(['package-lock.json']);

/** @type {Promise<void> | undefined} */
let installing;

/** Installs all packages. Steps that run at the same time share one installation. */
export function installPackages() {
  installing ??= ifChanged(ALL, lockFile(), () => install('Installing npm packages', []));
  return installing;
}

/** Installs at least the packages of `www/package.json`, which are enough to bundle the page. */
export async function installPagePackages() {
  if (isBuiltFrom(ALL, lockFile())) return;
  await ifChanged('node_modules/.stamp-page', lockFile(), () =>
    install('Installing the npm packages of the page', ['--workspace', 'www']),
  );
}

/** @type {(what: string, options: string[]) => Promise<void>} */
async function install(what, options) {
  if (!which('npm')) throw new Stop('npm is missing: install Node together with npm.');
  if (!(await runQuietly(what, 'npm', ['ci', '--no-audit', '--no-fund', ...options]))) {
    throw new Stop('The npm packages could not be installed: check the connection and run "npm ci".');
  }
}
