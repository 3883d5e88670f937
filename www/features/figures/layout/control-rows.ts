// Arranges a figure's controls in rows. It estimates their widths, so that a prerendered figure gets the same rows as the live one.

import { textWidth } from '../../../diagrams/text-size.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { hasInputs, hasPlayButton, movesByItself, offersWhatIf } from '../state/outline.ts';
import type { FigurePlan } from '../state/plan.ts';

/** The least widths, with the gap after each. features/figures/view/figure.css has the same. */
const WIDTHS = {
  icon: 44,
  stops: 224,
  whatIf: 104,
  time: 128,
  slider: 300,
  buttonPadding: 36,
  link: 180,
  shortLink: 64,
};
const BUTTON_FONT_SIZE = 13;

export interface ControlRows {
  readonly rows: number;
  /** Whether the author's slider and buttons stand below the row of the player and the link, instead of in it. */
  readonly hasInputsBelow: boolean;
  /** Whether there is only room for “Open”. */
  readonly hasShortLink: boolean;
}

export function arrangeControls(
  { toUs, hasStopButtons }: FigurePlan,
  scene: Scene,
  room: number,
  hasUndo = false,
): ControlRows {
  const hasTime = hasPlayButton(scene) && !hasStopButtons && toUs !== null && scene.controls !== 'none';
  const plays = hasStopButtons ? movesByItself(scene) : hasPlayButton(scene);
  const player =
    (hasStopButtons ? WIDTHS.stops : 0) + (plays ? WIDTHS.icon : 0) + (hasTime ? WIDTHS.time : 0);
  const inputs = (scene.buttons ?? []).map(
    ({ label }) => textWidth(label, BUTTON_FONT_SIZE) + WIDTHS.buttonPadding,
  );
  if (scene.slider) inputs.unshift(WIDTHS.slider);
  // A playable figure has *Reset* in another row. Its *Undo* and *Redo* take that room, and as much again.
  const reset = hasInputs(scene) ? WIDTHS.icon * (hasUndo ? 2 : 1) : 0;
  const together = inputs.reduce((sum, width) => sum + width, player + reset);
  if (together === 0) return { rows: 0, hasInputsBelow: false, hasShortLink: false };
  // A slider alone makes room by putting its label above its track.
  const isLoneSlider = scene.slider && inputs.length === 1 && player <= WIDTHS.icon;
  if (together + WIDTHS.shortLink <= room || inputs.length === 0 || isLoneSlider) {
    // *What if…?* shrinks instead of wrapping, except in a column of under 310 px.
    const whatIf = hasStopButtons && offersWhatIf(scene) ? WIDTHS.whatIf : 0;
    const hasShortLink = together + whatIf + (hasTime ? WIDTHS.time : 0) + WIDTHS.link > room;
    return { rows: 1, hasInputsBelow: false, hasShortLink };
  }
  if (player === 0)
    return {
      rows: rowCount([...inputs, reset + WIDTHS.shortLink], room),
      hasInputsBelow: false,
      hasShortLink: true,
    };
  const hasShortLink = player + reset + WIDTHS.link > room;
  return { rows: 1 + rowCount(inputs, room), hasInputsBelow: true, hasShortLink };
}

function rowCount(widths: readonly number[], room: number): number {
  let [rows, left] = [0, 0];
  for (const width of widths) {
    if (width > left) [rows, left] = [rows + 1, room];
    left -= width;
  }
  return rows;
}
