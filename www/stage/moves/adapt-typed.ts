// Rewrites one typed move of the earlier run for the cluster as it is in the replay, as adapt.ts does for commands.

import type { Command, Frame } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import type { Correspondence } from './adapt.ts';
import type { StopReason } from './obstacles.ts';
import type { MovePosition } from './position.ts';
import { followFault, isRepair } from './repairs.ts';
import { mapByRole, renameBy, type ServerMapping, withPart } from './server-mapping.ts';
import { clientOf, joinerOf, type Move, namedIn, serverSet, serversIn, withServers } from './typed/kinds.ts';

export interface AdaptedMoves {
  readonly moves: readonly Move[];
  readonly servers: ServerMapping;
  readonly next: Correspondence;
}

/** `commands` are what the move's steps have resolved into. Both runs began with at least `sharedServers` servers. */
export function adaptTyped(
  move: Move,
  commands: readonly Command[],
  earlier: MovePosition,
  now: Frame,
  known: Correspondence,
  sharedServers: number,
): AdaptedMoves | StopReason {
  const joiner = joinerOf(move, earlier.servers.length);
  const previous = joiner
    ? withPart(known.servers, joiner, serverName(now.servers.length + 1))
    : known.servers;
  const ownFaults = commands.filter(({ type }) => ['fault', 'cut', 'mend', 'planAll'].includes(type));
  const isRepairing = ownFaults.some((command) => isRepair(command, known.faults));
  const isReplacing = move[0] === 'replace' || move[0] === 'beginReplacing';
  const named = namedIn(move).slice(0, isReplacing ? 2 : undefined);

  let byRole = mapByRole(previous, isRepairing ? [] : named, earlier, now, sharedServers);
  // A former leader still gets a request, because its refusal is what CheckQuorum changes.
  if (byRole === 'noLeader' && clientOf(move)) byRole = previous;
  if (typeof byRole === 'string') return byRole;
  const servers = isRepairing || named.length === 0 ? previous : byRole;

  const faults = new Map(known.faults);
  const [followed] = ownFaults.map((command) => followFault(command, faults, renameBy(servers)));
  const mapped = withServers(move, isRepairing && followed ? followed : renameBy(servers));
  return {
    moves: [withAllServers(mapped, earlier, now)],
    servers: byRole,
    next: { ...known, servers, faults },
  };
}

/** Corrects the moves that list a set of servers, which may have other members now. */
function withAllServers(move: Move, earlier: MovePosition, now: Frame): Move {
  const [kind, first = '', second = ''] = move;
  switch (kind) {
    case 'replace':
    case 'beginReplacing':
      return [
        kind,
        first,
        second,
        serverSet([...now.configuration.voters.filter((id) => id !== first), second]),
      ];
    case 'restartAll':
      // Two crashes can have hit the same server in the replay.
      return [kind, serverSet([...new Set(serversIn(first))])];
    case 'sides': {
      if (now.servers.length <= earlier.servers.length) return move;
      // A server on no side would connect the sides.
      const sides = first.split('-').map(serversIn);
      const [largest] = sides.toSorted((a, b) => b.length - a.length);
      for (const { id } of now.servers) if (!sides.flat().includes(id)) largest?.push(id);
      return [kind, sides.map((side) => side.join('.')).join('-')];
    }
    default:
      return move;
  }
}
