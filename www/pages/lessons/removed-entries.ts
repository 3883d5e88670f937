// Finds the entries that servers have removed or lost, so that a lesson can show them struck out.

import type { RemovedEntry } from '../../diagrams/spotlight.ts';
import type { Session } from '../../engine/engine.ts';
import { Cluster, entriesOf } from '../../explain/steps/cluster.ts';

/** What each server has removed last, or lost with its power, between this event and the playhead. */
export function removedSince(session: Session, fromSeq: number): RemovedEntry[] {
  const cluster = new Cluster();
  const removed = new Map<string, RemovedEntry[]>();
  const record = (server: string, entries: readonly Omit<RemovedEntry, 'server'>[]) =>
    removed.set(
      server,
      entries.map((entry) => ({ ...entry, server })),
    );
  for (const traceEvent of session.events(0, session.seq())) {
    const { seq, event } = traceEvent;
    const unpowered = seq >= fromSeq && event.type === 'PoweredOff' ? cluster.server(event.server) : null;
    const had = unpowered ? entriesOf(unpowered, 1, Infinity) : [];
    cluster.apply(traceEvent);
    if (unpowered)
      record(
        unpowered.name,
        had.filter(({ index }) => index >= unpowered.log.length),
      );
    if (seq < fromSeq || event.type !== 'Noted' || event.note.type !== 'Truncated') continue;
    const server = cluster.server(event.server);
    record(server.name, entriesOf(server, event.note.from, event.note.through));
  }
  return [...removed.values()].flat();
}
