// The results of steps, as the workbench shows them at the ends of their lines.

import { withNames } from '../diagrams/appearance.ts';
import { serverNames } from '../engine/scenario.ts';
import type { Outline, Scenario, ToldStepFrame } from '../generated/engine.ts';
import type { LineResult } from './line-results.ts';

/** The steps of a valid text by their line numbers. */
export function stepsByLine({ statements }: Outline, { steps }: Scenario): Map<number, ToldStepFrame[]> {
  const lines = new Map<number, ToldStepFrame[]>();
  for (const { line, step } of statements) {
    const told = step === null ? undefined : steps[step];
    if (told) lines.set(line, [...(lines.get(line) ?? []), told]);
  }
  return lines;
}

export function stepResults(outline: Outline, scenario: Scenario): Map<number, LineResult> {
  const names = serverNames(scenario);
  const lines = new Map<number, LineResult>();
  for (const [line, steps] of stepsByLine(outline, scenario)) {
    const results = steps.flatMap(({ result }) => result ?? []);
    const sentences = results.flatMap(({ sentence, asides }) => [sentence, ...asides]);
    const stops = results.some(({ stopsRun }) => stopsRun);
    if (stops) sentences.push('The run stops here.');
    const look = results.length === 0 ? 'unreached' : stops ? 'failed' : 'plain';
    lines.set(line, { text: withNames({ names }, sentences.join(' ').trim()), look });
  }
  return lines;
}
