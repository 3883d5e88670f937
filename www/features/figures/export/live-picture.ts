// The picture of a figure that `markdown.js` replaces with the live figure. It has that figure's height, so the text below need not move.

import { svg } from 'lit-html';
import { hasSteps } from '../../../base/engine/scenario.ts';
import type { Scenario } from '../../../generated/engine.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { elementHeight } from '../layout/reserved-height.ts';
import { hasStopButtons } from '../state/outline.ts';
import { PLAIN_PAGE, pictureScale } from '../state/surroundings.ts';
import { figurePicture, figureSvg, type PlannedFigure } from './figure.ts';
import type { PictureRenderer } from './renderer.ts';
import type { Theme } from './request.ts';

/** The default theme of a live picture. On a page that declares no `color-scheme`, `both` would follow the reader's system, even if the page is always light. */
export const LIVE_PICTURE_THEME: Theme = 'light';

/** An SVG document. `figure` may be planned as a still; the room is that of the controls which its author has chosen. */
export function livePictureSvg(
  renderer: PictureRenderer,
  figure: PlannedFigure,
  moment: ToldMoment,
  width: number,
  scenario: Scenario,
): string {
  if (figure.scene.story) return figureSvg(renderer, figure, moment, width); // only a page can tell its height
  const scene = { ...figure.scene, controls: figure.scene.statedControls ?? 'play' };
  const plan = { ...figure.plan, hasStopButtons: hasStopButtons(scene, hasSteps(scenario)) };
  // The live figure has no margins. With less room than it, the picture could get another layout, so it is drawn as wide and scaled down.
  const { drawnWidth } = pictureScale(width, PLAIN_PAGE);
  const scale = width / drawnWidth;
  const { template, texts, height: ownHeight } = figurePicture(figure, moment, drawnWidth);
  const height = Math.max(Math.ceil(scale * ownHeight), elementHeight(plan, moment, scene, width));
  const scaled = svg`<g transform="scale(${scale.toFixed(4)})">${template}</g>`;
  return renderer.picture(svg`<svg class="picture" width=${width} height=${height}>${scaled}</svg>`, texts);
}
