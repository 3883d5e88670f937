// Finds how each server got into its role.

import type { SessionView } from '../../base/engine/engine.ts';
import type { LaneSpan, Lanes, Role, TraceEvent } from '../../generated/engine.ts';
import { serverNumber } from '../../run/explain/format.ts';
import type { RoleChange, RoleChangeReason } from '../past.ts';
import { bodyOf } from '../transmission.ts';
import type { TraceExcerpt } from './excerpt.ts';
import { eventsAt, lanesBackwards, type Moment, tracked } from './latest.ts';

/** The last move of each server that has made one. */
export function roleChangesIn(session: SessionView): (now: Moment) => readonly RoleChange[] {
  return tracked<RoleChange>((known, sinceUs, now) => {
    const found = new Map<string, RoleChange>();
    const instants = new Map<number, TraceExcerpt>();
    for (const lanes of lanesBackwards(session, sinceUs, now.atUs))
      for (const { server, fromUs } of possibleMoves(lanes)) {
        if (found.has(server) || fromUs < sinceUs || fromUs > now.atUs) continue;
        const trace = instants.get(fromUs) ?? eventsAt(session, fromUs);
        instants.set(fromUs, trace);
        const move = lastMove(trace, server, now.seq);
        if (move) found.set(server, move);
      }
    return [...known.filter(({ server }) => !found.has(server)), ...found.values()];
  });
}

/** When a server may have moved, the latest first. */
function possibleMoves({ spans, marks }: Lanes): Pick<LaneSpan, 'server' | 'fromUs'>[] {
  const previous = new Map<string, LaneSpan>();
  // Another pre-vote changes neither role nor term, so it starts no span.
  const possible = marks.flatMap(({ kind, server, atUs }) =>
    kind === 'timeout' && server ? { server, fromUs: atUs } : [],
  );
  const follows = (span: LaneSpan) => span.up && span.role === 'follower';
  for (const span of [...spans].sort((a, b) => a.fromUs - b.fromUs)) {
    const before = previous.get(span.server);
    if (before ? !follows(span) || !follows(before) : span.fromUs === 0) possible.push(span);
    previous.set(span.server, span);
  }
  return possible.sort((a, b) => b.fromUs - a.fromUs);
}

function lastMove(trace: TraceExcerpt, server: string, before: number): RoleChange | null {
  const number = serverNumber(server);
  for (const traced of [...trace.events].reverse()) {
    const { seq, event } = traced;
    if (seq >= before || !('server' in event) || event.server !== number) continue;
    const became = event.type === 'Noted' && event.note.type === 'Became' ? event.note : null;
    const was = became || event.type === 'Restarted' ? trace.source.roleAt(seq, number) : null;
    if (!was) continue;
    if (!became) return { server, from: 'down', to: 'follower', term: was.term, reason: 'restarts', seq };
    const { role: to, term } = became;
    if (was.role === 'follower' && to === 'follower') continue;
    const reason = reasonFor(trace, traced, was.role, to, term > was.term);
    return { server, from: was.role, to, term, reason, seq };
  }
  return null;
}

function reasonFor(
  trace: TraceExcerpt,
  became: TraceEvent,
  from: Role,
  to: Role,
  hasNewTerm: boolean,
): RoleChangeReason {
  const trigger = trace.triggerOf(became);
  const message = trigger && bodyOf(trigger)?.type;
  if (to === 'leader') return 'wins a majority';
  if (to !== 'follower') {
    if (message === 'TimeoutNow') return 'is told to take over';
    if (from === 'preCandidate' && to === 'candidate') return 'wins a pre-vote';
    return from === 'follower' ? 'times out' : 'times out again';
  }
  if (hasNewTerm) return 'finds a higher term';
  if (from !== 'leader') return message === 'RequestVote' ? 'grants a vote' : 'finds a leader';
  const previous = trace.event(became.seq - 1)?.event;
  return previous?.type === 'Noted' && previous.note.type === 'QuorumLost'
    ? 'loses its majority'
    : 'is removed';
}
