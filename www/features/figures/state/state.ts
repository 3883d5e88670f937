// What a figure keeps in the page's state, and the actions that change it.

import type { Store } from '../../../stage/controller/store.ts';
import type { PageProps } from '../../../stage/panels/card.ts';
import type { StatedScene } from '../../../stage/scene/scene.ts';
import type { Action, Report } from '../../../stage/state/actions.ts';
import type { State } from '../../../stage/state/state.ts';
import type { FeatureChanges } from '../../../stage/state/update.ts';
import type { FigurePlan } from './plan.ts';
import type { Surroundings } from './surroundings.ts';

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

export interface StateWithFigure extends State {
  /** `null` unless the scene has the fields of a figure. */
  readonly figure: FigureState | null;
  /** The tab that the reader of a narrow figure has chosen. */
  readonly figureCase: number | null;
  /** The tabs that they have followed to the end. */
  readonly finishedCases: readonly number[];
  /** The text of the figure that is shown, or whose run is being explored. What a reader does never changes it. */
  readonly figureText: string | null;
  /** What an embedded figure knows about the page around it. */
  readonly surroundings?: Surroundings;
}

export const INITIAL_FIGURE: Omit<StateWithFigure, keyof State> = {
  figure: null,
  figureCase: null,
  finishedCases: [],
  figureText: null,
};

export type FigureAction =
  /** Opens a text with `#|` lines. */
  | { readonly type: 'figurePasted'; readonly text: string }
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

export type FigureReport =
  | { readonly type: 'figureChanged'; readonly figure: FigureState | null }
  | { readonly type: 'figureTextOpened'; readonly text: string | null };

export type FigurePageProps = PageProps<StateWithFigure, FigureAction>;
export type FigureStore = Store<StateWithFigure, FigureAction, FigureReport>;

export function updateFigure(
  { finishedCases }: StateWithFigure,
  action: Action | Report | FigureAction | FigureReport,
): FeatureChanges<StateWithFigure> | undefined {
  switch (action.type) {
    case 'figureChanged':
      return { figure: action.figure };
    case 'figureCaseChosen':
      return { figureCase: action.index, finishedCases: finishedCases.concat(action.finished ?? []) };
    case 'figureTextOpened':
      return { figureText: action.text };
    case 'scenarioOpened':
      return action.written === null ? undefined : INITIAL_FIGURE;
    case 'scenarioReworded':
      return { figureText: null };
    default:
      return undefined;
  }
}

/** The text of the figure that the URL stands for. */
export const linkedFigure = ({ scene, figureText }: StateWithFigure): string | null =>
  scene.mode.type === 'figure' ? figureText : null;

/** What a figure's link adds to the author's text, so that it shows what the reader sees. */
export function readersChanges({ scene, figure }: StateWithFigure): StatedScene['history'] {
  if (!figure) return undefined;
  if (figure.linkedChanges) return { changes: figure.linkedChanges, seenUs: scene.atUs };
  const isElsewhere = figure.plan.hasStopButtons && !scene.playing && scene.atUs !== figure.openingUs;
  return isElsewhere ? { seenUs: scene.atUs } : undefined;
}
