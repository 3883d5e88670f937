// What each line of a text with times did.

import type { LineResult } from '../../app/text-editor/line-results.ts';
import { clusterState } from '../../base/engine/cluster-state.ts';
import { openSession, type Session } from '../../base/engine/engine.ts';
import { isWithoutEffect } from '../../base/engine/scenario.ts';
import { type Sliced, simulate } from '../../base/engine/sliced.ts';
import { withNames } from '../../diagrams/appearance.ts';
import type { OpFrame, TimedCommand } from '../../generated/engine.ts';
import { duration, time } from '../../run/explain/format.ts';
import { isRead } from '../../run/explain/operation.ts';
import type { Reading } from './reading.ts';

/** A longer run has results only for its first part. */
const MOST_EVENTS = 200_000;

const plain = (text: string): LineResult => ({ text, look: 'plain' });

export function* timedResults(reading: Reading): Sliced<Map<number, LineResult>> {
  const results = new Map<number, LineResult>();
  /** A line can have several statements. */
  function add(line: number, { text, look }: LineResult): void {
    const before = results.get(line);
    if (text === '' || (before && before.look !== 'plain')) return;
    results.set(line, { text: (before ? `${before.text}; ` : '') + withNames(reading, text), look });
  }
  for (const { line, isReached, isExpectation } of reading.lines) {
    if (!isReached) add(line, { text: 'not reached', look: 'unreached' });
    else if (isExpectation) add(line, plain('holds'));
  }
  if (reading.isTimed) for (const [line, result] of yield* commandResults(reading)) add(line, result);
  return results;
}

function* commandResults({ text, scenario, lines }: Reading): Sliced<[line: number, LineResult][]> {
  const session = openSession(text);
  try {
    yield* simulate(session, scenario.endUs, () => session.eventCount() > MOST_EVENTS);
    const knownUs = Math.min(scenario.endUs, clusterState(session).endUs);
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
