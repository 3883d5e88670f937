// @ts-check
// Measures the stages of a command, such as a compilation or a test suite, and prints them as a table.

import { AsyncLocalStorage } from 'node:async_hooks';
import { cpus } from 'node:os';

/**
 * All times are in seconds.
 *
 * @typedef {object} StageTimes
 * @property {string} name
 * @property {number} start since the command began
 * @property {number} wall
 * @property {number} cpu of the programs that the stage has started
 * @property {number} machine CPU time of the whole machine during the stage, which includes the stages that ran beside it
 */

/** @type {AsyncLocalStorage<StageTimes>} shell.mjs adds the CPU time of each program to the current stage. */
export const currentStage = new AsyncLocalStorage();

/** @type {StageTimes[]} */
const stages = [];
const machineAtStart = machineCpu();

/** @type {<T>(name: string, work: () => Promise<T>) => Promise<T>} */
export async function stage(name, work) {
  const times = { name, start: process.uptime(), wall: 0, cpu: 0, machine: 0 };
  stages.push(times);
  const before = machineCpu();
  try {
    return await currentStage.run(times, work);
  } finally {
    times.wall = process.uptime() - times.start;
    times.machine = machineCpu() - before;
  }
}

export function stageTable() {
  const total = {
    name: 'Total',
    start: 0,
    wall: process.uptime(),
    cpu: stages.reduce((sum, { cpu }) => sum + cpu, 0),
    machine: machineCpu() - machineAtStart,
  };
  const lines = [row('Stage (times in seconds)', ['start', 'wall', 'CPU', 'machine'])];
  for (const { name, start, wall, cpu, machine } of [...stages, total])
    lines.push(row(name, [start, wall, cpu, machine].map(Math.round)));
  return lines.join('\n');
}

/** @type {(name: string, cells: (string | number)[]) => string} */
const row = (name, cells) => name.padEnd(52) + cells.map((cell) => String(cell).padStart(8)).join('');

function machineCpu() {
  let ms = 0;
  for (const { times } of cpus()) ms += times.user + times.nice + times.sys;
  return ms / 1000;
}
