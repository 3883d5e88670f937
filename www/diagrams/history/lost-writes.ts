// Finds the writes that a client was told are done, and that the cluster has lost since.

import type { SessionView } from '../../engine/engine.ts';
import { hasCommand, timedSettings } from '../../engine/scenario.ts';
import { finish } from '../../engine/sliced.ts';
import { serverName, serverNumber } from '../../explain/format.ts';
import { isRead, operationLabel } from '../../explain/operation.ts';
import type { MarkKind, OpFrame, Scenario } from '../../generated/engine.ts';
import { labelOf, operationText, type Styled } from '../appearance.ts';
import { idOf, opOf, TraceExcerpt, unwrapped } from '../sequence/trace.ts';
import { lanesBackwards, latest, type Moment, tracked } from './latest.ts';
import type { LogPosition, LostWrite } from './types.ts';

/** Only so many of the latest writes are examined. The logs of a figure show no earlier ones. */
const MOST_WRITES = 12;
/** No entry leaves a log before one of these, except into a snapshot. */
const HARMS: readonly MarkKind[] = ['truncated', 'crashed', 'poweredOff', 'disk', 'restarted'];

export const isAcknowledgedWrite = ({ outcome, operation }: OpFrame): boolean =>
  outcome === 'ok' && !isRead(operation);

export class LostWrites {
  readonly #session: SessionView;
  readonly #scenario: Scenario;
  readonly #hasSnapshots: boolean;
  /** By operation: the event that acknowledged it, and its entries. A write that was retried can have several. */
  readonly #writes = new Map<number, { seq: number; positions: LogPosition[] }>();

  constructor(session: SessionView) {
    this.#session = session;
    this.#scenario = session.scenario();
    this.#hasSnapshots =
      hasCommand(this.#scenario, ({ type }) => type === 'snapshot') ||
      timedSettings(this.#scenario).some(({ setting }) => setting.name === 'snapshot-every');
  }

  /** Where a write stood, if it was acknowledged and lost before the event `seq`. Otherwise `null`. */
  positionOf(op: OpFrame, seq: number): LogPosition | null {
    if (!isAcknowledgedWrite(op) || this.#scenario.protocol !== 'raft') return null;
    const write = this.#writes.get(op.op) ?? this.#read(op);
    this.#writes.set(op.op, write);
    if (write.seq >= seq || !write.positions.every((one) => this.#isLost(op, one, seq))) return null;
    return write.positions.at(-1) ?? null;
  }

  #read({ seq, op, returnedUs }: OpFrame) {
    const trace = finish(new TraceExcerpt(this.#session, seq, returnedUs ?? 0, op).read());
    const request = trace.messages.find((message) => opOf(message) === op);
    const packet = request && unwrapped(request.packet);
    const id = packet?.type === 'Request' ? idOf(packet.command) : undefined;
    const positions: LogPosition[] = [];
    for (const { event } of id ? trace.events : []) {
      if (event.type !== 'Written' || !event.write.append) continue;
      const { first, entries } = event.write.append;
      for (const [i, { term, payload }] of entries.entries()) {
        const index = first + i;
        if (payload.type !== 'command' || idOf(payload.text) !== id) continue;
        if (!positions.some((one) => one.index === index && one.term === term))
          positions.push({ server: serverName(event.server), index, term });
      }
    }
    return { seq: trace.events.at(-1)?.seq ?? seq, positions };
  }

  /** Whether no server has the entry any more, or a later leader has committed another one in its place. */
  #isLost({ operation }: OpFrame, { index, term }: LogPosition, seq: number): boolean {
    const session = this.#session;
    const cellOf = (server: number, at = index) =>
      session.logAt(seq, server, at, 1).find((cell) => cell.index === at);
    // Servers that have lost their disks use the same terms again.
    const holders = session.copiesAt(seq, index, term).holders.map(serverNumber);
    const held = holders[0] === undefined ? undefined : cellOf(holders[0])?.operation;
    const isHeld = held !== undefined && operationLabel(held) === operationLabel(operation);
    const servers = Array.from({ length: this.#scenario.servers }, (_, i) => i + 1);
    if (!isHeld) {
      const mayBeInSnapshot =
        this.#hasSnapshots &&
        session.wasCommittedAt(seq, index, term) &&
        servers.some((server) => !cellOf(server, 1));
      if (!mayBeInSnapshot) return true;
    }
    return servers.some((server) => {
      const other = holders.includes(server) ? undefined : cellOf(server);
      return other !== undefined && other.term > term && session.wasCommittedAt(seq, index, other.term);
    });
  }
}

/** Those of the latest acknowledged writes that are lost at a moment. */
export function lostWritesIn(session: SessionView): (now: Moment) => readonly LostWrite[] {
  const writes = new LostWrites(session);
  const harm = latest(
    session,
    ({ marks }, before) => marks.findLast(({ kind, seq }) => HARMS.includes(kind) && seq < before) ?? null,
  );
  const acknowledged = tracked<{ seq: number; op: OpFrame }>((known, sinceUs, now) => {
    const found = new Map(known.map((one) => [one.op.op, one]));
    for (const { ops } of lanesBackwards(session, sinceUs, now.atUs)) {
      for (const op of ops.filter(isAcknowledgedWrite))
        if ((op.returnedUs ?? Infinity) <= now.atUs && !found.has(op.op))
          found.set(op.op, { seq: now.seq - 1, op });
      if (found.size >= known.length + MOST_WRITES) break;
    }
    const inOrder = [...found.values()].sort(
      (a, b) => (a.op.returnedUs ?? 0) - (b.op.returnedUs ?? 0) || a.op.op - b.op.op,
    );
    return inOrder.slice(-MOST_WRITES);
  });
  let last = { seq: 0, lost: [] as LostWrite[] };
  return (now) => {
    if (now.seq === last.seq) return last.lost;
    last = { seq: now.seq, lost: [] };
    for (const { op } of harm(now) ? acknowledged(now) : []) {
      const position = writes.positionOf(op, now.seq);
      if (position) last.lost.push({ ...position, op: op.op, operation: op.operation });
    }
    return last.lost;
  };
}

export const spokenLosses = (writes: readonly LostWrite[], ui: Styled): string[] =>
  writes.map(({ operation }) =>
    labelOf(ui, '#: #', operationText(ui, operation), labelOf(ui, 'acknowledged, then lost')),
  );
