// The notes of the layer `heartbeats`: where followers commit, where servers apply, and where a lease is extended.

import type { LeaseSpan, LogCell, TraceEvent } from '../../../generated/engine.ts';
import { serverName, serverNumber } from '../../../run/explain/format.ts';
import { isMajority } from '../../../run/explain/quorum.ts';
import type { SequenceNote } from '../../sequence/types.ts';
import { hasType, type Transmission, termOf } from '../../transmission.ts';
import type { Name } from '../../types.ts';
import type { TraceExcerpt } from '../excerpt.ts';
import { countAt } from './counts.ts';
import { roundOf } from './follow.ts';

/** A note, and the messages that led to it. */
export interface Effect {
  readonly note: SequenceNote;
  readonly causes: readonly Transmission[];
}

export function effectsOf(trace: TraceExcerpt): Effect[] {
  const [first, last] = [trace.events[0], trace.events.at(-1)];
  if (!first || !last) return [];
  const { leases } = trace.source.timelineLanes(first.atUs, last.atUs, false);
  const rounds = leases.length > 0 ? new AnsweredRounds(trace, first, leases) : null;
  const effects: Effect[] = [];
  for (const traced of trace.events) {
    const effect = applying(trace, traced) ?? rounds?.extension(traced);
    if (effect) effects.push(effect);
  }
  return effects;
}

/** One note for all that a server commits and applies at once. A leader's commit has a note of its own, with its count. */
function applying(trace: TraceExcerpt, traced: TraceEvent): Effect | null {
  const { seq, atUs, event } = traced;
  if (event.type !== 'Committed' && event.type !== 'Applied') return null;
  const { server } = event;
  const isOfBatch = (other: TraceEvent | null) =>
    other?.atUs === atUs && 'server' in other.event && other.event.server === server;
  const leads = trace.source.roleAt(seq, server)?.role === 'leader';
  if (event.type === 'Committed' && leads) return null;
  // The replies to clients lie between the entries that a server applies.
  const batch = (step: 1 | -1): TraceEvent[] => {
    const found: TraceEvent[] = [];
    for (let at = trace.event(seq + step); at?.atUs === atUs; at = trace.event(at.seq + step)) {
      const { type } = at.event;
      if (isOfBatch(at) && (type === 'Applied' || (type === 'Committed' && step < 0))) found.push(at);
      if (type === 'Delivered' || type === 'Committed' || (step < 0 && found.length > 0)) break;
    }
    return found;
  };
  const [before] = event.type === 'Applied' ? batch(-1) : [];
  if (before && (before.event.type === 'Applied' || !leads)) return null;

  const indexes = [traced, ...batch(1)].flatMap((one) =>
    one.event.type === 'Applied' ? one.event.index : [],
  );
  const trigger = trace.triggerOf(traced);
  const causes = trigger && !leads ? [trigger] : [];
  const place = { on: serverName(server), seq, atUs };
  if (event.type === 'Committed' && indexes.length === 0)
    return { note: { kind: 'learns-commit', index: event.through, ...place }, causes };
  const index = indexes.at(-1) ?? 0;
  const cell: LogCell | undefined = trace.source.logAt(seq, server, index, 1)[0];
  const commits = event.type === 'Committed';
  return { note: { kind: 'applies', commits, entries: indexes.length, index, cell, ...place }, causes };
}

/** Far enough back to find each follower's last reply, if it is still of any use to the leader. */
const EVENTS_BEFORE = 2000;

/** A lease starts anew when a majority has answered a later round of heartbeats than before (thesis 6.4.1). */
class AnsweredRounds {
  readonly #trace: TraceExcerpt;
  readonly #leases: readonly LeaseSpan[];
  /** By leader and term, each follower's reply to the latest round. */
  readonly #replies = new Map<string, Map<Name, Transmission>>();

  constructor(trace: TraceExcerpt, first: TraceEvent, leases: readonly LeaseSpan[]) {
    this.#trace = trace;
    this.#leases = leases;
    for (let seq = Math.max(0, first.seq - EVENTS_BEFORE); seq < first.seq; seq++) {
      const reply = this.#newReply(trace.event(seq) as TraceEvent);
      if (reply) this.#repliesWith(reply).set(reply.from, reply);
    }
  }

  extension(traced: TraceEvent): Effect | null {
    const reply = this.#newReply(traced);
    if (!reply) return null;
    const { seq, atUs } = traced;
    const replies = this.#repliesWith(reply);
    const before = this.#confirmed(seq, reply.to, [...replies.values()]);
    replies.set(reply.from, reply);
    const after = this.#confirmed(seq, reply.to, [...replies.values()]);
    if (!after || after.round === before?.round) return null;
    const lease = this.#leases.find(
      ({ server, term, fromUs, toUs }) =>
        server === reply.to && term === termOf(reply) && fromUs <= atUs && atUs <= toUs,
    );
    if (!lease || this.#trace.source.roleAt(seq, serverNumber(reply.to))?.role !== 'leader') return null;
    const { count, causes } = after;
    const isNew = lease.fromUs === atUs;
    return { note: { kind: 'lease', isNew, count, on: reply.to, seq: seq + 0.5, atUs }, causes };
  }

  #repliesWith(reply: Transmission): Map<Name, Transmission> {
    const key = `${reply.to} ${termOf(reply)}`;
    const replies = this.#replies.get(key) ?? new Map();
    this.#replies.set(key, replies);
    return replies;
  }

  /** The reply that an event delivers, if it answers a later round than its sender has so far. */
  #newReply(traced: TraceEvent): Transmission | null {
    const reply = traced.event.type === 'Delivered' ? this.#trace.triggerOf(traced) : null;
    if (!reply || !hasType(reply, 'AppendEntriesReply')) return null;
    return roundOf(reply) > roundOf(this.#repliesWith(reply).get(reply.from)) ? reply : null;
  }

  /** The latest round that a majority has answered. */
  #confirmed(seq: number, leader: Name, replies: readonly Transmission[]) {
    for (const round of [...new Set(replies.map(roundOf))].sort((a, b) => b - a)) {
      const causes = replies.filter((reply) => roundOf(reply) >= round);
      const count = countAt(this.#trace, seq, leader, [leader, ...causes.map(({ from }) => from)]);
      if (isMajority(count)) return { round, count, causes };
    }
    return null;
  }
}
