// A healthy, idle copy of a run's cluster: the same places, members, latencies and settings, but none of its history. So its numbers depend
// only on these, and not on the playhead.

import { commandText } from '../../base/engine/engine.ts';
import { isLink, isSameValue, leaderWait, type Settings, settingValue } from '../../base/engine/settings.ts';
import type { Frame, RegionFrame, Setting, TimeRange } from '../../generated/engine.ts';
import { isServer } from '../../run/explain/format.ts';
import { currentConfiguration } from '../../run/explain/quorum.ts';
import { isWriteSetting } from '../../run/scenario/direct-write.ts';
import { systemLike, systemPresets } from '../../run/scenario/system-presets.ts';
import { pairsOf } from '../regions/layout-text.ts';
import { TITLE } from '../regions/new-cluster.ts';

/** A region of the copy. */
export interface Place {
  readonly name: string;
  /** The voters come first. */
  readonly servers: readonly string[];
  readonly voters: readonly string[];
  /** One client stands for all of the region. */
  readonly client: string | undefined;
}

export interface IdleCluster {
  /** The lines from `servers` to the last setting. */
  readonly header: readonly string[];
  readonly places: readonly Place[];
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  readonly settings: Settings;
  /** The preset whose settings it has. */
  readonly system: string | null;
  readonly heartbeatUs: number;
  readonly timeout: TimeRange;
  /** No request and its reply take longer, including the disks. */
  readonly roundUs: number;
}

/** A copy chooses these itself. */
const OWN_SETTINGS: readonly Setting['name'][] = [
  'client-retry',
  'client-timeout',
  'client-window',
  'contact',
  'no-op',
  'reads',
];

const lineOf = ({ atStart: _, ...setting }: Setting): string => commandText({ type: 'set', setting });

/** The voters are numbered first, as the header requires. Servers that are not members are left out. */
export function idleClusterOf(frame: Frame, regions: readonly RegionFrame[]): IdleCluster {
  const { voters, learners } = currentConfiguration(frame);
  const ids = new Map([...voters, ...learners].map((id, i) => [id, `S${i + 1}`]));
  const hasClients = regions.some(({ members }) => !members.every(isServer));
  const places: Place[] = [];
  let clients = 0;
  for (const { name, members } of regions) {
    const own = (all: readonly string[]) =>
      all.flatMap((id) => (members.includes(id) ? (ids.get(id) ?? []) : []));
    const original = members.find((id) => !isServer(id));
    const client = original || !hasClients ? `C${++clients}` : undefined;
    if (original && client) ids.set(original, client);
    const servers = own([...voters, ...learners]);
    if (client || servers.length > 0) places.push({ name, servers, voters: own(voters), client });
  }

  const system = systemLike(frame.settings);
  const ofSystem = systemPresets().find(({ name }) => name === system)?.settings ?? [];
  // The button *Write* adds some settings, which nobody has chosen.
  const isChosen = (setting: Setting) => !isWriteSetting(setting) || ofSystem.some(isWriteSetting);
  const settings = frame.settings
    .filter((one) => isChosen(one) && !OWN_SETTINGS.includes(one.name))
    .flatMap((one) => renumbered(one, ids));
  const serverIds = [...voters, ...learners].map((id) => ids.get(id) ?? id);
  return {
    header: [
      `servers ${serverIds.length}`,
      `voters ${voters.length}`,
      `clients ${clients}`,
      ...places.map(({ name, servers, client }) =>
        ['region', name, ...servers, client ?? ''].join(' ').trim(),
      ),
      ...settingLines(settings, places),
      'set client-retry never',
      'set client-timeout 1h',
    ],
    places,
    voters: serverIds.slice(0, voters.length),
    learners: serverIds.slice(voters.length),
    settings,
    system,
    heartbeatUs: settingValue(settings, 'heartbeat'),
    timeout: leaderWait(settings),
    roundUs:
      2 * longestUs(settings, 'latency') + 2 * (longestUs(settings, 'write') + longestUs(settings, 'fsync')),
  };
}

/** Nothing for a setting whose server or client the copy lacks. */
function renumbered(setting: Setting, ids: ReadonlyMap<string, string>): Setting[] {
  const { scope, name } = setting;
  if (!scope || name === 'rule') return [setting];
  if (isLink(scope)) {
    const [from, to] = [ids.get(scope.from), ids.get(scope.to)];
    return from && to ? [{ ...setting, scope: { from, to } }] : [];
  }
  const id = ids.get(String(scope));
  return id ? [{ ...setting, scope: id }] : [];
}

export function longestUs(settings: Settings, name: 'latency' | 'write' | 'fsync'): number {
  const scoped = settings.filter((one) => one.name === name).map(({ value }) => (value as TimeRange).maxUs);
  return Math.max(settingValue(settings, name).maxUs, ...scoped);
}

/** A frame lists the latency of each link. One line stands for all links between two regions, followed by those that differ. */
function settingLines(settings: Settings, places: readonly Place[]): string[] {
  const lines = settings.filter(({ scope }) => !scope).map(lineOf);
  const covered = new Set<string>();
  const membersOf = ({ servers, client }: Place) => (client ? [...servers, client] : servers);
  for (const [one, other] of pairsOf(places)) {
    const links = membersOf(one)
      .flatMap((a) => membersOf(other).map((b) => [a, b] as const))
      .filter((ends) => ends.some(isServer))
      .flatMap(([a, b]) => [
        { from: a, to: b },
        { from: b, to: a },
      ]);
    if (!links[0]) continue;
    const value = settingValue(settings, 'latency', links[0]);
    lines.push(lineOf({ name: 'latency', scope: { regions: [one.name, other.name] }, value }));
    for (const link of links) {
      const own = settingValue(settings, 'latency', link);
      const isNewClient = [link.from, link.to].some((id) => !isServer(id) && !isMentioned(id, settings));
      if (!isSameValue(own, value) && !isNewClient)
        lines.push(lineOf({ name: 'latency', scope: link, value: own }));
      covered.add(`${link.from} ${link.to}`);
    }
  }
  const isCovered = ({ name, scope }: Setting) =>
    name === 'latency' && isLink(scope) && covered.has(`${scope.from} ${scope.to}`);
  return [...lines, ...settings.filter((one) => one.scope && !isCovered(one)).map(lineOf)];
}

const isMentioned = (id: string, settings: Settings): boolean =>
  settings.some(({ scope }) => isLink(scope) && scope.from === id);

/** The start of a scenario in which `leader` is elected and commits x=1, and the time from which the cluster is idle. */
export function startOf(
  cluster: IdleCluster,
  leader: string,
  header: readonly string[],
  title: string = TITLE,
): { lines: string[]; readyUs: number } {
  const { learners, roundUs, heartbeatUs } = cluster;
  const stepUs = 100_000 * Math.ceil((3 * roundUs) / 100_000);
  const lines = [
    'raft 1',
    `title ${title}`,
    ...cluster.header,
    ...header,
    `@0ms timeout ${leader}`,
    `@${stepUs}us C1 put x=1 via ${leader}`,
  ];
  for (const [i, learner] of learners.entries()) lines.push(`@${(i + 2) * stepUs}us learner ${learner}`);
  // The heartbeats bring the followers the commit, and the leader its lease.
  return { lines, readyUs: (learners.length + 2) * stepUs + 2 * heartbeatUs };
}
