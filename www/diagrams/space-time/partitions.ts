// Draws the partitions of the network under the arrows of the space-time diagram.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { isPartitioned } from '../../run/explain/quorum.ts';
import { type Box, round, type SpaceTimeLayout } from '../geometry.ts';
import type { SpaceTimeData } from '../types.ts';
import { lineAround, serversBottom, xWithinWindow } from './layout.ts';

export interface Partition {
  /** The time in which a link is cut, across the lanes of the servers. */
  readonly box: Box;
  /** The y coordinates between neighbouring lanes that cannot reach each other. */
  readonly walls: readonly number[];
}

export function partitionsOf({ lanes, frame }: SpaceTimeData, layout: SpaceTimeLayout): Partition[] {
  const partitions: Partition[] = [];
  for (const { fromUs, toUs, groups } of lanes.walls) {
    // A wall that still stands ends where the lanes end, and the run may have grown since they were fetched.
    const isStanding = isPartitioned(frame) && lanes.spans.every((span) => span.toUs <= toUs);
    const [from, to] = [
      xWithinWindow(layout, fromUs),
      xWithinWindow(layout, isStanding ? frame.endUs : toUs),
    ];
    if (to <= from) continue;
    const sides = frame.servers.map(({ id }) => groups.findIndex((group) => group.includes(id)));
    const walls: number[] = [];
    for (const [i, side] of sides.entries()) {
      const next = sides[i + 1] ?? -1;
      if (side < 0 || next < 0 || side === next) continue;
      walls.push(round(((layout.lanes[i] as number) + (layout.lanes[i + 1] as number)) / 2));
    }
    const [width, height] = [round(to - from), round(serversBottom(layout) - layout.top)];
    partitions.push({ box: { x: from, y: layout.top, width, height }, walls });
  }
  return partitions;
}

export function drawPartitions(
  partitions: readonly Partition[],
  texts: readonly Box[],
): TemplateResult | typeof nothing {
  if (partitions.length === 0) return nothing;
  let [lines, tint] = ['', ''];
  for (const { box, walls } of partitions) {
    for (const y of walls) lines += lineAround([box.x, y, box.x + box.width, y], texts);
    tint += `M${box.x} ${box.y}h${box.width}v${box.height}h${-box.width}z`;
  }
  return svg`<path class="partitioned" d=${tint} /><path class="wall" d=${lines} />`;
}
