// What the stage needs to know about the features, which it does not import. app/slots.ts fills this table, and
// panels/slots.ts has the same for what they draw. Where a slot is empty, the stage does without it.

import type { ClusterLayer, Styled } from '../../diagrams/appearance.ts';
import type { Picture } from '../../diagrams/show.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { ScriptedNarrator } from '../../run/explain/scripted-narrator.ts';
import type { ModeOf } from '../scene/scene.ts';
import { isPuzzle } from '../scene/screen.ts';
import { type Action, problem } from './actions.ts';
import type { Pace } from './pace.ts';
import type { State } from './state.ts';
import type { Stop } from './stops/of-steps.ts';

/** How an author has planned the run to be shown, as in a figure. */
export interface Authored {
  readonly plan: {
    readonly appearance: Ui['appearance'];
    readonly narrator?: typeof ScriptedNarrator | undefined;
    /** `null` if it plays on without an end. */
    readonly toUs: number | null;
    /** One for each case. */
    readonly headings: readonly unknown[];
    readonly form: { readonly kind: string };
    readonly stops: readonly Stop[];
  };
  /** Whether *Next* is playing to a stop. */
  readonly isAdvancing?: boolean;
}

/** Leads the reader through a run with its own texts, as a lesson does. */
export interface Guide {
  title(state: State): string | undefined;
  isUntranslated(state: State): boolean;
  /** The simulated time that its text describes. */
  atUs(state: State): number | undefined;
  /** The words of `show` that it draws now, and those that it may draw before its next step. */
  shownPictures(state: State): readonly Picture[] | undefined;
  possiblePictures(state: State): readonly Picture[];
  /** `undefined` unless a part of the run is played slowly. */
  pace(state: State): Pace | undefined;
}

/** A task that allows only some moves, as a puzzle does. */
export interface TaskFacts {
  readonly title: string;
  readonly isFreePlay: boolean;
  readonly isSolved: boolean;
  readonly namesRuleOff: boolean;
}

/** Plays copies of the present moment, as *Compare reads* does. */
export interface Trials {
  /** Whether a copy has returned a stale value. */
  foundStale(state: State): boolean;
  /** Whether an action gives timed commands, about which *Move by move* has to ask. */
  givesCommands(action: Action): boolean;
}

/** The actions of the buttons that lead to a feature. The stage only passes them on. */
export interface Exits {
  share: Action;
  askLogs: Action;
  backToQuestion(state: State): Action;
  compareReads(wish: ModeOf<'play'>['read']): Action;
  openLesson(name: string): readonly Action[];
}

/** Gives the stage an action that may be a feature's. The stage passes on or ignores those that it does not know. */
export const forStage = <Own extends { readonly type: string }>(action: Action | Own): Action =>
  action as Action;

const MISSING = problem({ type: 'partNotLoaded' });

export interface RegionDrawing {
  readonly layer: ClusterLayer;
  titleOf(ui: Styled, region: string): string;
}

export const slots: {
  authored?(state: State): Authored | null;
  guide?: Guide;
  task?(state: State): TaskFacts | null;
  trials?: Trials;
  /** Whether a dialog is open that the scene does not name. */
  hasOwnDialog?(state: State): boolean;
  /** Draws the regions of a cluster. Asking for it starts its download. */
  regions?(): RegionDrawing | undefined;
  readonly exits: Exits;
} = {
  exits: {
    share: MISSING,
    askLogs: MISSING,
    backToQuestion: () => MISSING,
    compareReads: () => MISSING,
    openLesson: () => [MISSING],
  },
};

/** Whether the stage offers only the moves that its task allows. */
export const isSolving = (state: State): boolean => !slots.task?.(state)?.isFreePlay && isPuzzle(state);

/** Whether verdicts and links to rules would give the task's answer away. */
export const hidesAnswers = (state: State): boolean => !slots.task?.(state)?.isSolved && isSolving(state);

/** Whether the stage sets a task: a puzzle, or a challenge of *Break Raft*. */
export const hasTask = (state: State): boolean => state.drawTask !== undefined || isSolving(state);

export const hasDialog = (state: State): boolean =>
  state.scene.overlay !== null || slots.hasOwnDialog?.(state) === true;
