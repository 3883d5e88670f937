// Draws what lies under the arrows of the space-time diagram: outages of servers, and partitions of the network.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { isPartitioned } from '../../explain/quorum.ts';
import type { Outage } from '../../generated/engine.ts';
import { type Styled, translated } from '../appearance.ts';
import { round, type SpaceTimeLayout } from '../geometry.ts';
import { openSpans } from '../open-spans.ts';
import { textWidth } from '../text-size.ts';
import type { SpaceTimeData } from '../types.ts';
import { xWithinWindow } from './disk-writes.ts';
import { outageLabel } from './markers.ts';

/** Half the height of a band, so that neighbouring bands never touch. */
const halfBandHeight = ({ pitch }: SpaceTimeLayout): number => Math.min(7, pitch / 2 - 1);
/** The least distance between lanes that leaves room for text below them. */
const MIN_TEXT_PITCH = 44;

/** A hatching for each kind of outage. */
export const hatchings = svg`<pattern id="bars" width="7" height="7" patternUnits="userSpaceOnUse"><path class="hatching paused" d="M1.5 0V7M4 0V7" /></pattern>
  <pattern id="doubt" width="8" height="8" patternUnits="userSpaceOnUse"><path class="hatching doubt" d="M-1 9L9 -1" /></pattern>
  <pattern id="stuck" width="5" height="5" patternUnits="userSpaceOnUse"><path class="hatching doubt" d="M0 0L5 5M0 5L5 0" /></pattern>`;

/** Draws bands over the lanes of servers that are paused, have no power, or wait for a decision. */
export const drawOutages = ({ lanes, frame }: SpaceTimeData, layout: SpaceTimeLayout): TemplateResult => {
  const bands = new Map<Outage, string>();
  for (const { server, outage, fromUs, toUs } of openSpans(lanes.spans, frame.endUs)) {
    if (outage === null) continue;
    const [from, to] = [xWithinWindow(layout, fromUs), xWithinWindow(layout, toUs)];
    if (to <= from) continue;
    const y = layout.lanes[frame.servers.findIndex(({ id }) => id === server)] as number;
    const box = `M${from} ${round(y - halfBandHeight(layout))}H${to}V${round(y + halfBandHeight(layout))}H${from}Z`;
    bands.set(outage, (bands.get(outage) ?? '') + box);
  }
  return svg`${[...bands].map(([outage, d]) => svg`<path class="outage ${outage}" d=${d} />`)}`;
};

/** Names each outage below its lane and above the arrows. */
export const drawOutageLabels = (
  { lanes, frame }: SpaceTimeData,
  layout: SpaceTimeLayout,
  ui: Styled,
): TemplateResult[] => {
  if (layout.pitch < MIN_TEXT_PITCH) return [];
  return openSpans(lanes.spans, frame.endUs).flatMap(({ server, outage, fromUs, toUs }) => {
    const [from, text] = [
      xWithinWindow(layout, fromUs),
      outage === null ? '' : translated(ui, outageLabel(outage)),
    ];
    if (outage === null || xWithinWindow(layout, toUs) - from < textWidth(text, 11) + 8) return [];
    const y =
      (layout.lanes[frame.servers.findIndex(({ id }) => id === server)] as number) +
      halfBandHeight(layout) +
      11;
    return svg`<text class="outage-label ${outage}" x=${from + 5} y=${y}>${text}</text>`;
  });
};

/**
 * Draws a wall between neighbouring lanes that cannot reach each other, and a line below all lanes while any link is
 * cut.
 */
export const drawWalls = (
  { lanes, frame }: SpaceTimeData,
  layout: SpaceTimeLayout,
): TemplateResult | typeof nothing => {
  if (lanes.walls.length === 0) return nothing;
  let [walls, lowerLine] = ['', ''];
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
      walls += `M${from} ${round(((layout.lanes[i] as number) + (layout.lanes[i + 1] as number)) / 2)}H${to}`;
    }
    lowerLine += `M${from} ${layout.notesY - 12}H${to}`;
  }
  return svg`<path class="wall" d=${walls} /><path class="wall below" d=${lowerLine} />`;
};
