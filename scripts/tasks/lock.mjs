// @ts-check
// File locks that let several npm commands run in one clone. The kernel releases a lock when its holder and the programs that inherited it
// have ended, so even SIGKILL leaves no stale lock. No npm package can do this job, because installing packages needs a lock too.

import { spawn } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { heldLocks, say, which } from './shell.mjs';

/** Not in `target/` or `node_modules/`, because a lock whose file was deleted excludes nobody. */
const FOLDER = '.locks';

/** Each lock, with what its holder does. To avoid deadlocks, take them in this order. */
const LOCKS = {
  queue: 'is next to use www/pkg',
  output: 'uses another build of the page',
  'debug-tests': 'runs the Rust tests',
  'optimised-tests': 'runs the optimised Rust tests',
  vitest: 'runs the unit tests',
  playwright: 'runs the browser tests',
  packages: 'installs npm packages or bundles the website', // one lock, because `npm ci` deletes the bundler
  modules: 'compiles the WebAssembly modules',
  rust: 'sets up Rust',
  chromium: 'sets up Chromium',
  firefox: 'sets up Firefox',
  generators: 'installs site generators',
  apt: 'installs Debian packages',
};

/** @typedef {keyof typeof LOCKS} Lock */

/**
 * Runs `work` while nobody else holds the lock. `work` may take the same lock again.
 *
 * @type {<T>(lock: Lock, work: () => Promise<T>) => Promise<T>}
 */
export async function locked(lock, work) {
  if (heldLocks.getStore()?.[lock] !== undefined) return work();
  return holding(lock, await acquire(lock, 'exclusive'), work);
}

/**
 * Runs `work` beside the commands that need the same `version` of the build output, and never beside one that needs another. Do not nest it.
 *
 * @type {<T>(version: string, work: () => Promise<T>) => Promise<T>}
 */
export async function sharingOutput(version, work) {
  const current = `${FOLDER}/version`;
  const descriptor = await locked('queue', async () => {
    if (!existsSync(current) || readFileSync(current, 'utf8') !== version)
      await locked('output', async () => writeFileSync(current, version));
    return acquire('output', 'shared');
  });
  return holding('output', descriptor, work);
}

/** @type {<T>(lock: Lock, descriptor: number, work: () => Promise<T>) => Promise<T>} */
async function holding(lock, descriptor, work) {
  try {
    return await heldLocks.run({ ...heldLocks.getStore(), [lock]: descriptor }, work);
  } finally {
    await flock(descriptor, 'unlock', false); // a daemon that `work` started may still have the file open
    closeSync(descriptor);
  }
}

/** @type {(lock: Lock, mode: 'shared' | 'exclusive') => Promise<number>} */
async function acquire(lock, mode) {
  mkdirSync(FOLDER, { recursive: true });
  const descriptor = openSync(`${FOLDER}/${lock}`, 'a+');
  if (await flock(descriptor, mode, false)) return descriptor;
  say(`Waiting for another npm command, which ${LOCKS[lock]}`);
  if (!(await flock(descriptor, mode, true)))
    console.warn('  File locks do not work here, so run only one npm command at a time.');
  return descriptor;
}

/** Each operation of flock(2), for the `flock` program and for Perl. */
const OPERATIONS = {
  shared: { option: '-s', flag: 'LOCK_SH' },
  exclusive: { option: '-x', flag: 'LOCK_EX' },
  unlock: { option: '-u', flag: 'LOCK_UN' },
};

/**
 * Node has no flock(2), so a child calls it. The lock belongs to the open file, and outlives that child. macOS has Perl, but no `flock` program.
 *
 * @type {(descriptor: number, operation: keyof typeof OPERATIONS, wait: boolean) => Promise<boolean>}
 */
function flock(descriptor, operation, wait) {
  const { option, flag } = OPERATIONS[operation];
  const [program, args] = which('flock')
    ? ['flock', [option, ...(wait ? [] : ['-n']), '0']]
    : ['perl', ['-MFcntl=:flock', '-e', `flock(STDIN, ${flag}${wait ? '' : ' | LOCK_NB'}) or exit 1`]];
  return new Promise((resolve) => {
    const child = spawn(program, args, { stdio: [descriptor, 'ignore', 'ignore'] });
    child.on('error', () => resolve(false));
    child.on('exit', (status) => resolve(status === 0));
  });
}
