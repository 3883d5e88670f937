// Chooses how many panels stand side by side.

import { finish, type Sliced } from '../../../base/engine/sliced.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { memo } from '../../../diagrams/memo.ts';
import { NARROW, PADDING } from '../state/outline.ts';
import type { FigurePlan } from '../state/plan.ts';
import { hasLongEnding } from '../state/storyboard.ts';
import { type PanelShape, picturesOf, usualShape } from './panel-layout.ts';
import { type FigurePanel, panelsInGrid } from './panels.ts';

export interface PanelGrid extends PanelShape {
  readonly columns: number;
}

/** Wider than the gap between the pictures of one panel. */
export const GUTTER = 20;
/** Unless a picture knows better, a panel is about as wide as on a phone. */
const PANEL_WIDTH = 300;
/** From this width on, a still has its logs beside its cluster if neither suffers. */
const WIDE_STILL = 490;

const leastPanelWidth = ({ paintings }: FigurePlan): number =>
  Math.max(...paintings.map(({ leastWidth = PANEL_WIDTH }) => leastWidth));

/** As few rows as `most` columns allow, and then as evenly filled as possible. */
const evenly = (panels: number, most: number): number => Math.ceil(panels / Math.ceil(panels / most));

export function mostColumns(plan: FigurePlan, width: number): number {
  const { form, headings } = plan;
  if (plan.story && form.kind === 'stills' && width < NARROW) return 1;
  const panels = panelsInGrid(plan);
  const most = clamp(Math.floor((width + GUTTER) / (leastPanelWidth(plan) + GUTTER)), 1, panels);
  if (form.kind !== 'stills' || headings.length < 2) return evenly(panels, most);
  // Each case has a column. Single pictures with short endings can have more, as the paper's Figure 8 has.
  const shared = hasLongEnding(form.stills) || plan.pictures.length > 1 ? 0 : panels - headings.length;
  return Math.min(most, Math.max(headings.length, shared));
}

/** The least width at which as many panels stand side by side as at this one. */
export function leastDrawnWidth(plan: FigurePlan, width: number): number {
  const columns = mostColumns(plan, width - 2 * PADDING);
  return columns > 1 ? columns * (leastPanelWidth(plan) + GUTTER) - GUTTER + 2 * PADDING : 0;
}

export const gridOf = (columns: number, width: number): PanelGrid => ({
  ...usualShape(Math.floor((width - (columns - 1) * GUTTER) / columns)),
  columns,
});

const chosenGrids = memo<PanelGrid>();

/** The most compact grid that crops no log and crowds no label. If each does, the one that does so least. */
export function storyboardGrid(plan: FigurePlan, panels: readonly FigurePanel[], width: number): PanelGrid {
  return chosenGrids(plan, [width], () => finish(bestGrid(plan, panels, width, mostColumns(plan, width))));
}

/** The same choice among the grids of up to `most` columns. */
export function* bestGrid(
  plan: FigurePlan,
  panels: readonly FigurePanel[],
  width: number,
  most: number,
): Sliced<PanelGrid> {
  const grids = [...possibleGrids(width, most)];
  let best = { grid: gridOf(1, width), flaws: Infinity };
  if (grids.length === 1) return best.grid;
  for (const [i, grid] of grids.entries()) {
    let flaws = 0;
    for (const panel of panels) {
      if (flaws >= best.flaws) break;
      for (const picture of picturesOf(panel, grid, plan.room)) flaws += picture.flaws?.() ?? 0;
      yield i / grids.length;
    }
    if (flaws < best.flaws) best = { grid, flaws };
  }
  return best.grid;
}

function* possibleGrids(width: number, most: number): Iterable<PanelGrid> {
  for (let columns = most; columns >= 1; columns--) {
    const grid = gridOf(columns, width);
    if (grid.width >= WIDE_STILL) yield { ...grid, isWide: true };
    yield { ...grid, isWide: false };
  }
}
