// Finds the size of each region's card, and a place for it where it covers no other.

import type { Seats } from '../cluster/seats.ts';
import { cellOf, type ServerLayout } from '../cluster/server-room.ts';
import type { Zone } from '../cluster/zones.ts';
import { type Box, clamp, isInBox, type Point, type Size } from '../geometry.ts';
import { textWidth } from '../text-size.ts';

export const TITLE = { size: 12, height: 19 };
/** The line above a card, for the verdict on its side of a partition, or a round trip that has no room on its link. */
export const HEADING = 15;
/** Longer titles are shortened. */
const WIDEST_TITLE = 130;
const PADDING = 4;
const CLIENT = {
  line: { width: 126, height: 24 },
  lines: { width: 82, height: 34 },
  signs: { width: 80, height: 20 },
};
/** The least space between two cards, and the space that a link with its round trip would like. */
const GAP = { least: 6, easy: 60 };
/** The distance between the places that are tried for a card. */
const STEP = 10;

export interface Card extends Size {
  /** The places of its members, if its corner is at this point. */
  seatsAt(corner: Point): Seats;
}

/** The title, the servers in rows of up to `most`, and the clients. */
export function cardOf({ title = '', servers, clients }: Zone, look: ServerLayout, most: number): Card {
  const cell = cellOf(look);
  const rows = Math.ceil(servers.length / most);
  const columns = Math.ceil(servers.length / Math.max(1, rows));
  const extra = look.clientExtra ?? 0;
  const isWide = columns * cell.width >= CLIENT.line.width + extra;
  const shape = isWide ? CLIENT.line : look.lines === 0 ? CLIENT.signs : CLIENT.lines;
  const client = { width: shape.width + extra, height: shape.height + PADDING };
  const titleWidth = Math.min(WIDEST_TITLE, textWidth(title, TITLE.size, true) + PADDING);
  const inner = Math.max(columns * cell.width, clients.length > 0 ? client.width : 0, titleWidth);
  const clientsInRow = Math.floor((inner + PADDING) / (client.width + PADDING));
  const clientsTop = TITLE.height + rows * cell.height + (rows === 0 ? PADDING : 0);
  const clientRows = Math.ceil(clients.length / Math.max(1, clientsInRow));
  const width = inner + 2 * PADDING;

  /** The middle of the item `i`, if each row is centred. */
  function middleOf(i: number, count: number, perRow: number, pitch: number): number {
    const inRow = Math.min(perRow, count - Math.floor(i / perRow) * perRow);
    return width / 2 + ((i % perRow) - (inRow - 1) / 2) * pitch;
  }
  const seatsAt = ({ x, y }: Point): Seats => ({
    heading: { x, y: y - HEADING, width, height: HEADING },
    servers: servers.map((_, i) => ({
      x: x + middleOf(i, servers.length, columns, cell.width),
      y: y + TITLE.height + Math.floor(i / columns) * cell.height + cell.top,
    })),
    clients: clients.map((_, i) => {
      const room = (inner + PADDING) / Math.min(clientsInRow, clients.length) - PADDING;
      return {
        x: x + middleOf(i, clients.length, clientsInRow, room + PADDING) - room / 2,
        y: y + clientsTop + Math.floor(i / clientsInRow) * client.height,
        width: room,
        height: shape.height,
      };
    }),
  });
  return { width, height: clientsTop + clientRows * client.height + 2, seatsAt };
}

export const withHeading = (box: Box): Box => ({ ...box, y: box.y - HEADING, height: box.height + HEADING });

export const middleOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const nearestIn = ({ x, y, width, height }: Box, point: Point): Point => ({
  x: clamp(point.x, x, x + width),
  y: clamp(point.y, y, y + height),
});

/** Negative if the boxes overlap. */
const gapBetween = (a: Box, b: Box): number =>
  Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height);

const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);

/** The space that a pin keeps around it. */
const PIN_ROOM = 5;
/** In px of distance. A card hides its own city only if it would otherwise stand this much further away. */
const COVERED_PIN = 70;
/** A card that stands further from its city than this share of the map's width seems to be somewhere else. */
const FURTHEST = 0.16;

/**
 * Places each card as near to its target as the others allow; `null` if one has no room. With `arePins`, the cards stand beside their
 * targets where they can, on the side that faces away from the others.
 */
export function placeNear(
  cards: readonly Size[],
  targets: readonly Point[],
  area: Size,
  arePins: boolean,
): Box[] | null {
  const pins = targets.map(({ x, y }) => ({ x, y, width: 0, height: 0 }));
  /** It is asked thousands of times, so it gives up once a place costs more than `least`. */
  function cost(box: Box, target: Point, others: readonly Box[], least: number): number {
    const middle = middleOf(box);
    let sum = distance(middle, target);
    if (arePins) {
      const away = distance(nearestIn(box, target), target);
      if (away > FURTHEST * area.width) return Infinity;
      sum = 0.4 * sum + away - 0.15 * Math.abs(middle.x - area.width / 2);
    }
    if (sum >= least) return Infinity;
    const outer = withHeading(box);
    for (const pin of arePins ? pins : []) {
      if (pin === target && isInBox(pin, box)) sum += COVERED_PIN;
      else if (gapBetween(outer, pin) < PIN_ROOM) return Infinity;
    }
    for (const other of others) {
      const gap = gapBetween(outer, other);
      if (gap < GAP.least) return Infinity;
      sum += 2 * Math.max(0, GAP.easy - gap);
    }
    return sum;
  }

  const boxes = new Map<number, Box>();
  // The outer cards choose first, which leaves the middle to the others. Then each moves once more, knowing all its neighbours.
  const fromMiddle = (i: number) => Math.abs((targets[i]?.x ?? 0) - area.width / 2);
  const order = [...cards.keys()].sort((a, b) => fromMiddle(b) - fromMiddle(a));
  for (const i of [...order, ...order]) {
    const [{ width, height }, target] = [cards[i] as Size, pins[i] as Point];
    boxes.delete(i);
    const others = Array.from(boxes.values(), withHeading);
    const xs = stepsWithin(1, area.width - width - 1);
    let least = Infinity;
    for (const y of stepsWithin(HEADING, area.height - height - 1))
      for (const x of xs) {
        const box = { x, y, width, height };
        const price = cost(box, target, others, least);
        if (price >= least) continue;
        least = price;
        boxes.set(i, box);
      }
    if (least === Infinity) return null;
  }
  return cards.map((_, i) => boxes.get(i) as Box);
}

/** Even steps that include both ends. */
function stepsWithin(from: number, to: number): number[] {
  if (to < from) return [];
  const count = Math.max(1, Math.round((to - from) / STEP));
  return Array.from({ length: count + 1 }, (_, i) => Math.round(from + ((to - from) * i) / count));
}

/** Places the cards in reading order, as tightly as they need; `null` if they do not fit. */
export function placeInRows(cards: readonly Size[], area: Size): Box[] | null {
  const rows: Size[][] = [];
  const widthOf = (row: readonly Size[]) =>
    row.reduce((sum, { width }) => sum + width + GAP.least, -GAP.least);
  for (const card of cards) {
    const last = rows.at(-1);
    if (last && widthOf([...last, card]) <= area.width - 2) last.push(card);
    else rows.push([card]);
  }
  const heights = rows.map((row) => Math.max(...row.map(({ height }) => height)) + HEADING + 2);
  const spare = area.height - heights.reduce((sum, height) => sum + height);
  if (spare < 0 || rows.some((row) => widthOf(row) > area.width - 2)) return null;
  const boxes: Box[] = [];
  let y = spare / rows.length / 2;
  for (const [i, row] of rows.entries()) {
    const share = (area.width - widthOf(row)) / row.length;
    let x = share / 2;
    for (const { width, height } of row) {
      boxes.push({ x: Math.round(x), y: Math.round(y + HEADING), width, height });
      x += width + GAP.least + share;
    }
    y += (heights[i] ?? 0) + spare / rows.length;
  }
  return boxes;
}
