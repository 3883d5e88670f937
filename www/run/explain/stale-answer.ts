// Finds out what a stale read answered, what it should have answered, and why the server did not know better.

import { type EventLookup, sendingOf } from '../../base/engine/causes.ts';
import type { SessionView } from '../../base/engine/engine.ts';
import type { Frame, Lanes, ServerFrame, TraceEvent, ViolationContext } from '../../generated/engine.ts';
import { clientName, serverName, serverNumber } from './format.ts';
import { isRead, writtenValue } from './operation.ts';
import { isMajority, leaderOf } from './quorum.ts';
import type { Way } from './ways-to-read.ts';

/** Why a server that asked nobody else answered with an old value. */
export type StaleCause =
  /** Its copy of the data lacks a write. `leader` is the leader from which it is cut off. */
  | { readonly kind: 'behind'; readonly leader: string | null }
  /** It believes that it still leads. */
  | { readonly kind: 'replaced'; readonly successor: string | null; readonly isCutOff: boolean }
  /** It was replaced, but its lease still runs. */
  | { readonly kind: 'lease'; readonly successor: string | null; readonly isClockBehind: boolean };

export interface StaleAnswer {
  readonly client: string;
  readonly server: string;
  readonly key: string;
  readonly way: Way;
  /** What the server answered. */
  readonly value: string | null;
  /** The newer value that a client was told before the read began. */
  readonly current: string | null;
  /** `null` if the server asked the others, and the answer is still old. Then a disk or a rule has failed. */
  readonly cause: StaleCause | null;
}

/** The cluster at the time of an answer. */
export interface Standing {
  readonly servers: readonly Pick<ServerFrame, 'id' | 'up' | 'role' | 'term'>[];
  readonly groups: readonly (readonly string[])[] | null;
}

/** The cause of an old value that a server gave without asking the others. */
export function staleCause(
  server: string,
  way: Way,
  { servers, groups }: Standing,
  isItsMajority: (ids: readonly string[]) => boolean,
  clocks: readonly Pick<ServerFrame, 'id' | 'clockAheadUs'>[] = [],
): StaleCause {
  const self = servers.find(({ id }) => id === server);
  const ahead = servers.filter(({ term }) => term > (self?.term ?? 0));
  const leader = leaderOf({ servers });
  const sideOf = (id = '') => groups?.find((group) => group.includes(id));
  const [side, leadersSide] = [sideOf(server), sideOf(leader?.id)];
  const isCutOff = side !== undefined && leadersSide !== undefined && side !== leadersSide;
  const successor = leader && ahead.includes(leader) ? leader.id : null;
  if (way === 'stale' || (successor === null && !isItsMajority(ahead.map(({ id }) => id))))
    return { kind: 'behind', leader: leader && isCutOff ? leader.id : null };
  if (way !== 'lease') return { kind: 'replaced', successor, isCutOff };
  const aheadUs = clocks.find(({ id }) => id === server)?.clockAheadUs ?? 0;
  return { kind: 'lease', successor, isClockBehind: clocks.some((other) => other.clockAheadUs > aheadUs) };
}

/** The stale read that a violation is about. `null` if it is about something else, or if the two values do not show it. */
export function staleAnswerIn(
  { stale, events }: ViolationContext,
  trace: EventLookup,
  run: Pick<SessionView, 'lanes' | 'majoritiesAt'>,
  frame: Frame,
): StaleAnswer | null {
  const read = stale === null ? null : trace.operation(stale);
  const involved = events.flatMap((seq) => trace.event(seq) ?? []);
  const last = involved.at(-1);
  // The violation is found when the server sends its answer, or when the client gets it.
  const sent = last && sendingOf(last.event.type === 'Sent' ? last.seq : last.cause, trace);
  const packet = sent?.event.packet;
  if (!read || !sent || packet?.type !== 'Response' || packet.op !== stale || packet.reply.type !== 'Done')
    return null;
  const { value } = packet.reply;
  const current = involved
    .flatMap((event) => valuesTold(event, read.key, trace))
    .findLast((other) => other !== value);
  if (current === undefined) return null;
  const server = serverName(packet.from);
  const isAlone = read.type === 'Read' && sendingOf(sent.cause, trace)?.event.packet.type === 'Query';
  const standing = () => standingIn(run.lanes(sent.atUs, sent.atUs));
  const isItsMajority = (ids: readonly string[]) =>
    isMajority(run.majoritiesAt(sent.seq, Uint32Array.from(ids, serverNumber), packet.from));
  const cause = isAlone ? staleCause(server, read.mode, standing(), isItsMajority, frame.servers) : null;
  const way = read.type === 'Read' ? read.mode : 'log';
  return { client: clientName(packet.to), server, key: read.key, way, value, current, cause };
}

/** The value of a key that a client learns with this event, if any. */
function valuesTold({ event }: TraceEvent, key: string, trace: EventLookup): (string | null)[] {
  if (event.type !== 'Returned' || event.outcome.type !== 'Ok') return [];
  const operation = trace.operation(event.op);
  if (operation?.key !== key) return [];
  return [isRead(operation) ? event.outcome.value : writtenValue(operation)];
}

export const standingIn = ({ spans, walls }: Lanes): Standing => ({
  servers: [...new Map(spans.map((span) => [span.server, { ...span, id: span.server }])).values()],
  groups: walls.at(-1)?.groups ?? null,
});
