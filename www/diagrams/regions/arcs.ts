// The curves between regions. They bend around the other cards, and links and messages follow them.

import { type Box, isInBox, type Path, type Point, pointOnPath, type Size, shorten } from '../geometry.ts';
import { withHeading } from './cards.ts';

/** How far the control point lies beside the straight line, as a share of its length. The first that is free wins. */
const BENDS = [0.16, -0.16, 0.35, -0.35, 0, 0.55, -0.55, 0.8, -0.8];
const SAMPLES = 24;

export function bent(start: Point, end: Point, bend: number): Path {
  const control = {
    x: (start.x + end.x) / 2 + bend * (end.y - start.y),
    y: (start.y + end.y) / 2 - bend * (end.x - start.x),
  };
  return { start, control, end };
}

export const pointsOn = (path: Path): Point[] =>
  Array.from({ length: SAMPLES + 1 }, (_, i) => pointOnPath(path, i / SAMPLES));

/** The bend with which a curve runs least through these cards, or out of the drawing. Of equal ones, it arches upwards. */
export function bestBend(start: Point, end: Point, others: readonly Box[], size: Size): number {
  const drawing = { x: 8, y: 8, width: size.width - 16, height: size.height - 16 };
  let best = { bend: 0, flaws: Infinity };
  for (const upwards of BENDS) {
    const bend = start.x <= end.x ? upwards : -upwards;
    let flaws = 0;
    for (const point of pointsOn(bent(start, end, bend))) {
      if (!isInBox(point, drawing)) flaws += 10;
      else if (others.some((box) => isInBox(point, withHeading(box)))) flaws += 1;
    }
    if (flaws < best.flaws) best = { bend, flaws };
  }
  return best.bend;
}

/** The same curve, without these lengths at its ends. */
export function trimmed({ start, control, end }: Path, atStart: number, atEnd: number): Path {
  return { start: shorten(start, control, atStart, 0)[0], control, end: shorten(end, control, atEnd, 0)[0] };
}
