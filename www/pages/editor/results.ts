// Collects what the editor shows beside the lines of a valid text: results, hints and warnings.

import type { LineResult, LineResults } from '../../editor/line-results.ts';
import { addWarnings } from '../../editor/problems.ts';
import { stepResults } from '../../editor/step-results.ts';
import { outlineOf } from '../../engine/outline.ts';
import { hasSteps } from '../../engine/scenario.ts';
import type { Sliced } from '../../engine/sliced.ts';
import { warningsOf } from '../../state/figure/warnings.ts';
import { skippedStepsResult } from './all-stops.ts';
import { noteResults } from './note-results.ts';
import { isPlayed, type Reading, readingOfCase } from './reading.ts';
import { timedResults } from './timed-results.ts';

export function* resultsOf(reading: Reading): Sliced<LineResults> {
  const readings = reading.scenario.cases?.labels.map((_, position) => readingOfCase(reading, position)) ?? [
    reading,
  ];
  const results = new Map<number, LineResult>();
  for (const one of readings)
    for (const [line, result] of yield* runResults(one)) if (!results.has(line)) results.set(line, result);
  addWarnings(results, yield* warningsOf(reading.text));
  for (const { line, step } of readings.flatMap(({ lines }) => lines)) {
    const result = results.get(line);
    if (result && step && isPlayed(step)) results.set(line, { ...result, unfolds: true });
  }
  return results;
}

function* runResults(reading: Reading): Sliced<LineResults> {
  const { text, scenario } = reading;
  const results = hasSteps(scenario)
    ? stepResults(outlineOf(text), scenario, 'brief')
    : yield* timedResults(reading);
  for (const [line, result] of [...noteResults(reading), ...skippedStepsResult(reading)])
    if (!results.has(line)) results.set(line, result);
  return results;
}
