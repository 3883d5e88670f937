// The layers of the cluster, by their words in `show`. Later ones are drawn on top.

import { Lazy } from '../../base/engine/lazy.ts';
import type { Frame, Scenario } from '../../generated/engine.ts';
import type { ClusterLayer } from '../appearance.ts';
import { REGIONS } from '../regions/load.ts';
import type { LayerDefinition } from '../show.ts';
import type { Spotlight } from '../spotlight.ts';
import { ARROWS } from './arrows.ts';
import type * as ExtraLayers from './extra-layers.ts';
import type { TitledRegion } from './regions.ts';

export const EXTRA_LAYERS = new Lazy(() => import('./extra-layers.ts'));

/** A layer has a drawing of its own, or keeps something visible that the servers otherwise show only in the spotlight. */
type Effect =
  | { readonly drawing: ClusterLayer }
  | { extraDrawing(code: typeof ExtraLayers, regions: readonly TitledRegion[]): ClusterLayer | null }
  | { readonly isMap: true }
  | { spotlight(frame: Frame, scenario: Scenario): Spotlight };

export const CLUSTER_LAYERS: Readonly<Record<string, LayerDefinition & Effect>> = {
  leases: {
    label: 'Leases',
    about: "A bar for each leader's lease, which expires according to that leader's clock.",
    spotlight: () => ({ hasLeases: true }),
  },
  values: {
    label: 'Values',
    about: 'Each server\'s value. With `hide="term-numbers"`, it is inside the circle.',
    spotlight: (frame, scenario) => ({ key: shownKey(frame, scenario) }),
  },
  regions: {
    label: 'Regions',
    about:
      'A named box for each `region` in the scenario. A dashed line marks a partition, and each box counts the voters on its side.',
    extraDrawing: ({ regionsLayer }, regions) => (regions.length > 0 ? regionsLayer(regions) : null),
  },
  map: {
    label: 'Map',
    about:
      'Each `region` as a card, with the round trips between them. Known cities stand on a map if there is room, and other regions from left to right.',
    isMap: true,
  },
  voters: {
    label: 'Voters',
    about:
      'An outline around the voters; during joint consensus, one for the old set and one for the new. Each set counts its votes during an election, its acknowledged replicas while an entry is uncommitted and all voters are reachable, and otherwise its available servers. A tick marks a majority, and a set turns red if too few of its servers are available.',
    extraDrawing: ({ VOTERS }) => VOTERS,
  },
  quorums: {
    label: 'Quorums',
    about:
      'An outline around the servers that were counted when the latest write was committed, and a dashed one around those that elected the latest leader. Later replies do not join them.',
    extraDrawing: ({ QUORUMS }) => QUORUMS,
  },
  links: {
    label: 'Links',
    about:
      'A line for each working link, coloured between a leader and its followers. A broken link is faint and has a cross. A one-way link has an arrowhead.',
    isCommon: true,
    extraDrawing: ({ LINKS }) => LINKS,
  },
  disks: {
    label: 'Disks',
    about:
      "Each server's last entry, term and vote, both in memory and on disk. `+3` counts earlier entries. Memory includes the page cache, which survives a crash but not a power failure.",
    extraDrawing: ({ DISKS }) => DISKS,
  },
  arrows: {
    label: 'Arrows',
    about:
      'The messages since the last `say` line or step, as labelled arrows that stay. A vote is green, a refusal red, and other replies are dashed. A lost message ends in a cross, and one in flight in a hollow head. Routine heartbeats are left out. Rounds that share a link get numbers and a key. Of more than six, acknowledgements go first, and then the oldest. Without a sentence, the arrows start with the clip.',
    drawing: ARROWS,
  },
};

export const needsExtraLayers = (words: readonly string[]): boolean =>
  words.some((word) => 'extraDrawing' in (CLUSTER_LAYERS[word] ?? {}));

/** A layer whose code has not loaded is left out. */
export function layerDrawings(words: readonly string[], regions: readonly TitledRegion[]): ClusterLayer[] {
  const drawings: ClusterLayer[] = [];
  for (const [word, layer] of Object.entries(CLUSTER_LAYERS)) {
    if (!words.includes(word)) continue;
    if ('drawing' in layer) drawings.push(layer.drawing);
    const extra =
      'extraDrawing' in layer && EXTRA_LAYERS.value && layer.extraDrawing(EXTRA_LAYERS.value, regions);
    if (extra) drawings.push(extra);
    if ('isMap' in layer && REGIONS.value && regions.length > 0) drawings.push(REGIONS.value.REGIONS_LAYER);
  }
  return drawings;
}

export function layerSpotlight(words: readonly string[], frame: Frame, scenario: Scenario): Spotlight {
  const spotlight: Spotlight = {};
  for (const word of words) {
    const layer = CLUSTER_LAYERS[word];
    if (layer && 'spotlight' in layer) Object.assign(spotlight, layer.spotlight(frame, scenario));
  }
  return spotlight;
}

/** The key of the first operation, unless the servers store only other keys. */
function shownKey({ servers }: Frame, { script }: Scenario): string {
  const first = script.find(({ command }) => command.type === 'operation')?.command;
  const key = first?.type === 'operation' ? first.operation.key : 'x';
  const stored = servers.flatMap(({ state }) => state.map((pair) => pair.key));
  return stored.includes(key) ? key : (stored[0] ?? key);
}
