// Moves servers and clients between the sides of a divided network.

import { allServers } from '../../base/engine/scenario.ts';
import type { Command, Frame, Scenario } from '../../generated/engine.ts';
import { HEAL, partition } from './commands.ts';

type Names = readonly string[];

/** Where a server or client can go: to the group with this index, into a new group, or into none, so that it reaches all groups. */
export type Destination = number | 'alone' | 'between';

/** The commands that move servers or clients to another side of the network; `null` if nothing would change. */
export function moveCommand(
  { groups, cuts, servers, clients }: Pick<Frame, 'groups' | 'cuts' | 'servers' | 'clients'>,
  who: Names,
  to: Destination,
): readonly Command[] | null {
  const before = groups ?? [[...servers, ...clients].map(({ id }) => id)];
  const stays = (name: string) => !who.includes(name);
  const after = before
    .map((group, i) => [...group.filter(stays), ...(i === to ? who : [])])
    .concat(to === 'alone' ? [[...who]] : [])
    .filter((group) => group.length > 0)
    .map(inOrder);
  const sides = (all: readonly Names[]) => String(all.map((group) => inOrder(group).join(' ')).sort());
  if (sides(after) === sides(before)) return null;
  if (after.length > 1) return [partition(...(groups ? after : leftToRight(after)))];
  // `heal` also mends the links that were cut one by one.
  return groups && [HEAL, ...cuts.map((link): Command => ({ type: 'cut', ...link }))];
}

/** The scenario with each `isolate` as the partition that it usually makes. Pictures reserve room for partitions before they happen. */
export function withIsolationsAsPartitions(scenario: Scenario): Scenario {
  const whole = [Array.from({ length: allServers(scenario) }, (_, n) => `S${n + 1}`)];
  let groups: readonly Names[] = whole;
  const script = scenario.script.map((timed) => {
    const { command } = timed;
    if (command.type === 'heal') groups = whole;
    else if (command.type === 'partition') groups = command.groups;
    if (command.type !== 'isolate') return timed;
    const others = groups.map((group) => group.filter((id) => !command.servers.includes(id)));
    groups = [command.servers, ...others.filter((group) => group.length > 0)];
    return { ...timed, command: partition(...groups) };
  });
  return { ...scenario, script };
}

/** Where a group is on the ring of all servers, which runs clockwise from the top: the sum of its servers' unit vectors. */
export function ringDirection(group: Names, all: Names): { x: number; y: number } {
  const ring = inOrder(all.filter((name) => name.startsWith('S')));
  const sum = { x: 0, y: 0 };
  for (const [i, name] of ring.entries()) {
    if (!group.includes(name)) continue;
    sum.x += Math.sin((2 * Math.PI * i) / ring.length);
    sum.y -= Math.cos((2 * Math.PI * i) / ring.length);
  }
  return sum;
}

/** Islands are drawn in the order of a partition's groups. In this order, each appears on the side of the ring where its servers are. */
export function leftToRight<Group extends Names>(groups: readonly Group[]): Group[] {
  const place = (group: Names) =>
    Math.round(
      100 *
        ringDirection(
          group,
          groups.flatMap((names: Names) => names),
        ).x,
    );
  return [...groups].sort((a, b) => place(a) - place(b));
}

/** Servers before clients, each by number. */
export const inOrder = (names: Names): Names =>
  [...names].sort((a, b) => b.charCodeAt(0) - a.charCodeAt(0) || Number(a.slice(1)) - Number(b.slice(1)));
