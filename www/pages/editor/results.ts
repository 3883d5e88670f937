// What each line of a valid text did.

import { withNames } from '../../diagrams/appearance.ts';
import type { LineResult, LineResults } from '../../editor/line-results.ts';
import { addWarnings } from '../../editor/problems.ts';
import { openSession, type Session } from '../../engine/engine.ts';
import { isWithoutEffect } from '../../engine/scenario.ts';
import { type Sliced, simulate } from '../../engine/sliced.ts';
import { duration, time } from '../../explain/format.ts';
import { isRead } from '../../explain/operation.ts';
import type { OpFrame, StepResultFrame, TimedCommand } from '../../generated/engine.ts';
import { warningsOf } from '../../state/figure/warnings.ts';
import { skippedStepsResult } from './all-stops.ts';
import { noteResults } from './note-results.ts';
import { isPlayed, type Reading } from './reading.ts';

/** A longer run has results only for its first part. */
const MOST_EVENTS = 200_000;

const plain = (text: string): LineResult => ({ text, look: 'plain' });

export function* resultsOf(reading: Reading): Sliced<LineResults> {
  const results = new Map<number, LineResult>();
  /** A line can have several statements. */
  function add(line: number, { text, look }: LineResult): void {
    const before = results.get(line);
    if (text === '' || (before && before.look !== 'plain')) return;
    results.set(line, { text: (before ? `${before.text}; ` : '') + withNames(reading, text), look });
  }
  for (const { line, step, isReached, isExpectation } of reading.lines) {
    if (!isReached) add(line, { text: 'not reached', look: 'unreached' });
    else if (isExpectation) add(line, plain('holds'));
    else if (step?.result) add(line, stepResult(step.result));
  }
  if (reading.isTimed) for (const [line, result] of yield* timedResults(reading)) add(line, result);
  for (const [line, result] of [...noteResults(reading), ...skippedStepsResult(reading)])
    if (!results.has(line)) results.set(line, result);
  addWarnings(results, yield* warningsOf(reading.text));
  for (const { line, step } of reading.lines) {
    const result = results.get(line);
    if (result && step && isPlayed(step)) results.set(line, { ...result, unfolds: true });
  }
  return results;
}

function stepResult({ brief, failed, stopsRun }: StepResultFrame): LineResult {
  if (stopsRun) return { text: brief, look: 'failed' };
  return { text: brief, look: failed ? 'warning' : 'plain' };
}

function* timedResults({ text, scenario, lines }: Reading): Sliced<[line: number, LineResult][]> {
  const session = openSession(text);
  try {
    yield* simulate(session, scenario.endUs, () => session.eventCount() > MOST_EVENTS);
    const knownUs = Math.min(scenario.endUs, session.frame(1, 0, true).endUs);
    session.seek(knownUs);
    const acting = scenario.script.filter(({ command }) => !isWithoutEffect(command));
    const results: [number, LineResult][] = [];
    const taken = new Set<number>();
    for (const { line, timed } of lines.toSorted((a, b) => a.atUs - b.atUs)) {
      if (!timed || timed.atUs > knownUs || isWithoutEffect(timed.command)) continue;
      const nextUs = acting[acting.indexOf(timed) + 1]?.atUs ?? knownUs;
      // The lanes of a long window have only a sample, so the short one comes first.
      const op =
        operationOf(session, timed, timed.latestUs + 1, taken) ?? operationOf(session, timed, knownUs, taken);
      if (op) taken.add(op.op);
      results.push([line, op ? operationResult(op) : plain(nextLeader(session, timed.atUs, nextUs))]);
      yield 0;
    }
    return results;
  } finally {
    session.free();
  }
}

function operationOf(
  session: Session,
  { atUs, command }: TimedCommand,
  untilUs: number,
  taken: ReadonlySet<number>,
): OpFrame | undefined {
  if (command.type !== 'operation') return undefined;
  const { type, key } = command.operation;
  const isIt = ({ op, client, operation, invokedUs }: OpFrame) =>
    !taken.has(op) &&
    invokedUs >= atUs &&
    client === command.client &&
    operation.type === type &&
    operation.key === key;
  return session.lanes(atUs, untilUs).ops.find(isIt);
}

function operationResult({ outcome, operation, value, stale, invokedUs, returnedUs }: OpFrame): LineResult {
  if (outcome === 'waiting' || returnedUs === null) return plain('no answer');
  const after = `after ${duration(returnedUs - invokedUs)}`;
  if (outcome === 'failed') return { text: `fails ${after}`, look: 'warning' };
  if (outcome === 'unknown') return { text: `outcome unknown ${after}`, look: 'warning' };
  if (!isRead(operation)) return plain(`acknowledged ${after}`);
  const text = `returns ${value ?? 'nothing'} ${after}`;
  return stale ? { text: `${text}, which is stale`, look: 'warning' } : plain(text);
}

/** The first election that is won before the next command. */
function nextLeader(session: Session, fromUs: number, toUs: number): string {
  if (toUs <= fromUs) return '';
  const won = session
    .lanes(fromUs, toUs)
    .marks.find(({ kind, atUs }) => kind === 'elected' && fromUs <= atUs && atUs < toUs);
  return won ? `${won.server} is elected at ${time(won.atUs)}` : '';
}
