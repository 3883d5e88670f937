// Reads the editor's text: its errors, or else its scenario and the moment that each line stands for.

import type { LineResults } from '../../app/text-editor/line-results.ts';
import { errorResults } from '../../app/text-editor/problems.ts';
import { caseAlone, withCase } from '../../base/engine/cases.ts';
import { parseScenario } from '../../base/engine/engine.ts';
import { caseAtLine, outlineOf, playedStatements } from '../../base/engine/outline.ts';
import { hasSteps, serverNames } from '../../base/engine/scenario.ts';
import type { Ui } from '../../diagrams/types.ts';
import type {
  ParseErrorFrame,
  Scenario,
  Statement,
  StepResultFrame,
  TimedCommand,
  ToldStepFrame,
} from '../../generated/engine.ts';
import { isReported } from '../../run/explain/steps/results.ts';
import { scenarioErrors } from '../../stage/controller/scenario-errors.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import type { StatedScene } from '../../stage/scene/scene.ts';

/** A step, a timed command or an expectation. */
export interface RunLine {
  readonly line: number;
  /** The moment after it. */
  readonly atUs: number;
  readonly isReached: boolean;
  readonly isExpectation: boolean;
  readonly step?: ToldStepFrame;
  readonly timed?: TimedCommand | undefined;
}

/** A text with cases has a reading for each. It leaves out the lines of the others. */
export interface Reading {
  readonly text: string;
  /** The text to open for this run: with cases, one that plays this case. */
  readonly run: string;
  readonly statements: readonly Statement[];
  readonly scenario: Scenario;
  readonly scene: StatedScene;
  /** Otherwise it has steps, or nothing yet. */
  readonly isTimed: boolean;
  /** What the text calls its servers. */
  readonly names: Map<string, string>;
  /** In the order of the text. */
  readonly lines: readonly RunLine[];
}

export interface TextErrors {
  readonly results: LineResults;
  readonly places: readonly ParseErrorFrame[];
}

/** `null` if the text is valid. This only parses, so it is quick however long the steps take. */
export function errorsOf(text: string): TextErrors | null {
  const places = scenarioErrors(text);
  const results = errorResults(text, places);
  return results.size > 0 ? { results, places } : null;
}

const isTimed = (scenario: Scenario, { clip, atUs }: StatedScene): boolean =>
  !hasSteps(scenario) &&
  (scenario.script.length > 0 || scenario.protocol !== 'raft' || Boolean(clip || atUs));

/** The text must be valid. `position` chooses one of its cases. */
export function readingOf(text: string, position?: number): Reading {
  const run = position === undefined ? text : withCase(text, position);
  const scenario = parseScenario(run);
  const scene = figureSceneOf(text);
  const statements = playedStatements(outlineOf(text), scenario);
  const lines = hasSteps(scenario) ? stepLines(statements, scenario) : timedLines(statements, scenario);
  return {
    text,
    run,
    statements,
    scenario,
    scene,
    isTimed: isTimed(scenario, scene),
    names: serverNames(scenario),
    lines,
  };
}

/** The reading of the same text for another case. */
export const readingOfCase = (reading: Reading, position: number | null): Reading =>
  position === null || position === (reading.scenario.cases?.shown ?? position)
    ? reading
    : readingOf(reading.text, position);

/** The reading that has this line. */
export const readingAt = (reading: Reading, line: number): Reading =>
  readingOfCase(reading, caseAtLine(outlineOf(reading.text), line));

/** The figure of this reading alone, without the other cases. */
export const singleRunText = ({ text, scenario: { cases } }: Reading): string =>
  cases ? withFields(caseAlone(text, cases.shown), readFigureText(text).fields) : text;

function stepLines(statements: readonly Statement[], { steps }: Scenario): RunLine[] {
  const lines: RunLine[] = [];
  let atUs = 0;
  for (const { line, step: position } of statements) {
    const step = position === null ? undefined : steps[position];
    if (!step) continue;
    atUs = step.result?.toUs ?? atUs;
    lines.push({ line, atUs, step, isReached: step.result !== null, isExpectation: step.kind === 'expect' });
  }
  return lines;
}

function timedLines(statements: readonly Statement[], { script, endUs }: Scenario): RunLine[] {
  const lines: RunLine[] = [];
  for (const { line, kind, commands, atUs: ownUs } of statements) {
    if (kind !== 'command' && kind !== 'expectation') continue;
    // A statement such as `cut S1<->S2` has the result of its last command.
    const timed = script[commands.at(-1) ?? -1];
    const atUs = timed?.latestUs ?? ownUs ?? endUs;
    const isExpectation = kind === 'expectation';
    lines.push({ line, atUs: Math.min(atUs, endUs), isReached: atUs <= endUs, isExpectation, timed });
  }
  return lines;
}

/** Whether a step has been reached, and is one in which something can happen. */
export const isPlayed = (step: ToldStepFrame): step is ToldStepFrame & { result: StepResultFrame } =>
  (step.kind === 'action' || step.kind === 'wait') && isReported(step.result);

/** The time that the steps of a line take, with both ends; `null` if none is played. */
export function spanOfLine({ lines }: Reading, line: number): Ui['window'] | null {
  const results = lines.flatMap((one) =>
    one.line === line && one.step && isPlayed(one.step) ? one.step.result : [],
  );
  const [first, last] = [results[0], results.at(-1)];
  return first && last ? { fromUs: first.fromUs, toUs: last.toUs } : null;
}

/** What the picture calls servers and clients. */
export const pictureNames = ({ names, scene }: Reading): Map<string, string> =>
  new Map([...names, ...Object.entries(scene.names ?? {})]);

/** The moment after a line; `null` before the first step or command. */
export const momentAfter = ({ lines }: Reading, line: number): number | null =>
  lines.findLast((one) => one.line <= line)?.atUs ?? null;

/** The line of the step that is under way at a moment, or of the latest command. Before the first of them, it is the line above. */
export function lineAtMoment({ lines, text }: Reading, atUs: number): number {
  let found = { line: lines[0] ? Math.max(1, lines[0].line - 1) : text.split('\n').length, fromUs: 0 };
  for (const one of lines) {
    const fromUs = one.step?.result?.fromUs ?? one.atUs;
    if (one.isReached && !one.isExpectation && found.fromUs <= fromUs && fromUs <= atUs)
      found = { line: one.line, fromUs };
  }
  return found.line;
}
