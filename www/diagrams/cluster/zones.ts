// Divides servers and clients into the zones of the cluster diagram.

import type { Frame } from '../../generated/engine.ts';
import { sitesOf } from './sites.ts';

export interface Zone {
  /**
   * `whole`: the cluster without a partition. `island`: a side of a partition. `site`: servers that are far from the others. `between`:
   * those who belong to no island or site, and reach all of them. `region`: a card of regions/layout.ts, which stays in place during a partition.
   */
  readonly kind: 'whole' | 'island' | 'site' | 'between' | 'region';
  /** The name of the region, if the zone is one or a part of one. */
  readonly title?: string;
  /** The region's name in the scenario. An author can give it another title. */
  readonly region?: string;
  readonly servers: readonly string[];
  readonly clients: readonly string[];
}

const cache = new WeakMap<Frame, readonly Zone[]>();

/** The zones in the order in which they stand. The islands are in the order of the partition's groups. */
export function zonesOf(frame: Frame): readonly Zone[] {
  const zones = cache.get(frame) ?? divide(frame);
  cache.set(frame, zones);
  return zones;
}

function divide(frame: Frame): readonly Zone[] {
  const zone = (kind: Zone['kind'], has: (name: string) => boolean): Zone => ({
    kind,
    servers: frame.servers.map(({ id }) => id).filter(has),
    clients: frame.clients.map(({ id }) => id).filter(has),
  });
  const sites = frame.groups ? null : sitesOf(frame);
  const groups =
    frame.groups ?? sites?.groups.map((servers, i) => [...servers, ...(sites.clients[i] ?? [])]) ?? [];
  const zones = groups
    .map((group) => zone(sites ? 'site' : 'island', (name) => group.includes(name)))
    .filter((one) => membersOf(one).length > 0); // some pictures leave out the clients
  if (zones.length < 2) return [zone('whole', () => true)];
  const between = zone('between', (name) => !groups.some((group) => group.includes(name)));
  if (membersOf(between).length > 0) zones.splice(Math.ceil(zones.length / 2), 0, between);
  return zones;
}

export const membersOf = ({ servers, clients }: Zone): string[] => [...servers, ...clients];

/** Whether a zone is drawn as a piece of land. */
export const isLand = ({ kind }: Zone): boolean => kind === 'island' || kind === 'site';
