// Works out again which server a replayed write or read goes to, and which client sends it.

import type { Command, Frame } from '../../generated/engine.ts';
import { leaderOf } from '../../run/explain/quorum.ts';
import { clientsOn } from '../../run/scenario/instructive.ts';
import { isServerId } from './names.ts';
import type { MovePosition } from './position.ts';
import { areTogether } from './sides.ts';

export type RequestCommand = Extract<Command, { type: 'operation' }>;

const sideOf = (server: string, { servers, groups }: MovePosition): Pick<MovePosition, 'servers'> => ({
  servers: servers.filter(({ id }) => areTogether(id, server, groups)),
});

/** Whether a request was meant for whoever leads its side. *Write* goes to a follower only if that side has no leader. */
export function isForLeader({ via, operation }: RequestCommand, earlier: MovePosition): boolean {
  if (!via || !isServerId(via)) return false;
  if (earlier.servers.some(({ id, up, role }) => id === via && up && role === 'leader')) return true;
  return operation.type !== 'Read' && leaderOf(sideOf(via, earlier)) === undefined;
}

/**
 * The server for such a request. `part` is the server that last took the part of `via`, which tells the side. A side without a leader
 * still gets the request, because its failure is what CheckQuorum changes.
 */
export function leaderFor(via: string, part: string, earlier: MovePosition, now: MovePosition): string {
  const side = earlier.groups ? sideOf(part, now) : now;
  const running = side.servers.filter(({ up }) => up);
  const same = running.find(({ id }) => id === part);
  const wasStale = leaderOf(sideOf(via, earlier))?.id !== via;
  if (wasStale && same?.role === 'leader') return part;
  return (leaderOf(side) ?? same ?? running[0] ?? now.servers[0])?.id ?? part;
}

/** A client on the side of `via`, and the commands that put it there. */
export function clientFor(
  client: string,
  via: string,
  now: Frame,
): { client: string; setup: readonly Command[] } {
  if (!now.groups || areTogether(client, via, now.groups)) return { client, setup: [] };
  const { clients, setup } = clientsOn([now.groups.findIndex((group) => group.includes(via))], now);
  return { client: clients[0] ?? client, setup };
}
