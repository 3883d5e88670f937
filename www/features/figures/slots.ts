// The places at which later features add to a figure. app/figure.ts fills them.

import type { TemplateResult } from 'lit-html';
import type { Lazy } from '../../base/engine/lazy.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import type { PlacedPicture } from './layout/panel-layout.ts';
import type { FigurePlan } from './state/plan.ts';
import type { FigurePageProps, StateWithFigure } from './state/state.ts';
import type { LivePanels } from './view/story-panels.ts';

type Shown = PageProps<StateWithFigure>;

export interface ShownVariation extends Pick<LivePanels, 'foldOf' | 'overPictures'> {
  readonly sequel: unknown;
  /** Whether the page shows only `sequel`, without the story. */
  readonly isPage?: boolean;
}

/** Lets a reader continue a story with their own moves. Each element has its own. */
export interface Continuations {
  isOffered(props: Shown): boolean;
  /** The button of the player. */
  playerButton(props: Shown, plan: FigurePlan): unknown;
  /** The button of a panel was pressed. */
  press(
    event: Event,
    props: Shown,
    point: { readonly caseIndex: number; readonly atUs: number },
  ): Promise<void>;
  /** The button that continues a shared case on the stage. */
  stageButton(props: Shown, plan: FigurePlan): unknown;
  /** `width` is that of the story. */
  shown(props: Shown, width: number): ShownVariation | undefined;
}

export interface FigureProps extends FigurePageProps {
  readonly continuations: Continuations;
  /** The editor lays its own buttons over the pictures. */
  readonly overPictures?: (pictures: readonly PlacedPicture[]) => unknown;
}

export const figureSlots: {
  /** A figure with a goal. `catalog` has the puzzles that a figure can name. */
  puzzle?: {
    readonly view: Lazy<{ livePuzzle(props: Shown, width: number): TemplateResult }>;
    readonly catalog: Lazy<unknown>;
    isOpen(state: StateWithFigure): boolean;
  };
  /** Opens *Share* for the story or the variation that an element shows. */
  share?(props: Shown): Promise<void>;
} = {};
