// Builds the view model: the data that one render of the page needs.
//
// The builder asks the engine only for what may have changed since the last render. Diagrams and panels get plain data, and a page on
// which nothing happens asks for nothing. While time runs, update-schedule.ts says which parts get new data in which frame.

import type { Session, SessionView } from '../../base/engine/engine.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import { isMoveByMove } from '../../base/engine/scenario.ts';
import { TraceReader } from '../../base/engine/trace-reader.ts';
import { drawnCount } from '../../diagrams/large-clusters.ts';
import { detailedColumns, firstIndexAtEnd, lastIndexOf, STAGE_COLUMNS } from '../../diagrams/logs/layout.ts';
import type { LogsLook } from '../../diagrams/logs/stage-logs.ts';
import { areArrowsVisible } from '../../diagrams/message-rows.ts';
import { Motion } from '../../diagrams/motion.ts';
import { hasWindow } from '../../diagrams/show.ts';
import type { SpaceTimeData, Ui } from '../../diagrams/types.ts';
import type {
  BranchComparison,
  Command,
  Figures,
  Frame,
  Lanes,
  Procedure,
  Scenario,
} from '../../generated/engine.ts';
import { indexesOf, type Statement } from '../../run/explain/claims.ts';
import { NARRATOR } from '../../run/explain/narrator.ts';
import type { ScriptedNarrator } from '../../run/explain/scripted-narrator.ts';
import type { StaleAnswer } from '../../run/explain/stale-answer.ts';
import {
  type Highlight,
  NO_HIGHLIGHT,
  type ShownViolation,
  violationAt,
} from '../../run/explain/violations.ts';
import { OPENING } from '../../run/scenario/catalog.ts';
import { hasOwnNarration, type Scene } from '../scene/scene.ts';
import {
  isFullStage,
  isNarrated,
  isReadersRun,
  screenOf,
  shownTabOf,
  singleViewOf,
} from '../scene/screen.ts';
import type { Analyst, ShownAnalysis } from './analyst.ts';
import { hasEventColumn } from './column.ts';
import type { EventList, EventListBuilder } from './event-list.ts';
import type { Change } from './history/history.ts';
import type { Inspection, Inspector } from './inspection.ts';
import { labelsOf } from './language.ts';
import { type NarrationView, withoutNarrator } from './narration.ts';
import type { NarrationBuilder } from './narration-builder.ts';
import type { OverwrittenEntries } from './overwritten.ts';
import { withRegions } from './regions.ts';
import { runsOn } from './running.ts';
import { isScripted } from './scripted.ts';
import { shownNames } from './shown-names.ts';
import { slots } from './slots.ts';
import { stageAnnotations } from './stage-annotations.ts';
import { isOwnRun, playsAnswer, type State } from './state.ts';
import { mayShow, stillUntilUs } from './still-until.ts';
import { STOPS } from './stops/load.ts';
import { followsMove } from './time-window.ts';
import { type UpdatedPart, UpdateSchedule } from './update-schedule.ts';
import { VIEW_DETAILS } from './view-details-code.ts';

export type ForkableRun = Pick<Session, 'text' | 'forkedText' | 'reopen'>;

/** Everything that a render needs, as plain data. */
export interface ViewModel extends EventList {
  /** A number for each part of the page. The part is redrawn when its number changes. */
  readonly revisions: Readonly<Record<UpdatedPart, number>>;
  /** The state of the cluster at the playhead. */
  readonly frame: Frame;
  readonly ui: Ui;
  readonly spaceTime: SpaceTimeData;
  /** What the card of the selection shows; `null` without one, and until the cards have loaded. */
  readonly inspection: Inspection | null;
  /** How far the timeline shows the run. The stage hides what it has simulated but not yet played. */
  readonly reachedUs: number;
  /** Changes whenever `scenario` does. */
  readonly scenarioRevision: number;
  /** The variation that the reader compares with the current one; `null` if there is none. */
  readonly branchComparison: BranchComparison | null;
  /** The violation that the page explains. */
  readonly violation: ShownViolation | null;
  /** The narration of the run. Only known while the stage tells it. */
  readonly narration: NarrationView | null;
  /** At a stop, what has changed in the logs. The stage adds it when it draws. */
  readonly logMarks?: LogsLook['backdrop'];
  /** At a stop, what its sentence adds to the logs. */
  readonly logLayers?: LogsLook['layers'];
  /** The fingerprint of the trace up to the playhead. Only computed while the checks are shown. */
  readonly fingerprint: string | null;
  /** The figures of the run up to the playhead. Only computed while the checks are shown. */
  readonly figures: Figures | null;
  readonly undoable: Change | null;
  /** The commands that were given last. Empty after *Undo* or another change of the run. */
  readonly lastCommands: readonly Command[];
  /** The scenario as it runs. */
  readonly scenario: Scenario;
  /** The same in canonical form, for links, files and the editor. */
  readonly text: string;
  readonly trace: TraceReader;
  /** For data that only one picture needs. `read` must leave the playhead where it is, and cache what is slow. */
  query<Data>(read: (session: SessionView) => Data): Data;
  /** For trying moves, which leaves the run as it is. */
  readonly forkable: ForkableRun;
  /** The commands that wait for the cluster. Too slow to ask for in every frame. */
  procedures(): readonly Procedure[];
  /** `null` until `ANALYST` has loaded, and unless the servers run the built-in Raft. */
  analysis(): ShownAnalysis | null;
}

export const ANALYST = new Lazy(() => import('./analyst.ts'));
export const MOVE_NARRATION = new Lazy(() => import('./move-narration.ts'));
export const INSPECTOR = new Lazy(() => import('./inspection.ts'));

/** How many causes are followed back from the selected event. This covers some seconds of simulated time. */
const LONGEST_CHAIN = 300;

/** The stage gets at most this many entries of each log. */
const MOST_ENTRIES = 100;

const NO_EVENTS: EventList = { past: [], future: [], more: { before: false, after: false } };
const NO_ARROWS = new Float64Array();
const NO_MESSAGES: ReadonlySet<number> = new Set();
const NO_LANES: Lanes = { spans: [], marks: [], commits: [], ops: [], walls: [], writes: [], thinned: false };

/** The data of the space-time diagram, with the window for which it was made. */
interface SpaceTimeSnapshot extends Omit<SpaceTimeData, 'chain'> {
  /** Where the playhead was. */
  readonly madeAtUs: number;
  readonly window: Ui['window'];
}

type ScenarioParts = Pick<ViewModel, 'scenario' | 'text' | 'lastCommands'>;

/** Builds the view models of one session. Each cached value is stored with a key; it is fetched again when the key changes. */
export class ViewModelBuilder {
  readonly session: Session;
  readonly #schedule = new UpdateSchedule();
  #eventList: EventListBuilder | undefined;
  #narration: NarrationBuilder | undefined;
  /** Set while a figure needs no other. */
  #scriptedNarrator: typeof ScriptedNarrator | undefined;
  #overwritten: OverwrittenEntries | undefined;
  #branch = -1;
  #trace: TraceReader;
  #frame: Frame | null = null;
  /** The moving parts of the last view model, and the time before which nothing else changes. */
  #still: { motion: Motion; untilUs: number } | null = null;
  #logFrom = 1;
  #windowData: { key: string; arrows: Float64Array; lanes: Lanes } = {
    key: '',
    arrows: NO_ARROWS,
    lanes: NO_LANES,
  };
  /** What the space-time diagram shows. */
  #spaceTime: SpaceTimeSnapshot | null = null;
  /** What it will show after its next update. Fetched one frame earlier, so that fetching and drawing do not share a frame. */
  #nextSpaceTime: SpaceTimeSnapshot | null = null;
  /** The messages that led to the selected message or event. */
  #causes: { selection: Ui['selection']; messages: ReadonlySet<number> } = {
    selection: null,
    messages: NO_MESSAGES,
  };
  #violation: { key: string; events: readonly number[]; highlight: Highlight; stale: StaleAnswer | null } = {
    key: '',
    events: [],
    highlight: NO_HIGHLIGHT,
    stale: null,
  };
  /** The latest time at which the playhead has been since the scenario changed. */
  #reached = { text: '', revision: 0, us: 0 };
  #analyst: Analyst | undefined;
  #inspector: Inspector | undefined;
  #inspection: Inspection | null = null;
  #scenario: { revision: number; parts: ScenarioParts } | null = null;

  constructor(session: Session) {
    this.session = session;
    this.#trace = new TraceReader(session);
  }

  /** Makes the next view model update all parts. Called after each action of the reader. */
  invalidateAll(): void {
    this.#schedule.invalidateAll();
  }

  /** Brings the last render to the playhead if the schedule skips this frame. Returns false if the page needs a full render. */
  move(state: State): boolean {
    const { playing, atUs } = state.scene;
    const still = this.#still;
    if (!playing || still === null || atUs < still.motion.renderedUs) return false;
    const hasChanged = this.session.seq() !== this.#frame?.seq || atUs >= still.untilUs;
    if (!this.#schedule.skipsFrame(state, hasChanged)) return false;
    this.#reached.us = Math.max(this.#reached.us, atUs);
    if (this.#schedule.movesParts(state)) still.motion.moveTo(atUs);
    return true;
  }

  /** The view model of the current moment. `compared` is the session of the variation that the reader compares with this one. */
  build(state: State, compared: Session | null = null): ViewModel {
    const undoable = state.history.undo.at(-1)?.change ?? null;
    const { playing, logFrom } = state.scene;
    this.#schedule.startFrame(state, this.#spaceTime === null);
    const { layout } = screenOf(state);
    const isSimple = layout !== 'file';
    // A frame ends with empty columns, which the stage does not draw.
    const logCount = isSimple ? STAGE_COLUMNS + 2 : detailedColumns(state.size.logs, this.#rowCount());
    if (this.#frame === null || this.#schedule.isDue('cluster'))
      this.#frame = this.#fetchFrame(state.scene, logCount);
    let frame = this.#frame;
    if (frame.branch !== this.#branch) this.#resetForBranch(frame.branch);
    const violation = this.#shownViolation(state, frame);
    const branchComparison = compared && this.session.compare(compared);
    const parts = this.#scenarioParts(state);
    // The playing stage fetches only what it draws.
    const drawer = shownTabOf(state);
    const drawsTime = drawer === 'space-time' || mayShow(hasWindow, state);
    const unusedSpaceTime = playing && !drawsTime ? this.#spaceTime : null;
    let spaceTime = unusedSpaceTime ?? this.#spaceTimeData(state, frame, parts.scenario);
    const narration = isNarrated(state) ? this.#narrate(state, frame, parts, undoable) : null;
    // The narrator simulates ahead, which shows for example that a heartbeat is a probe. A paused page may get no further render.
    if (!playing && drawsTime && this.session.eventCount() > frame.version) {
      frame = this.#frame = this.#fetchFrame(state.scene, logCount);
      spaceTime = this.#spaceTimeData(state, frame, parts.scenario);
    }
    this.#still = playing
      ? { motion: new Motion(frame.atUs), untilUs: stillUntilUs(state, frame, narration, parts.scenario) }
      : null;
    const reached = this.#reach(parts.text, Math.max(frame.atUs, watchedUs(state, parts.text)));
    const reachedUs = isSimple ? reached.us : Math.max(reached.us, frame.endUs);
    const inspection = this.#inspect(state, frame, parts.text);
    const said = (isSimple && inspection?.conclusion) || narration?.steps[narration.at];
    const keepsOverwritten = layout === 'stage' || state.scene.isRecap;
    const showsChecks = state.scene.overlay === 'verdict' || (drawer === 'checks' && !playing);
    const naming = {
      ...shownNames(state, parts.scenario),
      translations: layout === 'figure' ? undefined : labelsOf(state),
    };
    const viewModel: ViewModel = {
      frame: logFrom === null ? this.#withClaimedEntries(frame, said, state) : frame,
      violation,
      narration,
      fingerprint: showsChecks ? this.session.fingerprint() : null,
      figures: showsChecks ? this.session.figures() : null,
      revisions: this.#schedule.revisions,
      undoable,
      ui: {
        ...uiOf(state),
        ...withRegions(naming, state, parts.scenario, frame),
        annotations: stageAnnotations(state, parts.scenario),
        window: spaceTime.window,
        atUs: playing ? state.scene.atUs : frame.atUs,
        motion: this.#still?.motion,
        // The stage chooses its own columns, so only it knows how far they can scroll.
        logFrom: isSimple ? (logFrom ?? this.#logFrom) : this.#logFrom,
        logCount,
        ...(state.scene.isRecap && { latestKey: latestKeyOf(frame) }),
        overwritten: keepsOverwritten ? this.#overwrittenAt(frame, parts.scenario, reached.revision) : [],
        highlight: violation === null ? NO_HIGHLIGHT : this.#violation.highlight,
      },
      spaceTime: { ...spaceTime, chain: this.#causingMessages(state) },
      reachedUs,
      scenarioRevision: reached.revision,
      inspection,
      branchComparison,
      ...parts,
      trace: this.#trace,
      query: (read) => read(this.session),
      forkable: this.session,
      procedures: () => this.session.procedures(),
      analysis: () => this.#analyse(viewModel, state.scene),
      ...this.#events(state, frame, violation, parts.scenario, reachedUs),
    };
    return viewModel;
  }

  #analyse(viewModel: ViewModel, scene: Scene): ShownAnalysis | null {
    if (ANALYST.value === null) return null;
    this.#analyst ??= new ANALYST.value.Analyst(this.session);
    const analysis = this.#analyst.at(viewModel, scene);
    if (analysis && this.#still) this.#still.untilUs = Math.min(this.#still.untilUs, analysis.untilUs);
    return analysis;
  }

  #narrate(
    state: State,
    frame: Frame,
    { scenario, text }: ScenarioParts,
    undoable: Change | null,
  ): NarrationView {
    const { layout, hasMainControls } = screenOf(state);
    this.#scriptedNarrator =
      layout === 'figure' && isScripted(scenario) ? slots.authored?.(state)?.plan.narrator : undefined;
    const options = {
      playing: state.scene.playing,
      builtIn: isOwnRun(undoable) ? null : state.preset,
      runsOn: runsOn(state),
      // An answer about logs needs a client only to create entries. The user's first command removes the end.
      omitsClients: playsAnswer(state) && frame.scenarioEndUs !== null,
      tellsWrite: hasMainControls,
    };
    const details = VIEW_DETAILS.request();
    if (details === null) return withoutNarrator(frame, text, options);
    this.#narration ??= new details.NarrationBuilder(() => this.#scriptedNarrator ?? NARRATOR.request());
    const automatic = details.needsNoNarration(state)
      ? details.NO_NARRATION
      : this.#narration.build(this.session, frame, text, options);
    const shown =
      isMoveByMove(scenario) && layout === 'stage'
        ? (MOVE_NARRATION.request()?.withMoves(automatic, scenario, frame.atUs) ?? automatic)
        : details.shownNarration(automatic, state, frame, scenario);
    const isOwnStage = isFullStage(state) || singleViewOf(state) !== null;
    const isShared = (state.scene.isRecap || state.scene.sinceUs !== null) && !hasOwnNarration(state.scene);
    if (options.builtIn === OPENING || !(isOwnStage || isShared)) return shown;
    const isResting = !options.playing && !state.isScrubbing;
    const moment = { session: this.session, frame, scenario, text, options, isResting };
    return STOPS.request()?.withPausedSentence(shown, moment, layout, isOwnStage) ?? shown;
  }

  #events(
    state: State,
    frame: Frame,
    violation: ShownViolation | null,
    scenario: Scenario,
    reachedUs: number,
  ): EventList {
    const details = VIEW_DETAILS.request();
    const listsEvents =
      !isNarrated(state) || shownTabOf(state) === 'events' || hasEventColumn(scenario, state);
    if (details === null || !listsEvents) {
      this.#eventList?.reset();
      return NO_EVENTS;
    }
    this.#eventList ??= new details.EventListBuilder(this.session);
    if (state.scene.playing)
      return this.#eventList.whilePlaying(state.scene.level, frame.seq, this.#schedule);
    return this.#eventList.whilePaused(state, frame, violation?.events ?? [], this.#trace, reachedUs);
  }

  #overwrittenAt(frame: Frame, scenario: Scenario, revision: number): ReturnType<OverwrittenEntries['at']> {
    const details = VIEW_DETAILS.request();
    if (details === null) return [];
    this.#overwritten ??= new details.OverwrittenEntries();
    return this.#overwritten.at(this.session, frame, scenario, revision);
  }

  #rowCount(): number {
    return drawnCount(this.#frame ?? this.session.frame(0, 1, true));
  }

  #resetForBranch(branch: number): void {
    this.#branch = branch;
    this.#trace = new TraceReader(this.session);
    this.#causes = { selection: null, messages: NO_MESSAGES };
    this.#eventList?.reset();
    this.#scenario = null;
  }

  #fetchFrame({ logFrom }: Scene, logCount: number): Frame {
    const frame = this.session.frame(Math.floor(logFrom ?? 0), logCount + 1);
    const end = firstIndexAtEnd(frame, logCount);
    this.#logFrom = Math.min(logFrom ?? end, end);
    // The reader may have scrolled beyond the end of these logs, in another variation with longer ones. Then the end is shown.
    return logFrom !== null && logFrom > end ? this.session.frame(0, logCount + 1) : frame;
  }

  /** A frame has only the end of long logs. If the sentence is about earlier entries, this one begins with them. */
  #withClaimedEntries(frame: Frame, said: Statement | undefined, state: State): Frame {
    const noted = stageAnnotations(state, this.#scenarioParts(state).scenario)?.indexesAt(frame) ?? [];
    const named = said ? (frame.saidAbout?.entries ?? []) : [];
    const first = Math.min(...noted, ...indexesOf(said?.claims ?? []), ...named.map(({ index }) => index));
    if (first >= this.#logFrom) return frame;
    return this.session.frame(first, Math.min(lastIndexOf(frame) + 1 - first, MOST_ENTRIES));
  }

  #spaceTimeData(state: State, frame: Frame, scenario: Scenario): SpaceTimeSnapshot {
    const { atUs, playing } = state.scene;
    if (this.#nextSpaceTime === null || this.#schedule.isDue('space-time', 1)) {
      const ofMove =
        followsMove(state) &&
        VIEW_DETAILS.request()?.moveWindow(this.session, scenario, frame, state.size.drawer.width);
      const window = ofMove || state.scene.window;
      const isGrowing = frame.live && atUs > frame.endUs;
      // If the playhead moves far between two updates, it would be outside the window most of the time. Then it moves with the updates.
      const movedUs = atUs - (this.#nextSpaceTime?.madeAtUs ?? atUs);
      const isFast = playing && movedUs > (window.toUs - window.fromUs) / 5;
      this.#nextSpaceTime = {
        ...this.#fetchWindow(state, frame, window),
        frame: withLaterClients(isGrowing ? { ...frame, endUs: atUs } : frame, scenario),
        window,
        madeAtUs: atUs,
        atUs: isFast ? atUs : null,
      };
    }
    if (this.#spaceTime === null || this.#schedule.isDue('space-time')) this.#spaceTime = this.#nextSpaceTime;
    return this.#spaceTime;
  }

  /** The messages and lanes in the window of the space-time diagram. Includes messages that were sent before the window and arrive in it. */
  #fetchWindow(state: State, { branch, version, settings }: Frame, window: Scene['window']) {
    const { width } = state.size[shownTabOf(state) === 'space-time' ? 'drawer' : 'space-time'];
    const { fromUs, toUs } = window;
    const hasArrows = areArrowsVisible(window, width, settings);
    const key = `${branch} ${version} ${fromUs} ${toUs} ${hasArrows}`;
    if (key !== this.#windowData.key) {
      this.#windowData = {
        key,
        arrows: hasArrows ? this.session.arrows(fromUs, toUs) : NO_ARROWS,
        lanes: this.session.lanes(fromUs, toUs),
      };
    }
    return this.#windowData;
  }

  #inspect({ scene: { selection } }: State, frame: Frame, text: string): Inspection | null {
    if (selection === null || INSPECTOR.value === null) return null;
    this.#inspector ??= new INSPECTOR.value.Inspector(this.session);
    if (this.#schedule.isDue('inspector'))
      this.#inspection = this.#inspector.inspect(selection, frame, text, this.#trace);
    return this.#inspection;
  }

  /** The numbers of the events that sent the messages which led to the selected message or event. */
  #causingMessages({ scene: { selection } }: State): ReadonlySet<number> {
    if (selection?.type !== 'message' && selection?.type !== 'event') return NO_MESSAGES;
    if (this.#causes.selection === selection) return this.#causes.messages;
    const messages = new Set<number>();
    let event = this.#trace.event(selection.seq);
    for (let step = 0; event !== null && step < LONGEST_CHAIN; step += 1) {
      if (event.event.type === 'Sent' || event.event.type === 'Duplicated') messages.add(event.seq);
      event = event.cause === null ? null : this.#trace.event(event.cause);
    }
    this.#causes = { selection, messages };
    return messages;
  }

  /** The violation whose evidence the reader steps through, otherwise the latest one. `null` if the reader has dismissed it. */
  #shownViolation(
    { evidence, revision, scene: { dismissedViolation } }: State,
    frame: Frame,
  ): ShownViolation | null {
    const step = evidence !== null && revision <= evidence.revision ? evidence : null;
    const violation = step?.violation ?? violationAt(frame);
    if (violation === null || violation.seq === dismissedViolation) return null;
    const key = `${frame.branch} ${violation.seq}`;
    const details = VIEW_DETAILS.request();
    if (details && key !== this.#violation.key) {
      const { staleAnswerIn, highlightOf } = details;
      const context = this.session.violationContext(violation.seq);
      const stale = staleAnswerIn(context, this.#trace, this.session, frame);
      this.#violation = { key, events: context.events, highlight: highlightOf(context, this.#trace), stale };
    }
    const { events, stale } = this.#violation;
    const at = step === null || step.at < 0 ? events.length - 1 : step.at;
    return {
      ...violation,
      events,
      stale,
      at,
      isSteppedThrough: step !== null && events[at] !== violation.seq,
    };
  }

  #reach(text: string, atUs: number): { readonly revision: number; readonly us: number } {
    const before = this.#reached;
    if (text === before.text) before.us = Math.max(before.us, atUs);
    else this.#reached = { text, revision: before.revision + 1, us: atUs };
    return this.#reached;
  }

  /** Only commands change the scenario, so while time runs it is fetched after an action of the reader. */
  #scenarioParts({ revision, scene: { playing } }: State): ScenarioParts {
    const mayHaveChanged = !playing || this.#schedule.followsAction;
    if (this.#scenario === null || (this.#scenario.revision !== revision && mayHaveChanged)) {
      const { session } = this;
      const parts = {
        scenario: session.scenario(),
        text: session.text(),
        lastCommands: session.lastCommands(),
      };
      this.#scenario = { revision, parts };
    }
    return this.#scenario.parts;
  }
}

/** The part of the state that diagrams use. */
function uiOf(state: State): Omit<Ui, 'window' | 'atUs' | 'logFrom' | 'logCount' | 'highlight'> {
  const { scene, size, partitionChoice, site, gesture, prefersStill } = state;
  return {
    size,
    selection: scene.selection,
    partitionChoice,
    site,
    gesture,
    logFollows: scene.logFrom === null,
    isOnStage: screenOf(state).layout !== 'file',
    appearance: slots.authored?.(state)?.plan.appearance,
    glides: !prefersStill,
  };
}

/** How far the visitor had watched a run before this session showed it, or before they went back in it. */
function watchedUs(state: State, text: string): number {
  const { current } = state.history.present;
  const seenUs = isReadersRun(state) && current.text === text ? current.seenUs : 0;
  return Math.max(seenUs, state.scene.watchedUs ?? 0);
}

/** The key of the operation that began last. Without one it is empty, and each server shows any of its values. */
export function latestKeyOf({ clients }: Frame): string {
  const [latest] = clients.flatMap(({ current, last }) => current ?? last ?? []).sort((a, b) => b.op - a.op);
  return latest?.operation.key ?? '';
}

/** A frame that also has the clients which the scenario adds later. The space-time diagram shows their future. */
function withLaterClients(frame: Frame, { script }: Scenario): Frame {
  const counts = script.map(({ command }) => (command.type === 'clients' ? command.count : 0));
  const length = Math.max(0, ...counts);
  if (length <= frame.clients.length) return frame;
  const idle = (i: number) => ({ id: `C${i + 1}`, current: null, waiting: 0, last: null });
  return { ...frame, clients: Array.from({ length }, (_, i) => frame.clients[i] ?? idle(i)) };
}

/** Whether a compared variation is still being simulated up to the time `atUs`. */
export const isCatchingUp = (other: Frame, atUs: number): boolean =>
  other.atUs < atUs && !other.ended && !(other.live && other.limit !== null);
