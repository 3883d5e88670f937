// Lays out the cluster of a figure, and finds the height that it needs.

import type { Frame } from '../../generated/engine.ts';
import { leftToRight } from '../../run/scenario/partition.ts';
import { type ClusterUi, isHidden, type Styled } from '../appearance.ts';
import {
  arrangementOf,
  CAPTION_HEIGHT,
  type ClusterLayout,
  fitZones,
  LOWEST_WITH_CAPTION,
} from '../cluster/layout.ts';
import { noteCount } from '../cluster/server-labels.ts';
import { cellOf, type ServerLayout } from '../cluster/server-room.ts';
import { type Zone, zonesOf } from '../cluster/zones.ts';
import { clamp } from '../geometry.ts';
import { summarizeBySide } from '../large-clusters.ts';
import { textWidth } from '../text-size.ts';
import type { Size, Ui } from '../types.ts';
import { layOutInRows, rowsHeight } from './rows.ts';
import { serverLook } from './server-looks.ts';

/** The radii that a figure's height allows for, and those to which servers shrink in a crowded partition. */
const RADII = { planned: [29, 26, 25], crowded: [23, 21, 19, 17] };
/** In a low picture of a fixed height, servers lose their labels before the whole drawing is scaled down. */
const BARE_RADII = [20, 17, 14, 11, 9];
/** A higher ring would not fit on a phone's screen together with its sentence. */
const HIGHEST_RING = 520;

/** In the column of an article, the labels are about as large as its captions. */
const zoomAt = (width: number, { isOnStage, isEnlarged }: ClusterUi): number =>
  isOnStage && !isEnlarged ? clamp(width / 500, 1, 1.25) : 1;

/** In an article, a circle is only larger than its term needs if its name then fits into it. */
function plannedLooks(zones: readonly Zone[], ui: ClusterUi) {
  const looks = RADII.planned.map((r) => serverLook(r, 2, zones, ui));
  const [large, usual] = looks.map(({ namesBelow }) => namesBelow.size);
  return ui.isOnStage && !ui.isEnlarged && large === usual ? looks.slice(1) : looks;
}

const needsRows = ({ appearance }: Styled): boolean => appearance?.layers.some(({ room }) => room) ?? false;

/** Beside the cluster, wider names would leave the logs no room for three entries. */
const WIDEST_NAME_BESIDE = 70;

/** Whether the cluster and the logs each need the whole width of a figure. */
export const needsFullWidth = (ui: Styled): boolean =>
  needsRows(ui) ||
  [...(ui.appearance?.names ?? [])].some(
    ([id, name]) => /^S\d+$/.test(id) && textWidth(name, 12, true) > WIDEST_NAME_BESIDE,
  );

function byFirstServer(groups: readonly string[][], { servers }: Frame): string[][] {
  const first = (group: readonly string[]) => servers.findIndex(({ id }) => group.includes(id));
  return [...groups].sort((a, b) => first(a) - first(b));
}

/** Clients that a story has not introduced yet keep their room. */
const shownClients = ({ clients }: Frame, { appearance }: Styled): Frame['clients'] =>
  appearance?.hidden.includes('clients') ? [] : clients;

const layerWithLayout = ({ appearance }: Styled) => appearance?.layers.find(({ layOut }) => layOut);

const looksOnMap = (zones: readonly Zone[], ui: ClusterUi): ServerLayout[] => [
  ...RADII.crowded.map((r) => serverLook(r, 1, zones, ui)),
  ...BARE_RADII.map((r) => serverLook(r, 0, zones, ui)),
];

/** A map is not too flat on a phone, and has more room for more members. */
const mapHeight = ({ servers }: Frame, width: number): number =>
  servers.length > 5 || width < 400 ? 330 : 280;

function zonesFor(whole: Frame, ui: ClusterUi): readonly Zone[] {
  const clients = shownClients(whole, ui);
  const keepsOrder = ui.spotlight?.keepsOrder && needsRows(ui);
  const groups =
    whole.groups && (keepsOrder ? byFirstServer(whole.groups, whole) : leftToRight(whole.groups));
  const frame = { ...whole, clients, groups };
  const layers = ui.appearance?.layers ?? [];
  const zones = (layers.find((layer) => layer.zones)?.zones ?? zonesOf)(frame);
  const rank = layers.find((layer) => layer.rank)?.rank;
  if (!rank || keepsOrder) return zones;
  return zones.map((zone) => ({
    ...zone,
    servers: [...zone.servers].sort((a, b) => rank(a, ui) - rank(b, ui)),
  }));
}

/** Returns a function that lays out clusters for one appearance. Playback asks for the same layout in every frame. */
export function cachedLayouts(): (frame: Frame, size: Size, ui: ClusterUi) => ClusterLayout {
  const cache = new Map<string, ClusterLayout>();
  return (frame, given, ui) => {
    const zones = zonesFor(frame, ui);
    const zoom = zoomAt(given.width, ui);
    const size = {
      width: Math.max(1, Math.round(given.width / zoom)),
      height: Math.max(1, Math.round(given.height / zoom)),
    };
    const own = layerWithLayout(ui)?.layOut?.(
      { ...frame, clients: shownClients(frame, ui) },
      size,
      ui,
      (placed) => looksOnMap(placed, ui),
    );
    if (own) return own;
    const hasCaption = !ui.isOnStage && !isHidden(ui, 'legend') && size.height >= LOWEST_WITH_CAPTION;
    const { groups } = frame;
    const arrangement = arrangementOf(zones);
    const footer = footerOf(ui, size.width);
    const key = JSON.stringify([arrangement, groups, size, hasCaption, footer, noteCount(ui, Infinity)]);
    const layout = cache.get(key) ?? {
      ...layOutAbove(footer, zones, size, hasCaption, ui),
      arrangement,
      hasCaption,
      groups,
    };
    if (cache.size > 32) cache.clear(); // resizing a window adds one for each width
    cache.set(key, layout);
    return layout;
  };
}

const footerOf = (ui: ClusterUi, width: number): number =>
  Math.max(0, ...(ui.appearance?.layers.map((layer) => layer.footer?.(ui, width) ?? 0) ?? []));

function layOutAbove(footer: number, zones: readonly Zone[], size: Size, hasCaption: boolean, ui: ClusterUi) {
  const layout = layOut(zones, { ...size, height: Math.max(1, size.height - footer) }, hasCaption, ui);
  return { ...layout, size: { ...layout.size, height: layout.size.height + footer } };
}

function layOut(zones: readonly Zone[], size: Size, hasCaption: boolean, ui: ClusterUi) {
  const looks = [...plannedLooks(zones, ui), ...RADII.crowded.map((r) => serverLook(r, 1, zones, ui))];
  if (rowsHeight(zones, size.width, ui) > size.height)
    looks.push(...BARE_RADII.map((r) => serverLook(r, 0, zones, ui)));
  const ring = needsRows(ui) ? undefined : fitZones(zones, size, hasCaption, looks);
  return ring ?? layOutInRows(zones, size, hasCaption ? CAPTION_HEIGHT : 0, ui);
}

/** A figure asks for its height whenever it is drawn, always with the same frame. */
const heights = new WeakMap<Frame, { key: string; appearance: Ui['appearance']; height: number }>();

/** The height at which the cluster fits into `ui.size.cluster.width`, whole and in each of these partitions. */
export function clusterHeight(frame: Frame, ui: Ui, partitions: readonly Frame['groups'][] = []): number {
  const { appearance, size, isOnStage } = ui;
  const key = JSON.stringify([size.cluster.width, isOnStage, noteCount(ui, Infinity), partitions]);
  let known = heights.get(frame);
  if (known?.key !== key || known.appearance !== appearance)
    known = { key, appearance, height: findHeight(frame, ui, partitions) };
  heights.set(frame, known);
  const zoom = zoomAt(size.cluster.width, ui);
  return known.height + Math.ceil(zoom * footerOf(ui, Math.round(size.cluster.width / zoom)));
}

function findHeight(frame: Frame, ui: Ui, partitions: readonly Frame['groups'][]): number {
  const zoom = zoomAt(ui.size.cluster.width, ui);
  const width = Math.max(1, Math.round(ui.size.cluster.width / zoom));
  if (layerWithLayout(ui)) return Math.ceil(mapHeight(frame, width) * zoom);
  let height = 0;
  for (const groups of [null, ...partitions]) {
    const zones = zonesFor(summarizeBySide({ ...frame, groups }, ui), ui);
    const ring = needsRows(ui) ? undefined : ringHeight(zones, width, height, ui);
    const needed = ring ?? rowsHeight(zones, width, ui);
    // Servers shrink during a partition if the figure would otherwise be much higher all the time.
    const mayShrink = groups && !needsRows(ui) && needed > 1.2 * height;
    if (
      mayShrink &&
      fitZones(
        zones,
        { width, height },
        false,
        RADII.crowded.map((r) => serverLook(r, 1, zones, ui)),
      )
    )
      continue;
    height = Math.max(height, needed);
  }
  return Math.ceil(height * zoom);
}

/** The least height from `least` on at which the servers are large, and have room for messages between them. */
function ringHeight(zones: readonly Zone[], width: number, least: number, ui: ClusterUi): number | undefined {
  const count = Math.max(...zones.map(({ servers }) => servers.length));
  // From the highest server to the lowest. On a flatter ring, links would graze the servers beside them.
  const ofLayers = ui.appearance?.layers.map((layer) => layer.ringHeight?.(count) ?? 0) ?? [];
  const span =
    count < 3 || zones.length > 1
      ? 0
      : Math.max(count === 3 ? 88 : Math.min(35 * count, 130 + 12 * count), ...ofLayers);
  const clients = zones.some(({ clients }) => clients.length > 0) ? 34 : 0;
  for (const look of plannedLooks(zones, ui)) {
    const first = Math.max(least, cellOf(look).height + span + clients + 12);
    for (let height = first; height <= HIGHEST_RING; height += 12)
      if (fitZones(zones, { width, height }, false, [look])) return height;
  }
  return undefined;
}
