// The message flow of a `replay`. A whole run can be several screens high, which would separate the cluster from its controls.

import { flowDiagram } from '../diagrams/flow/flow.ts';
import { FOOT_HEIGHT, HEAD_HEIGHT, heightOf } from '../diagrams/flow/layout.ts';
import type { FlowView } from '../diagrams/flow/round.ts';
import type { FlowLine } from '../diagrams/flow/types.ts';
import type { SizedDrawing } from '../state/figure/painters.ts';

/** The height of the lines. With this much, the whole figure still fits a laptop's window. */
const MOST_HEIGHT = 216;

/** Draws the latest lines before the playhead. The height is the same at every moment. */
export function latestFlow(
  lines: readonly FlowLine[],
  view: FlowView,
  foot: string,
  isStill = false,
): SizedDrawing {
  const wholeHeight = lines.reduce((sum, line) => sum + heightOf(line, view.layout), 0);
  const room = Math.min(wholeHeight, MOST_HEIGHT);
  const latest: FlowLine[] = [];
  let used = 0;
  for (const line of lines.filter(({ seq }) => seq < view.seq).reverse()) {
    used += heightOf(line, view.layout);
    if (used > room) break;
    latest.unshift(line);
  }
  const { svg, description } = flowDiagram(latest, view, foot);
  // A file has one description for all its pictures.
  return { svg, height: HEAD_HEIGHT + room + FOOT_HEIGHT, ...(isStill && { description }) };
}
