// Finds places for the names of curves: next to their curve, and not on top of anything.

import type { Box } from '../geometry.ts';
import { boldWidth } from './axis.ts';

/** A curve that never falls from left to right, as the distribution of a case does. */
export interface Rising {
  readonly name: string;
  /** Where the curve reaches a share, in px. It is beyond the area if the curve does not get that far. */
  readonly xAt: (share: number) => number;
  /** The share at which it goes on horizontally to the right edge; 1 if it reaches the top. */
  readonly end: number;
}

export interface Label {
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'end';
  /** Where the line to the curve ends, if the name does not stand next to it. */
  readonly leader: number | null;
}

/** Half the height of a name. */
const HALF = 8;
/** The distance between a name and its curve. */
const GAP = 7;
/** From this distance on, a line connects a name and its curve. */
const NEAR = 14;
const DISTANCES = [0, 12, 24, 40, 60, 85, 115, 150, 190];
const SHARES = Array.from({ length: 23 }, (_, n) => 0.06 + n * 0.04);
/** What one crossing of a curve by a line costs, as a distance in px. */
const CROSSING = 26;

interface Candidate extends Label {
  readonly box: Box;
  readonly cost: number;
}

/**
 * A place for each name; `null` if there is no free one. The names with the best places come first. Names keep away from `others` too, which have
 * no names.
 */
export function placeLabels(
  curves: readonly Rising[],
  area: Box,
  others: readonly Rising[] = [],
): readonly (Label | null)[] {
  const placed = new Map<Rising, Candidate | null>();
  const waiting = new Map(curves.map((curve) => [curve, candidates(curve, [...curves, ...others], area)]));
  while (waiting.size > 0) {
    let best: readonly [Rising, Candidate | null] | null = null;
    for (const [curve, all] of waiting) {
      const taken = [...placed.values()];
      const free = all.find(({ box }) => !taken.some((other) => other !== null && overlap(box, other.box)));
      if (best === null || (free?.cost ?? Infinity) < (best[1]?.cost ?? Infinity))
        best = [curve, free ?? null];
    }
    if (best === null) break;
    placed.set(...best);
    waiting.delete(best[0]);
  }
  return curves.map((curve) => placed.get(curve) ?? null);
}

/** All places for a name that are within the area and on no curve, the best ones first. */
function candidates(curve: Rising, curves: readonly Rising[], area: Box): Candidate[] {
  const width = boldWidth(curve.name);
  const half = HALF / area.height;
  const all: Candidate[] = curve.end < 1 ? atEnd(curve, curves, area, width) : [];
  for (const share of SHARES)
    for (const anchor of ['start', 'end'] as const)
      for (const distance of DISTANCES) {
        const side = anchor === 'start' ? 1 : -1;
        const own = curve.xAt(share);
        // The curve is not vertical, so it comes nearer at the name's upper or lower edge.
        const x = curve.xAt(share + side * half) + side * (GAP + distance);
        const y = area.y + area.height * (1 - share);
        const box = { x: side > 0 ? x : x - width, y: y - HALF, width, height: 2 * HALF };
        if (own > area.x + area.width || !isInside(box, area)) continue;
        if (curves.some((other) => isCrossed(other, box, share, half))) continue;
        const crossings = curves.filter(
          (other) => other !== curve && isBetween(other.xAt(share), own, x),
        ).length;
        const cost = distance + crossings * CROSSING + Math.abs(share - 0.6) * 20;
        const leader = Math.abs(x - own) > NEAR + GAP ? own : null;
        all.push({ x, y, anchor, leader, box, cost });
      }
  return all.sort((a, b) => a.cost - b.cost);
}

/** Places above the end of a curve that does not reach the top. */
function atEnd({ end }: Rising, curves: readonly Rising[], area: Box, width: number): Candidate[] {
  const half = HALF / area.height;
  return DISTANCES.flatMap((distance) => {
    const x = area.x + area.width - 2 - distance;
    const y = area.y + area.height * (1 - end) - HALF - 4;
    const box = { x: x - width, y: y - HALF, width, height: 2 * HALF };
    const share = 1 - (y - area.y) / area.height;
    if (!isInside(box, area) || curves.some((other) => isCrossed(other, box, share, half))) return [];
    const isOnEnd = (other: Rising) =>
      other.end < 1 && Math.abs(other.end - share) < half && other.xAt(other.end - 0.005) < x;
    if (curves.some(isOnEnd)) return [];
    return [{ x, y, anchor: 'end', leader: null, box, cost: distance / 10 }];
  });
}

const isInside = (box: Box, area: Box): boolean =>
  box.x >= area.x + 2 && box.x + box.width <= area.x + area.width && box.y >= area.y;

/** Whether a curve passes through a box around this share. */
const isCrossed = (curve: Rising, { x, width }: Box, share: number, half: number): boolean =>
  curve.xAt(share + half) > x - 3 && curve.xAt(share - half) < x + width + 3;

const isBetween = (x: number, a: number, b: number): boolean => x > Math.min(a, b) && x < Math.max(a, b);

const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width + 4 && b.x < a.x + a.width + 4 && a.y < b.y + b.height && b.y < a.y + a.height;

/** Moves positions on a line apart until neighbours have at least this distance, and keeps their order. */
export function spread(
  positions: readonly number[],
  distance: number,
  [low, high]: readonly [number, number],
) {
  const order = positions.map((_, at) => at).sort((a, b) => (positions[a] ?? 0) - (positions[b] ?? 0));
  const result = [...positions];
  let last = low - distance;
  for (const at of order) last = result[at] = Math.max(positions[at] ?? 0, last + distance);
  let next = high + distance;
  for (const at of order.reverse()) next = result[at] = Math.min(result[at] ?? 0, next - distance);
  return result;
}
