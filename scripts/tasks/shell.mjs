// Runs other programs and shows their progress.

import { AsyncLocalStorage } from 'node:async_hooks';
import { spawn, spawnSync } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { homedir } from 'node:os';
import { basename, delimiter, join, resolve } from 'node:path';
import { currentStage } from './stages.mjs';

/** The repository's folder. All paths in these scripts are relative to it. */
export const root = join(import.meta.dirname, '../../');
process.chdir(root);

// A shell that was opened before Rust was installed does not have Rust on its PATH.
process.env.PATH += delimiter + join(homedir(), '.cargo', 'bin');

// A relative path would mean another directory to each program that runs in a subdirectory.
if (process.env.CARGO_TARGET_DIR) process.env.CARGO_TARGET_DIR = resolve(process.env.CARGO_TARGET_DIR);

/**
 * The file descriptors of the locks that the current step holds (lock.mjs).
 *
 * @type {AsyncLocalStorage<Record<string, number>>}
 */
export const heldLocks = new AsyncLocalStorage();

/**
 * A program inherits the locks, because it goes on writing if only this script is killed. A compiler does not: Cargo has its own locks, and
 * a daemon such as sccache would keep ours.
 *
 * @type {(program: string, args: string[]) => number[]}
 */
function inheritedLocks(program, args) {
  if (program === 'nice') return inheritedLocks(args[2], args.slice(3)); // after `-n INCREMENT`
  if (basename(program) === 'cargo' && args[0] !== 'run') return [];
  return Object.values(heldLocks.getStore() ?? {});
}

/** An error that the user can fix. Its message is one sentence: what is missing and what to do. */
export class Stop extends Error {}

/** Prints the name of the next step. */
export function say(text) {
  console.log(`\n▸ ${text}`);
}

/** GitHub Actions also shows the warning in the summary of the run. */
export function warn(text) {
  console.warn(`\n${process.env.GITHUB_ACTIONS ? '::warning::' : 'Warning: '}${text}`);
}

/** The path of a program on PATH, or `undefined`. */
export function which(program) {
  return process.env.PATH.split(delimiter)
    .map((folder) => join(folder, program))
    .find(isExecutable);
}

/** Whether a file is executable. */
export function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** The path of a program from an npm package. */
export function npmBin(program) {
  return join(root, 'node_modules', '.bin', program);
}

/** Runs a short program and returns its output, or `undefined` if it fails. */
export function ask(program, args) {
  const { status, stdout } = spawnSync(program, args, { encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** Runs a program and shows its output. Returns whether it succeeded. */
export function run(program, args, env = {}) {
  return succeeded(launch(program, args, env, ['inherit', 'inherit', 'inherit']));
}

/** Node cannot read a child's CPU time, but a shell can. This script runs its arguments, and then prints their times to descriptor 3. */
const TIMED = '"$@" 3>&-; status=$?; times >&3; exit $status';

/** Starts a program, and adds its CPU time to the current stage when it ends. */
function launch(program, args, variables, streams) {
  const env = { ...process.env, ...variables };
  const locks = inheritedLocks(program, args);
  const stage = currentStage.getStore();
  if (stage === undefined) return spawn(program, args, { stdio: [...streams, ...locks], env });
  const stdio = [...streams, 'pipe', ...locks];
  const child = spawn('/bin/sh', ['-c', TIMED, 'sh', program, ...args], { stdio, env });
  child.stdio[3].on('data', (times) => {
    // `times` prints user and system time, such as "1m2.5s 0m0.3s". Some locales use a decimal comma.
    for (const [, minutes, seconds] of String(times).matchAll(/(\d+)m([\d.,]+)s/g))
      stage.cpu += 60 * Number(minutes) + Number(seconds.replace(',', '.'));
  });
  return child;
}

/**
 * Runs a program without showing its output. Returns whether it succeeded, and all its output.
 *
 * @param {string} program
 * @param {string[]} args
 * @param {Record<string, string>} env
 * @param {(output: string, seconds: number) => string} [progress] a line to print every ten seconds
 */
export async function runAndRead(program, args, env = {}, progress) {
  const child = launch(program, args, env, ['ignore', 'pipe', 'pipe']);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text) => {
      output += text;
    });
  }
  const started = Date.now();
  const clock = progress && setInterval(() => console.log(progress(output, secondsSince(started))), 10_000);
  const ok = await succeeded(child);
  clearInterval(clock);
  return { ok, output };
}

/** Runs a long program and prints the elapsed time. Prints the end of the program's output only if it fails. */
export async function runQuietly(what, program, args, env = {}) {
  say(what);
  const started = Date.now();
  const { ok, output } = await runAndRead(program, args, env, (_, seconds) => `  … ${seconds} s`);
  const seconds = secondsSince(started);
  console.log(ok ? `  done in ${seconds} s` : `${lastLines(output)}\n  failed after ${seconds} s`);
  return ok;
}

/** @type {(ms: number) => number} */
export const secondsSince = (ms) => Math.round((Date.now() - ms) / 1000);

/**
 * Like `Promise.all`, but lets all steps end before it throws. So the message of a failure is the last thing that is printed.
 *
 * @template {readonly unknown[] | []} Steps
 * @param {Steps} steps
 */
export async function allSettled(steps) {
  await Promise.allSettled(steps);
  return Promise.all(steps);
}

function lastLines(output) {
  return output.trimEnd().split('\n').slice(-20).join('\n');
}

function succeeded(child) {
  return new Promise((resolve) => {
    child.on('error', (error) => {
      console.error(error.message);
      resolve(false);
    });
    child.on('close', (status) => resolve(status === 0));
  });
}
