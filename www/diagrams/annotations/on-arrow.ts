// Places a note on the arrow of its link: in a gap of it, or touching its side.

import { TIP } from '../appearance/arrow-paths.ts';
import { isInBox, overlap } from '../geometry.ts';
import { boxAround, type Place } from '../keep-clear.ts';
import { crosses, grown, type Segment } from '../segments.ts';
import type { AnnotationLabel } from './label.ts';
import type { Placement, Surroundings } from './search.ts';

const SHARES = [0.5, 0.42, 0.58, 0.33, 0.67, 0.25, 0.75, 0.15, 0.85];
/**
 * For each further line of text, each link that it covers, each other note's line that it covers, the whole way from the middle to an
 * end, the whole arrow hidden, and standing beside a diagonal arrow, which only its corner touches.
 */
const COSTS = { line: 10, link: 4, noted: 120, along: 20, hidden: 40, corner: 30 };
/** More of an arrow must not be hidden. */
const MOST_HIDDEN = 0.6;

/** `points` are the part of the arrow that is always drawn, `noted` the arrows and lines of the other notes, and `tips` their heads. */
export function placeOnArrow(
  labels: readonly AnnotationLabel[],
  points: readonly Place[],
  { bounds, solids, reserved, lines }: Surroundings,
  noted: readonly Segment[],
  tips: readonly Place[],
  hasAnswers: boolean,
): Placement | undefined {
  const ends = [...points.slice(0, 1), ...points.slice(-1), ...tips].map((at) => boxAround(at, TIP));
  const obstacles = [...solids, ...reserved, ...ends];
  let best: Placement | undefined;
  // An answer goes back on the left, so a note there would seem to be about that.
  for (const share of SHARES)
    for (const size of labels)
      for (const side of hasAnswers ? [1, 0.5, 0] : [1, 0, 0.5, -1]) {
        const at = points[Math.floor(share * points.length)];
        if (!at) return undefined;
        const angle = (at.turn * Math.PI) / 180;
        const [dx, dy] = [-Math.sin(angle), Math.cos(angle)];
        const aside = side * ((Math.abs(dx) * size.width + Math.abs(dy) * size.height) / 2 + 2);
        const box = boxAround({ x: at.x + aside * dx, y: at.y + aside * dy }, size);
        const isInside =
          isInBox(box, bounds) && isInBox({ x: box.x + box.width, y: box.y + box.height }, bounds);
        const hidden = points.filter((point) => isInBox(point, box)).length / points.length;
        if (!isInside || hidden > MOST_HIDDEN || obstacles.some((one) => overlap(grown(box, 1), one)))
          continue;
        const covered = (segments: readonly Segment[]) => segments.filter((one) => crosses(one, box)).length;
        const cost =
          (size.lines.length - 1) * COSTS.line +
          covered(lines) * COSTS.link +
          covered(noted) * COSTS.noted +
          Math.abs(2 * share - 1) * COSTS.along +
          (hidden > 0 ? hidden * COSTS.hidden : Math.abs(2 * dx * dy) * COSTS.corner);
        if (cost < (best?.cost ?? Infinity))
          best = { label: { ...size, ...box }, anchor: { ...at, cost: 0 }, cost, isOnArrow: true };
      }
  return best;
}
