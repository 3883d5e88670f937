// The commands behind *Add a server*.

import type { Command, Frame, Procedure, RegionFrame } from '../../generated/engine.ts';
import { serverName } from '../explain/format.ts';
import { currentConfiguration } from '../explain/quorum.ts';
import { partition } from './commands.ts';
import { mainServer } from './instructive.ts';
import { join } from './members.ts';
import { grow } from './regions.ts';

/** A new server does the most good there. A region with only clients gets none. */
function smallestRegion({ regions = [] }: Frame): RegionFrame | undefined {
  const sizeOf = ({ members }: RegionFrame) => members.filter((id) => id.startsWith('S')).length;
  return regions.filter(sizeOf).sort((a, b) => sizeOf(a) - sizeOf(b))[0];
}

/** Adds a running server that has no vote and is not joining or leaving already, or else a new one. */
export function addServer(frame: Frame, pending: readonly Procedure[]): readonly Command[] {
  const { voters } = currentConfiguration(frame);
  const taken = [...voters, ...pending.map(({ server }) => server)];
  const spare = frame.servers.find(({ id, up }) => up && !taken.includes(id));
  if (spare) return [join(spare.id)];

  const count = frame.servers.length + 1;
  const id = serverName(count);
  const commands: Command[] = [grow('servers', count, frame, smallestRegion(frame)?.members[0])];
  // A server in no group would reach both sides of a split.
  if (frame.groups) {
    const main = mainServer(frame)?.id ?? serverName(1);
    commands.push(partition(...frame.groups.map((group) => (group.includes(main) ? [...group, id] : group))));
  }
  return [...commands, join(id)];
}
