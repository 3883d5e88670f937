// Collects what the editor shows beside the lines of a valid text: results, hints and warnings.

import type { LineResult, LineResults } from '../../editor/line-results.ts';
import { addWarnings } from '../../editor/problems.ts';
import { stepResults } from '../../editor/step-results.ts';
import { searchIdleRules } from '../../engine/engine.ts';
import { outlineOf } from '../../engine/outline.ts';
import { hasSteps } from '../../engine/scenario.ts';
import type { Sliced } from '../../engine/sliced.ts';
import { withDefaults } from '../../scene/scene.ts';
import { hasInputs } from '../../state/figure/outline.ts';
import { warningsOfParsed } from '../../state/figure/warnings.ts';
import { skippedStepsResult } from './all-stops.ts';
import { falseCaptionResults } from './false-captions.ts';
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
  for (const [line, result] of readings.flatMap(falseCaptionResults)) results.set(line, result);
  const scenarios = readings.map(({ scenario }) => scenario);
  addWarnings(results, yield* warningsOfParsed(reading.text, scenarios));
  for (const { line, step } of readings.flatMap(({ lines }) => lines)) {
    const result = results.get(line);
    if (result && step && isPlayed(step)) results.set(line, { ...result, unfolds: true });
  }
  return results;
}

/** Adds the warnings about rules that are off in vain; `null` if there are none. That takes a replay, so the other results do not wait. */
export function* withIdleRules({ text, scene }: Reading, results: LineResults): Sliced<LineResults | null> {
  // The steps of a button or of the field `cases` may need the rule.
  if (scene.cases || hasInputs(withDefaults(scene))) return null;
  if (!outlineOf(text).statements.some(({ keyword }) => keyword === 'off')) return null;
  const search = searchIdleRules(text);
  try {
    while (search.playNext()) yield 0;
    const [warnings, all] = [search.warnings(), new Map(results)];
    addWarnings(all, warnings);
    return warnings.length > 0 ? all : null;
  } finally {
    search.free();
  }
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
