// Reads entries from the past of a log.

import type { SessionView } from '../../base/engine/engine.ts';
import { hasCommand } from '../../base/engine/scenario.ts';
import type { LogCell, TraceEvent } from '../../generated/engine.ts';
import type { PlacedEntry } from './claims.ts';
import { isInitialEntry, isRead, writtenValue } from './operation.ts';

/** The entries of a server just before an event, as sentences name them. */
export const entriesAt = (
  session: SessionView,
  seq: number,
  server: number,
  from: number,
  through: number,
): PlacedEntry[] =>
  session.logAt(seq, server, from, through - from + 1).map((cell) => {
    const { index, term, kind, text } = cell;
    if (isInitialEntry(cell)) return { index, term, text: `entry ${index}` };
    return { index, term, text: kind === 'configuration' ? 'a configuration' : text };
  });

/** Like {@link entriesAt}, for the entries that the event removes. Only acknowledged writes are struck out in red. */
export function entriesRemovedAt(
  session: SessionView,
  seq: number,
  server: number,
  from: number,
  through: number,
): PlacedEntry[] {
  const cells = session.logAt(seq, server, from, through - from + 1);
  const acknowledged = acknowledgedAmong(cells, session, session.events(seq, 1)[0] as TraceEvent);
  return entriesAt(session, seq, server, from, through).map((entry) => ({
    ...entry,
    isHarmless: !acknowledged.some(({ index }) => index === entry.index),
  }));
}

/** The entries that hold a write whose client has been told that it is done. A retry that succeeded with another entry does not count. */
export function acknowledgedAmong(
  cells: readonly LogCell[],
  session: SessionView,
  { seq, atUs }: Pick<TraceEvent, 'seq' | 'atUs'>,
): LogCell[] {
  const writes = cells.filter(({ operation }) => operation && !isRead(operation));
  if (writes.length === 0) return [];
  const committed = writes.filter(({ index, term }) => session.wasCommittedAt(seq, index, term));
  const answersEarly = hasCommand(
    session.scenario(),
    (command) => command.type === 'operation' && command.operation.type === 'LeaderWrite',
  );
  // Most runs remove only uncommitted entries, and need not read all operations.
  if (committed.length === 0 && !answersEarly) return [];
  const answered = session
    .lanes(0, atUs)
    .ops.filter((op) => op.outcome === 'ok' && (op.returnedUs ?? 0) <= atUs && !isRead(op.operation));
  return writes.filter((cell) =>
    answered.some(
      ({ operation }) =>
        operation.key === cell.operation?.key &&
        writtenValue(operation) === writtenValue(cell.operation) &&
        (operation.type === 'LeaderWrite' || committed.includes(cell)),
    ),
  );
}
