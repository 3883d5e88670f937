// The run that a playground shows: opens scenarios, moves the playhead, and keeps earlier runs for undo. It reports each change to the store.

import { clusterState } from '../../engine/cluster-state.ts';
import { type Engine, isRefusal, type Session } from '../../engine/engine.ts';
import { watchProgram } from '../../engine/prepare.ts';
import { hasSteps, NO_SCENARIO, startUsOf } from '../../engine/scenario.ts';
import { type Sliced, simulate } from '../../engine/sliced.ts';
import type { Command, Scenario, TraceEvent } from '../../generated/engine.ts';
import { catalogNameOf, OPENING } from '../../scenario/catalog.ts';
import { isMainViolationAhead } from '../../scenario/expected-violation.ts';
import { titleSourceOf } from '../../scenario/links.ts';
import { screenOf } from '../../scene/screen.ts';
import { problem, type Report } from '../../state/actions.ts';
import {
  type MoveNotes,
  notesAfter,
  type RunVersion,
  type Undoable,
  versionOf,
} from '../../state/move-notes.ts';
import { runsOn } from '../../state/running.ts';
import { type ScenarioText, UNDO_SCENARIO_CHANGE } from '../../state/state.ts';
import { noteOnBeginning } from './beginning.ts';
import type { Controller } from './controller.ts';
import { scenarioErrors } from './scenario-errors.ts';
import { type PreviousScenario, type RestoredCommand, ScenarioHistory } from './scenario-history.ts';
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

export const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** How a scenario's text is opened. */
export interface OpenOptions {
  /** The text as its author wrote it, if the opened text differs from it. `null` keeps the text that the page shows. */
  readonly written?: ScenarioText | null;
  /** Its name in the catalogue, if the text does not show that. */
  readonly preset?: string | null;
  /** Whether the reader is typing the text. Then the playhead keeps its time. */
  readonly typed?: boolean;
  /** Whether this undoes a change of the scenario, so the current scenario is not kept. */
  readonly isUndo?: boolean;
  /** Whether it takes the place of the current scenario, so that neither undo nor *Back* returns to that. */
  readonly isSequel?: boolean;
  readonly isLesson?: boolean;
  readonly restoredCommand?: RestoredCommand | null;
}

export class Run {
  readonly engine: Engine;
  readonly #store: Store;
  readonly #history = new ScenarioHistory();
  /** For the scenarios that {@link changePast} has made: the time to which undo returns. */
  readonly #returnTimes = new Map<string, number>();
  #session: Session | null = null;
  #version: RunVersion = { text: '', scenario: NO_SCENARIO };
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
    return this.#session?.text() ?? this.#version.text;
  }

  get scenario(): Scenario {
    return this.#version.scenario;
  }

  /** The scenario of the previous run, if that run is kept. */
  get previousText(): string | null {
    return this.#history.lastRunText();
  }

  /** What undo would remove: the last command, otherwise the last change of the scenario. */
  get undoable(): Undoable | null {
    const label = this.#session?.undoable();
    if (label !== undefined) return { kind: 'command', label };
    const { restoredCommand, last } = this.#history;
    const edit = last?.wasEdited ? this.#store.state.moveNotes.undoable : undefined;
    return restoredCommand?.undoable ?? edit ?? (last ? UNDO_SCENARIO_CHANGE : null);
  }

  /** Lets undo take back commands that the session was opened with. One that was only resumed still knows its commands. */
  restoreUndo(last: RestoredCommand | null): void {
    if (this.#session?.undoable() === undefined) this.#history.restoredCommand = last;
  }

  /** Opens a scenario, or reports its errors and returns false. A scenario with a program needs `prepare` first. */
  open(text: string, options: OpenOptions = {}): boolean {
    const {
      written,
      preset = catalogNameOf(text),
      typed = false,
      isUndo = false,
      isSequel = false,
    } = options;
    const { state, apply } = this.#store;
    let session: Session;
    try {
      session = this.engine.open(text);
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      apply({ type: 'scenarioRefused', text, errors: scenarioErrors(text, thrown), typed });
      return false;
    }
    const canonical = session.text();
    if (typed && canonical === this.#session?.text()) {
      session.free();
      apply({ type: 'scenarioReworded', written: { ...state.written, text, canonical } });
      return true;
    }
    // Undo must not restore a draft that now runs, or one that stays in the editor because only the start of the scenario has changed.
    const kept = typed || written === null ? { ...state, draft: null } : state;
    if (isUndo || isSequel) this.#session?.free();
    else this.#history.push(this.#session, this.#version.text, kept, typed ? 'typed' : 'opened');
    this.#history.restoredCommand = options.restoredCommand ?? null;
    const opened = session.scenario();
    const titleSource = options.isLesson ? 'lesson' : titleSourceOf(opened);
    const fresh: ScenarioText = { text, canonical, canonicalAtOpening: canonical, opened, titleSource };
    this.#show(session, {
      type: 'scenarioOpened',
      preset,
      written: written === undefined ? fresh : written,
      typed,
      isSequel,
    });
    void this.#noteBeginning(session);
    void this.goTo(typed ? state.scene.atUs : startUsOf(opened));
    return true;
  }

  /** Shows an edited version of the run, at its playhead. One undo returns to the present one. */
  adopt(session: Session): void {
    this.#history.push(this.#session, this.text, { ...this.#store.state, draft: null }, 'edited');
    this.#history.restoredCommand = null;
    this.#show(session, { type: 'scenarioOpened', preset: null, written: null, typed: false });
    this.moved();
  }

  /** Shows the run with more typed moves, at its playhead. Undo needs only the present text, so it reaches back any number of moves. */
  continueIn(session: Session, undoable: Undoable, beforeUs: number): void {
    const before = { text: this.text, preset: null, previous: this.#history.restoredCommand };
    this.#replace(session, { restoredCommand: { undoable, beforeUs, undone: () => before } });
  }

  #replace(session: Session, { restoredCommand = null, preset = null, isUndo }: OpenOptions): void {
    const [before, { moveNotes }] = [this.#version, this.#store.state];
    this.#session?.free();
    this.#history.restoredCommand = restoredCommand;
    this.#show(session, { type: 'scenarioOpened', preset, written: null, typed: false });
    this.#note(notesAfter(moveNotes, before, this.#version, isUndo));
    this.moved();
  }

  /** Opens the same run with a command more or less. */
  #reopen(text: string, options: OpenOptions): boolean {
    const [before, { moveNotes }] = [this.#version, this.#store.state];
    if (!this.open(text, { ...options, written: null })) return false;
    this.#note(notesAfter(moveNotes, before, this.#version));
    return true;
  }

  #note(notes: MoveNotes): void {
    if (notes !== this.#store.state.moveNotes) this.#store.apply({ type: 'movesNoted', notes });
  }

  #show(session: Session, opened: Report & { type: 'scenarioOpened' }): void {
    this.#identity = {};
    this.#unseenFrom = 0;
    this.#use(session);
    this.#store.apply(opened);
  }

  #use(session: Session): void {
    const { apply } = this.#store;
    this.#session = session;
    this.#suspendedAt = null;
    this.#version = versionOf(session);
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
    if (!session || this.pending || session.undoable() || session.branches().length > 1) return false;
    const { atUs, seq, endUs, scenarioEndUs, branch } = clusterState(session);
    if (branch !== 0 || endUs > (scenarioEndUs ?? Infinity)) return false;
    this.#suspendedAt = { atUs, seq, endUs };
    this.#session = null;
    this.#shown.abort();
    this.#history.freeRuns();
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
    const session = this.engine.open(this.#version.text);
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

  /** Gives commands at an earlier time, on a new branch. Undo then goes to `returnUs`, and not to the time of the commands. */
  async changePast(atUs: number, commands: readonly Command[], returnUs: number): Promise<void> {
    if ((await this.goTo(atUs, { isPastEnd: true })) !== 'arrived') return;
    this.#session?.branchWith(commands);
    this.#returnTimes.set(this.text, returnUs);
    this.#store.apply({ type: 'commandGiven', commands: [] });
    this.moved();
  }

  /**
   * Like {@link changePast}, with the text of the whole new scenario. The new session knows none of the reader's commands, so undo goes
   * on with `lastCommand`, as after a reload.
   */
  async replaceFuture(
    atUs: number,
    future: string,
    returnUs: number,
    lastCommand: RestoredCommand | null,
  ): Promise<void> {
    const { preset, scene } = this.#store.state;
    const previous = this.#session?.undoable() === undefined ? this.#history.restoredCommand : lastCommand;
    const before = { text: this.text, preset, previous };
    const restoredCommand = { undoable: UNDO_SCENARIO_CHANGE, beforeUs: returnUs, undone: () => before };
    if (!this.#reopen(future, { preset: null, isSequel: true, restoredCommand })) return;
    if ((await this.goTo(atUs + 1)) === 'arrived')
      this.#store.dispatch({ type: 'sceneChanged', changes: { playing: scene.playing } });
  }

  /** Undoes the last command, otherwise the last change of the scenario. */
  undo(): void {
    const selected = this.#selectedEvent();
    const returnUs = this.#returnTimes.get(this.text);
    if (this.#session?.undo()) {
      if (selected && JSON.stringify(this.#selectedEvent()) !== JSON.stringify(selected))
        this.#store.apply({ type: 'eventsDiscarded', fromSeq: selected.seq });
      this.moved();
      if (returnUs !== undefined) void this.goTo(returnUs, { isPastEnd: true });
      return;
    }
    if (this.#history.restoredCommand) {
      this.#undoRestored(this.#history.restoredCommand);
      return;
    }
    const previous = this.#history.pop();
    if (!previous) return;
    const { text, atUs, preset, restoredCommand, wasEdited } = previous;
    // An edit has not left the scenario, so undoing it adds no entry to the browser's history.
    const written = wasEdited ? null : previous.written;
    const draft = previous.draft ?? this.#store.state.draft;
    if (previous.session) this.#resume(previous, 'drop', written);
    else if (this.open(text, { preset, written, restoredCommand, isUndo: true })) {
      this.#note(previous.moveNotes);
      void this.goTo(atUs, { isPastEnd: wasEdited });
    }
    this.#history.endTyping();
    if (draft !== null) this.#store.dispatch({ type: 'draftEdited', text: draft });
  }

  #undoRestored({ beforeUs, undone }: RestoredCommand): void {
    const { text, preset, previous } = undone();
    const options = { preset, restoredCommand: previous, isUndo: true };
    if (this.#session && this.scenario.fork) this.#replace(this.#session.reopen(text), options);
    else if (!this.#reopen(text, options)) return;
    void this.goTo(beforeUs, { isPastEnd: true });
  }

  /** The selected event, or the one that sent the selected message. A selection holds only its number, which can mean another event on another branch. */
  #selectedEvent(): TraceEvent | undefined {
    const { selection } = this.#store.state.scene;
    return selection && 'seq' in selection ? this.#session?.events(selection.seq, 1)[0] : undefined;
  }

  /** Returns to the previous run as the reader left it, with its branches. `current` says what becomes of this one. */
  resumePrevious(current: 'keep' | 'drop'): void {
    const previous = this.#history.pop();
    if (previous) this.#resume(previous, current, previous.written);
  }

  #resume(
    { session, preset, branches, restoredCommand, moveNotes }: PreviousScenario,
    current: 'keep' | 'drop',
    written: ScenarioText | null,
  ): void {
    if (session === null) return;
    if (current === 'keep')
      this.#history.push(this.#session, this.#version.text, this.#store.state, 'opened');
    else this.#session?.free();
    this.#history.restoredCommand = restoredCommand;
    this.#show(session, { type: 'scenarioOpened', preset, written, typed: false, names: branches.names });
    this.#note(moveNotes);
    this.moved();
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
        const { moves } = this.#store.state;
        await nextTask();
        while (this.#work) await this.#work;
        if (this.#session !== session || this.#store.state.moves !== moves) return 'interrupted';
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
    const { pausesAtViolation, replay, written } = this.#store.state;
    const unseenFrom = pausesAtViolation && replay === null ? this.#unseenFrom : undefined;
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
      if (screenOf(this.#store.state).isOnStage && hasSteps(session.scenario())) pauses = false;
    }
    if (!pauses && replay === null && runsOn(this.#store.state)) session.runPastEnd();
    // If the engine has only used up its time for this frame, playback continues.
    const over = pauses || guided?.over || (reached < toUs ? session.isOver() : rests);
    this.#store.apply({ type: 'playheadMoved', atUs: reached, over });
  }

  /** Makes playback pause again at violations that it has passed. */
  forgetViolations(): void {
    this.#unseenFrom = 0;
  }

  /** Call this after moving or changing the session directly. */
  moved(): void {
    const session = this.#session;
    if (session === null) return;
    const before = this.#version;
    if (session.text() !== before.text) {
      const { moveNotes, preset, written } = this.#store.state;
      this.#version = versionOf(session);
      // A visitor who takes over from the opening has not made its later moves.
      const leavesOpening = preset === OPENING && before.text === written.canonicalAtOpening;
      if (!leavesOpening) this.#note(notesAfter(moveNotes, before, this.#version));
    }
    if (session.branch() !== this.#branch) {
      // Another branch has its own violations, at which playback has not paused yet.
      this.#unseenFrom = Math.min(this.#unseenFrom, session.seq());
      this.#store.apply({ type: 'eventsDiscarded', fromSeq: session.eventCount() });
    }
    this.#branch = session.branch();
    this.#store.apply({ type: 'playheadMoved', atUs: session.atUs(), over: false });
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
    this.#history.dropRuns();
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
