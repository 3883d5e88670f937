// What a click on a server means in a figure with `server-click`.

import type { Command, Frame } from '../../../generated/engine.ts';
import { possibleActions } from '../../../run/scenario/possible-actions.ts';
import type { Scene } from '../../../stage/scene/scene.ts';

type Click = NonNullable<Scene['serverClick']>;

const isServer = (name: string): boolean => name.startsWith('S');
const serverCount = (group: readonly string[]): number => group.filter(isServer).length;

/** Whether a click brings the server back. */
export function isOut(click: Click, frame: Frame, id: string): boolean {
  const server = frame.servers.find((one) => one.id === id);
  if (!server) return false;
  const { restart, reconnect } = possibleActions(server, frame);
  return click === 'crash' ? restart : reconnect;
}

export function clickCommand(click: Click, frame: Frame, server: string, bringsBack: boolean): Command {
  if (click === 'crash') return { type: 'fault', fault: bringsBack ? 'restart' : 'crash', servers: [server] };
  const groups = (frame.groups ?? []).map((group) => [...group]);
  // A server in no group would still reach the one that is cut off.
  const free = frame.servers.map(({ id }) => id).filter((id) => !groups.some((group) => group.includes(id)));
  const own = groups.find((group) => group.includes(server) && serverCount(group) === 1) ?? [server];
  const others = groups
    .filter((group) => group !== own)
    .map((group) => group.filter((name) => name !== server));
  // The rest of the cluster is the largest group.
  const [rest = [], ...smaller] = others.sort((a, b) => serverCount(b) - serverCount(a));
  rest.push(...free.filter((id) => id !== server), ...(bringsBack ? own : []));
  const sides = [rest, ...smaller, bringsBack ? [] : own].filter((group) => group.length > 0);
  return sides.length > 1 ? { type: 'partition', groups: sides } : { type: 'heal' };
}
