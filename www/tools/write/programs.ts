// Scenarios with a program.

import { editScenario } from '../../base/engine/engine.ts';
import { SAVES_ITSELF } from '../../generated/own.ts';

/** The same scenario with the built-in Raft. */
export const withBuiltIn = (scenario: string): string => editScenario(scenario, { program: null });

/** The scenario of a stage with this program. */
export const withProgram = (scenario: string, program: string, stage: number): string =>
  editScenario(scenario, { program, autoSave: stage < SAVES_ITSELF });

/** The program without these lines. The other lines keep their numbers. */
export const programWithout = (program: string, first: number, last: number): string =>
  program
    .split('\n')
    .map((line, at) => (at + 1 >= first && at + 1 <= last ? '' : line))
    .join('\n');
