// What has changed in the logs between two stills.

import type { Frame, ServerFrame } from '../../generated/engine.ts';

/** The indexes of the entries that these servers have appended or replaced since, or that have become committed. */
export function changedIndexes(servers: readonly ServerFrame[], previous: Frame): number[] {
  const committed = Math.max(...previous.servers.map((one) => one.committedAtStop ?? one.commitIndex));
  const indexes: number[] = [];
  for (const { id, log, commitIndex } of servers) {
    const before = previous.servers.find((one) => one.id === id);
    for (const { index, term } of log) {
      const isReplaced = before?.log.some((old) => old.index === index && old.term !== term);
      if (isReplaced || index > (before?.lastIndex ?? 0) || (committed < index && index <= commitIndex))
        indexes.push(index);
    }
  }
  return indexes;
}
