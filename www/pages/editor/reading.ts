// Reads the editor's text: its errors, or else its scenario and the moment that each line stands for.

import { Text } from '@codemirror/state';
import { timeAt, timedCommands } from '../../editor/decorations.ts';
import { hasOwnTime, isExpectation } from '../../editor/line-edits.ts';
import type { LineResult, LineResults } from '../../editor/line-results.ts';
import { parseStatements } from '../../editor/merge-edits.ts';
import { stepsByLine } from '../../editor/step-results.ts';
import { parseScenario, resolveSteps } from '../../engine/engine.ts';
import { hasSteps, serverNames } from '../../engine/scenario.ts';
import type { ParseErrorFrame, Scenario, TimedCommand, ToldStepFrame } from '../../generated/engine.ts';
import { figureSceneOf } from '../../scene/figure-link.ts';
import { readFigureText } from '../../scene/figure-text.ts';
import type { StatedScene } from '../../scene/scene.ts';
import { scenarioErrors } from '../run/scenario-errors.ts';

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

export interface Reading {
  readonly text: string;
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
  const places = scenarioErrors(text, { open: resolveSteps });
  const results = new Map<number, LineResult>();
  for (const { line, message } of readFigureText(text).errors)
    results.set(line, { text: message, look: 'failed' });
  for (const { line, reason } of places) results.set(line, { text: reason, look: 'failed' });
  return results.size > 0 ? { results, places } : null;
}

const isTimed = (scenario: Scenario, { clip, atUs }: StatedScene): boolean =>
  !hasSteps(scenario) &&
  (scenario.script.length > 0 || scenario.protocol !== 'raft' || Boolean(clip || atUs));

/** The text must be valid. */
export function readingOf(text: string): Reading {
  const scenario = parseScenario(text);
  const scene = figureSceneOf(text);
  const doc = Text.of(text.split('\n'));
  const lines = hasSteps(scenario) ? stepLines(doc, scenario) : timedLines(doc, scenario);
  return {
    text,
    scenario,
    scene,
    isTimed: isTimed(scenario, scene),
    names: serverNames(scenario),
    lines,
  };
}

function stepLines(doc: Text, scenario: Scenario): RunLine[] {
  const lines: RunLine[] = [];
  let atUs = 0;
  for (const [line, steps] of stepsByLine(doc, scenario))
    for (const step of steps) {
      atUs = step.result?.toUs ?? atUs;
      lines.push({
        line,
        atUs,
        step,
        isReached: step.result !== null,
        isExpectation: step.kind === 'expect',
      });
    }
  return lines;
}

function timedLines(doc: Text, { script, endUs }: Scenario): RunLine[] {
  const lines: RunLine[] = [];
  const add = (line: number, atUs: number, rest: Pick<RunLine, 'isExpectation' | 'timed'>) =>
    lines.push({ line, atUs: Math.min(atUs, endUs), isReached: atUs <= endUs, ...rest });
  const written = byTime(timedCommands(doc));
  const parsed = byTime(script);
  for (const [atUs, commands] of written)
    for (const [i, { from }] of commands.entries()) {
      // Commands of one time keep their order. A statement that stands for several of them spoils the count.
      const timed = parsed.get(atUs)?.length === commands.length ? parsed.get(atUs)?.[i] : undefined;
      add(doc.lineAt(from).number, timed?.latestUs ?? atUs, { isExpectation: false, timed });
    }
  for (const { from, text } of parseStatements(doc.toString())) {
    const line = doc.lineAt(from).number;
    if (isExpectation(text)) add(line, hasOwnTime(text) ? timeAt(doc, line) : endUs, { isExpectation: true });
  }
  return lines.sort((a, b) => a.line - b.line);
}

function byTime<Item extends { readonly atUs: number }>(items: readonly Item[]): Map<number, Item[]> {
  const groups = new Map<number, Item[]>();
  for (const item of items) groups.set(item.atUs, [...(groups.get(item.atUs) ?? []), item]);
  return groups;
}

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
