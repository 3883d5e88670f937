// Lays out a cluster by its regions: on a map if all are known cities and fit there, and otherwise as cards from west to east.
// A partition moves nothing.

import type { Frame } from '../../generated/engine.ts';
import { arrangementOf, byNumber, type ClusterLayout, type Ground } from '../cluster/layout.ts';
import { SERVER_CLEARANCE } from '../cluster/message-paths.ts';
import type { ServerLayout } from '../cluster/server-room.ts';
import type { Zone } from '../cluster/zones.ts';
import { type Box, isInBox, type Path, type Point, type Size } from '../geometry.ts';
import { bent, bestBend, trimmed } from './arcs.ts';
import { type Card, cardOf, middleOf, placeInRows, placeNear } from './cards.ts';
import { CITIES } from './cities.ts';
import { type CroppedMap, croppedMap } from './map.ts';

export interface RegionsLayout extends ClusterLayout {
  /** Its pins are in the order of the grounds. */
  readonly map: CroppedMap | null;
  /** The curve between two grounds. */
  arcBetween(one: Ground, other: Ground): Path;
}

/** How many servers stand in a row of a card. The first that fits is used. */
const ROW_LENGTHS = [3, 5, 2];
/** Cards that cover more of the map than this share would leave little of it to see, and no way for the messages. */
const FULLEST = 0.45;
/** The servers get smaller if that keeps the cards within this share. */
const AIRY = 0.27;

/** A zone for each region, and an untitled one for those who have none. */
export function regionZones(frame: Frame, titleOf: (region: string) => string): Zone[] {
  const { regions = [], servers, clients } = frame;
  const place = (name: string) => CITIES.findIndex((city) => city.name === name);
  const areKnown = regions.every(({ name }) => place(name) >= 0);
  const ordered = areKnown ? regions.toSorted((a, b) => place(a.name) - place(b.name)) : regions;
  const zone = (region: string, has: (id: string) => boolean): Zone => ({
    kind: 'region',
    region,
    title: region && titleOf(region),
    servers: servers.map(({ id }) => id).filter(has),
    clients: clients.map(({ id }) => id).filter(has),
  });
  const zones = ordered.map(({ name, members }) => zone(name, (id) => members.includes(id)));
  zones.push(zone('', (id) => !regions.some(({ members }) => members.includes(id))));
  return zones.filter((one) => one.servers.length + one.clients.length > 0);
}

const cache = new Map<string, Omit<RegionsLayout, 'groups'>>();
const withSides = new Map<string, RegionsLayout>();
const MOST_CACHED = 32;

/** `looks` are the sizes that the servers may have, the largest first. */
export function layOutRegions(
  zones: readonly Zone[],
  size: Size,
  looks: readonly ServerLayout[],
  groups: Frame['groups'],
): RegionsLayout {
  const key = JSON.stringify([zones, size.width, size.height, looks]);
  const sidesKey = key + JSON.stringify(groups);
  let layout = withSides.get(sidesKey);
  if (layout) return layout;
  if (withSides.size >= MOST_CACHED) for (const one of [cache, withSides]) one.clear();
  const placed = cache.get(key) ?? search(zones, size, looks);
  layout = { ...placed, groups };
  cache.set(key, placed);
  withSides.set(sidesKey, layout);
  return layout;
}

/** The drawing grows until the cards fit, and is then scaled down. */
function search(zones: readonly Zone[], given: Size, looks: readonly ServerLayout[]): RegionsLayout {
  const labelled = looks.filter(({ lines }) => lines > 0);
  for (let scale = 1; ; scale *= 1.1) {
    const enlarged = (length: number) => Math.round(Math.max(1, length) * scale);
    const size = { width: enlarged(given.width), height: enlarged(given.height) };
    const map =
      scale === 1 && zones.length > 1
        ? croppedMap(
            zones.map(({ region = '' }) => region),
            size,
          )
        : null;
    const inRows = (cards: readonly Card[]) => placeInRows(cards, size);
    const spread = (cards: readonly Card[]) =>
      shareOf(cards, size) <= FULLEST ? placeNear(cards, zigzag(cards, size), size, false) : null;
    const onMap = (most: number) =>
      map &&
      firstThatFits(zones, labelled, size, map, (cards) =>
        shareOf(cards, size) <= most ? placeNear(cards, map.pins, size, true) : null,
      );
    const found =
      onMap(AIRY) ??
      onMap(FULLEST) ??
      firstThatFits(zones, labelled, size, null, spread) ??
      firstThatFits(zones, looks, size, null, inRows);
    if (found) return found;
  }
}

const shareOf = (cards: readonly Size[], area: Size): number =>
  cards.reduce((sum, { width, height }) => sum + width * height, 0) / (area.width * area.height);

/** From left to right. Every other card stands higher, so that no link has to cross one. */
const zigzag = ({ length }: readonly Card[], { width, height }: Size): Point[] =>
  Array.from({ length }, (_, i) => ({
    x: (width * (i + 0.4)) / (length - 0.2),
    y: height * (length < 3 ? 0.5 : i % 2 === 0 ? 0.74 : 0.26),
  }));

function firstThatFits(
  zones: readonly Zone[],
  looks: readonly ServerLayout[],
  size: Size,
  map: CroppedMap | null,
  place: (cards: readonly Card[]) => Box[] | null,
): RegionsLayout | null {
  const most = Math.max(...zones.map(({ servers }) => servers.length));
  for (const look of looks)
    for (const length of new Set(ROW_LENGTHS.map((one) => Math.max(1, Math.min(one, most))))) {
      const cards = zones.map((zone) => cardOf(zone, look, length));
      const boxes = place(cards);
      if (boxes) return finished(zones, cards, boxes, { ...look, size, map });
    }
  return null;
}

function finished(
  zones: readonly Zone[],
  cards: readonly Card[],
  boxes: readonly Box[],
  given: ServerLayout & Pick<RegionsLayout, 'size' | 'map'>,
): RegionsLayout {
  const seats = cards.map((card, i) => card.seatsAt(boxes[i] as Box));
  const grounds = zones.map((zone, i) => ({
    ...zone,
    box: boxes[i] as Box,
    heading: seats[i]?.heading as Box,
  }));
  const placed = byNumber(zones, seats);
  const anchors = seats.map(({ servers }, i) => meanOf(servers) ?? middleOf(boxes[i] as Box));
  const bends = anchors.map((from, i) =>
    anchors.map((to, k) =>
      i < k
        ? bestBend(
            from,
            to,
            boxes.filter((_, n) => n !== i && n !== k),
            given.size,
          )
        : 0,
    ),
  );
  // Both directions take the same way.
  const bendOf = (from: number, to: number) => (bends[from]?.[to] ?? 0) - (bends[to]?.[from] ?? 0);
  const cardAt = (point: Point) =>
    boxes.findIndex((box) => isInBox(point, { ...box, x: box.x - 2, width: box.width + 4 }));
  const clearanceAt = (point: Point) => (placed.servers.includes(point) ? given.r + SERVER_CLEARANCE : 4);
  return {
    ...given,
    ...placed,
    grounds,
    arrangement: arrangementOf(zones),
    hasCaption: false,
    arch(from, to) {
      const [one, other] = [cardAt(from), cardAt(to)];
      if (one === other) return undefined;
      return trimmed(bent(from, to, bendOf(one, other)), clearanceAt(from), clearanceAt(to));
    },
    arcBetween(...ends) {
      const [one = 0, other = 0] = ends.map((ground) => grounds.indexOf(ground as (typeof grounds)[number]));
      return bent(anchors[one] as Point, anchors[other] as Point, bendOf(one, other));
    },
  };
}

function meanOf(points: readonly Point[]): Point | undefined {
  if (points.length === 0) return undefined;
  const mean = (axis: 'x' | 'y') => points.reduce((sum, point) => sum + point[axis], 0) / points.length;
  return { x: mean('x'), y: mean('y') };
}
