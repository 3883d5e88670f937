// Takes the layout and the settings of a run, and writes the scenario of a new cluster.

import { commandText } from '../../base/engine/engine.ts';
import { type Settings, settingValue } from '../../base/engine/settings.ts';
import { translatable } from '../../base/translations/t.ts';
import { roundTripUs } from '../../diagrams/regions/round-trips.ts';
import type { Frame, Setting } from '../../generated/engine.ts';
import { type Layout, layoutLines, pairsOf } from './layout-text.ts';

export const TITLE = translatable('A cluster across regions');
/** A shorter election timeout than this many round trips would let elections fail. */
const LEAST_ROUND_TRIPS = 4;
/** Those of etcd. */
const WIDE_AREA = { timeoutUs: 1_000_000, heartbeats: 10 };

/** The layout that a run has at its playhead. */
export function layoutIn(frame: Frame): Layout {
  const membersOf = (name: string) => frame.regions?.find((one) => one.name === name)?.members ?? [];
  const count = (name: string, all: readonly { id: string; removed?: boolean }[]) =>
    all.filter(({ id, removed }) => !removed && membersOf(name).includes(id)).length;
  return {
    regions: (frame.regions ?? []).map(({ name }) => ({
      name,
      servers: count(name, frame.servers),
      clients: count(name, frame.clients),
    })),
    roundTripUs: (one, other) => roundTripUs(membersOf(one), membersOf(other), frame),
  };
}

function longestRoundTripUs({ regions, roundTripUs }: Layout): number {
  const between = pairsOf(regions.filter(({ servers }) => servers > 0));
  return Math.max(0, ...between.map(([one, other]) => roundTripUs(one.name, other.name) ?? 0));
}

/** The timeouts that replace the present ones, if those are too short for these distances. */
export function longerTimeouts(layout: Layout, settings: Settings): Setting[] {
  const leastUs = LEAST_ROUND_TRIPS * longestRoundTripUs(layout);
  if (settingValue(settings, 'election-timeout').minUs >= leastUs) return [];
  const minUs = Math.ceil(leastUs / WIDE_AREA.timeoutUs) * WIDE_AREA.timeoutUs;
  return [
    { name: 'election-timeout', value: { minUs, maxUs: 2 * minUs } },
    { name: 'heartbeat', value: minUs / WIDE_AREA.heartbeats },
    // A distant client would otherwise give up on a request that is still on its way.
    { name: 'client-retry', value: 2 * minUs },
    { name: 'client-timeout', value: 10 * minUs },
  ];
}

/** The lines for the settings that apply to the whole cluster, other than its latency. */
function settingLines(settings: Settings): string[] {
  const kept = settings.filter(({ name, scope }) => name !== 'latency' && (name === 'rule' || !scope));
  return kept.map(({ atStart: _, ...setting }) => commandText({ type: 'set', setting }));
}

/** A new cluster in these regions, with the settings of the present one. The first region's server leads, and commits a value. */
export function newClusterText(layout: Layout, settings: Settings): string {
  const writeMs = 100 * Math.ceil((3 * longestRoundTripUs(layout)) / 100_000 + 0.5);
  const hasClients = layout.regions.some(({ clients }) => clients > 0);
  return [
    'raft 1',
    `title ${TITLE}`,
    ...layoutLines(layout),
    ...settingLines([...settings, ...longerTimeouts(layout, settings)]),
    'set contact nearest',
    '@0ms timeout S1',
    ...(hasClients ? [`@${writeMs}ms C1 put x=1 via S1`] : []),
    '',
  ].join('\n');
}
