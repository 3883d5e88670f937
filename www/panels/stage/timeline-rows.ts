// Decides how high the timeline is.

import { type RunRows, runRows } from '../../diagrams/timeline/run-rows.ts';
import type { Size } from '../../diagrams/types.ts';
import { holdsStill } from './shapes.ts';

/** On a lower page, a lane for each server would take too much from the cluster. */
const LANES_FROM = 700;
/** From this width on, the stage's text is large enough for a projector. */
const PROJECTOR_WIDTH = 1100;

export const hasRoomForLanes = (page: Size): boolean => holdsStill(page) && page.height >= LANES_FROM;

/** With `grows`, the text is as large as that of the cards (style/stage.css). */
export function timelineRows({ width, height }: Size, lanes: number, grows: boolean): RunRows {
  if (!grows || width < PROJECTOR_WIDTH) return runRows(lanes, width < 640 ? 12 : 13);
  return runRows(lanes, Math.max(16, Math.floor(Math.min(0.0115 * width, 0.0215 * height))));
}
