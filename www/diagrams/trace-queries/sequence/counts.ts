// Counts the servers behind a leader's decision, for the sequence diagram and the cluster's quorums.

import type { Majority, TraceEvent } from '../../../generated/engine.ts';
import { serverNumber } from '../../../run/explain/format.ts';
import { bodyOf, type Transmission, termOf } from '../../transmission.ts';
import type { Name } from '../../types.ts';
import type { TraceExcerpt } from '../excerpt.ts';

/** How many of the leader's voters these servers are. */
export function countAt(
  trace: Pick<TraceExcerpt, 'source'>,
  seq: number,
  leader: Name,
  servers: readonly Name[],
): Majority[] {
  return trace.source
    .majoritiesAt(seq, [], serverNumber(leader))
    .map((set) => ({ ...set, counted: set.voters.filter((voter) => servers.includes(voter)) }));
}

/** The copies that a leader knew of at a commit. It had an entry of an earlier term on disk when it stood for election. */
export function confirmationsOf(trace: TraceExcerpt, committed: TraceEvent, index: number) {
  if (committed.event.type !== 'Committed') return null;
  const { seq } = committed;
  const { server } = committed.event;
  const leader = trace.source.roleAt(seq, server);
  if (leader?.role !== 'leader') return null;
  const replies = new Map<Name, Transmission>();
  const counted = (isCreator: boolean, hasOwnCopy: boolean) => {
    const count = countAt(trace, seq, leader.name, [...(hasOwnCopy ? [leader.name] : []), ...replies.keys()]);
    return { on: leader.name, count, replies, isCreator };
  };
  let synced = 0;
  for (const earlier of trace.before(committed)) {
    const { event } = earlier;
    const reply = event.type === 'Delivered' ? trace.triggerOf(earlier) : null;
    if (reply?.to === leader.name && termOf(reply) === leader.term) {
      const body = bodyOf(reply);
      if (body?.type === 'AppendEntriesReply' && body.success && body.index >= index)
        replies.set(reply.from, reply);
    }
    if (!('server' in event) || event.server !== server) continue;
    if (event.type === 'Noted' && event.note.type === 'Became' && event.note.role !== 'leader')
      return counted(false, true);
    if (event.type === 'Synced' || event.type === 'SyncClaimed' || event.type === 'SyncPostponed')
      synced = Math.max(synced, event.through);
    if (event.type === 'Written' && event.write.append && event.write.append.first <= index) {
      // With a slow disk, the followers can be a majority before the leader's own copy counts.
      return counted(true, synced >= event.write.id);
    }
  }
  return null;
}
