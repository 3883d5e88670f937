// @ts-check
// Counts tests and checks, and prints their total.

import { stageTable } from './stages.mjs';

/** @typedef {{ passed: number, failed: number, skipped: number, failures?: string[] }} Count `failures` has the names that are known */

/** @type {(ok: boolean) => Count} */
export const one = (ok) => ({ passed: Number(ok), failed: Number(!ok), skipped: 0 });

/**
 * A suite that failed without reporting a failed test counts as one failure. So does a suite that ran no test.
 *
 * @type {(ok: boolean, count: Count) => Count}
 */
export const honest = (ok, count) =>
  (ok && count.passed > 0) || count.failed > 0 ? count : { ...count, failed: 1 };

/** @type {(counts: Count[]) => Count} */
export function sum(counts) {
  /** @param {'passed' | 'failed' | 'skipped'} key */
  const total = (key) => counts.reduce((sum, count) => sum + count[key], 0);
  const failures = counts.flatMap((count) => count.failures ?? []);
  return { passed: total('passed'), failed: total('failed'), skipped: total('skipped'), failures };
}

/** @type {(count: Count) => string} */
export const inWords = ({ passed, failed, skipped }) =>
  `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;

/**
 * Prints the times of the stages, the failed tests, which a long log would bury, and the total. Makes the command fail if a test failed.
 *
 * @param {Count[]} counts
 */
export function printTotal(counts) {
  console.log(`\n${stageTable()}\n`);
  const total = sum(counts);
  for (const name of total.failures ?? []) console.log(`failed: ${name}`);
  console.log(`\n${inWords(total)}`);
  if (total.failed > 0) process.exitCode = 1;
}

/**
 * What a test or check counts as if it lacks a program. With `ALL_TOOLS=1`, as in CI, it fails.
 *
 * @type {(program: string) => Count}
 */
export function without(program) {
  const isRequired = process.env.ALL_TOOLS !== undefined;
  console.log(`${isRequired ? 'failed' : 'skipped'}: ${program} is not installed`);
  return isRequired ? one(false) : { passed: 0, failed: 0, skipped: 1 };
}
