// Collects what the editor shows beside the lines of a valid text: results, hints and warnings.

import type { LineResult, LineResults } from '../../app/text-editor/line-results.ts';
import { addWarnings } from '../../app/text-editor/problems.ts';
import { stepResults } from '../../app/text-editor/step-results.ts';
import { searchIdleRules } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { hasSteps } from '../../base/engine/scenario.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import { hasInputs } from '../../features/figures/state/outline.ts';
import { warningsOfParsed } from '../../features/figures/state/warnings.ts';
import { withDefaults } from '../../stage/scene/scene.ts';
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

/** Why a replay cannot show whether a disabled rule matters. */
function whyUnchecked({ scene, scenario }: Reading): string | null {
  if (!hasSteps(scenario)) return 'that needs a scenario with steps';
  if (scene.cases) return 'the field “cases” may need it';
  return hasInputs(withDefaults(scene)) ? 'a reader’s input may need it' : null;
}

/** Marks the `off` lines that change nothing or were not checked; `null` if there are none. That takes a replay, so the other results do not wait. */
export function* withIdleRules(reading: Reading, results: LineResults): Sliced<LineResults | null> {
  const { text } = reading;
  const lines = outlineOf(text).statements.filter(({ keyword }) => keyword === 'off');
  if (lines.length === 0) return null;
  const why = whyUnchecked(reading);
  if (why) {
    const all = new Map(results);
    for (const { line } of lines) {
      const own = results.get(line);
      if (own && own.look !== 'plain') continue;
      const text = [own?.text.replace(/\.$/, ''), `effect not checked: ${why}`].filter(Boolean).join('; ');
      all.set(line, { ...own, text, look: 'plain' });
    }
    return all;
  }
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
