// The writes that a client was told are done, and that the cluster has lost since. The engine decides which.

import type { SessionView } from '../../base/engine/engine.ts';
import { hasCommand } from '../../base/engine/scenario.ts';
import { finish } from '../../base/engine/sliced.ts';
import type { Command, Frame, OpFrame } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import { labelOf, operationText, type Styled } from '../appearance.ts';
import type { LogPosition, LostWrite } from '../past.ts';
import { opOf, unwrapped } from '../transmission.ts';
import { idOf, TraceExcerpt } from './excerpt.ts';

/** The logs of a figure have no more columns. */
const MOST_WRITES = 12;

/** The operations within a range of time that are lost at its end. */
export function lostOperations(
  source: Pick<SessionView, 'timelineLanes'>,
  fromUs: number,
  toUs: number,
): OpFrame[] {
  const { lanes, lostWrites } = source.timelineLanes(fromUs, toUs, false);
  return lanes.ops.filter(({ op }) => lostWrites.includes(op)).sort((a, b) => a.op - b.op);
}

/** Whether a command can lose a write before any check reports a violation. */
function isRisky(command: Command): boolean {
  if (command.type === 'operation') return command.operation.type === 'LeaderWrite';
  if (command.type === 'fault') return !['crash', 'restart', 'pause', 'resume'].includes(command.fault);
  return command.type === 'recover';
}

/** Who follows whom in which term. `null` unless all running servers follow the same leader. */
function reignOf({ servers }: Frame): string | null {
  const running = servers.filter(({ up }) => up);
  const leader = running.find(({ role }) => role === 'leader');
  if (
    !leader ||
    running.some((one) => one !== leader && (one.leader !== leader.id || one.term !== leader.term))
  )
    return null;
  return [leader.id, leader.term, ...running.map(({ id }) => id)].join();
}

/** The latest writes that are lost in a frame. */
export function lostWritesIn(session: SessionView): (frame: Frame) => readonly LostWrite[] {
  const scenario = session.scenario();
  const hasRisk = hasCommand(scenario, isRisky);
  const positions = new Map<number, LogPosition | null>();
  let last = { seq: 0, step: -1, atUs: 0, reign: null as string | null, lost: [] as LostWrite[] };
  return (frame) => {
    const { seq, atUs, violations, protocol } = frame;
    // Most runs can lose nothing, and should not pay for the question in each frame.
    if (protocol !== 'raft' || (!hasRisk && violations.length === 0)) return [];
    const step = scenario.steps.findLastIndex(({ result }) => result !== null && result.toUs <= atUs);
    if (seq === last.seq && step === last.step) return last.lost;
    // A leader keeps its entries. So during its reign, only the newest writes need a look. But a step can report an old one late.
    const reign = scenario.steps.length === 0 ? reignOf(frame) : null;
    const wasSafe = reign !== null && reign === last.reign && last.lost.length === 0 && atUs >= last.atUs;
    const fromUs = wasSafe ? last.atUs : 0;
    last = { seq, step, atUs, reign, lost: [] };
    for (const op of lostOperations(session, fromUs, atUs).slice(-MOST_WRITES)) {
      if (!positions.has(op.op)) positions.set(op.op, positionOf(session, op));
      last.lost.push({ op: op.op, operation: op.operation, position: positions.get(op.op) ?? null });
    }
    return last.lost;
  };
}

/** The last entry that a leader made of a write. One that was retried can have several. */
function positionOf(session: SessionView, { seq, op, returnedUs }: OpFrame): LogPosition | null {
  const trace = finish(new TraceExcerpt(session, seq, returnedUs ?? 0, op).read());
  const request = trace.messages.find((message) => opOf(message) === op);
  const packet = request && unwrapped(request.packet);
  if (packet?.type !== 'Request') return null;
  let position: LogPosition | undefined;
  for (const { event } of trace.events) {
    if (event.type !== 'Written' || !event.write.append) continue;
    const { first, entries } = event.write.append;
    for (const [i, { term, payload }] of entries.entries()) {
      if (payload.type !== 'command' || idOf(payload.text) !== idOf(packet.command)) continue;
      if (!position || term > position.term) position = { servers: [], index: first + i, term };
      if (term === position.term) position.servers.push(serverName(event.server));
    }
  }
  return position ?? null;
}

export const spokenLosses = (writes: readonly LostWrite[], ui: Styled): string[] =>
  writes.map(({ operation }) =>
    labelOf(ui, '#: #', operationText(ui, operation), labelOf(ui, 'acknowledged, then lost')),
  );
