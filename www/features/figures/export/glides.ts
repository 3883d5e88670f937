// Lets servers and clients glide to another side of the network in an animated picture.

import { type ClusterLayout, centreOf } from '../../../diagrams/cluster/layout.ts';
import { round } from '../../../diagrams/geometry.ts';
import type { Name, Size } from '../../../diagrams/types.ts';

/** A time in which the cluster keeps its layout. */
export interface Period {
  readonly layout: ClusterLayout;
  readonly fromUs: number;
  toUs: number;
}

/** How much a layout is scaled down to fit into a picture. */
export const scaleOf = (layout: ClusterLayout, picture: Size): number => picture.width / layout.size.width;

/**
 * The offset of a server or client from its place, at times of the animation from 0 to 1. At the start of a period it is still where it
 * was before. `positionOf` converts simulated time, and `length` is how long gliding takes. Empty if it never moves.
 */
export function glideOf(
  name: Name,
  periods: readonly Period[],
  picture: Size,
  positionOf: (us: number) => number,
  length: number,
): [time: number, offset: string][] {
  const placeIn = (layout: ClusterLayout) => {
    const { x, y } = centreOf(name, layout);
    return { x: x * scaleOf(layout, picture), y: y * scaleOf(layout, picture) };
  };
  const steps = periods.flatMap(({ layout, fromUs, toUs }, i): [number, string][] => {
    const before = periods[i - 1]?.layout;
    if (!before?.names.includes(name) || !layout.names.includes(name)) return [];
    const [a, b, start] = [placeIn(before), placeIn(layout), positionOf(fromUs)];
    return [
      [start, '0 0'],
      [start, `${round(a.x - b.x)} ${round(a.y - b.y)}`],
      [Math.min(start + length, toUs === Infinity ? 1 : positionOf(toUs)), '0 0'],
    ];
  });
  return steps.length === 0 ? [] : [[0, '0 0'], ...steps, [1, '0 0']];
}
