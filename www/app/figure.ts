// A figure with all that later features add to it. The stage needs none of this, so it loads on demand.

import type { TemplateResult } from 'lit-html';
import { type FigureProps, figureSlots } from '../features/figures/slots.ts';
import { liveFigure } from '../features/figures/view/live.ts';
import { CATALOG } from '../features/puzzles/catalog-code.ts';
import { PUZZLE } from '../features/puzzles/view/figure-code.ts';
import { shareStory } from '../features/share/open-story.ts';
import { WhatIf } from '../features/what-if/view/load.ts';
import type { AppState } from './state.ts';

export { FigureController } from '../features/figures/controller/controller.ts';
export { preloadFigureParts } from '../features/figures/controller/parts.ts';

figureSlots.puzzle = { view: PUZZLE, catalog: CATALOG, isOpen: ({ puzzle }: AppState) => puzzle !== null };
figureSlots.share = shareStory;

/** Each element needs its own drawer, because *What if…?* keeps what it has drawn. */
export function figureDrawer(): (props: Omit<FigureProps, 'continuations'>) => TemplateResult {
  const continuations = new WhatIf();
  return (props) => liveFigure({ ...props, continuations });
}
