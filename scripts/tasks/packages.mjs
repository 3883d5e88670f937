// @ts-check
// Installs `node_modules/` from the lock file.

import { rmSync, writeFileSync } from 'node:fs';
import { buildStep, digest, isBuiltFrom } from './if-changed.mjs';
import { runQuietly, Stop, which } from './shell.mjs';
import { stage } from './stages.mjs';

const ALL = 'node_modules/.stamp';
const PAGE = 'node_modules/.stamp-page';
const lockFile = () => digest(['package-lock.json']);

/** @type {Promise<void> | undefined} */
let installing;

/** Installs all packages. Steps that run at the same time share one installation. */
export function installPackages() {
  installing ??= buildStep('packages', ALL, lockFile(), async () => {
    await install('Installing npm packages', []);
    writeFileSync(PAGE, lockFile()); // another command may be waiting to install only these
  });
  return installing;
}

/** Installs at least the packages of `www/package.json`, which are enough to bundle the page. */
export async function installPagePackages() {
  if (isBuiltFrom(ALL, lockFile())) return;
  await buildStep('packages', PAGE, lockFile(), () =>
    install('Installing the npm packages of the page', ['--workspace', 'www']),
  );
}

/** @type {(what: string, options: string[]) => Promise<void>} */
async function install(what, options) {
  if (!which('npm')) throw new Stop('npm is missing: install Node together with npm.');
  for (const stamp of [ALL, PAGE]) rmSync(stamp, { force: true }); // npm may be interrupted while it deletes the packages
  if (!(await stage(what, () => runQuietly(what, 'npm', ['ci', '--no-audit', '--no-fund', ...options])))) {
    throw new Stop('The npm packages could not be installed: check the connection and run "npm ci".');
  }
}
