// How a figure's height is divided between its pictures and the rest.

import type { Scene } from '../../../stage/scene/scene.ts';
import { ARTICLE_HEIGHT } from '../../../stage/state/layout.ts';
import { automaticLines, HEIGHTS, LEADING, PADDING } from '../state/outline.ts';
import { type Surroundings, USUAL_WIDTHS } from '../state/surroundings.ts';

export { USUAL_WIDTHS };

export function besidesPictures(
  lines: number,
  controlRows: number,
  { textSize, hasCard }: Surroundings,
): number {
  const sentence = lines > 0 ? HEIGHTS.sentenceGap + lines * LEADING * textSize : 0;
  const controls = controlRows > 0 ? controlRows * HEIGHTS.controlRow : HEIGHTS.link;
  return sentence + controls + (hasCard ? 2 * PADDING : 0);
}

/**
 * The height to give `drawFigure` for a default figure, before `zoom`. In a higher element the pictures are enlarged, and below
 * 200 px they are scaled down.
 */
export function fittedHeight(
  scene: Scene,
  { width, height }: { readonly width: number; readonly height: number },
  surroundings: Surroundings,
  zoom: number,
): number {
  const others = besidesPictures(automaticLines(scene, width), 1, surroundings);
  const room = Math.min(height || ARTICLE_HEIGHT, ARTICLE_HEIGHT) - others;
  return Math.max(200, Math.floor(room / zoom) + 2 * PADDING);
}
