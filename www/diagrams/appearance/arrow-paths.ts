// Where an arrow in the cluster begins and ends, and where its label stands.

import type { LayerView } from '../appearance.ts';
import { type ClusterLayout, centreOf } from '../cluster/layout.ts';
import { isLand } from '../cluster/zones.ts';
import {
  type Box,
  interpolate,
  isInBox,
  overlap,
  type Path,
  type Point,
  pointOnPath,
  type Size,
  shorten,
} from '../geometry.ts';
import { boxAround, type Place } from '../keep-clear.ts';
import { crosses, type Segment, sidesOf } from '../segments.ts';

export const SAMPLES = Array.from({ length: 25 }, (_, i) => i / 24);
/** The room for an arrowhead or a cross, in any direction. */
export const TIP = { width: 14, height: 14 };

export const shores = ({ grounds }: ClusterLayout): Box[] =>
  grounds.filter(isLand).flatMap(({ box }) => sidesOf(box));

/** The crowns and bolts above the servers. */
export function marksAbove({ frame, layout }: LayerView): Box[] {
  return frame.servers
    .filter(({ up, role }) => !up || role === 'leader')
    .map(({ id }) => centreOf(id, layout))
    .map(({ x, y }) => boxAround({ x, y: y - layout.r - 10 }, TIP));
}

/** A server's box has corners that its circle does not fill. */
export const withoutServers = (boxes: readonly Box[], { servers }: ClusterLayout): Box[] =>
  boxes.filter((box) => !servers.some((at) => isInBox(at, box)));

/** Three boxes that roughly cover a circle. */
export const discAround = (at: Point, r: number): Box[] => [
  boxAround(at, { width: 2 * r, height: r }),
  boxAround(at, { width: r, height: 2 * r }),
  boxAround(at, { width: 1.7 * r, height: 1.7 * r }),
];

/** The curve through the first, the middle and the last of these points. */
export function pathThrough(points: readonly Point[]): Path | undefined {
  const [start, middle, end] = [points[0], points[points.length >> 1], points.at(-1)];
  return (
    start && middle && end && { start, control: interpolate(interpolate(start, end, 0.5), middle, 2), end }
  );
}

/** A path to the right of this one, with its middle so much farther away than its ends. */
export function bowed({ start, control, end }: Path, by: number): Path {
  const [from, to] = shorten(start, end, 0, 0, 10);
  const out = 1 + (2 * by) / 10;
  return {
    start: from,
    control: { x: control.x + out * (from.x - start.x), y: control.y + out * (from.y - start.y) },
    end: to,
  };
}

/** The box of a note that may interrupt an arrow. */
export interface BoxOnArrow extends Box {
  readonly isOnArrow?: boolean;
}

/** An arrow starts and ends beyond the texts that are in the way of its ends. It starts within `reach` of its sender. */
export function clearPart(path: Path, texts: readonly BoxOnArrow[], reach = Infinity): Place[] {
  const points = SAMPLES.map((t) => pointOnPath(path, t));
  const last = points.findLastIndex((at) => !texts.some((box) => overlap(box, boxAround(at, TIP))));
  const hidesStart = (at: Place) =>
    Math.hypot(at.x - path.start.x, at.y - path.start.y) < reach &&
    texts.some((box) => !box.isOnArrow && overlap(box, boxAround(at, { width: 2, height: 2 })));
  const first = points.slice(0, last / 2).findLastIndex(hidesStart);
  return points.slice(first + 1, last + 1);
}

/** An arrow that stops farther from its client than this seems to belong to the server whose text is in its way. */
const NEAR_CLIENT = 24;

/** A text that begins at most this far below the centre of a server belongs to it. */
const BELOW_SERVER = 70;

/** The path between a client and a server. If the text of one of the `others` would cut it short at the client, it bends around that text. */
export function reachingClient(
  path: Path,
  end: 'start' | 'end',
  texts: readonly BoxOnArrow[],
  others: readonly Point[],
): Path {
  const isBelow = (box: Box, { x, y }: Point) =>
    box.x < x && x < box.x + box.width && y < box.y && box.y < y + BELOW_SERVER;
  // A wide client covers the end of the path itself.
  const foreign = texts.filter((box) => !isInBox(path[end], box) && others.some((at) => isBelow(box, at)));
  function reaches(tried: Path): boolean {
    const at = clearPart(tried, foreign).at(end === 'start' ? 0 : -1);
    return at !== undefined && Math.hypot(at.x - path[end].x, at.y - path[end].y) <= NEAR_CLIENT;
  }
  if (reaches(path)) return path;
  // `bowed` leans to the right, so these bend equally far to both sides.
  for (const by of [15, -25, 35, -45, 55, -65]) {
    const bent = { ...path, control: bowed(path, by).control };
    const isClear = clearPart(bent, texts).every((at) => !texts.some((box) => isInBox(at, box)));
    if (isClear && reaches(bent)) return bent;
  }
  return path;
}

/** A box beside an arrow that `fits`, and touches no line; `undefined` if there is none. */
export function boxBeside(
  points: readonly Place[],
  shape: Size,
  fits: (box: Box) => boolean,
  lines: readonly Segment[],
  area: Size,
  gap = 3,
): Box | undefined {
  for (const share of [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1]) {
    const at = points[Math.floor(share * points.length)];
    if (!at) break;
    const angle = (at.turn * Math.PI) / 180;
    const [dx, dy] = [-Math.sin(angle), Math.cos(angle)];
    const distance = (Math.abs(dx) * shape.width + Math.abs(dy) * shape.height) / 2 + gap;
    // Above the arrow is better than below it.
    for (const aside of dy < 0 ? [distance, -distance] : [-distance, distance]) {
      const box = boxAround({ x: at.x + aside * dx, y: at.y + aside * dy }, shape);
      const isInside =
        box.x >= 0 && box.y >= 0 && box.x + box.width <= area.width && box.y + box.height <= area.height;
      if (isInside && !lines.some((line) => crosses(line, box)) && fits(box)) return box;
    }
  }
  return undefined;
}
