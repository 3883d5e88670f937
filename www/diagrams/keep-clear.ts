// Keeps lines and shapes away from boxes that they must not cover, such as those of texts.

import { type Box, interpolate, overlap, type Path, type Point, pointOnPath, round } from './geometry.ts';
import type { Size } from './types.ts';

/** A part of a line, as shares of its length. */
type Stretch = readonly [from: number, to: number];

/** The part of the line from `a` to `b` that is inside a box; `undefined` if there is none. */
export function stretchIn(box: Box, a: Point, b: Point): Stretch | undefined {
  const [dx, dy] = [b.x - a.x || 1e-9, b.y - a.y || 1e-9];
  const [x1, x2] = [(box.x - a.x) / dx, (box.x + box.width - a.x) / dx];
  const [y1, y2] = [(box.y - a.y) / dy, (box.y + box.height - a.y) / dy];
  const from = Math.max(0, Math.min(x1, x2), Math.min(y1, y2));
  const to = Math.min(1, Math.max(x1, x2), Math.max(y1, y2));
  return from < to ? [from, to] : undefined;
}

/** The parts of the line from `a` to `b` that are outside all boxes, in order. */
export function freeStretches(a: Point, b: Point, boxes: readonly Box[]): Stretch[] {
  const hidden = boxes.map((box) => stretchIn(box, a, b)).filter((one) => one !== undefined);
  const free: Stretch[] = [];
  let reached = 0;
  for (const [from, to] of hidden.sort(([one], [other]) => one - other)) {
    if (from > reached) free.push([reached, from]);
    reached = Math.max(reached, to);
  }
  return reached < 1 ? [...free, [reached, 1]] : free;
}

/** The path data of a line through these points, with a gap at each box. */
export function lineWithGaps(points: readonly Point[], boxes: readonly Box[]): string {
  const written = ({ x, y }: Point) => `${round(x)} ${round(y)}`;
  const parts = points.slice(1).flatMap((b, i) => {
    const a = points[i] as Point;
    const at = (share: number) => written(interpolate(a, b, share));
    return freeStretches(a, b, boxes).map(([from, to]) => `M${at(from)}L${at(to)}`);
  });
  return parts.join('');
}

/** How far a line can go from a point before it meets a box, up to `most`. `turn` is its direction in degrees. */
export function freeLength(from: Point, turn: number, most: number, boxes: readonly Box[]): number {
  const angle = (turn * Math.PI) / 180;
  const to = { x: from.x + most * Math.cos(angle), y: from.y + most * Math.sin(angle) };
  return most * Math.min(1, ...boxes.map((box) => stretchIn(box, from, to)?.[0] ?? 1));
}

export const boxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

/** A point on or beside a path, and the direction of the path there in degrees. */
export type Place = ReturnType<typeof pointOnPath>;

/** The places that are tried: so far apart along a path, and so far beside it. The farthest clears a wide label such as "stale leader". */
const STEP = 3;
const ASIDE = [0, 10, -10, 20, -20, 32, -32, 46, -46, 60, -60];

/**
 * The place nearest to the share `wanted` of a path at which a shape covers no box and stays inside the area; `undefined` if there is none.
 * The other places are fixed, so that a moving shape waits calmly in front of a box.
 */
export function freePlace(
  path: Path,
  wanted: number,
  shape: Size,
  boxes: readonly Box[],
  area: Size,
): Place | undefined {
  const isFree = (at: Point): boolean => {
    const box = boxAround(at, shape);
    const isInside =
      box.x >= 0 && box.y >= 0 && box.x + box.width <= area.width && box.y + box.height <= area.height;
    return isInside && !boxes.some((other) => overlap(box, other));
  };
  const best = pointOnPath(path, wanted);
  if (isFree(best)) return best;
  const steps = Math.ceil(Math.hypot(path.end.x - path.start.x, path.end.y - path.start.y) / STEP) || 1;
  const places = Array.from({ length: steps + 1 }, (_, i) => i / steps)
    .sort((a, b) => Math.abs(a - wanted) - Math.abs(b - wanted))
    .map((share) => pointOnPath(path, share));
  for (const aside of ASIDE)
    for (const { x, y, turn } of places) {
      const angle = (turn * Math.PI) / 180;
      const at = { x: x - aside * Math.sin(angle), y: y + aside * Math.cos(angle), turn };
      if (isFree(at)) return at;
    }
  return undefined;
}
