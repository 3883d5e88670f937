// Reads when each server switches to another configuration.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Configuration } from '../../generated/engine.ts';
import { configurationKey, type MemberChange, type MemberHistory } from '../members.ts';

/** From the start of the run until `toUs`. */
export function memberHistory(
  source: Pick<SessionView, 'events' | 'timelineLanes'>,
  toUs: number,
): MemberHistory {
  const began = source.events(0, 1)[0]?.event;
  const voters = Array.from({ length: began?.type === 'Began' ? began.voters : 0 }, (_, i) => i + 1);
  const initial: Configuration = { voters, outgoing: [], learners: [] };
  const current = new Map<string, Configuration>();
  const entries = new Set<string>();
  const changes: MemberChange[] = [];
  const { marks } = source.timelineLanes(0, toUs, false).lanes;
  for (const [i, { kind, server, seq, atUs }] of marks.entries()) {
    if (server === null || (kind !== 'configuration' && kind !== 'restarted')) continue;
    // A server starts with the initial voters, unless it finds a configuration on its disk.
    const next = marks[i + 1];
    if (
      kind === 'restarted' &&
      next?.kind === 'configuration' &&
      next.server === server &&
      next.atUs === atUs
    )
      continue;
    const event = kind === 'configuration' ? source.events(seq, 1)[0]?.event : undefined;
    const note = event?.type === 'Noted' && event.note.type === 'ConfigurationChanged' ? event.note : null;
    const [before, after] = [current.get(server) ?? initial, note?.configuration ?? initial];
    if (configurationKey(before) === configurationKey(after)) continue;
    // A snapshot has its configuration at another index, so only a server that is up to date can bring back an earlier one.
    const entry = `${note?.index} ${configurationKey(after)}`;
    const latest = changes.findLast((change) => change.isFirst)?.after ?? initial;
    const isKnown =
      entries.has(configurationKey(after)) && configurationKey(before) !== configurationKey(latest);
    const isFirst = (note?.index ?? 0) > 0 && !entries.has(entry) && !isKnown;
    changes.push({ server, seq, atUs, before, after, isFirst });
    entries.add(entry).add(configurationKey(after));
    current.set(server, after);
  }
  return { initial, changes };
}
