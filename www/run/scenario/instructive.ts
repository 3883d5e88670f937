// Chooses the write, the crash and the split from which a reader learns most at this moment.

import { t } from '../../base/translations/t.ts';
import type { ClientFrame, Command, Frame, ServerFrame } from '../../generated/engine.ts';
import { currentConfiguration, leaderOf } from '../explain/quorum.ts';
import { suggestWrite } from '../explain/suggested-operations.ts';
import { ask, partition } from './commands.ts';
import { leftToRight } from './partition.ts';
import { cutOff, grow, regionOf } from './regions.ts';

type Names = readonly string[];

export const MOST_CLIENTS = 9;

const idsOf = (all: readonly { readonly id: string }[]): string[] => all.map(({ id }) => id);

/** The running server that matters most: the leader or coordinator, else a candidate, else the first. The next one to time out would give the election away. */
export function mainServer(
  frame: Frame,
  among: readonly ServerFrame[] = frame.servers,
): ServerFrame | undefined {
  const running = among.filter(({ up }) => up);
  return (
    leaderOf({ ...frame, servers: running }) ??
    running.find(({ role, twoPhase }) => role === 'candidate' || twoPhase?.coordinates) ??
    running[0]
  );
}

/** Puts the main server into the largest minority, and a client on each side. A single server is split from its clients. With regions, it cuts off the main server's. */
export function splitCommand(frame: Frame): readonly Command[] {
  const { servers, clients } = frame;
  const region = regionOf(mainServer(frame)?.id, frame);
  if (region && servers.some(({ id }) => !region.members.includes(id))) return [cutOff(region, frame)];
  const count = Math.max(clients.length, Math.min(servers.length, 2));
  const [first = '', ...others] = Array.from({ length: count }, (_, i) => `C${i + 1}`);
  const { voters } = currentConfiguration(frame);
  const at = servers.indexOf(mainServer(frame) ?? (servers[0] as ServerFrame));
  // A client that gets no answer asks the next server. So the majority begins there, where its own client finds it soonest.
  const [main, ...before] = [...servers.slice(at + 1), ...servers.slice(0, at + 1)].reverse();
  // Servers that are down would be missing in the majority.
  const company = before.filter(({ id }) => voters.includes(id)).sort((a, b) => Number(a.up) - Number(b.up));
  const minority = [main, ...company.slice(0, Math.max(0, Math.ceil(voters.length / 2) - 2))];
  const side = (isMinority: boolean) => idsOf(servers.filter((one) => minority.includes(one) === isMinority));
  const split =
    servers.length === 1
      ? partition(side(true), [first, ...others])
      : partition(
          ...leftToRight([
            [...side(true), first],
            [...side(false), ...others],
          ]),
        );
  return count > clients.length ? [grow('clients', count, frame), split] : [split];
}

/**
 * An idle client for each of these sides of the partition, or else a busy one. Side -1 is anywhere. `setup` has the commands that add a
 * client or move it there, if the side has none.
 */
export function clientsOn(
  sides: readonly number[],
  frame: Frame,
): { clients: Names; setup: readonly Command[] } {
  const groups = (frame.groups ?? []).map((group) => [...group]);
  const isIdle = ({ current }: ClientFrame) => current === null;
  const [idle, all] = [idsOf(frame.clients.filter(isIdle)), idsOf(frame.clients)];
  let count = all.length;
  const added: Command[] = [];
  const clients = sides.map((side) => {
    const group = groups[side];
    const there = [...idle, ...all].find((id) => group?.includes(id) ?? true);
    if (there) return there;
    const between = idle.find((id) => !groups.flat().includes(id));
    if (!between && count < MOST_CLIENTS) added.push(grow('clients', ++count, frame, group?.[0]));
    const client = between ?? `C${count}`;
    for (const other of groups) if (other.includes(client)) other.splice(other.indexOf(client), 1);
    group?.push(client);
    return client;
  });
  const isMoved = String(groups) !== String(frame.groups ?? []) || count > all.length;
  const setup: Command[] = [
    ...(frame.regions ? added : added.slice(-1)),
    ...(isMoved && groups.length > 0 ? [partition(...groups.filter((group) => group.length > 0))] : []),
  ];
  return { clients, setup };
}

/** Writes a new value. While the network is split, a client on each side that has a leader writes a value of its own. */
export function writeCommand(frame: Frame): { what: string; commands: readonly Command[] } {
  const { key, value } = suggestWrite(frame);
  const sides = (frame.groups ?? []).flatMap((group, side) => {
    const server = mainServer(
      frame,
      frame.servers.filter(({ id }) => group.includes(id)),
    );
    const hasClient = frame.clients.some(({ id }) => group.includes(id));
    return server || hasClient ? [{ side, via: server?.id, isLed: server?.role === 'leader' }] : [];
  });
  const led = sides.filter(({ isLed }) => isLed);
  const targets = led.length > 0 ? led : sides;
  const writes = targets.length > 0 ? targets.slice(0, MOST_CLIENTS) : [{ side: -1, via: undefined }];
  const { clients, setup } = clientsOn(
    writes.map(({ side }) => side),
    frame,
  );
  // The values follow the clients' numbers, wherever their islands are drawn.
  const puts = [...clients]
    .sort()
    .map((client, i) =>
      ask(client, { type: 'Put', key, value: String(value + i) }, writes[clients.indexOf(client)]?.via),
    );
  return { what: puts.length > 1 ? t('on each side') : `${key}=${value}`, commands: [...setup, ...puts] };
}
