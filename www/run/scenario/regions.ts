// The commands that take a scenario's regions into account.

import type { Command, Frame, RegionFrame } from '../../generated/engine.ts';
import { partition } from './commands.ts';

export const regionOf = (
  member: string | undefined,
  { regions }: Pick<Frame, 'regions'>,
): RegionFrame | undefined => regions?.find(({ members }) => members.includes(member ?? ''));

/** Adds servers or clients up to this number. With regions, they join that of `neighbour`, or else the first. */
export function grow(
  type: 'servers' | 'clients',
  count: number,
  frame: Pick<Frame, 'regions'>,
  neighbour?: string,
): Command {
  const region = (regionOf(neighbour, frame) ?? frame.regions?.[0])?.name;
  return { type, count, ...(region && { region }) };
}

/** Separates a region, with its clients, from everybody else. */
export function cutOff({ members }: RegionFrame, { servers, clients }: Frame): Command {
  const all = [...servers, ...clients].map(({ id }) => id);
  return partition(
    all.filter((id) => members.includes(id)),
    all.filter((id) => !members.includes(id)),
  );
}
