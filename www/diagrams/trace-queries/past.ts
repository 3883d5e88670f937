// Finds what has led to the position at the playhead: what became of a write, and why the last leader lost its place.

import type { SessionView } from '../../base/engine/engine.ts';
import type { AnalysedWrite } from '../../generated/analysis.ts';
import type {
  CommitReason,
  Frame,
  LeaderHistory,
  OpFrame,
  TimelineLanes,
  Uncommitted,
} from '../../generated/engine.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { isRead } from '../../run/explain/operation.ts';
import { isClient } from '../transmission.ts';
import type { Name } from '../types.ts';

export interface WritePast {
  /** `null` if nobody has committed it, or the run began with that commit. */
  readonly commit: { readonly leader: Name; readonly reason: CommitReason } | null;
  /** `null` if it is committed, is in no log, or is in different entries on different servers. */
  readonly obstacle: Uncommitted | null;
  /** Whether its client waits for servers that have forgotten the request. */
  readonly isForgotten: boolean;
}

export class RunPast {
  readonly frame: Frame;
  readonly leaders: LeaderHistory;
  readonly #session: SessionView;
  readonly #timeline: TimelineLanes;

  /** Valid until the playhead moves. */
  constructor(session: SessionView) {
    this.#session = session;
    this.frame = session.frame(0, 3);
    this.#timeline = session.timelineLanes(0, this.frame.atUs, false);
    this.leaders = session.leaderHistory();
  }

  /** The latest read of any client. Its outcome is `waiting` until the playhead has passed its end. */
  lastRead(): OpFrame | undefined {
    return this.frame.clients
      .flatMap(({ last, current }) => [last ?? [], current ?? []].flat())
      .filter(({ operation }) => isRead(operation))
      .sort((a, b) => a.op - b.op)
      .at(-1);
  }

  ofWrite(write: AnalysedWrite): WritePast {
    const session = this.#session;
    const isForgotten = this.#isForgotten(write);
    const committed = write.entries.find(({ index, term }) =>
      session.wasCommittedAt(this.frame.seq, index, term),
    );
    if (committed)
      return { commit: this.#commitOf(committed.index, committed.term), obstacle: null, isForgotten };
    // A retry makes another entry. A count of one entry's copies is true of the write only if that entry is on every server that has any.
    const holders = new Set(write.entries.flatMap(({ servers }) => servers));
    const stored = write.entries.findLast(({ servers }) => servers.length === holders.size);
    const holder = stored?.servers[0];
    const obstacle = stored && holder ? session.whyUncommitted(holder, stored.index) : null;
    return { commit: null, obstacle, isForgotten };
  }

  #commitOf(index: number, term: number): WritePast['commit'] {
    const session = this.#session;
    for (const { id } of this.frame.servers) {
      const number = serverNumber(id);
      const seq = session.committed(number, index);
      if (seq === undefined || session.roleAt(seq, number)?.role !== 'leader') continue;
      // A later leader commits the entry once more, if its predecessor has not told it.
      if (session.wasCommittedAt(seq, index, term)) continue;
      const reason = session.whyCommittedAt(seq + 1, number, index, term);
      if (reason) return { leader: id, reason };
    }
    return null;
  }

  /** Only the leader that accepted a request answers it, and a crash erases the requests that it has. */
  #isForgotten({ op, entries, isRetried }: AnalysedWrite): boolean {
    const { clients, messages } = this.frame;
    const { spans } = this.#timeline.lanes;
    if (isRetried || entries.length === 0 || !clients.some(({ current }) => current?.op === op)) return false;
    // A request or its answer can still be on its way, also between two servers.
    if (messages.some(({ from, to, term }) => isClient(from) || isClient(to) || term === null)) return false;
    return entries.every(({ term }) => {
      const led = spans.find((span) => span.role === 'leader' && span.term === term);
      return led && spans.some((span) => span.server === led.server && !span.up && span.fromUs >= led.fromUs);
    });
  }
}
