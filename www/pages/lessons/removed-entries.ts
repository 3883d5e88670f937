// Finds the entries that servers have removed, so that a lesson can show them struck out.

import type { RemovedEntry } from '../../diagrams/spotlight.ts';
import type { Session } from '../../engine/engine.ts';
import { Cluster, entriesOf } from '../../explain/steps/cluster.ts';

/** What each server has removed last, between this event and the playhead. */
export function removedSince(session: Session, fromSeq: number): RemovedEntry[] {
  const cluster = new Cluster();
  const removed = new Map<string, RemovedEntry[]>();
  for (const traceEvent of session.events(0, session.seq())) {
    cluster.apply(traceEvent);
    const { seq, event } = traceEvent;
    if (seq < fromSeq || event.type !== 'Noted' || event.note.type !== 'Truncated') continue;
    const server = cluster.server(event.server);
    const entries = entriesOf(server, event.note.from, event.note.through);
    removed.set(
      server.name,
      entries.map((entry) => ({ ...entry, server: server.name })),
    );
  }
  return [...removed.values()].flat();
}
