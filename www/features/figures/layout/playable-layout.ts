// Lays out the pictures of a `playable` figure. Other figures scale their pictures down to fit a height. These are drawn for that height,
// so their text keeps its size, whatever the reader does.

import { memo } from '../../../diagrams/memo.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { PADDING } from '../state/outline.ts';
import type { FigureRoom } from '../state/painters.ts';
import type { FigurePlan } from '../state/plan.ts';
import { drawFigure, type FigureDrawing } from './draw.ts';
import { type PlacedPicture, picturesOf, rowsOf } from './panel-layout.ts';
import type { FigurePanel } from './panels.ts';

/** The smallest text of a picture has 11 px. */
export const ZOOM = 1.1;
/** From this width on, the logs stand beside the cluster. All lengths here are before `ZOOM`. */
const WIDE = 440;
/** The most that each picture below the first row gets. Nine logs then have one line each. */
const LOWER_HEIGHT = 190;
const LEAST_FIRST_ROW = 160;

export interface PlayableDrawing extends FigureDrawing {
  readonly drawnWidth: number;
}

/** The first row has room for a partition, which the reader may add. */
function usualFirstRow({ frame }: FigureRoom, width: number): number {
  const { length } = frame.servers;
  if (length <= 3) return 200;
  return (width >= WIDE ? 250 : 220) + (length > 5 ? 30 : 0);
}

/** With less, the logs would use smaller type. */
const leastForLogs = ({ frame }: FigureRoom): number =>
  Math.min(LOWER_HEIGHT, 30 + 20 * frame.servers.length);

/** With the gap to the next picture. */
const bottomOf = (pictures: readonly PlacedPicture[]): number =>
  Math.max(0, ...pictures.map(({ box }) => box.y + box.height + PADDING));

/** The lower rows take what they need, and the first one gets the rest of `height`. */
function place(panel: FigurePanel, width: number, room: FigureRoom, height: number | null): PlacedPicture[] {
  const shape = { width, isWide: width >= WIDE };
  const [first = [], ...others] = rowsOf(panel.paintings, shape.isWide);
  const draw = (paintings: FigurePanel['paintings'], most: number) =>
    picturesOf({ ...panel, paintings }, shape, { ...room, height: most });
  let lower = draw(others.flat(), LOWER_HEIGHT);
  let upperHeight = usualFirstRow(room, width);
  if (height !== null) {
    // Both parts give up half of what is missing.
    const missing = upperHeight + bottomOf(lower) - height;
    const highest = Math.max(0, ...lower.map(({ box }) => box.height));
    if (missing > 0)
      lower = draw(others.flat(), Math.max(leastForLogs(room), Math.floor(highest - missing / 2)));
    upperHeight = Math.max(LEAST_FIRST_ROW, height - bottomOf(lower));
  }
  const upper = draw(first, upperHeight);
  const top = bottomOf(upper);
  return [...upper, ...lower.map((one) => ({ ...one, box: { ...one.box, y: top + one.box.y } }))];
}

/** `width` and `height` are in the page's pixels. Without a height, the pictures take their usual one. */
export function drawPlayable(
  plan: FigurePlan,
  moment: ToldMoment,
  width: number,
  height: number | null,
): PlayableDrawing {
  const drawnWidth = Math.floor(width / ZOOM) + 2 * PADDING;
  const drawing = drawFigure(plan, moment, drawnWidth, {
    place: (panel, inner, top) => place(panel, inner, plan.room, height && Math.floor(height / ZOOM) - top),
  });
  return { ...drawing, drawnWidth };
}

/** In the page's pixels. */
export const heightOf = ({ height }: FigureDrawing): number => Math.ceil(ZOOM * (height - 2 * PADDING));

/** How much of their usual height the pictures can give up. */
export const spareHeight = (plan: FigurePlan, moment: ToldMoment, width: number): number =>
  usualHeight(plan, moment, width) - heightOf(drawPlayable(plan, moment, width, 1));

const usualHeights = memo<number>();

/** In the page's pixels. A reader's changes keep the plan's `room`, and so this height. */
export const usualHeight = (plan: FigurePlan, moment: ToldMoment, width: number): number =>
  usualHeights(plan.room, [width], () => heightOf(drawPlayable(plan, moment, width, null)));
