// The height that a page should reserve for a figure. It is an estimate, because fonts differ; the pictures make up the difference.

import { textWidth, wrapped } from '../../diagrams/text-size.ts';
import type { Scene } from '../../scene/scene.ts';
import { ARTICLE_HEIGHT } from '../layout.ts';
import type { ToldMoment } from '../sentence.ts';
import { drawFigure } from './draw.ts';
import {
  automaticLines,
  HEIGHTS,
  hasInputs,
  hasPlayButton,
  movesByItself,
  NARROW,
  PADDING,
} from './outline.ts';
import { sentencesBelow } from './panels.ts';
import { type FigurePlan, withHeadline } from './plan.ts';

/** The column of a typical blog, and that of a phone. */
export const USUAL_WIDTHS = { wide: 680, narrow: 358 };
/** The estimates of text-size.ts are for a wide font, so a smaller size gives the width in a usual one. */
const FONT_SIZE = { sentence: 15.5, button: 14 };
/** The least widths of the controls, with the gap after each. */
const WIDTHS = { icon: 44, stops: 264, time: 148, slider: 328, buttonPadding: 40 };

/** The height of the whole element, with its sentence, controls and link. */
export function elementHeight(plan: FigurePlan, moment: ToldMoment, scene: Scene, width: number): number {
  const inner = width - 2 * PADDING;
  const sentences = sentencesBelow(plan);
  const ownLines = sentences.map(
    (text) =>
      withHeadline(plan, text)
        .split('\n')
        .flatMap((part) => wrapped(part, inner, FONT_SIZE.sentence)).length,
  );
  const lines = Math.max(automaticLines(scene, width), ...ownLines);
  const below = lines * HEIGHTS.sentenceLine + controlRows(plan, scene, inner) * HEIGHTS.controlRow;
  return Math.ceil(
    drawFigure(plan, moment, width).height + below + (below > 0 ? HEIGHTS.gaps : 0) + HEIGHTS.link,
  );
}

/** The height for the pictures of a default figure. In a higher element they are enlarged, and below 200 px they are scaled down. */
export function fittedHeight(scene: Scene, width: number, ofElement: number): number {
  // In a narrow figure, the button is beside the sentence.
  const controls = width < NARROW ? 0 : HEIGHTS.controlRow + HEIGHTS.gaps;
  const below = automaticLines(scene, width) * HEIGHTS.sentenceLine + controls + HEIGHTS.link;
  return Math.max(200, Math.min(ofElement || ARTICLE_HEIGHT, ARTICLE_HEIGHT) - below);
}

function controlRows({ toUs, hasStopButtons }: FigurePlan, scene: Scene, room: number): number {
  const widths: number[] = [];
  const time = scene.slider ? room - 2 * WIDTHS.icon : WIDTHS.time;
  if (hasStopButtons) widths.push(WIDTHS.stops + (movesByItself(scene) ? WIDTHS.icon : 0));
  else if (hasPlayButton(scene)) widths.push(WIDTHS.icon + (toUs === null ? 0 : time));
  if (scene.slider && room + 2 * PADDING < NARROW)
    widths.unshift(hasPlayButton(scene) ? room : room - WIDTHS.icon);
  else if (scene.slider) widths.push(WIDTHS.slider);
  if (hasInputs(scene)) widths.push(WIDTHS.icon);
  const buttons = (scene.buttons ?? []).map(
    ({ label }) => textWidth(label, FONT_SIZE.button) + WIDTHS.buttonPadding,
  );
  const together = buttons.reduce((sum, width) => sum + width, 0);
  if (together > room) return rowCount(widths, room) + rowCount(buttons, room);
  return rowCount(together > 0 ? [...widths, together] : widths, room);
}

function rowCount(widths: readonly number[], room: number): number {
  let [rows, left] = [0, 0];
  for (const width of widths) {
    if (width > left) [rows, left] = [rows + 1, room];
    left -= width;
  }
  return rows;
}

/** A `style` attribute that gives the element its height before any script runs. */
export function reservedStyle(plan: FigurePlan, moment: ToldMoment, scene: Scene): string {
  const wide = elementHeight(plan, moment, scene, USUAL_WIDTHS.wide);
  const narrow = elementHeight(plan, moment, scene, USUAL_WIDTHS.narrow);
  if (narrow === wide) return `display:block;height:${wide}px`;
  // An attribute cannot hold a media query. This steep slope acts as one, for a page with margins of 20 px.
  const slope = `(100vw - ${NARROW + 40}px)*${narrow < wide ? 999 : -999}`;
  return `display:block;height:clamp(${Math.min(wide, narrow)}px,${slope},${Math.max(wide, narrow)}px)`;
}
