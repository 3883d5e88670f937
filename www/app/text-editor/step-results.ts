// The results of steps, as *Script* and the page *Editor* show them at the ends of their lines.

import { playedStatements } from '../../base/engine/outline.ts';
import type { Outline, Scenario, StepResultFrame, ToldStepFrame } from '../../generated/engine.ts';
import type { LineResult } from './line-results.ts';

/** The steps of a valid text by their line numbers. */
export function stepsByLine(outline: Outline, scenario: Scenario): Map<number, ToldStepFrame[]> {
  const lines = new Map<number, ToldStepFrame[]>();
  for (const { line, step } of playedStatements(outline, scenario)) {
    const told = step === null ? undefined : scenario.steps[step];
    if (told) lines.set(line, [...(lines.get(line) ?? []), told]);
  }
  return lines;
}

/** The page *Editor* has them `brief`, because its picture shows the sentence. */
export function stepResults(
  outline: Outline,
  scenario: Scenario,
  length: 'brief' | 'full',
): Map<number, LineResult> {
  const lines = new Map<number, LineResult>();
  for (const [line, steps] of stepsByLine(outline, scenario)) {
    const results = steps.flatMap(({ result }) => result ?? []);
    const text = length === 'brief' ? briefText(steps) : fullText(results);
    const look = lookOf(results);
    if (text !== '' || look !== 'plain') lines.set(line, { text, look });
  }
  return lines;
}

function lookOf(results: readonly StepResultFrame[]): LineResult['look'] {
  if (results.length === 0) return 'unreached';
  if (results.some(({ stopsRun }) => stopsRun)) return 'failed';
  return results.some(({ failed }) => failed) ? 'warning' : 'plain';
}

function briefText(steps: readonly ToldStepFrame[]): string {
  const parts: string[] = [];
  for (const { kind, result } of steps)
    if (result) parts.push(kind === 'expect' && !result.failed ? 'holds' : result.brief);
  return parts.length === 0 ? 'not reached' : parts.filter(Boolean).join('; ');
}

function fullText(results: readonly StepResultFrame[]): string {
  const sentences = results.flatMap(({ sentence, asides }) => [sentence, ...asides]);
  if (results.some(({ stopsRun }) => stopsRun)) sentences.push('The run stops here.');
  return sentences.join(' ').trim();
}
