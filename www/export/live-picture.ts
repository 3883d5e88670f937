// The picture of a figure that `markdown.js` replaces with the live figure. It has that figure's height, so the text below need not move.

import { svg } from 'lit-html';
import { hasSteps } from '../engine/scenario.ts';
import type { Scenario } from '../generated/engine.ts';
import { elementHeight } from '../state/figure/height.ts';
import { hasStopButtons } from '../state/figure/outline.ts';
import type { ToldMoment } from '../state/sentence.ts';
import { figurePicture, type PlannedFigure } from './figure.ts';
import type { PictureRenderer } from './renderer.ts';

/** An SVG document. `figure` may be planned as a still; the room is that of the controls which its author has chosen. */
export function livePictureSvg(
  renderer: PictureRenderer,
  figure: PlannedFigure,
  moment: ToldMoment,
  width: number,
  scenario: Scenario,
): string {
  const scene = { ...figure.scene, controls: figure.scene.statedControls ?? 'play' };
  const plan = { ...figure.plan, hasStopButtons: hasStopButtons(scene, hasSteps(scenario)) };
  const { template, texts, height: ownHeight } = figurePicture(figure, moment, width);
  const height = Math.max(ownHeight, elementHeight(plan, moment, scene, width));
  return renderer.picture(svg`<svg class="picture" width=${width} height=${height}>${template}</svg>`, texts);
}
