// Prerenders the panels of a story, each for a wide column and for a narrow one. A style sheet shows the one that fits.

import type { TemplateResult } from 'lit-html';
import { finish } from '../../base/engine/sliced.ts';
import type { PlannedFigure } from '../../features/figures/export/figure.ts';
import type { FigurePanel } from '../../features/figures/layout/panels.ts';
import { decidingFigure, type StoryBody, storyBody } from '../../features/figures/layout/story.ts';
import {
  drawPanels,
  PANEL_WIDTHS,
  partsOf,
  type StoryPicture,
} from '../../features/figures/layout/story-pictures.ts';
import { decidingPanel, footnotesOf } from '../../features/figures/layout/story-text.ts';
import { whatIfButton } from '../../features/figures/layout/what-if-button.ts';
import { offersWhatIf } from '../../features/figures/state/outline.ts';

export function prerenderedPanels(
  { plan, scene }: PlannedFigure,
  panels: readonly FigurePanel[],
  home: string,
) {
  const wide = finish(drawPanels(plan, panels, PANEL_WIDTHS.wide));
  const narrow = finish(drawPanels(plan, panels, PANEL_WIDTHS.narrow));
  type Draw = (picture: StoryPicture) => unknown;
  const picturesBy =
    (draw: Draw): StoryBody['pictureOf'] =>
    (of) => {
      const pictures = [wide, narrow].flatMap((drawn) => drawn.get(of) ?? []);
      return pictures[0] && { svg: pictures.map(draw), description: pictures[0].description };
    };
  const body = (draw: Draw): TemplateResult =>
    storyBody({
      plan,
      panels,
      home,
      action: offersWhatIf(scene) ? () => whatIfButton(plan, 'story-button') : undefined,
      footnotes: footnotesOf(plan, scene, partsOf(wide)),
      pictureOf: picturesBy(draw),
      hasDeciding: decidingPanel(panels, scene) !== undefined,
    });
  return { wide, narrow, body, deciding: (draw: Draw) => decidingFigure(panels, scene, picturesBy(draw)) };
}
