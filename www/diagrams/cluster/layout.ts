// Computes the positions of zones, servers and clients in the cluster diagram. All lengths are CSS pixels.

import { type Box, clamp, type Path, type Point, type Size } from '../geometry.ts';
import { asOnRing } from './ring.ts';
import { type Seats, seatsIn, stripHeight, widthFor } from './seats.ts';
import { cellOf, SERVER_SIZES, type ServerLayout, STEADY_SIZES } from './server-room.ts';
import { membersOf, type Zone } from './zones.ts';

/** A zone and its place. */
export interface Ground extends Zone {
  readonly box: Box;
  readonly heading: Box;
}

export interface ClusterLayout extends ServerLayout {
  /** The size of the drawing. If the cluster does not fit into the diagram, this is larger, and the drawing is scaled down. */
  readonly size: Size;
  /** Changes when somebody goes to another zone. */
  readonly arrangement: string;
  readonly grounds: readonly Ground[];
  /** The servers and then the clients, each by number. */
  readonly names: readonly string[];
  readonly servers: readonly Point[];
  /** The room for each client. */
  readonly clients: readonly Box[];
  /** Whether there is a line for text at the bottom. */
  readonly hasCaption: boolean;
  /** The groups of the partition, if one of them can have several islands. */
  readonly groups?: readonly (readonly string[])[] | null;
  /** The way between two servers, if it is not straight. */
  readonly arch?: (from: Point, to: Point) => Path | undefined;
}

export const CAPTION_HEIGHT = 22;
/** A lower diagram has no room for a caption. */
export const LOWEST_WITH_CAPTION = 180;
/** In an enlarged diagram, larger circles than these would leave no way for the messages. */
const ENLARGED_RADIUS = 29;
const CLIENT_GAP = 6;
/** The search takes about a millisecond, and playback asks for the same layout in every frame. A storyboard shows several at once. */
const cache = new Map<string, ClusterLayout>();
const MOST_CACHED = 32;

/** Places the zones in rows, with servers as large as possible. Nothing overlaps. An enlarged diagram has no caption. */
export function layOutCluster(
  zones: readonly Zone[],
  size: Size,
  isEnlarged = false,
  notesAt: (r: number) => number = () => 0,
  isSteady = false,
  clientExtra = 0,
): ClusterLayout {
  const arrangement = arrangementOf(zones);
  const key = `${arrangement} ${size.width} ${size.height} ${isEnlarged} ${isSteady} ${clientExtra} ${notesAt(0)} ${notesAt(ENLARGED_RADIUS)}`;
  const known = cache.get(key);
  if (known) return known;
  if (cache.size >= MOST_CACHED) cache.clear();
  const hasCaption = !isEnlarged && size.height >= LOWEST_WITH_CAPTION;
  const usual = SERVER_SIZES.filter(({ r }) => !isEnlarged || r <= ENLARGED_RADIUS).map((look) => ({
    ...look,
    notes: notesAt(look.r),
  }));
  const sizes = isSteady ? [...STEADY_SIZES, ...usual.filter(({ lines }) => lines === 0)] : usual;
  const looks = sizes.map((look) => ({
    ...look,
    clientExtra,
    clientGap: isEnlarged && look.lines > 0 ? CLIENT_GAP : 0,
  }));
  const layout = { ...search(zones, size, hasCaption, looks), arrangement, hasCaption };
  cache.set(key, layout);
  return layout;
}

export const arrangementOf = (zones: readonly Zone[]): string =>
  zones.map((zone) => `${zone.kind} ${membersOf(zone).join(' ')}`).join();

function search(zones: readonly Zone[], given: Size, hasCaption: boolean, looks: readonly ServerLayout[]) {
  for (let scale = 1; ; scale *= 1.15) {
    const enlarged = (length: number) => Math.round(Math.max(1, length) * scale);
    const size = { width: enlarged(given.width), height: enlarged(given.height) };
    const placed = fitZones(zones, size, hasCaption, looks);
    if (placed) return placed;
  }
}

/** Places the zones with the first look that fits; `undefined` if none does. */
export function fitZones(
  zones: readonly Zone[],
  size: Size,
  hasCaption: boolean,
  looks: readonly ServerLayout[],
) {
  const area = {
    x: 1,
    y: 1,
    width: size.width - 2,
    height: size.height - 2 - (hasCaption ? CAPTION_HEIGHT : 0),
  };
  for (const look of looks)
    for (let rows = 1; rows <= zones.length; rows += 1) {
      const placed = place(zones, boxesFor(zones, rows, area, look), look);
      if (placed) return { ...look, ...placed, size };
    }
  return undefined;
}

/** Whether a zone has only clients that reach all islands. It gets no more room than they need. */
const isPassage = ({ kind, servers }: Zone): boolean => kind === 'between' && servers.length === 0;

/** The boxes of the zones if they stand in this many rows; none if they cannot fit. */
function boxesFor(zones: readonly Zone[], count: number, area: Box, look: ServerLayout): Box[] {
  const water = clamp(area.width * 0.05, 10, 30);
  const end = (row: number) => Math.ceil((row * zones.length) / count);
  const rows = Array.from({ length: count }, (_, row) => zones.slice(end(row), end(row + 1)));
  // A passage stands between two islands of its row, or is a strip between two rows.
  const isAside = (row: readonly Zone[]) =>
    row.length > 1 && row.some((zone, i) => isPassage(zone) && i % (row.length - 1) === 0);
  if (rows.some(isAside)) return [];
  const strip = rows.find((row) => row.every(isPassage))?.[0];
  const stripsHeight = strip ? stripHeight(strip, area.width, look) : 0;
  const rowGap = Math.min(water, 16);
  const landHeight = (area.height - (count - 1) * rowGap - stripsHeight) / (count - (strip ? 1 : 0));
  if (landHeight < cellOf(look).height) return [];
  const boxes: Box[] = [];
  let y = area.y;
  for (const row of rows) {
    const isStrip = row.every(isPassage);
    const height = isStrip ? stripsHeight : landHeight;
    const needs = row.map((zone) => widthFor(zone, height, look));
    const gap = row.some(isPassage) ? water / 2 : water;
    const spare = area.width - (row.length - 1) * gap - sum(needs);
    if (spare < 0 && row.length > 1) return [];
    const weights = row.map((zone, i) => (isPassage(zone) && !isStrip ? 0 : Math.sqrt(needs[i] as number)));
    let x = area.x;
    needs.forEach((need, i) => {
      const width = need + (spare * (weights[i] as number)) / sum(weights);
      boxes.push({ x, y, width, height });
      x += width + gap;
    });
    y += height + rowGap;
  }
  return boxes;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** Seats everybody in the box of their zone; `undefined` if somebody has no room. */
function place(zones: readonly Zone[], boxes: readonly Box[], look: ServerLayout) {
  const grounds: Ground[] = [];
  const seats: Seats[] = [];
  const all = zones.flatMap(({ servers }) => servers);
  for (const [i, zone] of zones.entries()) {
    const box = boxes[i];
    const found = box && seatsIn(zone, box, look);
    if (!found) return undefined;
    grounds.push({ ...zone, box, heading: found.heading });
    seats.push(
      zone.kind === 'island' ? { ...found, servers: asOnRing(zone.servers, found.servers, all) } : found,
    );
  }
  return { grounds, ...byNumber(zones, seats) };
}

/** The names and places of all servers and clients, from the seats of each zone. */
export function byNumber(zones: readonly Zone[], seats: readonly Seats[]) {
  const sorted = <Kind extends 'servers' | 'clients'>(kind: Kind) =>
    zones
      .flatMap((zone, i) =>
        zone[kind].map((name, k) => ({ name, at: seats[i]?.[kind][k] as Seats[Kind][number] })),
      )
      .sort((a, b) => Number(a.name.slice(1)) - Number(b.name.slice(1)));
  const [servers, clients] = [sorted('servers'), sorted('clients')];
  return {
    names: [...servers, ...clients].map(({ name }) => name),
    servers: servers.map(({ at }) => at),
    clients: clients.map(({ at }) => at),
  };
}

/** The centre of a server or client; of the whole diagram if it has nobody of this name. */
export function centreOf(name: string, { names, servers, clients, size }: ClusterLayout): Point {
  const lane = names.indexOf(name);
  const { x, y, width, height } = clients[lane - servers.length] ?? { x: 0, y: 0, ...size };
  return servers[lane] ?? { x: x + width / 2, y: y + height / 2 };
}

export const groundOf = (name: string, { grounds }: ClusterLayout): Ground | undefined =>
  grounds.find(({ servers, clients }) => servers.includes(name) || clients.includes(name));

/** Whether two servers or clients stand on different islands. */
export function areApart(a: string, b: string, layout: ClusterLayout): boolean {
  if (layout.groups)
    return layout.groups.filter((group) => group.includes(a) !== group.includes(b)).length > 1;
  const [one, other] = [groundOf(a, layout), groundOf(b, layout)];
  return one !== other && one?.kind === 'island' && other?.kind === 'island';
}

/** Where a diagram of this size is if it is shown as large as possible in the middle of an area. */
export const centredIn = (area: Size, { width, height }: Size) => {
  const zoom = Math.min(area.width / width, area.height / height);
  return { zoom, left: (area.width - zoom * width) / 2, top: (area.height - zoom * height) / 2 };
};
