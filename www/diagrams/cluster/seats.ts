// Places the servers and clients of one zone in its box: a heading at the top, the clients at the bottom or on the left.

import type { Box, Point, Size } from '../geometry.ts';
import { inRing, inRows } from './ring.ts';
import { cellOf, isSpacious, type ServerLayout } from './server-room.ts';
import { isLand, type Zone } from './zones.ts';

export interface Seats {
  /** The place of the text that says how many voters the zone has. */
  readonly heading: Box;
  readonly servers: readonly Point[];
  readonly clients: readonly Box[];
}

const PADDING = 5;
const GAP = 4;

/** The least sizes of a heading: one line, two lines, or a few signs. */
const HEADINGS = {
  line: { width: 132, height: 16 },
  lines: { width: 76, height: 28 },
  signs: { width: 36, height: 14 },
} as const;

/** The least sizes of a client: one line, two lines, or one line with signs for words. */
const CLIENTS = {
  line: { width: 126, height: 24 },
  lines: { width: 80, height: 34 },
  signs: { width: 80, height: 20 },
} as const;
const WIDEST_CLIENT = 260;

/** `undefined` if the zone does not fit into the box. */
export function seatsIn(zone: Zone, box: Box, look: ServerLayout): Seats | undefined {
  const width = box.width - 2 * PADDING;
  const height = isLand(zone) ? headingsFor(look).find((one) => one.width <= width)?.height : 0;
  if (height === undefined) return undefined;
  const heading = { x: box.x + PADDING, y: box.y + PADDING, width, height };
  const inside = { ...heading, y: heading.y + height, height: box.height - 2 * PADDING - height };
  for (const { clients, rest } of waysToSeat(zone.clients.length, inside, look)) {
    if (rest.width < 0 || rest.height < 0) continue;
    if (zone.servers.length === 0) return { heading, servers: [], clients: centred(clients, inside) };
    const servers = serversIn(zone, rest, look);
    if (servers) return { heading, servers, clients };
  }
  return undefined;
}

/** The ways to place clients in a box, the best first. They stand below the servers, unless the box is low. */
function waysToSeat(count: number, box: Box, look: ServerLayout): { clients: Box[]; rest: Box }[] {
  if (count === 0) return [{ clients: [], rest: box }];
  const sizes = [CLIENTS.line, CLIENTS.lines, ...(isSpacious(look) ? [] : [CLIENTS.signs])];
  const isHigh = isSpacious(look) && box.height > 2 * cellOf(look).height;
  return sizes.flatMap((size) => {
    const ways = clientsIn(
      count,
      box,
      { ...size, width: size.width + (look.clientExtra ?? 0) },
      look.clientGap,
    );
    return isHigh
      ? ways.slice(0, 1)
      : box.width > 2 * box.height && box.height > cellOf(look).height
        ? ways.reverse()
        : ways;
  });
}

/** Moves boxes together to the middle of an area. */
function centred(boxes: readonly Box[], area: Box): Box[] {
  const shift = (at: 'x' | 'y', length: 'width' | 'height') => {
    const [from, to] = [
      Math.min(...boxes.map((box) => box[at])),
      Math.max(...boxes.map((box) => box[at] + box[length])),
    ];
    return area[at] + (area[length] - from - to) / 2;
  };
  const [dx, dy] = [shift('x', 'width'), shift('y', 'height')];
  return boxes.map((box) => ({ ...box, x: box.x + dx, y: box.y + dy }));
}

const headingsFor = ({ lines }: ServerLayout): readonly Size[] =>
  lines > 0 ? [HEADINGS.line, HEADINGS.lines] : Object.values(HEADINGS);

/** A whole cluster always stands on a ring. */
function serversIn({ kind, servers: { length } }: Zone, box: Box, look: ServerLayout): Point[] | undefined {
  if (length < 3) return inRows(length, box, look);
  return inRing(length, box, look) ?? (kind === 'whole' ? undefined : inRows(length, box, look));
}

/** The ways to place clients of at least this size, each with the rest of the box: in rows at the bottom, and in columns on the left. */
function clientsIn(
  count: number,
  box: Box,
  { width, height }: Size,
  gap = 0,
): { clients: Box[]; rest: Box }[] {
  const [across, down] = [width + GAP, height + GAP];
  const [perRow, perColumn] = [Math.floor((box.width + GAP) / across), Math.floor((box.height + GAP) / down)];
  if (perRow < 1 || perColumn < 1) return [];
  const grid = (columns: number, pitch: number, middle: number, top: number): Box[] =>
    Array.from({ length: count }, (_, i) => {
      const row = Math.floor(i / columns);
      const x = middle + pitch * ((i % columns) - Math.min(columns, count - row * columns) / 2) + GAP / 2;
      return { x, y: top + row * down, width: pitch - GAP, height };
    });
  const rows = Math.ceil(count / perRow);
  const inRow = Math.ceil(count / rows);
  const above = box.height - rows * down + GAP;
  const pitch = Math.min(
    (box.width + GAP) / inRow,
    count === 1 ? Math.max(WIDEST_CLIENT, across) : 1.4 * across,
  );
  const columns = Math.ceil(count / perColumn);
  const left = columns * across - GAP;
  const top = box.y + (box.height + GAP - Math.ceil(count / columns) * down) / 2;
  return [
    {
      clients: grid(inRow, pitch, box.x + box.width / 2, box.y + above),
      rest: { ...box, height: above > gap ? above - gap : above },
    },
    {
      clients: grid(columns, across, box.x + left / 2, top),
      rest: { ...box, x: box.x + left, width: box.width - left },
    },
  ];
}

/** About how wide a zone of this height must be. */
export function widthFor(zone: Zone, height: number, look: ServerLayout): number {
  const [servers, clients] = [zone.servers.length, zone.clients.length];
  const cell = cellOf(look);
  const room = height - 2 * PADDING - (isLand(zone) ? HEADINGS.line.height : 0);
  const fitting = (free: number, one: number) => Math.max(1, Math.floor(free / one));
  const clientHeight = CLIENTS.lines.height + GAP;
  const clientsWidth =
    Math.ceil(clients / fitting(servers > 0 ? room / 3 : room, clientHeight)) *
    (CLIENTS.lines.width + (look.clientExtra ?? 0) + GAP);
  const isBeside = clients > 0 && room - clientHeight < cell.height;
  const rows = fitting(room - (clients > 0 ? clientHeight : 0), cell.height);
  const serversWidth = Math.max(Math.ceil(servers / rows), Math.min(3, Math.ceil(servers / 2))) * cell.width;
  const heading = isLand(zone) ? (headingsFor(look).at(-1)?.width ?? 0) : 0;
  const content = isBeside ? serversWidth + clientsWidth : Math.max(serversWidth, clientsWidth);
  return Math.max(content, heading) + 2 * PADDING;
}

/** The height of a zone of this width that has only clients. */
export function stripHeight({ clients }: Zone, width: number, { clientExtra = 0 }: ServerLayout): number {
  const perRow = Math.max(
    1,
    Math.floor((width - 2 * PADDING + GAP) / (CLIENTS.line.width + clientExtra + GAP)),
  );
  return Math.ceil(clients.length / perRow) * (CLIENTS.line.height + GAP) - GAP + 2 * PADDING;
}
