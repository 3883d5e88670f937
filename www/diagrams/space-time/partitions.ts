// Draws the partitions of the network under the arrows of the space-time diagram.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { isPartitioned } from '../../explain/quorum.ts';
import { type Box, round, type SpaceTimeLayout } from '../geometry.ts';
import type { SpaceTimeData } from '../types.ts';
import { lineAround, serversBottom, xWithinWindow } from './layout.ts';

/** Tints the time in which any link is cut, and draws a wall between neighbouring lanes that cannot reach each other. */
export const drawPartitions = (
  { lanes, frame }: SpaceTimeData,
  layout: SpaceTimeLayout,
  texts: readonly Box[],
): TemplateResult | typeof nothing => {
  if (lanes.walls.length === 0) return nothing;
  let [walls, tint] = ['', ''];
  for (const { fromUs, toUs, groups } of lanes.walls) {
    // A wall that still stands ends where the lanes end, and the run may have grown since they were fetched.
    const isStanding = isPartitioned(frame) && lanes.spans.every((span) => span.toUs <= toUs);
    const [from, to] = [
      xWithinWindow(layout, fromUs),
      xWithinWindow(layout, isStanding ? frame.endUs : toUs),
    ];
    if (to <= from) continue;
    const sides = frame.servers.map(({ id }) => groups.findIndex((group) => group.includes(id)));
    for (const [i, side] of sides.entries()) {
      const next = sides[i + 1] ?? -1;
      if (side < 0 || next < 0 || side === next) continue;
      const y = round(((layout.lanes[i] as number) + (layout.lanes[i + 1] as number)) / 2);
      walls += lineAround([from, y, to, y], texts);
    }
    tint += `M${from} ${layout.top}H${to}V${serversBottom(layout)}H${from}Z`;
  }
  return svg`<path class="partitioned" d=${tint} /><path class="wall" d=${walls} />`;
};
