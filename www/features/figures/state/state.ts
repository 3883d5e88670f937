// What the controller of a figure tells its view.

import type { FigurePlan } from './plan.ts';

export interface OfferedButton {
  readonly label: string;
  /** For a phone. Only the buttons of `playable` have one. */
  readonly shortLabel?: string;
  /** Whether it writes. Its label changes with each press, and it still does the same. */
  readonly isWrite?: boolean;
  /** Whether its condition holds. */
  readonly isShown: boolean;
  /** Its commands; `null` while the cluster lacks something that they name, such as a leader. */
  readonly lines: string | null;
  /** Whether the run has its preset or its settings; `null` if it gives commands instead. */
  readonly isChosen: boolean | null;
}

export interface FigureSlider {
  readonly label: string;
  /** The value of each position, as text. */
  readonly texts: readonly string[];
  readonly position: number;
}

export interface FigureState {
  readonly plan: FigurePlan;
  readonly buttons: readonly OfferedButton[];
  readonly slider: FigureSlider | null;
  /** Whether the user has changed the run. */
  readonly isChanged: boolean;
  /** Those changes, as the field `changes` of a link. */
  readonly linkedChanges?: string;
  readonly canUndo?: boolean;
  readonly canRedo?: boolean;
  readonly hasPlayed: boolean;
  /** Whether Next is playing to a stop. */
  readonly isAdvancing?: boolean;
  /** Where the author's figure opens. */
  readonly openingUs?: number;
}

/** The case whose tab is open. */
export const openTab = ({ headings, shownCase }: FigurePlan, chosen: number | null): number =>
  chosen !== null && chosen < headings.length ? chosen : shownCase;

export type FigureAction =
  | { readonly type: 'figureButtonPressed'; readonly index: number }
  /** Without `rerun`, the run changes only when the handle is released. */
  | { readonly type: 'figureSliderMoved'; readonly position: number; readonly isReleased: boolean }
  /** `isOut`: the server is shown as crashed or cut off, so the click brings it back. */
  | { readonly type: 'figureServerClicked'; readonly server: string; readonly isOut: boolean }
  /** Next or Back. */
  | { readonly type: 'figureStepped'; readonly by: 1 | -1 }
  /** `finished`: the case that the reader leaves, if they have seen its end. */
  | { readonly type: 'figureCaseChosen'; readonly index: number; readonly finished?: number | undefined }
  | { readonly type: 'figureReset' }
  | { readonly type: 'figureUndone' }
  | { readonly type: 'figureRedone' };
