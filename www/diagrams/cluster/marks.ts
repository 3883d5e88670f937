// Draws the marks on the cluster: cut links, the button that heals the network, and the line that the reader draws.

import { svg, type TemplateResult } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { overlap, pointOnPath, round } from '../geometry.ts';
import { classes, dispatching } from '../selectable.ts';
import type { Dispatch, Gesture } from '../types.ts';
import { type ClusterLayout, centreOf } from './layout.ts';
import { type MessagePath, pathOf } from './message-paths.ts';
import { HEAL_BUTTON, isPartitioned } from './partition-sides.ts';
import { boxesOf } from './server-room.ts';

export const cutMarks = ({ cuts }: Frame, layout: ClusterLayout) =>
  cuts.map((cut) => cutMark(pathOf(layout, cut)));

/** Marks one direction of a cut link by an arrow that ends at a cross. Between islands nothing passes anyway. */
const cutMark = (path: MessagePath | null): TemplateResult | undefined => {
  if (!path || path.endsAtShore) return undefined;
  const { start, end } = path;
  const length = Math.hypot(end.x - start.x, end.y - start.y);
  const { turn } = pointOnPath(path, 0);
  const x = round(length * 0.36); // nearer to the sender, so that the marks of both directions and of crossing links stay apart
  return svg`<path class="cut-mark" transform="translate(${start.x} ${start.y}) rotate(${round(turn)})"
    d="M0 0H${x - 6}M${x - 12} -4.5L${x - 6} 0L${x - 12} 4.5M${x} -5L${x + 10} 5M${x} 5L${x + 10} -5" />`;
};

/** Draws the line of a gesture. It is effective if the gesture would give a command now. */
export const drawGesture = (
  gesture: Gesture | null,
  isEffective: boolean,
  layout: ClusterLayout,
): TemplateResult | undefined => {
  if (gesture === null || gesture.type === 'timer') return undefined;
  const points = gesture.type === 'line' ? [centreOf(gesture.from, layout), gesture.at] : gesture.points;
  const path = `M${points.map((p) => `${round(p.x)} ${round(p.y)}`).join('L')}${gesture.type === 'loop' ? 'Z' : ''}`;
  return svg`<path class=${classes('gesture', isEffective && 'effective')} d=${path} />`;
};

/** The button that ends partitions and cuts, in the corner if no server or client is there. */
export const healButton = (frame: Frame, layout: ClusterLayout, dispatch: Dispatch) => {
  if (!isPartitioned(frame)) return undefined;
  const { width, height } = layout.size;
  const box = { x: width - HEAL_BUTTON.width, y: height - HEAL_BUTTON.height, ...HEAL_BUTTON };
  const occupied = [...layout.clients, ...layout.servers.flatMap((p) => boxesOf(p, layout))];
  if (occupied.some((one) => overlap(one, box))) return undefined;
  const activate = dispatching(dispatch, { type: 'gestureDone', line: 'heal' });
  return svg`<g class="heal" role="button" tabindex="0" aria-label="Heal the network" transform="translate(${round(box.x)} ${round(box.y)})" @click=${activate} @keydown=${activate}>
    <title>Reconnect all servers and clients (H)</title>
    <rect class="focus" width="52" height="24" rx="8" /><rect class="body" x="2" y="2" width="48" height="20" rx="6" /><text x="26" y="16">Heal</text>
  </g>`;
};
