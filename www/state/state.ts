// The state of the page, without the run itself. It is lost on reload. Everything that must survive a reload is in the scenario's text.

import type { Gesture, Name, Selection, Size, Ui } from '../diagrams/types.ts';
import { NO_SCENARIO } from '../engine/scenario.ts';
import type { EventLevel } from '../engine/trace-reader.ts';
import type { ViolatingEvent } from '../explain/violations.ts';
import type { DiagnosisFrame, ParseErrorFrame, ReadTable, Scenario } from '../generated/engine.ts';
import type { LessonProgress } from '../lessons/progress.ts';
import type { Group } from '../scenario/vocabulary.ts';
import type { Answered } from './ask/asking.ts';
import type { Chrome, Divider, Layout, View, WorkbenchView } from './layout.ts';
import type { StagePanels } from './stage-panels.ts';

/** The views that share a place as tabs where there is no room for all of them. */
export type Tab = WorkbenchView | 'inspector';
/** A panel next to the single view of a narrow page. */
export type Sheet = 'controls' | 'inspector';
/** A dialog above the page. `verdict` shows the properties and whether they hold. */
export type Overlay = 'help' | 'verdict' | 'branches' | 'export' | 'share' | 'lessons' | 'scenarios';
/** A panel that the stage shows in place of the logs. */
export type StagePanel = 'timeouts' | 'reads';

/** The comparison of the read modes. */
export interface ReadsState {
  /** The results so far; `null` before the first ones. */
  readonly table: ReadTable | null;
  /** Whether the runs for the comparison are still in progress. */
  readonly running: boolean;
  /** The read mode whose stale reads are listed. */
  readonly listed: string | null;
  /** The latency that the reader points at on the axis. */
  readonly pointUs: number | null;
}

/** The values of form fields, by name. */
export type Fields = Readonly<Record<string, string>>;
/** Names of fields with this prefix hold a setting that the reader is editing and that is not applied yet. */
export const UNSENT_SETTING = 'set ';
/** The text of a scenario, and the same scenario in the canonical form of the engine. */
export interface ScenarioText {
  /** As the author wrote it. */
  readonly text: string;
  /** The canonical form of `text`. */
  readonly canonical: string;
  /** The canonical form when the scenario was opened. Lines of `canonical` that are missing here are commands that the reader gave since. */
  readonly canonicalAtOpening: string;
  /** The scenario in `canonicalAtOpening`. */
  readonly opened: Scenario;
}

/** The state of the dialog with the branches. */
export interface BranchesState {
  /** Names that the reader gave. The other branches are named after the command that started them. */
  readonly names: Readonly<Record<number, string>>;
  /** The branch that the reader is renaming, or whose removal waits for confirmation. */
  readonly prompt: { readonly id: number; readonly for: 'name' | 'removal' } | null;
  /** The branch that is compared with the current one. */
  readonly comparedWith: number | null;
}

export interface State {
  readonly phase: 'loading' | 'ready' | 'broken';
  /** The error message, if the engine failed or did not load. */
  readonly failure: string | null;
  /** The name of the chosen preset; `null` for the reader's own scenario. */
  readonly preset: string | null;
  readonly playing: boolean;
  /** Whether playback pauses when an event violates a property. */
  readonly pausesAtViolation: boolean;
  /** Position in {@link SPEEDS}. */
  readonly speed: number;
  /** Whether the reader or a link has set the speed. Otherwise the stage adapts it to what happens. */
  readonly hasOwnSpeed: boolean;
  /** Whether the reader prefers reduced motion. */
  readonly prefersStill: boolean;
  readonly atUs: number;
  /** Counts the changes of the run and of its playhead. */
  readonly moves: number;
  /** The value of `moves` when playback last reached the end of the run. While both are equal, the playhead is still there. */
  readonly stoppedAtMove: number;

  readonly layout: Layout;
  /** The size of the whole element. */
  readonly page: Size;
  readonly size: Ui['size'];
  /** The dividers that the reader has moved, each with the share of the place that belongs to its first pane. */
  readonly paneSizes: Readonly<Partial<Record<Divider, number>>>;
  /** Whether the playground is embedded in another page, which has its own title and landmarks. */
  readonly isEmbedded: boolean;
  /** The address of the front page; empty if there is none. */
  readonly home: string;
  /** Which controls are shown around the views. */
  readonly chrome: Chrome;
  /** The only view shown; `null` for all of them. */
  readonly soloView: View | null;
  /** The view that a narrow page shows. */
  readonly activeView: WorkbenchView;
  readonly sheet: Sheet | null;
  readonly stagePanel: StagePanel | null;
  readonly stagePanels: StagePanels;
  /** Whether *Ask the logs* covers the page, or the reader has `left` it for a run that plays an answer. */
  readonly logsView: 'closed' | 'open' | 'left';
  /** What *Ask the logs* shows; `null` while it loads. */
  readonly asking: Answered | null;
  /** Whether the page around the element has set the logs. Then the reader cannot leave them for others. */
  readonly isQuestionSet: boolean;
  readonly window: Ui['window'];
  readonly selection: Selection | null;
  /** Whether the reader has found out that a server can be selected. */
  readonly hasSelected: boolean;
  readonly partitionChoice: readonly Name[] | null;
  /** The servers and clients that the reader separates from the others, by a loop or in the menu. Their menu is open. */
  readonly site: readonly Name[] | null;
  readonly gesture: Gesture | null;
  /** First log index shown; `null` follows the end. */
  readonly logFrom: number | null;
  readonly tab: Tab;
  readonly group: Group;
  /** What the reader has entered or chosen in forms. */
  readonly fields: Fields;
  /** The servers to which the controls apply. If empty, they apply to all servers or to the leader, depending on the control. */
  readonly targets: readonly Name[];
  /** The name of the open lesson. */
  readonly lesson: string | null;
  /** The reader's progress; `null` until the lessons have loaded. */
  readonly lessonProgress: LessonProgress | null;
  readonly level: EventLevel;
  /** How many rows the reader has added to the event list, before and after the usual ones. */
  readonly extraEvents: { readonly before: number; readonly after: number };
  readonly overlay: Overlay | null;
  readonly reads: ReadsState;
  readonly branches: BranchesState;
  /** What went wrong in the run until the playhead, when `moves` was this number. `undefined` until that is known. */
  readonly diagnosis: { readonly moves: number; readonly result: DiagnosisFrame | null | undefined } | null;
  /** The event whose violation the reader has dismissed. */
  readonly dismissedViolation: number | null;
  /** The evidence that the reader steps through: the violation and the index of its event. Ends when the state's `moves` exceeds this one. */
  readonly evidence: {
    readonly violation: ViolatingEvent;
    readonly at: number;
    readonly moves: number;
  } | null;
  /** The index of the next hint for a new visitor. {@link HINT_COUNT} when there are no more hints. */
  readonly nextHint: number;

  /** Whether the scenario's text is open next to the views. */
  readonly editing: boolean;
  /** The scenario as its author wrote it, without the commands that the reader gave since. */
  readonly written: ScenarioText;
  /** The text in the editor; `null` while it is the same as the running scenario. */
  readonly draft: string | null;
  /** The errors in `draft`. */
  readonly errors: readonly ParseErrorFrame[];
  /** Why the last command was refused. */
  readonly refusal: string | null;
  /** With a refusal: where the run of a link can be seen as its author saw it. */
  readonly originalRun: string | null;
  /** Says that the run begins with logs that cannot arise. */
  readonly beginningNote: string | null;
}

/** What the undo button names if undo returns to the previous scenario. */
export const UNDO_SCENARIO_CHANGE = 'the change of scenario';

/** Whether the reader has given a command to the run. `undoable` is what undo would remove. */
export const isOwnRun = (undoable: string | null): boolean =>
  undoable !== null && undoable !== UNDO_SCENARIO_CHANGE;

/** Simulated seconds per second. */
export const SPEEDS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10] as const;
/** 1/10×: an election takes about two seconds to watch. */
export const DEFAULT_SPEED = 6;
/** The position of the speed that is nearest to the value of the attribute `speed`, such as `1/10`, `0.1` or `2`. */
export function speedOf(name: string | null): number {
  const [, over, under = '1'] = /^\s*([\d.]+)(?:\s*\/\s*([\d.]+))?\s*[x×]?\s*$/.exec(name ?? '') ?? [];
  const requested = Number(over) / Number(under);
  if (!(requested > 0)) return DEFAULT_SPEED;
  const distance = (speed: number) => Math.abs(Math.log(speed / requested));
  return SPEEDS.reduce((best, speed, at) => (distance(speed) < distance(SPEEDS[best] ?? 1) ? at : best), 0);
}

/** A speed as text: `1/10×` or `2×`. */
export function speedLabel(at: number): string {
  const speed = SPEEDS[at] ?? 1;
  return speed < 1 ? `1/${Math.round(1 / speed)}×` : `${speed}×`;
}

/** How much time the space-time diagram shows at first. */
const WINDOW_US = 400_000;
/** The number of hints for a new visitor. */
export const HINT_COUNT = 3;
/** The longest name of a branch, in characters. */
export const MAX_BRANCH_NAME = 40;
const NO_SIZE: Size = { width: 0, height: 0 };

export const INITIAL_STATE: State = {
  phase: 'loading',
  failure: null,
  preset: null,
  playing: false,
  pausesAtViolation: true,
  speed: DEFAULT_SPEED,
  hasOwnSpeed: false,
  prefersStill: false,
  atUs: 0,
  moves: 0,
  stoppedAtMove: -1,
  layout: 'wide',
  page: NO_SIZE,
  paneSizes: {},
  isEmbedded: false,
  home: '',
  chrome: 'all',
  soloView: null,
  activeView: 'cluster',
  sheet: null,
  stagePanel: null,
  stagePanels: { wish: {}, draft: null, fiveReads: null, report: '' },
  logsView: 'closed',
  asking: null,
  isQuestionSet: false,
  size: { cluster: NO_SIZE, logs: NO_SIZE, 'space-time': NO_SIZE, timeline: NO_SIZE },
  window: { fromUs: 0, toUs: WINDOW_US },
  selection: null,
  hasSelected: false,
  partitionChoice: null,
  site: null,
  gesture: null,
  logFrom: null,
  tab: 'logs',
  group: 'faults',
  fields: {},
  targets: [],
  lesson: null,
  lessonProgress: null,
  level: 'story',
  extraEvents: { before: 0, after: 0 },
  overlay: null,
  reads: { table: null, running: false, listed: null, pointUs: null },
  branches: { names: {}, prompt: null, comparedWith: null },
  diagnosis: null,
  dismissedViolation: null,
  evidence: null,
  nextHint: 0,
  editing: false,
  written: { text: '', canonical: '', canonicalAtOpening: '', opened: NO_SCENARIO },
  draft: null,
  errors: [],
  refusal: null,
  originalRun: null,
  beginningNote: null,
};

/** Whether the scenario's text is visible. */
export const isEditing = ({ editing, soloView }: State): boolean => editing || soloView === 'scenario';

/** Whether the stage tells the story of the run, and no lesson. */
export const tellsStory = ({ soloView, lesson }: State): boolean => soloView === 'stage' && lesson === null;

/** Whether the stage has its five controls. Within another page, it has them only if that page asks for them. */
export const showsControls = (state: State): boolean =>
  tellsStory(state) && (state.chrome === 'explore' || (state.chrome === 'all' && !state.isEmbedded));

/** Whether the inspector has something to show. Events are explained in the event list instead. */
export const isInspecting = ({ selection }: State): boolean =>
  selection !== null && selection.type !== 'event';

/** The part of the state that diagrams use. */
export function uiOf({
  size,
  selection,
  partitionChoice,
  site,
  gesture,
  logFrom,
  soloView,
  prefersStill,
}: State): Omit<Ui, 'window' | 'atUs' | 'flights' | 'logFrom' | 'logCount' | 'highlight'> {
  return {
    size,
    selection,
    partitionChoice,
    site,
    gesture,
    logFollows: logFrom === null,
    isOnStage: soloView === 'stage',
    glides: !prefersStill,
  };
}
