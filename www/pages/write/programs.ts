// Scenarios with a program: the text of a program follows the scenario, below a line `program`.

import { SAVES_ITSELF } from '../../generated/own.ts';

const PROGRAM = /^program[ \t]*\r?\n/m;

/** The program in a scenario; `null` if it has none. */
export function programOf(scenario: string): string | null {
  const line = PROGRAM.exec(scenario);
  return line === null ? null : scenario.slice(line.index + line[0].length);
}

/** The same scenario with the built-in Raft. */
export function withBuiltIn(scenario: string): string {
  const line = PROGRAM.exec(scenario);
  return (line === null ? scenario : scenario.slice(0, line.index)).replace(/^protocol own.*\n/m, '');
}

/** The scenario of a stage with this program. */
export function withProgram(scenario: string, program: string, stage: number): string {
  const protocol = `protocol own${stage < SAVES_ITSELF ? ' auto-save' : ''}`;
  return `${withBuiltIn(scenario)
    .replace(/^raft 1\n/m, `raft 1\n${protocol}\n`)
    .trimEnd()}\nprogram\n${program}`;
}

/** The program without these lines. The other lines keep their numbers. */
export const programWithout = (program: string, first: number, last: number): string =>
  program
    .split('\n')
    .map((line, at) => (at + 1 >= first && at + 1 <= last ? '' : line))
    .join('\n');
