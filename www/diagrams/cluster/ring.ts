// Places servers in a box: on a ring, clockwise from the top, or else in rows.

import { ringDirection } from '../../run/scenario/partition.ts';
import { type Box, memoize, type Point } from '../geometry.ts';
import { cellOf, hasEnoughSpace, isSpacious, type ServerLayout } from './server-room.ts';

/** With more servers than this, using the available space matters more than a round shape. */
const MAX_ROUND = 6;
/** How many times as wide as high a ring may be. The roundest one that fits is chosen. */
const ASPECTS = [1.5, 1.9, 2.4, 3.2];
const TRIANGLE_ASPECTS = [2.4, 1.9];
/** Servers with a larger radius rather shrink than stand on a flat ring. */
const FLATTENS_UP_TO = 25;

/** The centres of `count` servers on a ring; `undefined` if they do not fit. */
export function inRing(count: number, box: Box, look: ServerLayout): Point[] | undefined {
  const cell = cellOf(look);
  const room = { x: (box.width - cell.width) / 2, y: box.height - cell.height };
  if (room.x <= 0 || room.y <= 0) return undefined;
  const longest = count > 4 ? Infinity : look.r * (1.5 + 0.7 * count); // few servers stay close together
  // A figure is low, so its three servers stand wide apart to give their messages some way to go.
  const ofLarge = look.margins && count === 3 ? TRIANGLE_ASPECTS : ASPECTS.slice(0, 2);
  // The exponent of a superellipse: 2 is an ellipse, larger values approach a rectangle.
  for (const exponent of count > MAX_ROUND && look.r < 18 ? [2, 3, 5] : [2])
    for (const aspect of look.r > FLATTENS_UP_TO ? ofLarge : ASPECTS) {
      const wide = Math.min(room.x, (room.y / 1.8) * aspect, longest * 1.15);
      const high = Math.min(room.y / 1.8, room.x * 1.7, longest);
      const unit = unitRing(Math.round((50 * wide) / high), count, exponent);
      // With an odd number of servers the lowest ones stand above the bottom of the ring.
      const span = 1 + Math.max(...unit.map(({ y }) => y));
      const rx = wide / Math.max(...unit.map(({ x }) => Math.abs(x)));
      const ry = Math.min(room.y / span, (high * 1.8) / Math.min(span, 1.8));
      const top = box.y + cell.top + (room.y - ry * span) / 2;
      const points = unit.map(({ x, y }) => ({ x: box.x + box.width / 2 + rx * x, y: top + ry * (1 + y) }));
      if (hasEnoughSpace(points, look)) return points;
    }
  return undefined;
}

/** Gives each server the seat that is most like its place on the ring of `all`, so that servers do not cross on the way to an island. */
export function asOnRing(
  servers: readonly string[],
  seats: readonly Point[],
  all: readonly string[],
): Point[] {
  const homes = servers.map((id) => ringDirection([id], all));
  const chosen = [...seats];
  for (let pass = 0; pass < seats.length; pass += 1)
    for (const [i, home] of homes.entries())
      for (const [k, other] of homes.slice(0, i).entries()) {
        const [a, b] = [chosen[i] as Point, chosen[k] as Point];
        const agreement = (a.x - b.x) * (home.x - other.x) + (a.y - b.y) * (home.y - other.y);
        if (agreement < -0.01) [chosen[i], chosen[k]] = [b, a]; // rounding errors must not break a tie
      }
  return chosen;
}

const STEPS = 180;

/** Points on a superellipse of radius 1. They are equally far apart once it is `aspect50` / 50 times as wide as high. */
const unitRing = memoize((aspect50, count, exponent): readonly Point[] => {
  const at = (step: number): Point => {
    const angle = (step / STEPS) * 2 * Math.PI;
    const [x, y] = [Math.sin(angle), -Math.cos(angle)];
    const out = (Math.abs(x) ** exponent + Math.abs(y) ** exponent) ** (-1 / exponent);
    return { x: x * out, y: y * out };
  };
  const outline = Array.from({ length: STEPS + 1 }, (_, step) => at(step));
  let whole = 0;
  const lengths = outline.map(({ x, y }, step) => {
    const before = outline[step - 1];
    if (before) whole += Math.hypot(((x - before.x) * aspect50) / 50, y - before.y);
    return whole;
  });
  return Array.from({ length: count }, (_, i) => {
    const length = (i / count) * whole;
    const after = lengths.findIndex((one) => one > length);
    const [from = 0, to = 1] = lengths.slice(after - 1);
    return at(after - 1 + (length - from) / (to - from));
  });
});

/** The centres of `count` servers in rows, as far apart as possible; `undefined` if they do not fit. */
export function inRows(count: number, box: Box, look: ServerLayout): Point[] | undefined {
  const cell = cellOf(look);
  const most = isSpacious(look) ? 2 : look.lines > 0 ? 3 : count; // servers in a line are in the way of each other's messages
  const grids = Array.from({ length: most }, (_, i) => ({
    columns: i + 1,
    rows: Math.ceil(count / (i + 1)),
  }));
  const roominess = ({ columns, rows }: (typeof grids)[number]) =>
    Math.min(box.width / columns / cell.width, box.height / rows / cell.height);
  const [best] = grids.filter(({ rows }) => rows <= most).sort((a, b) => roominess(b) - roominess(a));
  if (!best || roominess(best) < 1) return undefined;
  const { columns, rows } = best;
  const pitch = (room: number, cells: number, least: number) =>
    Math.min(room / Math.max(1, cells - 1), Math.max(least, 6.5 * look.r));
  const dx = pitch(box.width - cell.width, columns, cell.width);
  const dy = pitch(box.height - cell.height, rows, cell.height);
  const top = box.y + cell.top + (box.height - cell.height - dy * (rows - 1)) / 2;
  const missing = columns * rows - count; // the first row is the short one
  const points = Array.from({ length: count }, (_, i) => {
    const row = Math.floor((i + missing) / columns);
    const column = row === 0 ? i + missing / 2 : (i + missing) % columns;
    return { x: box.x + box.width / 2 + dx * (column - (columns - 1) / 2), y: top + dy * row };
  });
  return hasEnoughSpace(points, look) ? points : undefined;
}
