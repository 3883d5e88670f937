// Searches for the best free place of a label near its target.

import { type Box, clamp, overlap, type Point } from '../geometry.ts';
import type { Place } from '../keep-clear.ts';
import { crosses, grown, type Segment } from '../segments.ts';
import { type AnnotationLabel, pointerStart } from './label.ts';

/** A point at which a label's line can end. `turn` leads away from the target. */
export interface Anchor extends Place {
  readonly cost: number;
}

export interface Surroundings {
  /** A label must stay within `bounds`, and should stay within `area`. */
  readonly bounds: Box;
  readonly area: Box;
  /** Neither a label nor its line may touch these. */
  readonly solids: readonly Box[];
  /** A label must not touch these, but its line may. */
  readonly reserved: readonly Box[];
  readonly lines: readonly Segment[];
}

export interface Placement {
  readonly label: AnnotationLabel & Point;
  readonly anchor: Anchor;
  readonly cost: number;
  /** Then it needs no line. */
  readonly isOnArrow?: boolean;
}

const DISTANCES = [12, 22, 34, 48, 64, 84, 108, 136];
/** From an anchor's own direction, in degrees. */
const TURNS = [0, -30, 30, -60, 60];
/** In pixels of the line's length: each further line of text, each pixel outside the area, each degree, and each crossing. */
const COSTS = { line: 16, outside: 0.5, turn: 0.08, crossing: 18 };
const CLEARANCE = 3;

/** `labels` are the ways to wrap one text. */
export function findPlace(
  labels: readonly AnnotationLabel[],
  anchors: readonly Anchor[],
  around: Surroundings,
): Placement | undefined {
  let best: Placement | undefined;
  let least = Infinity;
  for (const distance of DISTANCES)
    for (const anchor of anchors)
      for (const turn of TURNS)
        for (const size of labels) {
          const base = anchor.cost + Math.abs(turn) * COSTS.turn + (size.lines.length - 1) * COSTS.line;
          if (base + distance >= least) continue;
          const box = boxBeyond(anchor, anchor.turn + turn, distance, size, around.bounds);
          const cost = base + costOf(box, anchor, around);
          if (cost < least) [best, least] = [{ label: { ...size, ...box }, anchor, cost }, cost];
        }
  return best;
}

function boxBeyond(
  from: Point,
  turn: number,
  distance: number,
  { width, height }: AnnotationLabel,
  bounds: Box,
): Box {
  const [dx, dy] = [Math.cos((turn * Math.PI) / 180), Math.sin((turn * Math.PI) / 180)];
  const x = from.x + distance * dx + ((clamp(1.2 * dx, -1, 1) - 1) * width) / 2;
  const y = from.y + distance * dy + ((clamp(1.5 * dy, -1, 1) - 1) * height) / 2;
  return {
    x: clamp(x, bounds.x, bounds.x + bounds.width - width),
    y: clamp(y, bounds.y, bounds.y + bounds.height - height),
    width,
    height,
  };
}

/** Infinite if the place is not free. */
function costOf(box: Box, anchor: Anchor, { area, solids, reserved, lines }: Surroundings): number {
  const padded = grown(box, CLEARANCE);
  const isCovered = (other: Box) => overlap(padded, other);
  if (solids.some(isCovered) || reserved.some(isCovered)) return Infinity;
  const start = pointerStart(box, anchor);
  const pointer: Segment = [start, anchor];
  const length = Math.hypot(start.x - anchor.x, start.y - anchor.y);
  if (length < 8 || solids.some((solid) => crosses(pointer, solid))) return Infinity;
  // The line must lead away from its target, and not graze it.
  if (Math.cos(Math.atan2(start.y - anchor.y, start.x - anchor.x) - (anchor.turn * Math.PI) / 180) < 0.45)
    return Infinity;
  if (lines.some((line) => crosses(line, padded))) return Infinity;
  const outside = Math.max(0, area.y - box.y, box.y + box.height - area.y - area.height);
  const crossings =
    reserved.filter((one) => crosses(pointer, one)).length +
    lines.filter((line) => intersect(line, pointer)).length;
  return Math.max(length, 14) + outside * COSTS.outside + crossings * COSTS.crossing;
}

const sideOf = ([a, b]: Segment, { x, y }: Point): number =>
  (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x);

const intersect = (a: Segment, b: Segment): boolean =>
  sideOf(a, b[0]) * sideOf(a, b[1]) < 0 && sideOf(b, a[0]) * sideOf(b, a[1]) < 0;
