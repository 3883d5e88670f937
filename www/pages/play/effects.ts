// Carries out the effects of actions, which is all that they do beyond the page's state: they control the engine, open scenarios and load
// parts of the page.

import {
  type Engine,
  editScenario,
  isRefusal,
  parseScenario,
  type ScenarioChanges,
  type Session,
} from '../../engine/engine.ts';
import { prepare, watchProgram } from '../../engine/prepare.ts';
import type { ExportedFile } from '../../export/export.ts';
import type { DiagnosisFrame } from '../../generated/engine.ts';
import { copyText } from '../../panels/clipboard.ts';
import { PARTS } from '../../panels/on-demand.ts';
import { isSameRun, withoutCaptions } from '../../scenario/captions.ts';
import { catalogNameOf, loadedText, SCENARIO_NOT_LOADED, scenarioText } from '../../scenario/catalog.ts';
import { isMainViolationAhead } from '../../scenario/expected-violation.ts';
import { LINK_PENDING, makeLink } from '../../scenario/links.ts';
import { type Action, CLOSE_QUESTION } from '../../state/actions.ts';
import type { ExportRequest } from '../../state/export-request.ts';
import {
  HINT_COUNT,
  INITIAL_STATE,
  type ScenarioText,
  type State,
  showsControls,
  UNDO_SCENARIO_CHANGE,
} from '../../state/state.ts';
import type { LessonHost, LessonRunner } from '../lessons/controller.ts';
import { noteOnBeginning } from '../run/beginning.ts';
import { helpers } from '../run/helpers.ts';
import { scenarioErrors } from '../run/scenario-errors.ts';
import { type PreviousScenario, ScenarioHistory } from '../run/scenario-history.ts';
import { linkedText } from './link-opener.ts';
import type { AskRunner } from './logs-controller.ts';
import { rememberHintsRead } from './memory.ts';
import { navigate, SEARCH_BUDGET_MS } from './navigation.ts';
import { Places } from './places.ts';
import type { StagePanelRunner } from './play-controller.ts';
import { ReadComparison } from './read-comparison.ts';

/** How long the engine may simulate within one frame of the page. */
const PLAY_BUDGET_MS = 8;
/** A longer simulation goes on in slices of this length, so that the page stays responsive. */
const SLICE_MS = 40;
/** An edited scenario runs after a pause in typing of this length. */
const TYPING_PAUSE_MS = 300;
/** The actions that do something to the cluster. */
const COMMANDS: ReadonlySet<Action['type']> = new Set([
  'commandGiven',
  'commandsWritten',
  'gestureDone',
  'partitionConfirmed',
]);
const PART_NOT_FETCHED = 'This part of the page could not be loaded. Are you offline?';

/** How a scenario's text is opened. */
interface OpenOptions {
  /** Its name in the catalogue, if it is a built-in scenario. */
  readonly preset: string | null;
  /** The text as its author wrote it, if the opened text differs from it. `null` keeps the text that the page shows. */
  readonly written?: ScenarioText | null;
  /** Whether the reader is typing the text. Then the playhead keeps its time. */
  readonly typed?: boolean;
  /** Whether this undoes a change of the scenario, so the current scenario is not kept. */
  readonly isUndo?: boolean;
}

/** The same scenario with another header or read mode. The author's text stays on the page. */
const SAME_AUTHOR: OpenOptions = { preset: null, written: null };

export class Effects {
  /** Compares the read modes. */
  readonly reads: ReadComparison;
  readonly #engine: Engine;
  readonly #dispatch: (action: Action) => void;
  /** Keeps a link to the current run in the page's address. */
  readonly places: Places;
  readonly #history = new ScenarioHistory();
  #session: Session | null = null;
  /** The current scenario. If the engine breaks, it starts again from this text. */
  #text = '';
  /** The built-in scenario that is being fetched. */
  #fetching: Action | null = null;
  #typing: ReturnType<typeof setTimeout> | undefined;
  /** Playback pauses only at violations from this event on, because it has already paused at the earlier ones. */
  #unseenFrom = 0;
  #branch = 0;
  /** Runs the lessons. `null` until a reader opens them for the first time. */
  #lessons: LessonRunner | null = null;
  /** Fills the panels of the stage. `null` until a reader opens one. */
  #panels: StagePanelRunner | null = null;
  /** Answers in *Ask the logs*. `null` until a reader opens it. */
  #asker: AskRunner | null = null;
  #state = INITIAL_STATE;
  #hintsStored = false;
  #stopWatching = () => {};
  /** Aborts when another run is shown. */
  #shown = new AbortController();

  constructor(engine: Engine, dispatch: (action: Action) => void) {
    this.#engine = engine;
    this.#dispatch = dispatch;
    this.reads = new ReadComparison({
      open: (text) => engine.compareReads(text),
      tell: (table, running) => dispatch({ type: 'readsCompared', table, running }),
      broke: (thrown) => this.broke(thrown),
    });
    this.places = new Places({
      ...this.#host(),
      engine,
      previousText: () => this.#history.lastRunText(),
      resumePrevious: () => this.#resumePrevious(true),
    });
  }

  /** The current run, once a scenario is open. */
  get session(): Session | null {
    return this.#session;
  }

  /** What undo would remove: the last command, otherwise the last change of the scenario. */
  get undoable(): string | null {
    return this.#session?.undoable() ?? (this.#history.isEmpty ? null : UNDO_SCENARIO_CHANGE);
  }

  /** Opens what the reader has dropped or pasted. */
  async openPasted(given: File | string): Promise<void> {
    const files = await import('../../panels/scenario-file.ts').catch(() => null);
    if (files === null) this.#dispatch({ type: 'commandRefused', message: PART_NOT_FETCHED });
    else if (this.#state.logsView === 'open') await files.askPasted(given, this.#dispatch);
    else await files.openPasted(given, this.#dispatch);
  }

  /** Carries out an action. `state` is the page's state after the action. */
  perform(action: Action, state: State): void {
    this.#state = state;
    try {
      this.#perform(action, state);
      if (state.overlay === 'verdict' && !state.playing) void this.#diagnose(state);
      if (state.stagePanel !== null && showsControls(state)) this.#tellPanel(action);
      if (this.#asker) this.#asker.did(action);
      else if (action.type === 'logsAsked') void this.#loadAsker(action);
      this.places.did(action);
    } catch (thrown) {
      if (isRefusal(thrown)) this.#dispatch({ type: 'commandRefused', message: thrown.message });
      else this.broke(thrown);
    }
  }

  /** Explains what went wrong until now. */
  async #diagnose({ moves, atUs, diagnosis }: State): Promise<void> {
    if (!this.#session || !helpers.diagnose || diagnosis?.moves === moves) return;
    const told = (result?: DiagnosisFrame | null) => this.#dispatch({ type: 'runDiagnosed', moves, result });
    told();
    const result = await helpers.diagnose(this.#session.text(), atUs).catch(() => null); // offline
    if (this.#state.moves === moves) told(result);
  }

  /** Reports that the engine failed. The run is lost; the scenario is kept and can start again. */
  broke(thrown: unknown): void {
    console.error(thrown);
    this.#session = null; // not freed, because a broken engine cannot free memory
    this.#history.dropRuns();
    this.#stopWatching();
    clearTimeout(this.#typing);
    this.#dispatch({
      type: 'engineBroke',
      message: thrown instanceof Error ? thrown.message : String(thrown),
    });
  }

  #perform(action: Action, state: State): void {
    if (state.nextHint >= HINT_COUNT && !this.#hintsStored) {
      this.#hintsStored = true;
      rememberHintsRead();
    }
    if (this.#openScenario(action, state)) return;
    switch (action.type) {
      case 'overlayToggled':
        if (state.overlay === 'share') void this.#makeLink(state);
        break;
      case 'lessonsToggled':
      case 'lessonCommanded':
        void this.#teach(action);
        break;
      case 'exportRequested':
        void this.#export(action.request, state);
        break;
      case 'undoRequested':
        this.#undo(state);
        break;
      case 'readModeChosen':
        this.#openReadMode(action, state);
        break;
      case 'pauseAtViolationToggled':
        this.#unseenFrom = 0; // a reader who switches it on wants to see the violations again
        break;
      case 'ticked':
        // A frame that was requested before the pause must not move the playhead.
        if (this.#session && state.playing) this.#play(this.#session, action, state.pausesAtViolation);
        break;
      default:
        if (this.#session && navigate(this.#session, action, state)) this.#moved(this.#session);
        if (COMMANDS.has(action.type)) this.#lessons?.commanded();
    }
  }

  /** Opens the scenario that an action chooses, edits or changes. Returns false for all other actions. */
  #openScenario(action: Action, state: State): boolean {
    switch (action.type) {
      case 'presetChosen': {
        const text = loadedText(action.name);
        if (text !== null) this.#open(text, state, { preset: action.name });
        else void this.#fetchScenario(action);
        return true;
      }
      case 'draftEdited':
        clearTimeout(this.#typing);
        this.#typing = setTimeout(
          () => this.#dispatch({ type: 'scenarioApplied', text: action.text, typed: true }),
          TYPING_PAUSE_MS,
        );
        return true;
      case 'draftDiscarded':
        clearTimeout(this.#typing);
        return true;
      case 'scenarioApplied':
        this.#open(action.text, state, {
          preset: catalogNameOf(action.text),
          typed: action.typed ?? false,
        });
        return true;
      case 'restartRequested':
        this.#open(this.#text, state, { preset: state.preset, written: null });
        return true;
      case 'startChanged':
        this.#openChanged(action.changes, state);
        return true;
      case 'freshSeedRequested':
        this.#openChanged({ seed: this.#engine.freshSeed() }, state);
        return true;
      default:
        return false;
    }
  }

  /** Fetches a built-in scenario, and chooses it again unless the reader has chosen another one meanwhile. */
  async #fetchScenario(choice: Action & { type: 'presetChosen' }): Promise<void> {
    this.#fetching = choice;
    try {
      const text = await scenarioText(choice.name);
      if (this.#fetching === choice && text !== null) this.#dispatch(choice);
    } catch {
      this.#dispatch({ type: 'commandRefused', message: SCENARIO_NOT_LOADED });
    }
  }

  #open(text: string, state: State, options: OpenOptions): void {
    const { preset, written, typed = false, isUndo = false } = options;
    this.#fetching = null;
    if (written !== null) clearTimeout(this.#typing);
    const preparing = prepare(text);
    if (preparing !== null) {
      const refuse = () => this.#dispatch({ type: 'commandRefused', message: PART_NOT_FETCHED });
      preparing.then(() => this.#open(text, this.#state, options)).catch(refuse);
      return;
    }
    let session: Session;
    try {
      session = this.#engine.open(text);
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      const wrong = scenarioErrors(text, this.#engine);
      this.#dispatch({ type: 'scenarioRefused', text, errors: wrong, typed });
      return;
    }
    const canonical = session.text();
    if (typed && canonical === this.#session?.text()) {
      session.free();
      this.#dispatch({ type: 'scenarioReworded', written: { ...state.written, text, canonical } });
      return;
    }
    // Undo must not restore a draft that now runs, or one that stays in the editor because only the start of the scenario has changed.
    const kept = typed || written === null ? { ...state, draft: null } : state;
    if (isUndo) this.#session?.free();
    else this.#history.push(this.#session, this.#text, kept, typed);
    const shownText =
      written === undefined
        ? { text, canonical, canonicalAtOpening: canonical, opened: session.scenario() }
        : written;
    this.#show(session, text, { preset, written: shownText, typed });
    void this.#noteBeginning(session);
    this.#goTo(session, typed ? state.atUs : 0);
  }

  /** Tells the reader if a run that has not begun has logs that cannot arise. */
  async #noteBeginning(session: Session): Promise<void> {
    const { signal } = this.#shown;
    const note = await noteOnBeginning(session.diskLogs(), signal).catch(() => null); // offline, or aborted
    if (note !== null && !signal.aborted) this.#dispatch({ type: 'beginningNoted', note });
  }

  /** Opens the scenario with another start. If that changes the run, the author's captions may be wrong, so they end. */
  #openChanged(changes: ScenarioChanges, state: State): void {
    const text = this.#canonicalText();
    const isOtherRun = Object.keys(changes).some((part) => part !== 'title');
    const script = changes.script ?? parseScenario(text).script;
    this.#open(
      editScenario(text, { ...changes, script: isOtherRun ? withoutCaptions(script) : script }),
      state,
      SAME_AUTHOR,
    );
  }

  #show(
    session: Session,
    text: string,
    details: Omit<Extract<Action, { type: 'scenarioOpened' }>, 'type'>,
  ): void {
    this.#session = session;
    this.#text = text;
    this.#shown.abort();
    this.#shown = new AbortController();
    this.#stopWatching();
    this.#stopWatching = watchProgram(session, (message) => {
      this.#dispatch({ type: 'paused' });
      this.#dispatch({ type: 'commandRefused', message });
    });
    this.#unseenFrom = 0;
    this.#dispatch({ type: 'scenarioOpened', ...details });
  }

  /** Undoes the last command, otherwise the last change of the scenario. */
  #undo(state: State): void {
    if (this.#session?.undo()) {
      this.#moved(this.#session);
      return;
    }
    const previous = this.#history.pop();
    if (!previous) return;
    const { text, atUs, preset, written } = previous;
    if (previous.session) this.#resume(previous, false);
    else {
      this.#open(text, state, { preset, written, isUndo: true });
      if (this.#session) this.#goTo(this.#session, atUs);
    }
    this.#history.endTyping();
    const draft = previous.draft ?? state.draft;
    if (draft !== null) this.#dispatch({ type: 'draftEdited', text: draft });
  }

  #resumePrevious(keepsCurrent: boolean): void {
    const previous = this.#history.pop();
    if (previous) this.#resume(previous, keepsCurrent);
  }

  /** Returns to a run as the reader left it. The current run is kept in the history, or freed. */
  #resume(previous: PreviousScenario, keepsCurrent: boolean): void {
    const { session, text, preset, written, branches } = previous;
    if (session === null) return;
    if (keepsCurrent) this.#history.push(this.#session, this.#text, this.#state, false);
    else this.#session?.free();
    this.#show(session, text, { preset, written, typed: false, names: branches.names });
    this.#moved(session);
  }

  /** Runs this scenario with another read mode, and moves to the same time or to the chosen stale read. */
  #openReadMode({ mode, stale }: Extract<Action, { type: 'readModeChosen' }>, state: State): void {
    const { atUs, window } = state;
    const text = this.reads.text(mode);
    if (text === null) return;
    // The numbers of events are those of the run without captions.
    const shown = this.#canonicalText();
    const isShown = stale === null ? isSameRun(parseScenario(text), parseScenario(shown)) : text === shown;
    if (!isShown) {
      this.#open(text, state, SAME_AUTHOR);
      this.#dispatch({ type: 'windowMoved', ...window });
    }
    if (!this.#session) return;
    if (stale === null) {
      this.#goTo(this.#session, atUs);
      return;
    }
    this.#session.seek(stale.atUs);
    this.#moved(this.#session);
    this.#dispatch({ type: 'operationFound', seq: stale.invoked });
  }

  /** Moves the playhead to a time. A long simulation goes on in slices until the reader does something else. */
  #goTo(session: Session, atUs: number, budgetMs = SEARCH_BUDGET_MS): void {
    const reached = session.playTo(atUs, budgetMs);
    this.#moved(session);
    if (reached >= atUs || session.isOver()) return;
    const { moves } = this.#state;
    setTimeout(() => {
      if (this.#session !== session || this.#state.moves !== moves) return;
      try {
        this.#goTo(session, atUs, SLICE_MS);
      } catch (thrown) {
        this.broke(thrown);
      }
    });
  }

  #play(session: Session, { atUs, rests }: Action & { type: 'ticked' }, pausesAtViolation: boolean): void {
    const to = Math.round(atUs);
    const unseenFrom = pausesAtViolation ? this.#unseenFrom : undefined;
    const lesson = this.#lessons?.play(session, to, PLAY_BUDGET_MS, unseenFrom) ?? null;
    const reached = lesson?.atUs ?? session.playTo(to, PLAY_BUDGET_MS, unseenFrom);
    let pauses = session.stoppedAtViolation();
    if (pauses) {
      this.#unseenFrom = session.seq();
      const { violations } = session.frame(1, 0);
      const { opened, canonicalAtOpening } = this.#state.written;
      // If the reader has changed anything, such as the seed, the expected violation may never come.
      pauses = session.text() !== canonicalAtOpening || !isMainViolationAhead(opened, violations);
    }
    // If the engine has only used up its time for this frame, playback continues.
    const over = pauses || lesson?.over || (reached < to ? session.isOver() : rests === true);
    this.#dispatch({ type: 'playheadMoved', atUs: reached, over });
  }

  /** Called after the playhead has moved or the run has changed. */
  #moved(session: Session): void {
    this.#text = session.text();
    // Another branch has its own violations, at which playback has not paused yet.
    if (session.branch() !== this.#branch) this.#unseenFrom = Math.min(this.#unseenFrom, session.seq());
    this.#branch = session.branch();
    this.#dispatch({ type: 'playheadMoved', atUs: session.atUs(), over: false });
    this.#lessons?.moved(session);
  }

  /** The functions of the page that the lesson runner uses. */
  #host(): LessonHost {
    return {
      session: () => this.#session,
      state: () => this.#state,
      dispatch: this.#dispatch,
      moved: (session) => this.#moved(session),
    };
  }

  /** Passes an action to the lesson runner. Loads it when the reader opens the lessons for the first time. */
  async #teach(action: Action): Promise<void> {
    if (this.#lessons === null) {
      try {
        const { LessonRunner } = await import('../lessons/controller.ts');
        this.#lessons ??= new LessonRunner(this.#host());
      } catch {
        this.#dispatch({ type: 'commandRefused', message: PART_NOT_FETCHED });
      }
    }
    if (action.type === 'lessonCommanded') this.#lessons?.do(action.command);
  }

  /** Passes an action to the open panel of the stage. Loads what fills the panels when the reader opens one for the first time. */
  #tellPanel(action: Action): void {
    if (this.#panels !== null) this.#panels.did(action);
    else if (action.type !== 'commandRefused' && action.type !== 'refusalDismissed')
      import('./play-controller.ts').then(
        ({ StagePanelRunner }) => {
          this.#panels ??= new StagePanelRunner({ ...this.#host(), broke: (thrown) => this.broke(thrown) });
          this.#panels.did(action);
        },
        () => this.#dispatch({ type: 'commandRefused', message: PART_NOT_FETCHED }),
      );
  }

  /** Loads *Ask the logs*, and gives it the first question. */
  async #loadAsker(asked: Action): Promise<void> {
    try {
      const { askRunner } = await import('./logs-controller.ts');
      const leaveRun = () => this.#resumePrevious(false);
      const runner = await askRunner({ ...this.#host(), leaveRun, broke: (thrown) => this.broke(thrown) });
      this.#asker ??= runner;
      if (this.#state.logsView === 'open') this.#dispatch(asked);
    } catch {
      this.#dispatch(CLOSE_QUESTION);
      this.#dispatch({ type: 'commandRefused', message: PART_NOT_FETCHED });
    }
  }

  async #export(request: ExportRequest, state: State): Promise<void> {
    const session = this.#session;
    if (session === null) return;
    const tell = (words: string) => this.#dispatch({ type: 'fieldEdited', name: 'exported', value: words });
    const open = (text: string) => this.#engine.open(text);
    try {
      const loaded = import('../../export/export.ts');
      const file = loaded.then(({ exportFile }) => exportFile(request, { session, state, open }));
      file.catch(() => {}); // `saveExport` reports it
      const isCopied = request.format === 'copy' ? copyText(contentOf(file)) : null; // still within the click
      const { saveExport } = await loaded;
      await saveExport(file, isCopied, tell);
    } catch {
      this.#dispatch({ type: 'commandRefused', message: PART_NOT_FETCHED });
    }
  }

  /** Makes the link that the share dialog shows. */
  async #makeLink(state: State): Promise<void> {
    const { preset, written } = state;
    const tell = (value: string) => this.#dispatch({ type: 'fieldEdited', name: 'link', value });
    tell(LINK_PENDING);
    await PARTS.yourRun.load().catch(() => {});
    const text = this.#session ? linkedText(this.#session, state)() : this.#text;
    const notes = preset !== null && text === written.canonical ? { from: preset } : {};
    await makeLink(this.#engine, text, notes, tell);
  }

  /** The running scenario in the canonical form of the engine. */
  #canonicalText(): string {
    return this.#session?.text() ?? this.#text;
  }
}

/** The content of a file that is still being made. */
async function contentOf(exported: Promise<ExportedFile | string>): Promise<Blob> {
  const file = await exported;
  if (typeof file === 'string') throw new Error(file);
  return file.content;
}
