// The places on the stage at which the features draw. app/slots.ts fills this table.

import type { nothing, TemplateResult } from 'lit-html';
import type { SessionView } from '../../base/engine/engine.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import type { Match } from '../../base/search/collection.ts';
import type { Sequence } from '../../diagrams/sequence/types.ts';
import type { Picture } from '../../diagrams/show.ts';
import type { RegionFrame } from '../../generated/engine.ts';
import type { Claim } from '../../run/explain/claims.ts';
import type { NextMoves } from '../moves/offers/next-moves.ts';
import type { Action } from '../state/actions.ts';
import type { Sentence } from '../state/sentence.ts';
import type { RegionDrawing } from '../state/slots.ts';
import { slots } from '../state/slots.ts';
import type { State } from '../state/state.ts';
import type { PageProps } from './card.ts';
import type { GridPlan } from './stage/grid-plan.ts';
import type { MenuProps } from './stage/move-menus.ts';

/** What a task shows in place of the talk's usual words. */
export interface TaskTalk {
  readonly title?: string | undefined;
  /** The line below the title. */
  readonly note: string;
  readonly sentence?: string | undefined;
  /** What the sentence adds after the last stop. */
  readonly ending?: string | undefined;
}

/** Draws the stage's sentence, or another one in its place. A notice takes the place of both. */
export type DrawSentence = (own?: Sentence | null) => TemplateResult;

/** What a task with its own moves draws, as a puzzle does. */
export interface TaskViews {
  card(props: PageProps, sentence: DrawSentence): unknown;
  /** Links for the title row. */
  links(props: PageProps): unknown;
  /** The line above free play that leads back to the task. */
  wayBack(props: PageProps): unknown;
  moves(props: PageProps): NextMoves | null;
  moveButtons(props: PageProps, menus: MenuProps): unknown;
  talk(state: State): TaskTalk | null;
  /** The action of a press in *Present*. `usual` is what it would do without the task. */
  press(by: 1 | -1, usual: Action, state: State): Action;
}

/** What the trials of state/slots.ts draw. */
export interface TrialViews {
  panel(props: PageProps): TemplateResult;
  /** The drawer's tab *Reads*. */
  latencies(props: PageProps): TemplateResult;
  /** What the picture must show while the panel is open, whatever the sentence is. */
  claims(props: PageProps): Claim[];
  /** The sentence about the results, which replaces the narration. */
  sentence(state: State): Sentence | null;
  /** The stage's sentence while a trial is played. */
  reworded(said: Sentence, state: State): Sentence;
  /** The messages of the trial that the scene has chosen. */
  sequence(session: SessionView, state: State): Sequence | undefined;
}

/** The views of a cluster across regions. */
export interface RegionViews extends RegionDrawing {
  /** The form for a layout of one's own. */
  panel(props: PageProps): TemplateResult;
  card(props: PageProps, region: RegionFrame): TemplateResult;
  /** Starts a new cluster in the regions of a built-in scenario. */
  startReadyMade(props: PageProps, scenario: string): Promise<void>;
}

/** The numbers that idle copies of a cluster give. */
export interface PlacementViews {
  /** Takes the place of *Compare reads*. */
  panel(props: PageProps): TemplateResult;
  failoverLine(props: PageProps): unknown;
  sitesReport(props: PageProps, sites: readonly (readonly string[])[]): unknown;
}

export interface SearchResults {
  readonly results: readonly Match[];
  /** The words of the query that no text has. */
  readonly unknown: readonly string[];
}

const MISSING = new Lazy<never>(() => Promise.reject(new Error('This playground does not have that part.')));

export const viewSlots: {
  dialogs: Lazy<{ overlay(props: PageProps): TemplateResult | typeof nothing }>;
  /** Draws the pictures that a scene's `show` chooses. */
  pictures: Lazy<{ chosenPictures(props: PageProps, pictures: readonly Picture[]): TemplateResult }>;
  /** Defines the element <raft-scenario>. */
  textEditor: Lazy<unknown>;
  /** The gallery's search. */
  search: Lazy<{ find(text: string): SearchResults }>;
  task: Lazy<{ readonly VIEWS: TaskViews }>;
  regions: Lazy<RegionViews>;
  placement: Lazy<PlacementViews>;
  trials?: TrialViews;
  /** Stands between the title row and the picture. `detail` is the card or panel with which it has to share a small page. */
  aboveStage?(props: PageProps, detail: GridPlan['detail']): unknown;
  /** Where a returning visitor goes on learning. */
  nextChapter?(state: State): { readonly url: string; readonly title: string } | null | undefined;
} = {
  dialogs: MISSING,
  pictures: MISSING,
  textEditor: MISSING,
  search: MISSING,
  task: MISSING,
  regions: MISSING,
  placement: MISSING,
};

/** `undefined` without a task. Its controller has loaded this code before it reports any progress. */
export const taskViews = (state: State): TaskViews | undefined =>
  slots.task?.(state) ? viewSlots.task.value?.VIEWS : undefined;
