// Straight pieces of lines, for labels that must keep off them.

import { type Box, type Path, type Point, pointOnPath } from './geometry.ts';
import { stretchIn } from './keep-clear.ts';

export type Segment = readonly [Point, Point];

/** A curve is approximated by this many. */
const PIECES = 8;

export function segmentsOf(path: Path): Segment[] {
  const { start, control, end } = path;
  if (Math.hypot(start.x + end.x - 2 * control.x, start.y + end.y - 2 * control.y) < 1) return [[start, end]];
  return Array.from({ length: PIECES }, (_, i) => [
    pointOnPath(path, i / PIECES),
    pointOnPath(path, (i + 1) / PIECES),
  ]);
}

export const crosses = ([a, b]: Segment, box: Box): boolean => stretchIn(box, a, b) !== undefined;

export const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** The four sides of a box, each as a thin box. */
export const sidesOf = (box: Box): Box[] => [
  { ...box, width: 1 },
  { ...box, height: 1 },
  { ...box, x: box.x + box.width - 1, width: 1 },
  { ...box, y: box.y + box.height - 1, height: 1 },
];
