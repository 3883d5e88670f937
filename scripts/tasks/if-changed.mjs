// @ts-check
// Skips a build step if its inputs have not changed since its output was written.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { locked } from './lock.mjs';

/** Folders that are never an input: what builds write, and tests. */
const NO_INPUTS = ['target', 'pkg', 'node_modules', 'test', 'tests'];

/**
 * Runs `work` unless its output was built from the same inputs.
 *
 * @param {string} stamp a file that keeps the digest. Put it among the output, so that both are deleted together.
 * @param {string} inputs their digest
 * @param {() => Promise<void>} work throws if it fails
 */
export async function ifChanged(stamp, inputs, work) {
  if (isBuiltFrom(stamp, inputs)) return;
  rmSync(stamp, { force: true }); // work that fails halfway leaves neither the old output nor the new one
  await work();
  writeFileSync(stamp, inputs);
}

/**
 * Like `ifChanged`, for output that another command may be writing. Whoever gets the lock second finds the work done.
 *
 * @type {(lock: import('./lock.mjs').Lock, stamp: string, inputs: string, work: () => Promise<void>) => Promise<void>}
 */
export async function buildStep(lock, stamp, inputs, work) {
  if (!isBuiltFrom(stamp, inputs)) await locked(lock, () => ifChanged(stamp, inputs, work));
}

/** @type {(stamp: string, inputs: string) => boolean} */
export const isBuiltFrom = (stamp, inputs) => existsSync(stamp) && readFileSync(stamp, 'utf8') === inputs;

/**
 * A hash of the inputs of a step.
 *
 * @param {string[]} paths files and folders; missing ones count as empty
 * @param {string} settings whatever else changes the output
 */
export function digest(paths, settings = '') {
  const hash = createHash('sha256').update(`${process.platform} ${process.arch} ${settings}\n`);
  for (const file of paths.flatMap(filesIn)) {
    hash.update(`${file}\n`).update(readFileSync(file)).update('\n');
  }
  return hash.digest('hex');
}

/** @type {(path: string) => string[]} */
function filesIn(path) {
  if (!existsSync(path)) return [];
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path)
    .sort()
    .filter((name) => !name.startsWith('.') && !NO_INPUTS.includes(name))
    .flatMap((name) => filesIn(join(path, name)));
}
