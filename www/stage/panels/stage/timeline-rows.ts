// Decides how high the timeline is.

import { type RunRows, runRows } from '../../../diagrams/timeline/run-rows.ts';
import type { Size } from '../../../diagrams/types.ts';
import { holdsStill } from '../../state/page-shape.ts';

/** On a lower page, a lane for each server would take too much from the cluster. */
const LANES_FROM = 700;
/** From this width on, the stage's text is large enough for a projector. */
const PROJECTOR_WIDTH = 1100;

export const hasRoomForLanes = (page: Size): boolean => holdsStill(page) && page.height >= LANES_FROM;

/** `large` is the size of the controls (stage/style/stage.css), which grows with the page. */
type TimelineText = 'small' | 'large';

export function timelineRows({ width, height }: Size, lanes: number, text: TimelineText): RunRows {
  if (text === 'small' || width < PROJECTOR_WIDTH) return runRows(lanes, width < 640 ? 12 : 13);
  const large = Math.max(16, Math.floor(Math.min(0.0115 * width, 0.0215 * height)));
  return runRows(lanes, large);
}
