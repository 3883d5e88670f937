// The state of the page, without the run itself. A link restores the scene. The rest is computed again, or may be lost on reload.

import { NO_SCENARIO } from '../../base/engine/scenario.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import type { Gesture, Name, Size, Ui } from '../../diagrams/types.ts';
import type { DiagnosisFrame } from '../../generated/diagnosis.ts';
import type { Frame, ParseErrorFrame, Scenario, ViolationFrame } from '../../generated/engine.ts';
import type { LineId } from '../../run/explain/analysis/line.ts';
import type { RuleName } from '../../run/explain/rules-off.ts';
import type { ViolatingEvent } from '../../run/explain/violations.ts';
import { type MoveMenu, SUGGESTED } from '../moves/typed/menu.ts';
import type { DrawerTab, Scene, StagePanel, StatedScene } from '../scene/scene.ts';
import { INITIAL_SCENE } from '../scene/scene.ts';
import { hasMore, isFullStage, screenOf, singleViewOf } from '../scene/screen.ts';
import { type Change, newVariation, type RunHistory } from './history/history.ts';
import type { Layout } from './layout.ts';
import type { MoveNotes } from './move-notes.ts';
import type { Problem } from './problems.ts';
import type { ScenarioText } from './scenario-text.ts';
import type { StagePanels } from './stage-panels.ts';

/** The values of form fields, by name. */
export type Fields = Readonly<Record<string, string>>;
/** Names of fields with this prefix hold a setting that the reader is editing and that is not applied yet. */
export const UNSENT_SETTING = 'set ';
/** Among the fields: why the reader's last entry gave no command. A control shows that while its text is still wrong in the same way. */
export const REFUSED = `${UNSENT_SETTING}refused`;

/** The state of the dialog with the variations. */
export interface BranchesState {
  /** The variation that the reader is renaming, or whose removal waits for confirmation. */
  readonly prompt: { readonly id: number; readonly for: 'name' | 'removal' } | null;
  /** The variation that is compared with the current one. */
  readonly comparedWith: number | null;
}

/** The answer to "What if nobody checked this?". */
export interface WithoutRule {
  readonly rule: RuleName;
  /** The first violation that the run with the rule does not have. */
  readonly violation: ViolationFrame | null;
  /** The scenario without the rule. */
  readonly text: string;
}

/** The servers and entries of the row of the message flow that the reader points at. */
export interface PointedRound {
  readonly names: readonly Name[];
  /** The index of its first entry, and the term of each. */
  readonly first: number;
  readonly terms: readonly number[];
}

/** Where the playground is. */
export interface Host {
  /** Whether it is embedded in another page, which has its own title and landmarks. */
  readonly isEmbedded: boolean;
  /** The URL of the front page; empty if there is none. */
  readonly home: string;
  /** Where shared links lead; `null` for this page. Empty for an embed that knows no playground. */
  readonly playgroundUrl: string | null;
  /** Whether the page around the element has chosen what it shows. Then the reader cannot leave that for another run. */
  readonly isPinned: boolean;
  /** Whether the reader prefers reduced motion. */
  readonly prefersStill: boolean;
  /** Whether the visitor left *Explain* open last time. `null` in an embed, and after a link without the field `flow`. */
  readonly prefersColumn: boolean | null;
  /** Whether a diagram is being drawn for a file. */
  readonly isFile?: boolean;
  /** Whether the playhead is being dragged along the timeline. */
  readonly isScrubbing: boolean;
  /** Draws the host's own task around the stage's sentence. Time runs in such a task, and any command is allowed. */
  readonly drawTask?: (run: { scenario: Scenario; frame: Frame }, sentence: unknown) => unknown;
}

/** The state of *Present*. */
export interface Talk {
  /** The moment at which the next move is announced, until the playhead leaves it. */
  readonly announcedUs: number | null;
  readonly isBlank: boolean;
  /** `escaped` means that Escape has just left full screen, so that another one ends the talk. */
  readonly screen: 'full' | 'escaped' | 'window';
}

export interface State extends Host {
  readonly scene: Scene;
  /** The scene at which *Replay what happened* will stop. */
  readonly recap: (Scene & StatedScene) | null;
  readonly problem: Problem | null;
  /** Where *Play again* begins: the `at` of an embed. */
  readonly startUs: number;
  readonly withoutRule: WithoutRule | null;

  readonly phase: 'loading' | 'ready' | 'broken';
  /** The error message, if the engine failed or did not load. */
  readonly failure: string | null;
  /** The name of the chosen preset; `null` for the reader's own scenario. */
  readonly preset: string | null;
  /** Whether playback pauses when an event violates a property. */
  readonly pausesAtViolation: boolean;
  /** How much of a long computation is done, from 0 to 1; `null` if there is none. */
  readonly progress: number | null;
  /** Whether a click waits for the code of *Move by move*. */
  readonly isLoadingMoves: boolean;
  /** The progress of a long replay of the moves, during which the present run stays usable. */
  readonly replayProgress: number | null;
  /** The history, with the playhead and origin of the last change. `Recorder.history` has the present ones. */
  readonly history: RunHistory;
  /** What *Scenarios* lists. They are read when it opens. */
  readonly recentRuns: readonly RecentRun[];
  /** The question and the sentence that the visitor has written about this run. They are part of its history. */
  readonly questionDraft: string | null;
  readonly commentDraft: string | null;
  /** Counts the changes of the run and of its playhead. */
  readonly revision: number;
  /** The value of `revision` when playback last reached the end of the run. While both are equal, the playhead is still there. */
  readonly stoppedAtRevision: number;
  /** The value of `revision` when the reader last asked for a stop after the last one. */
  readonly lastStopAtRevision: number;
  /** Why playback is paused: by the pause button, while a card or dialog is open, or because nobody uses the page. `null` for any other reason. */
  readonly pausedBy: 'user' | 'inspection' | 'inactivity' | null;

  readonly layout: Layout;
  /** The size of the whole element. */
  readonly page: Size;
  /** The measured areas of the diagrams, and of the stage's message flow and drawer. */
  readonly size: Ui['size'] & { readonly flow: Size; readonly drawer: Size };
  /** The share of the stage's height that the reader has given the drawer. */
  readonly drawerShare: number | null;
  /** Whether the reader or their link has chosen the window of the space-time diagram. That lasts until the next move. */
  readonly hasOwnWindow: boolean;
  /** The tab at which the drawer opens again. */
  readonly lastDrawer: DrawerTab;
  readonly stagePanels: StagePanels;
  /** Whether the reader has found out that a server can be selected. */
  readonly hasSelected: boolean;
  readonly partitionChoice: readonly Name[] | null;
  /** The servers and clients that the reader separates from the others, by a loop or in the menu. Their menu is open. */
  readonly site: readonly Name[] | null;
  readonly gesture: Gesture | null;
  readonly pointedRound: PointedRound | null;
  /** The move that *Instead…* has paused before, until the playhead leaves `atUs`. It counts only while the scenario is `text`. */
  readonly replacing: { readonly heading: Phrase; readonly atUs: number; readonly text: string } | null;
  readonly talk: Talk;
  readonly moveMenu: MoveMenu;
  /** The line of the analysis that has the pointer or the focus. */
  readonly pointedLine: LineId | null;
  /** Whether the next rendering moves the focus to the analysis. */
  readonly focusesAnalysis: boolean;
  /** What the reader has entered or chosen in forms. */
  readonly fields: Fields;
  /** The servers to which the controls apply. If empty, they apply to all servers or to the leader, depending on the control. */
  readonly targets: readonly Name[];
  /** How many rows the reader has added to the event list, before and after the usual ones. */
  readonly extraEvents: { readonly before: number; readonly after: number };
  readonly branches: BranchesState;
  /** What went wrong in the run until the playhead, when `revision` was this number. `undefined` until that is known. */
  readonly diagnosis: {
    readonly revision: number;
    readonly result: DiagnosisFrame | null | undefined;
  } | null;
  /** The evidence that the reader steps through: the violation and the index of its event. Ends when the state's `revision` exceeds this one. */
  readonly evidence: {
    readonly violation: ViolatingEvent;
    readonly at: number;
    readonly revision: number;
  } | null;

  /** The scenario as its author wrote it, without the commands that the reader gave since. */
  readonly written: ScenarioText;
  /** The text in the editor; `null` while it is the same as the running scenario. */
  readonly draft: string | null;
  /** The errors in `draft`. */
  readonly errors: readonly ParseErrorFrame[];
  /** Says that the run begins with logs that cannot arise. */
  readonly beginningNote: string | null;
}

export const UNDO_SCENARIO_CHANGE: Change = { kind: 'scenario', label: 'the change of scenario' };
export const UNDO_SWITCHING_ON: Change = { kind: 'switchOn', label: 'turning Move by move on' };

/** Whether the reader has given a command to the run, or edited it. */
export const isOwnRun = (undoable: Change | null): boolean =>
  undoable !== null && undoable.kind !== 'scenario';

/** An earlier run of the visitor in this tab. */
export interface RecentRun {
  /** The number under which its history is stored. */
  readonly run: number;
  readonly history: RunHistory;
  /** Its current variation, and the scenario that it began as. */
  readonly scenario: Scenario;
  readonly opened: Scenario;
}

/** The longest name of a variation, in characters. */
export const MAX_BRANCH_NAME = 40;

/** An empty name restores the default one. */
export const branchName = (typed: string): string | null => typed.trim().slice(0, MAX_BRANCH_NAME) || null;

const NO_TEXT: ScenarioText = {
  text: '',
  canonical: '',
  canonicalAtOpening: '',
  opened: NO_SCENARIO,
  titleSource: 'page',
};
const NO_SIZE: Size = { width: 0, height: 0 };

export const INITIAL_STATE: State = {
  isEmbedded: false,
  home: '',
  playgroundUrl: null,
  isPinned: false,
  prefersStill: false,
  isScrubbing: false,
  prefersColumn: null,
  scene: INITIAL_SCENE,
  recap: null,
  problem: null,
  startUs: 0,
  withoutRule: null,
  phase: 'loading',
  failure: null,
  preset: null,
  pausesAtViolation: true,
  progress: null,
  isLoadingMoves: false,
  replayProgress: null,
  history: {
    present: {
      current: newVariation(0, ''),
      others: [],
      atUs: 0,
      origin: { preset: null, written: NO_TEXT, draft: null, questionDraft: null, commentDraft: null },
    },
    undo: [],
    redo: [],
  },
  recentRuns: [],
  questionDraft: null,
  commentDraft: null,
  revision: 0,
  stoppedAtRevision: -1,
  lastStopAtRevision: -1,
  pausedBy: null,
  layout: 'wide',
  page: NO_SIZE,
  drawerShare: null,
  hasOwnWindow: false,
  lastDrawer: 'space-time',
  stagePanels: { draft: null, report: '' },
  size: {
    cluster: NO_SIZE,
    logs: NO_SIZE,
    'space-time': NO_SIZE,
    timeline: NO_SIZE,
    flow: NO_SIZE,
    drawer: NO_SIZE,
  },
  hasSelected: false,
  partitionChoice: null,
  site: null,
  gesture: null,
  pointedRound: null,
  replacing: null,
  moveMenu: SUGGESTED,
  talk: { announcedUs: null, isBlank: false, screen: 'full' },
  pointedLine: null,
  focusesAnalysis: false,
  fields: {},
  targets: [],
  extraEvents: { before: 0, after: 0 },
  branches: { prompt: null, comparedWith: null },
  diagnosis: null,
  evidence: null,
  written: NO_TEXT,
  draft: null,
  errors: [],
  beginningNote: null,
};

export const moveNotesOf = ({ history }: State): MoveNotes => history.present.current.notes;

/** Whether the user can add and remove servers: in free play, with the built-in Raft. */
export const canChangeMembers = (state: State, { protocol, program }: Scenario): boolean =>
  screenOf(state).isFreePlay && protocol === 'raft' && program === null;

/** Whether the screen has the switch *Move by move*. */
export function canSwitch(state: State, scenario: Scenario): boolean {
  const { layout, hasMainControls } = screenOf(state);
  return (
    layout === 'stage' &&
    hasMainControls &&
    !singleViewOf(state) &&
    !playsAnswer(state) &&
    canChangeMembers(state, scenario)
  );
}

export function stagePanelOf(state: State): StagePanel | null {
  const { mode } = state.scene;
  return mode.type === 'play' && (mode.panel !== 'more' || hasMore(state)) ? mode.panel : null;
}

/** Whether the run plays an answer of *Ask the logs*. */
export const playsAnswer = ({ scene: { mode } }: State): boolean =>
  mode.type === 'play' && mode.question !== null;

/** Whether the user can see a selected event, on a card or in a list. */
export const showsEvents = (state: State): boolean => isFullStage(state) || singleViewOf(state) !== null;

export function hasCard(state: State): boolean {
  const { selection, messagesOf } = state.scene;
  if (selection?.type === 'event') return isFullStage(state); // elsewhere, the list of events shows its causes
  // The panel with the messages of a round or of a client takes the place of the card.
  if (selection?.type === 'round' || selection?.type === 'client') return messagesOf === null;
  return selection !== null;
}

/** Whether an open drawer fills the stage. */
export const isDrawerFull = ({ drawerShare }: State): boolean => drawerShare === 1;
