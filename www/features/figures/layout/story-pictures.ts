// Draws each panel of a story as an SVG element of its own, and their legend.

import { svg, type TemplateResult } from 'lit-html';
import type { Sliced } from '../../../base/engine/sliced.ts';
import { labelOf } from '../../../diagrams/appearance.ts';
import type { Size } from '../../../diagrams/types.ts';
import type { FigurePlan } from '../state/plan.ts';
import { USUAL_WIDTHS } from '../state/surroundings.ts';
import { bestGrid } from './columns.ts';
import { panelInWords } from './description.ts';
import { drawLegend } from './lettering.ts';
import { type PlacedPicture, picturesOf, withoutEmptyLogs } from './panel-layout.ts';
import type { FigurePanel } from './panels.ts';

export interface StoryPicture extends Size {
  /** The content of its SVG element. */
  readonly content: unknown;
  readonly description: string;
  readonly parts: readonly PlacedPicture[];
}

/** A picture is drawn at one of these widths, and shrinks to its column. */
export const PANEL_WIDTHS = { wide: 550, narrow: USUAL_WIDTHS.narrow };

export const columnsFor = (width: number): number => (width < 640 ? 1 : 2);

/** The width for the pictures of a story that is `width` wide. features/figures/view/story.css has the same numbers, with their reasons. */
export function panelWidthFor(width: number): number {
  const column = columnsFor(width) === 1 ? width : (width - 40) / 2;
  return column < 470 ? PANEL_WIDTHS.narrow : PANEL_WIDTHS.wide;
}

export type StoryPictures = Map<FigurePanel | 'legend', StoryPicture>;

export const partsOf = (drawn: StoryPictures): PlacedPicture[] =>
  [...drawn.values()].flatMap(({ parts }) => parts);

/** Adds one picture to `drawn` in each slice, so that a page can show the first ones early. */
export function* drawPanels(
  plan: FigurePlan,
  panels: readonly FigurePanel[],
  width: number,
  drawn: StoryPictures = new Map(),
): Sliced<StoryPictures> {
  const grid = yield* bestGrid(plan, panels, width, 1);
  for (const panel of panels) {
    const parts = withoutEmptyLogs(picturesOf(panel, grid, plan.room));
    drawn.set(panel, {
      width,
      height: Math.ceil(Math.max(0, ...parts.map(({ box }) => box.y + box.height))),
      content: parts.map((one) => svg`<g transform="translate(${one.box.x} ${one.box.y})">${one.svg}</g>`),
      description: panelInWords(parts),
      parts,
    });
    yield drawn.size / panels.length;
  }
  const items = partsOf(drawn)
    .flatMap(({ legend }) => legend?.() ?? [])
    .filter(({ isShown }) => isShown !== false);
  if (items.length === 0) return drawn;
  const { svg: content, height } = drawLegend(items, width, true);
  const meanings = new Set(items.map(({ texts }) => texts[0]));
  const description = labelOf(plan, 'Legend: #', [...meanings].join('; '));
  return drawn.set('legend', { width, height, content, description, parts: [] });
}

export const svgOf = ({ width, height, content }: StoryPicture): TemplateResult =>
  svg`<svg class="picture" width=${width} height=${height} viewBox="0 0 ${width} ${height}">${content}</svg>`;
