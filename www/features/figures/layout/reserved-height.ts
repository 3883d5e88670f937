// The height that a page should reserve for a figure. It is an estimate, because fonts differ; the pictures make up the difference.

import { wrapped } from '../../../diagrams/text-size.ts';
import { hasPuzzle, type Scene } from '../../../stage/scene/scene.ts';
import type { ToldMoment } from '../../../stage/state/sentence.ts';
import { automaticLines, HEIGHTS, hasControls, LEADING, NARROW, PADDING } from '../state/outline.ts';
import type { FigurePlan } from '../state/plan.ts';
import {
  contentWidth,
  PLAIN_PAGE,
  pictureScale,
  type Surroundings,
  USUAL_WIDTHS,
} from '../state/surroundings.ts';
import { leastDrawnWidth } from './columns.ts';
import { arrangeControls } from './control-rows.ts';
import { drawFigure } from './draw.ts';
import { besidesPictures } from './height.ts';
import { sentencesBelow } from './panels.ts';
import { spareHeight, usualHeight } from './playable-layout.ts';
import { besidesPosition, POSITION_ZOOM } from './puzzle-height.ts';

/** The estimates of text-size.ts are for a wide font. A usual one has this share of that width. */
const USUAL_FONT = 0.9;
/** A `playable` figure keeps this much of its spare height, for the card of an iframe and for a wide font. */
const MARGIN = 50;
/** The legend of a `playable` figure has two lines on a phone. */
const LEGEND_HEIGHTS = { wide: 26, narrow: 46 };

/** As in embed/in-article.css. */
const CAPTION = { scale: 0.875, gap: 6 };

/** The height of the whole element, with its sentence, controls and link. */
export function elementHeight(
  plan: FigurePlan,
  moment: ToldMoment,
  scene: Scene,
  width: number,
  surroundings = PLAIN_PAGE,
): number {
  const room = contentWidth(width, surroundings);
  const ownLines = sentencesBelow(plan).map(
    (text) => wrapped(text, room, USUAL_FONT * surroundings.textSize).length,
  );
  const lines = Math.max(automaticLines(scene, width, plan.headings.length > 0), ...ownLines);
  if (scene.isPlayable) {
    const legend = scene.hide?.includes('legend') ? 0 : LEGEND_HEIGHTS[width < NARROW ? 'narrow' : 'wide'];
    return Math.ceil(usualHeight(plan, moment, room) + legend + besidesPictures(lines, 2, surroundings));
  }
  const { drawnWidth, zoom } = pictureScale(width, surroundings, leastDrawnWidth(plan, width));
  const { height, hasTabs, pictureTabs } = drawFigure(
    plan,
    moment,
    drawnWidth,
    hasControls(scene) ? { tab: 0 } : {},
  );
  const pictures = zoom * (height - 2 * PADDING) + (hasTabs || pictureTabs ? HEIGHTS.tabs : 0);
  if (hasPuzzle(scene))
    return Math.ceil(POSITION_ZOOM * pictures + besidesPosition(scene, room, surroundings));
  const { rows } = arrangeControls(plan, scene, room);
  return Math.ceil(
    pictures + besidesPictures(lines, rows, surroundings) + captionHeight(scene, width, surroundings),
  );
}

function captionHeight({ caption }: Scene, width: number, { textSize }: Surroundings): number {
  if (!caption) return 0;
  const size = CAPTION.scale * textSize;
  return CAPTION.gap + wrapped(caption, width, USUAL_FONT * size).length * LEADING * size;
}

/** A `style` attribute that gives the element its height before any script runs. */
export function reservedStyle(plan: FigurePlan, moment: ToldMoment, scene: Scene): string {
  if (scene.story) return 'display:block'; // its height depends on the page's font, and changes with *Play*
  const wide = elementHeight(plan, moment, scene, USUAL_WIDTHS.wide);
  const narrow = elementHeight(plan, moment, scene, USUAL_WIDTHS.narrow);
  if (narrow === wide) return `display:block;height:${wide}px`;
  // An attribute cannot hold a media query. This steep slope acts as one, for a page with margins of 20 px.
  const slope = `(100vw - ${NARROW + 40}px)*${narrow < wide ? 999 : -999}`;
  const style = `display:block;height:clamp(${Math.min(wide, narrow)}px,${slope},${Math.max(wide, narrow)}px)`;
  if (!scene.isPlayable) return style;
  // The pictures make room for a phone's low screen, as far as their text can keep its size.
  const least = narrow - spareHeight(plan, moment, USUAL_WIDTHS.narrow) + MARGIN;
  return `${style};max-height:max(100svh,${Math.max(wide, least)}px)`;
}
