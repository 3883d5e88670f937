// All warnings for the author of a text: about its `#|` lines, its commands and its expectations.

import { scenariosOf } from '../../../base/engine/cases.ts';
import { searchWarnings } from '../../../base/engine/engine.ts';
import { outlineOf, partOf, playedStatements } from '../../../base/engine/outline.ts';
import { identityOf } from '../../../base/engine/scenario.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { LineWarning, Scenario, Statement } from '../../../generated/engine.ts';
import { isMarkedLine } from '../../../stage/scene/field-entries.ts';
import type { SceneText } from '../../../stage/scene/scene.ts';
import { fieldWarnings } from './field-warnings.ts';

const STEP_MS = 5;

/** In the order of their lines. Throws a `ParseErrorFrame` if the text is no scenario. */
export function* warningsOf(text: string, attributes?: SceneText): Sliced<LineWarning[]> {
  return yield* warningsOfParsed(text, scenariosOf(text), attributes);
}

/** For a caller that already has the scenario of each case. */
export function* warningsOfParsed(
  text: string,
  scenarios: readonly Scenario[],
  attributes?: SceneText,
): Sliced<LineWarning[]> {
  const lines = text.split('\n');
  const ofCases = scenarios.map((scenario) => fieldWarnings(text, scenario, attributes));
  // A field has an effect if it has one in any case.
  const isInAll = (line: number) => ofCases.every((own) => own.some((one) => one.line === line));
  const all = ofCases.flat().filter(({ line }) => !isMarkedLine(lines[line - 1] ?? '') || isInAll(line));
  for (const scenario of scenarios)
    all.push(...(yield* scenario.cases ? caseWarnings(text, scenario) : searched(text)));
  // Each case finds those of the shared lines.
  return [...new Map(all.map((one) => [identityOf(one), one])).values()].sort((a, b) => a.line - b.line);
}

function* searched(text: string, position?: number): Sliced<LineWarning[]> {
  const search = searchWarnings(text, position);
  try {
    while (search.runSome(STEP_MS)) yield 0;
    return search.warnings();
  } finally {
    search.free();
  }
}

interface CheckedCase {
  readonly statements: readonly Statement[];
  readonly warnings: readonly LineWarning[];
}

/** The cases of two texts. */
const REMEMBERED = 10;
const checked = new Map<string, CheckedCase>();

/** A case is run again only if its own statements have changed. An edit of another case merely moves them. */
function* caseWarnings(text: string, scenario: Scenario): Sliced<LineWarning[]> {
  const outline = outlineOf(text);
  const statements = playedStatements(outline, scenario);
  const written = statements.map((one, i) => [partOf(text, one), one.line === statements[i - 1]?.line]);
  const key = identityOf([scenario.cases?.labels.length, written]);
  let known = checked.get(key);
  if (!known) {
    const ofText = new Set(outline.warnings.map(identityOf));
    const found = yield* searched(text, scenario.cases?.shown);
    known = { statements, warnings: found.filter((one) => !ofText.has(identityOf(one))) };
  }
  checked.delete(key);
  checked.set(key, known);
  for (const oldest of checked.keys()) if (checked.size > REMEMBERED) checked.delete(oldest);
  return [...outline.warnings, ...known.warnings.map((one) => moved(one, known.statements, statements))];
}

function moved(warning: LineWarning, before: readonly Statement[], now: readonly Statement[]): LineWarning {
  const { correction } = warning;
  const line = now[before.findIndex((one) => one.line === warning.line)]?.line ?? warning.line;
  if (!correction) return { ...warning, line };
  const corrected = before.findLastIndex(({ from }) => from <= correction.from);
  const by = (now[corrected]?.from ?? 0) - (before[corrected]?.from ?? 0);
  return {
    ...warning,
    line,
    correction: { ...correction, from: correction.from + by, to: correction.to + by },
  };
}
