// Finds servers that stand at different sites: messages between the sites take longer than elsewhere.

import { exceptions, isLink, type Link, settingValue } from '../../base/engine/settings.ts';
import type { Frame, TimeRange } from '../../generated/engine.ts';
import { duration } from '../../run/explain/format.ts';

export interface Sites {
  readonly groups: readonly (readonly string[])[];
  /** For each site, the clients that are far from all other sites. */
  readonly clients: readonly (readonly string[])[];
  /** How long a message between two sites takes: `80 ms`. With several distances, the shortest and the longest. */
  readonly latency: string;
}

/** With more sites than this, a picture of them says nothing. */
const MOST_SITES = 3;

/** The sites of the servers; `null` if all servers are at one. */
export const sitesOf = ({ servers, clients, settings }: Frame, to = ' to '): Sites | null => {
  const distances = new Map<string, Link & TimeRange>();
  const usual = settingValue(settings, 'latency').maxUs;
  for (const { scope, value } of exceptions(settings, 'latency'))
    if (value.minUs > usual && isLink(scope))
      distances.set(`${scope.from} ${scope.to}`, { ...scope, ...value });
  if (distances.size === 0) return null;
  const isNear = (a: string, b: string) => !distances.has(`${a} ${b}`) || !distances.has(`${b} ${a}`);
  const groups: string[][] = [];
  for (const { id } of servers) {
    const near = groups.filter((group) => group.some((other) => isNear(id, other)));
    for (const group of near) groups.splice(groups.indexOf(group), 1);
    groups.push([...near.flat(), id].sort());
  }
  if (groups.length < 2 || groups.length > MOST_SITES) return null;
  const siteOf = (id: string) => groups.findIndex((group) => group.includes(id));
  const between = [...distances.values()].filter(
    ({ from, to }) => Math.min(siteOf(from), siteOf(to)) >= 0 && siteOf(from) !== siteOf(to),
  );
  const ends = [
    Math.min(...between.map(({ minUs }) => minUs)),
    Math.max(...between.map(({ maxUs }) => maxUs)),
  ];
  const isAt = (client: string, site: readonly string[]) =>
    groups.every((group) => group.some((server) => isNear(client, server)) === (group === site));
  return {
    groups,
    clients: groups.map((site) => clients.map(({ id }) => id).filter((id) => isAt(id, site))),
    latency: [...new Set(ends)].map(duration).join(to),
  };
};

/** The servers at the site of this one. Without sites, the server alone. */
export const siteWith = (id: string, frame: Frame): readonly string[] =>
  sitesOf(frame)?.groups.find((group) => group.includes(id)) ?? [id];
