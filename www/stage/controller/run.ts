// The run that a playground shows: opens scenarios, moves the playhead, and shows the versions of its history. It reports each change to the store.

import { clusterState } from '../../base/engine/cluster-state.ts';
import {
  commandText,
  type Engine,
  isRefusal,
  resolveInSlices,
  type Session,
} from '../../base/engine/engine.ts';
import { prepare, watchProgram } from '../../base/engine/prepare.ts';
import { hasSteps, NO_SCENARIO, startUsOf } from '../../base/engine/scenario.ts';
import { type Sliced, simulate } from '../../base/engine/sliced.ts';
import type { Scenario } from '../../generated/engine.ts';
import { catalogNameOf } from '../../run/scenario/catalog.ts';
import { isMainViolationAhead } from '../../run/scenario/expected-violation.ts';
import { titleSourceOf } from '../../run/scenario/links.ts';
import { clusterOf } from '../moves/shared-moves.ts';
import { screenOf } from '../scene/screen.ts';
import { problem, type Report } from '../state/actions.ts';
import { type Change, isSameRun, type RunHistory, retracted } from '../state/history/history.ts';
import {
  readScenarios,
  rememberScenario,
  scenarioOf,
  textsOf,
  variationTexts,
} from '../state/history/scenarios.ts';
import { runsOn } from '../state/running.ts';
import type { ScenarioText } from '../state/scenario-text.ts';
import { isOwnRun, UNDO_SCENARIO_CHANGE } from '../state/state.ts';
import { noteOnBeginning } from './beginning.ts';
import type { Controller } from './controller.ts';
import { KeptSessions } from './kept-sessions.ts';
import { Recorder } from './recorder.ts';
import { scenarioErrors } from './scenario-errors.ts';
import type { Store } from './store.ts';

/** How long the engine may simulate within one frame of the page. */
const PLAY_BUDGET_MS = 8;
/** The longest time for which a search in the run may block the page. */
export const SEARCH_BUDGET_MS = 400;
/** A longer simulation goes on in slices of this length, so that the page stays responsive. */
export const SLICE_MS = 40;
/** The first slice is longer, so that ordinary work is complete before the page draws again. */
export const FIRST_SLICE_MS = 100;
/** A jump over fewer new events is not sliced, even on a slow device, unless it exceeds the budget of a search. */
const SHORT_JUMP = 20_000;
/** How long the page may simulate to reach the time in a link. */
export const PATIENCE_MS = 10_000;

/** A series of typed versions is one step of undo. This is a value of its own, so that the series can be recognised. */
const TYPING: Change = { ...UNDO_SCENARIO_CHANGE };

type JumpResult = 'arrived' | 'interrupted' | 'gave up';

interface JumpOptions {
  readonly patienceMs?: number;
  /** Whether the run continues beyond the scenario's `end`. */
  readonly isPastEnd?: boolean;
}

/** Where the playhead of a freed session was, and how far it had simulated. */
interface Position {
  readonly atUs: number;
  readonly seq: number;
  readonly endUs: number;
}

type MomentIn = (scenario: Scenario) => number;
type OpenedReport = Omit<Report & { type: 'scenarioOpened' }, 'type'>;

export const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** How a scenario's text is opened. */
export interface OpenOptions {
  /** The text as its author wrote it, if the opened text differs from it. `null` keeps the text that the page shows. */
  readonly written?: ScenarioText | null;
  /** Its name in the catalogue, if the text does not show that. */
  readonly preset?: string | null;
  /** Whether the reader is typing the text. Then the playhead keeps its time. */
  readonly isDraft?: boolean;
  /** Whether it takes the place of the current scenario, so that neither undo nor *Back* returns to that. */
  readonly isSequel?: boolean;
  readonly isLesson?: boolean;
  /** Whether the cases of a text that is played move by move become variations. */
  readonly splitsCases?: boolean;
}

/** Options for reopening a scenario with another header or read mode. The author's text stays on the page. */
export const SAME_AUTHOR: OpenOptions = { preset: null, written: null };

export class Run {
  readonly engine: Engine;
  readonly recorder: Recorder;
  readonly #store: Store;
  readonly #kept = new KeptSessions();
  #session: Session | null = null;
  /** The session of the variation that is compared with this one. */
  #compared: Session | null = null;
  #text = '';
  #scenario = NO_SCENARIO;
  /** Playback pauses only at violations from this event on, because it has already paused at the earlier ones. */
  #unseenFrom = 0;
  #branch = 0;
  /** Aborts when another run is shown. */
  #shown = new AbortController();
  #work: Promise<void> | null = null;
  #jump: Promise<JumpResult> | null = null;
  #suspendedAt: Position | null = null;
  #identity = {};

  constructor(engine: Engine, store: Store) {
    this.engine = engine;
    this.#store = store;
    this.recorder = new Recorder(store);
  }

  /** `null` until a scenario is open, while the run is suspended, and after the engine has failed. */
  get session(): Session | null {
    return this.#session;
  }

  /** Changes when another run is shown. Unlike the session, it outlasts {@link suspend}. */
  get identity(): object {
    return this.#identity;
  }

  /** The scenario in canonical form. If the engine fails, it starts again from this text. */
  get text(): string {
    return this.#session?.text() ?? this.#text;
  }

  get scenario(): Scenario {
    return this.#scenario;
  }

  /** What undo would take back. */
  get undoable(): Change | null {
    return this.#store.state.history.undo.at(-1)?.change ?? null;
  }

  /** The session of the variation that the dialog compares with the current one. */
  get compared(): Session | null {
    return this.#compared;
  }

  /** Opens a scenario, or reports its errors and returns false. A scenario with a program needs `prepare` first. */
  open(text: string, options: OpenOptions = {}): boolean {
    const { written, preset = catalogNameOf(text), isDraft = false, isSequel = false } = options;
    const { state, apply } = this.#store;
    let session: Session;
    let others: string[] = [];
    try {
      let shown = text;
      if (options.splitsCases) [shown = text, ...others] = variationTexts(text, scenarioOf(text));
      session = this.engine.open(shown);
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      apply({ type: 'scenarioRefused', text, errors: scenarioErrors(text, thrown), isDraft });
      return false;
    }
    const canonical = session.text();
    if (isDraft && canonical === this.#session?.text()) {
      session.free();
      apply({ type: 'scenarioReworded', written: { ...state.written, text, canonical } });
      return true;
    }
    const opened = rememberScenario(canonical, session.scenario());
    const change = isSequel ? null : this.#changeOfScenario(isDraft);
    // Undo must not restore a draft that now runs.
    if (written !== null) this.recorder.opened([canonical, ...others], change, isDraft ? null : state.draft);
    else if (change) this.recorder.edited(canonical, change);
    else this.recorder.replaced(canonical);
    const titleSource = options.isLesson ? 'lesson' : titleSourceOf(opened);
    const fresh: ScenarioText = { text, canonical, canonicalAtOpening: canonical, opened, titleSource };
    const report = { preset, written: written === undefined ? fresh : written, isDraft, isSequel };
    this.#show(session, report, change !== null);
    void this.#noteBeginning(session);
    void this.goTo(isDraft ? state.scene.atUs : startUsOf(opened));
    return true;
  }

  /** `null` if there is nothing to return to, or if the scenario is only the latest of a series of typed versions. */
  #changeOfScenario(isDraft: boolean): Change | null {
    const isTyping = this.undoable === TYPING && this.#store.state.history.redo.length === 0;
    if (this.#session === null || (isDraft && isTyping)) return null;
    return isDraft ? TYPING : UNDO_SCENARIO_CHANGE;
  }

  /** Shows a changed run at its playhead. `record` enters its text into the history. */
  adopt(session: Session, record: (text: string) => void): void {
    rememberScenario(session.text(), session.scenario());
    record(session.text());
    this.#show(session, { preset: null, written: null, isDraft: false });
    this.moved();
  }

  /**
   * Shows the present version of a history, at the time that `momentIn` chooses. Long work goes on in slices. Unless it
   * `isSameVisit`, the scenario counts as newly opened.
   */
  showHistory(
    history: RunHistory,
    momentIn: MomentIn = () => history.present.atUs,
    isSameVisit = true,
  ): void {
    const { text } = history.present.current;
    const loading = this.#kept.has(text) ? null : prepare(text);
    if (loading === null) {
      void this.inSlices(this.#showHistory(history, momentIn, isSameVisit));
      return;
    }
    const shown = this.#store.state.history;
    loading.then(
      () => this.#store.state.history === shown && this.showHistory(history, momentIn, isSameVisit),
      () => this.#store.apply(problem({ type: 'partNotLoaded' })),
    );
  }

  *#showHistory(history: RunHistory, momentIn: MomentIn, isSameVisit: boolean): Sliced {
    const { current, origin } = history.present;
    yield* readScenarios(textsOf(history));
    let session = this.#session?.text() === current.text ? this.#session : this.#kept.take(current.text);
    if (!session) yield* resolveInSlices(current.text);
    session ??= this.#session?.reopen(current.text) ?? this.engine.open(current.text);

    const { state, apply, dispatch } = this.#store;
    const { text, canonicalAtOpening } = origin.written;
    const isSameScenario =
      isSameVisit && text === state.written.text && canonicalAtOpening === state.written.canonicalAtOpening;
    const written = isSameScenario ? null : { ...origin.written, opened: scenarioOf(canonicalAtOpening) };
    const draft = origin.draft ?? state.draft;
    const present = { ...history.present, current: { ...current, text: session.text() } };
    this.recorder.history = { ...history, present };
    this.#show(session, { preset: origin.preset, written, isDraft: false, keepsScene: isSameScenario });
    // Typing into *Share* is no step, so *Undo* takes it back only by returning to another run.
    const { questionDraft, commentDraft } = origin;
    if (!isSameScenario || !isSameRun(state.history.present, present))
      apply({ type: 'remarksEdited', drafts: { questionDraft, commentDraft } });
    if (current.question) apply({ type: 'sceneChanged', changes: current.question });
    if (draft !== null && draft !== this.#store.state.draft) dispatch({ type: 'draftEdited', text: draft });
    const atUs = momentIn(this.#scenario);
    yield* simulate(session, atUs);
    void this.goTo(atUs, { isPastEnd: true });
  }

  /** Takes back the last change of a kind, and all later ones, without leaving them to *Redo*. */
  retract(kind: Change['kind']): void {
    const history = retracted(this.recorder.history, kind);
    if (history) this.showHistory(history);
  }

  /** Takes back the command that the session has just been given, so that another one can take its place. The session stays. */
  retractCommand(): void {
    const session = this.#session;
    const { undo } = this.#store.state.history;
    const last = undo.at(-1)?.version;
    if (!session || !last) return;
    session.changeTo(last.current.text);
    this.recorder.history = { present: last, undo: undo.slice(0, -1), redo: [] };
    this.#follow(session);
    while (!approach(session, last.atUs, { isPastEnd: true }));
    this.moved();
  }

  /** Opens or frees the session of the compared variation, as the state asks. */
  followComparison(): void {
    const { history, branches, scene } = this.#store.state;
    const other = history.present.others.find(({ id }) => id === branches.comparedWith);
    const fits = other && clusterOf(scenarioOf(other.text)) === clusterOf(this.#scenario);
    this.#compare(fits && scene.overlay === 'branches' ? other.text : null);
  }

  #compare(text: string | null): void {
    if (text === (this.#compared?.text() ?? null)) return;
    this.#compared?.free();
    this.#compared = text === null ? null : (this.#session?.reopen(text) ?? null);
  }

  #show(session: Session, opened: OpenedReport, keepsPrevious = true): void {
    const previous = this.#session;
    if (previous !== session && keepsPrevious && previous) this.#kept.keep(previous);
    else if (previous !== session) previous?.free();
    this.#identity = {};
    this.#unseenFrom = 0;
    this.#use(session);
    this.#store.apply({ type: 'scenarioOpened', ...opened });
  }

  #follow(session: Session): void {
    this.#text = session.text();
    this.#scenario = rememberScenario(this.#text, session.scenario());
  }

  #use(session: Session): void {
    const { apply } = this.#store;
    this.#session = session;
    this.#suspendedAt = null;
    this.#follow(session);
    this.#shown.abort();
    this.#shown = new AbortController();
    this.#shown.signal.onabort = watchProgram(session, (reason) => {
      apply({ type: 'paused' });
      apply(problem({ type: 'programStopped', reason }));
    });
  }

  /** Frees the sessions, unless the scenario's text is not enough to restore the run. Returns whether it did. */
  suspend(): boolean {
    const session = this.#session;
    if (!session || this.pending || isOwnRun(this.undoable)) return false;
    const { atUs, seq, endUs, scenarioEndUs, branch } = clusterState(session);
    if (branch !== 0 || endUs > (scenarioEndUs ?? Infinity)) return false;
    this.#suspendedAt = { atUs, seq, endUs };
    this.#session = null;
    this.#shown.abort();
    this.#kept.free();
    this.#compare(null);
    session.free();
    return true;
  }

  get isSuspended(): boolean {
    return this.#suspendedAt !== null;
  }

  /** Simulates a suspended run again, up to where it was. */
  async wake(): Promise<void> {
    const position = this.#suspendedAt;
    if (position === null) return;
    const session = this.engine.open(this.#text);
    this.#use(session);
    await this.inSlices(returnTo(session, position));
    this.moved();
  }

  /** Tells the reader if a run that has not begun has logs that cannot arise. */
  async #noteBeginning(session: Session): Promise<void> {
    const { signal } = this.#shown;
    const note = await noteOnBeginning(session.diskLogs(), signal).catch(() => null); // offline, or aborted
    if (note !== null && !signal.aborted) this.#store.apply({ type: 'beginningNoted', note });
  }

  seek(atUs: number): void {
    this.#session?.seek(atUs);
    this.moved();
  }

  /** The unfinished work of {@link inSlices}. It leaves the session half changed, so nothing else may use or draw it meanwhile. */
  get work(): Promise<void> | null {
    return this.#work;
  }

  /** That work, or else an unfinished {@link goTo}. */
  get pending(): Promise<unknown> | null {
    return this.#work ?? this.#jump;
  }

  /** Does short work at once. Longer work goes on in slices and reports its progress, until another run is opened. */
  inSlices(work: Sliced): Promise<void> | null {
    if (this.#work) return this.#work.then(() => this.inSlices(work) ?? undefined);
    if (this.#slice(work, FIRST_SLICE_MS)) this.#work = this.#continueWork(work);
    return this.#work;
  }

  /** Returns whether work is left. */
  #slice(work: Sliced, budgetMs: number): boolean {
    const progress = runSlice(work, budgetMs);
    if (progress !== null) this.#store.apply({ type: 'workProgressed', progress });
    return progress !== null;
  }

  async #continueWork(work: Sliced): Promise<void> {
    try {
      for (;;) {
        const session = this.#session; // the work itself may have replaced it
        await nextTask();
        if (this.#session !== session || !this.#slice(work, SLICE_MS)) break;
      }
    } catch (thrown) {
      this.failed(thrown);
    }
    this.#work = null;
    this.#store.apply({ type: 'workProgressed', progress: null });
  }

  /** Like `seek`, but a long simulation goes on in slices, until the reader does something else or `patienceMs` has passed. */
  async goTo(atUs: number, options: JumpOptions = {}): Promise<JumpResult> {
    const session = this.#session;
    if (session === null) return 'interrupted';
    let jump: Promise<JumpResult> | undefined;
    try {
      if (atUs <= session.atUs()) session.seek(atUs);
      const [shortUntil, deadline] = [
        session.eventCount() + SHORT_JUMP,
        performance.now() + SEARCH_BUDGET_MS,
      ];
      let hasArrived = approach(session, atUs, options);
      while (!hasArrived && session.eventCount() < shortUntil && performance.now() < deadline)
        hasArrived = approach(session, atUs, options);
      this.moved();
      if (hasArrived) return 'arrived';
      jump = this.#continueJump(session, atUs, options);
      this.#jump = jump;
      return await jump;
    } catch (thrown) {
      this.failed(thrown);
      return 'interrupted';
    } finally {
      if (this.#jump === jump) {
        this.#jump = null;
        this.#store.apply({ type: 'workProgressed', progress: null });
      }
    }
  }

  async #continueJump(session: Session, atUs: number, options: JumpOptions): Promise<JumpResult> {
    const deadline = performance.now() + (options.patienceMs ?? Infinity);
    const endUs = Math.min(atUs, clusterState(session).scenarioEndUs ?? Infinity);
    try {
      while (performance.now() < deadline) {
        this.#store.apply({ type: 'workProgressed', progress: session.atUs() / Math.max(1, endUs) });
        const { revision } = this.#store.state;
        await nextTask();
        while (this.#work) await this.#work;
        if (this.#session !== session || this.#store.state.revision !== revision) return 'interrupted';
        const hasArrived = approach(session, atUs, options);
        this.moved();
        if (hasArrived) return 'arrived';
      }
      return 'gave up';
    } catch (thrown) {
      this.failed(thrown);
      return 'interrupted';
    }
  }

  /** Plays for one frame of the page. With `rests`, playback stops at `toUs`. */
  play(toUs: number, rests: boolean, controller: Pick<Controller, 'play'> | undefined): void {
    const session = this.#session;
    if (session === null) return;
    const { pausesAtViolation, recap, written } = this.#store.state;
    const unseenFrom = pausesAtViolation && recap === null ? this.#unseenFrom : undefined;
    const guided = controller?.play?.(session, toUs, PLAY_BUDGET_MS, unseenFrom);
    const reached = guided?.atUs ?? session.playTo(toUs, PLAY_BUDGET_MS, unseenFrom);
    if (guided?.goesOn) return;
    let pauses = session.stoppedAtViolation();
    if (pauses) {
      this.#unseenFrom = session.seq();
      // If the reader has changed anything, such as the seed, the expected violation may never come.
      const isUnchanged = session.text() === written.canonicalAtOpening;
      pauses = !isUnchanged || !isMainViolationAhead(written.opened, clusterState(session).violations);
      // The result of the step names the violation, and the story goes on.
      if (screenOf(this.#store.state).pace !== 'fixed' && hasSteps(session.scenario())) pauses = false;
    }
    if (!pauses && recap === null && runsOn(this.#store.state)) session.runPastEnd();
    // If the engine has only used up its time for this frame, playback continues.
    const over = pauses || guided?.over || (reached < toUs ? session.isOver() : rests);
    this.recorder.saw(reached);
    this.#store.apply({ type: 'playheadMoved', atUs: reached, over });
  }

  /** Makes playback pause again at violations that it has passed. */
  forgetViolations(): void {
    this.#unseenFrom = 0;
  }

  /** Call this after moving or changing the session directly. If it has got a command, undo returns to `beforeUs`. */
  moved({ beforeUs = this.#store.state.scene.atUs, isPreview = false } = {}): void {
    const session = this.#session;
    if (session === null) return;
    if (session.text() !== this.#text) this.#recordCommand(session, beforeUs, isPreview);
    this.recorder.saw(session.atUs());
    if (session.branch() !== this.#branch) {
      // Another branch has its own violations, at which playback has not paused yet.
      this.#unseenFrom = Math.min(this.#unseenFrom, session.seq());
      this.#store.apply({ type: 'eventsDiscarded', fromSeq: session.eventCount() });
    }
    this.#branch = session.branch();
    this.#store.apply({ type: 'playheadMoved', atUs: session.atUs(), over: false });
  }

  #recordCommand(session: Session, beforeUs: number, isPreview: boolean): void {
    this.#follow(session);
    const label = session.lastCommands().map(commandText).join('; ') || 'the last command';
    this.recorder.moveMade(this.#text, { kind: isPreview ? 'preview' : 'command', label }, beforeUs);
  }

  /** Reports what the engine has thrown. After a refusal, the run goes on. */
  readonly failed = (thrown: unknown): void => {
    if (isRefusal(thrown)) this.#store.apply(problem({ type: 'commandRefused', reason: thrown.message }));
    else this.broke(thrown);
  };

  /** Reports that the engine failed. The run is lost; the scenario is kept and can start again. */
  readonly broke = (thrown: unknown): void => {
    console.error(thrown);
    this.#session = null; // not freed, because a broken engine cannot free memory
    this.#kept.forget();
    this.#compared = null;
    this.#shown.abort();
    this.#store.apply({
      type: 'engineBroke',
      message: thrown instanceof Error ? thrown.message : String(thrown),
    });
  };
}

/** Works for about this long. Returns the progress, or `null` if the work is complete. */
export function runSlice(work: Sliced, budgetMs: number): number | null {
  const deadline = performance.now() + budgetMs;
  for (let step = work.next(); !step.done; step = work.next())
    if (performance.now() >= deadline) return step.value;
  return null;
}

function* returnTo(session: Session, { atUs, seq, endUs }: Position): Sliced {
  yield* simulate(session, endUs);
  session.seek(atUs);
  // The playhead can be between two events of the same time.
  while (session.seq() > seq && session.stepBack());
}

/** Plays towards a time for one slice. Returns whether the playhead is there, or can get no closer. */
function approach(session: Session, atUs: number, { isPastEnd }: JumpOptions): boolean {
  const [fromUs, fromSeq] = [session.atUs(), session.seq()];
  const reachedUs = session.playTo(atUs, SLICE_MS);
  if (reachedUs >= atUs) {
    session.playTo(atUs, SLICE_MS); // the slice may have ended between two events of that time
    return true;
  }
  if (session.isOver()) return !(isPastEnd && session.runPastEnd());
  return reachedUs === fromUs && session.seq() === fromSeq;
}
