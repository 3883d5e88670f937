// Finds the entries that servers have removed or lost, so that a lesson can show them struck out.

import type { Session } from '../../../base/engine/engine.ts';
import type { RemovedEntry } from '../../../diagrams/spotlight.ts';
import { serverName } from '../../../run/explain/format.ts';
import { entriesAt, entriesRemovedAt } from '../../../run/explain/placed-entries.ts';

/** An index beyond the end of any log. */
const END = 2 ** 31;

/** What each server has removed last, or lost with its power, between this event and the playhead. */
export function removedSince(session: Session, fromSeq: number): RemovedEntry[] {
  const removed = new Map<number, RemovedEntry[]>();
  for (const { seq, event } of session.events(fromSeq, Math.max(0, session.seq() - fromSeq))) {
    if (event.type !== 'PoweredOff' && (event.type !== 'Noted' || event.note.type !== 'Truncated')) continue;
    const had = entriesRemovedAt(session, seq, event.server, 1, END);
    const lastKept = entriesAt(session, seq + 1, event.server, 1, END).at(-1)?.index ?? 0;
    const server = serverName(event.server);
    removed.set(
      event.server,
      had.filter(({ index }) => index > lastKept).map((entry) => ({ ...entry, server })),
    );
  }
  return [...removed.values()].flat();
}
