// Carries out the effects of actions, which is all that they do beyond the page's state. The run gets each action first, and then the
// controller of the current mode.

import {
  type Engine,
  editScenario,
  isParseError,
  isRefusal,
  parseScenario,
  type ScenarioChanges,
} from '../base/engine/engine.ts';
import { Lazy } from '../base/engine/lazy.ts';
import { prepare } from '../base/engine/prepare.ts';
import { Refusal } from '../base/engine/refusal.ts';
import { isMoveByMove, NO_SCENARIO, startUsOf } from '../base/engine/scenario.ts';
import { t } from '../base/translations/t.ts';
import { linkedFigure, readersChanges } from '../features/figures/state/state.ts';
import { LatencyRuns } from '../features/reads/latency-runs.ts';
import { exportRun } from '../features/share/export/save.ts';
import { textWithoutCaptions, withoutCaptions } from '../run/scenario/captions.ts';
import { DEFAULT_SCENARIO, loadedText, scenarioText } from '../run/scenario/catalog.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../run/scenario/fresh-run.ts';
import { hasFork, playsToEnd } from '../run/scenario/links.ts';
import type { EventAction } from '../stage/controller/event-actions.ts';
import { EVENT_ACTIONS } from '../stage/controller/event-actions-code.ts';
import { helpers } from '../stage/controller/helpers.ts';
import { HISTORY } from '../stage/controller/history-code.ts';
import { MOVE_BY_MOVE, MoveGuard } from '../stage/controller/move-guard.ts';
import { endOf, navigate } from '../stage/controller/navigation.ts';
import type { Replays } from '../stage/controller/replays.ts';
import { Run, SAME_AUTHOR } from '../stage/controller/run.ts';
import { rulesOf, settingsOf } from '../stage/moves/rule-sets.ts';
import { PARTS } from '../stage/panels/on-demand.ts';
import { isGuided } from '../stage/scene/scene.ts';
import { isDefaultFigure, isReadersRun, screenOf, showsKnownFuture } from '../stage/scene/screen.ts';
import type { SceneLink } from '../stage/scene/url.ts';
import { problem } from '../stage/state/actions.ts';
import { opensForMoves } from '../stage/state/column.ts';
import { withoutTalk } from '../stage/state/history/talk.ts';
import { endsOpening } from '../stage/state/opening.ts';
import { runsOn } from '../stage/state/running.ts';
import { forStage } from '../stage/state/slots.ts';
import { canSwitch } from '../stage/state/state.ts';
import { currentLink } from './current-link.ts';
import { FIGURE_TEXT } from './figure-text-code.ts';
import { LinkOpener } from './link-opener.ts';
import { Modes } from './modes.ts';
import type { AppAction } from './state.ts';
import type { AppStore } from './store.ts';

/** An edited scenario runs after a pause in typing of this length. */
const TYPING_PAUSE_MS = 300;

const HISTORY_ACTIONS: readonly AppAction['type'][] = [
  'undoRequested',
  'redoRequested',
  'branchChosen',
  'preparedChosen',
  'branchRemoved',
  'branchNamed',
];

const NO_URL = { query: '', fragment: '' };

export const REPLAYS = new Lazy(() => import('../stage/controller/replays.ts'));

export class Effects {
  readonly run: Run;
  readonly opener: LinkOpener;
  readonly latencies: LatencyRuns;
  readonly #store: AppStore;
  readonly #modes: Modes;
  readonly #guard: MoveGuard;
  /** The choice of a scenario that waits for a download. */
  #waiting: AppAction | null = null;
  /** The latest changed text that waits for its repair. */
  #unrepaired = '';
  #typing: ReturnType<typeof setTimeout> | undefined;
  #isSettling = false;
  #replays: Replays | undefined;

  constructor(engine: Engine, store: AppStore) {
    this.#store = store;
    this.run = new Run(engine, store);
    this.#modes = new Modes(store, this.run);
    this.opener = new LinkOpener(store, this.run, this.#modes);
    this.latencies = new LatencyRuns(store, this.run);
    this.#guard = new MoveGuard(store, this.run);
    store.guard = (action) => this.#guard.check(forStage(this.#modes.guarded(action)));
    store.perform = (action) => this.#perform(action);
    store.subscribe(({ type }) => {
      if (type === 'scenarioOpened') this.#waiting = null;
      const hasOpened = type === 'linkOpened' || (type === 'scenarioOpened' && !this.opener.isBusy);
      if (hasOpened && isMoveByMove(this.run.scenario) && canSwitch(store.state, this.run.scenario))
        MOVE_BY_MOVE.request();
      if (!this.#isSettling) queueMicrotask(() => this.#settle());
      this.#isSettling = true;
    });
    store.apply({ type: 'engineLoaded' });
  }

  /** Captures the run and its scene, or the figure; the function that it returns makes their link. `null` while they load. */
  link(): (() => SceneLink) | null {
    const figure = linkedFigure(this.#store.state);
    const changes = readersChanges(this.#store.state);
    const { variations } = this.#store.state.scene;
    const code = FIGURE_TEXT.value;
    if (!figure || !code || this.opener.isBusy) return this.#screenLink();
    return () => {
      const { run, scene } = code.figureLinkOf(figure, changes);
      return { run, scene: { ...scene, ...(variations && { variations }) } };
    };
  }

  #screenLink(): (() => SceneLink) | null {
    return this.opener.isBusy || this.run.work || this.#modes.isLoading
      ? null
      : currentLink(this.#store, this.run, this.#modes.controllers);
  }

  /**
   * Frees the sessions of an element that has left the page. It may come back, so a run with the reader's own work is left to the garbage
   * collector instead.
   */
  suspend(): void {
    const { scene, figure } = this.#store.state;
    if (this.opener.isBusy || isGuided(scene.mode) || figure?.isChanged) return;
    if (this.run.suspend()) this.#store.apply({ type: 'figureChanged', figure: null }); // frees its cases
  }

  /** Undoes {@link suspend}. */
  async wake(): Promise<void> {
    await this.run.wake();
    for (const controller of this.#modes.controllers) await controller.wake?.();
  }

  #perform(action: AppAction): void {
    if (this.run.work) {
      if (action.type !== 'ticked') void this.run.work.then(() => this.#perform(action));
      return;
    }
    const { revision } = this.#store.state;
    try {
      this.#modes.follow();
      if (endsOpening(forStage(action), this.#store.state, this.run)) {
        this.run.open(FRESH_RUN, { isSequel: true });
        this.run.seek(FRESH_RUN_US);
        return;
      }
      if (action.type === 'ticked') {
        this.#play(action);
        return;
      }
      const isIntercepted = this.#modes.controllers.some((controller) => controller.intercept?.(action));
      if (!isIntercepted && !this.#openScenario(action)) this.#carryOut(action);
      if (this.#store.state.revision !== revision) this.#modes.moved();
      if (this.#modes.isLoading) this.#handleWhenLoaded(action).catch(this.run.failed);
      else this.#modes.handle(action);
    } catch (thrown) {
      if (action.type !== 'commandsWritten' && isRefusal(thrown) && isParseError(thrown))
        this.#store.apply(problem({ type: 'valueRefused', found: thrown.found, expected: thrown.expected }));
      else this.run.failed(thrown);
    }
  }

  async #handleWhenLoaded(action: AppAction): Promise<void> {
    for (const controller of await this.#modes.load()) controller.handle?.(action);
    this.#settle();
  }

  /** Does the work that depends on the state, once it has stopped changing. */
  #settle(): void {
    const { scene } = this.#store.state;
    try {
      if (!this.run.work) this.#modes.follow();
      if (!this.opener.isBusy && !this.run.work) {
        for (const controller of this.#modes.controllers) controller.settled?.();
        // A report can change the screen too, as when the fields of a figure outlast a lesson that does not exist.
        if (this.#modes.isLoading) void this.#modes.load();
      }
      if ((scene.overlay === 'verdict' || scene.overlay === 'why') && !scene.playing) void this.#diagnose();
    } catch (thrown) {
      this.run.broke(thrown);
    }
    this.#isSettling = false;
  }

  #play({ atUs, restUs }: AppAction & { type: 'ticked' }): void {
    const { scene, recap, figure } = this.#store.state;
    if (!scene.playing) return; // this frame was requested before the pause
    if (this.#store.state.replayProgress !== null) return; // time waits for the edited run
    const controller = this.#modes.controllers.find(({ play }) => play);
    const rests = figure ? isDefaultFigure(this.#store.state) : !runsOn(this.#store.state);
    const stopUs = recap?.atUs ?? (rests ? restUs : null) ?? Infinity;
    this.run.play(Math.round(Math.min(atUs, stopUs)), atUs >= stopUs, controller);
    if (recap && !this.#store.state.scene.playing) void this.opener.show(recap);
  }

  #carryOut(action: AppAction): void {
    const { state } = this.#store;
    const { run } = this;
    if (HISTORY_ACTIONS.includes(action.type)) {
      this.#useHistory(action);
      return;
    }
    if (action.type === 'commandGiven' && action.replacesLast) run.retractCommand();
    switch (action.type) {
      case 'scrubbed':
      case 'stepChosen':
        this.#jump(Math.max(0, Math.round(action.atUs)), runsOn(state));
        break;
      case 'flowSelected':
        this.#jump(action.atUs, true);
        break;
      case 'pastChanged':
        this.#changePast(action).catch(run.failed);
        break;
      case 'runEdited':
        this.#edit(action).catch(run.failed);
        break;
      case 'moveByMoveToggled':
      case 'movesMade':
      case 'endingRequested':
      case 'actionHeld':
        this.#guard.carryOut(action).catch(run.failed);
        break;
      case 'replayCancelled':
        this.#replays?.cancel();
        break;
      case 'jumpedToEnd':
        this.#jumpToEnd();
        break;
      case 'shareRequested':
        void this.#share();
        break;
      case 'diagnosisRequested':
        void this.#diagnose();
        break;
      case 'recapRequested':
        this.#startRecap();
        break;
      case 'exportRequested':
        void exportRun(action.request, this.#store, run);
        break;
      case 'storyForward':
      case 'storyBack':
      case 'ruleSkipped':
      case 'messageStepped':
        this.#useEvents(action);
        break;
      case 'readModeChosen':
        this.latencies.open(action);
        break;
      case 'sceneChanged':
        // A link can bring the marks of another talk.
        if (action.changes.isPresenting) run.recorder.history = withoutTalk(run.recorder.history);
        break;
      case 'pauseAtViolationToggled':
        run.forgetViolations();
        break;
      default:
        if (run.session && navigate(run.session, forStage(action), state)) run.moved();
    }
  }

  #useEvents(action: EventAction): void {
    const code = EVENT_ACTIONS.value;
    if (code === null) this.#performAfter(EVENT_ACTIONS, action);
    else code.carryOut(action, this.#store, this.run);
  }

  #performAfter(code: Lazy<unknown>, action: AppAction): void {
    code.load().then(
      () => this.#perform(action),
      () => this.#store.apply(problem({ type: 'partNotLoaded' })),
    );
  }

  #useHistory(action: AppAction): void {
    const { run } = this;
    if (HISTORY.value === null) {
      this.#performAfter(HISTORY, action);
      return;
    }
    new HISTORY.value.HistoryActions(this.#store, run).carryOut(forStage(action));
    run.pending?.then(() => this.#modes.moved()).catch(run.failed);
  }

  /** A link that opens at the beginning of its replay has the end in `watchedUs`. */
  #startRecap(): void {
    const { scene } = this.#store.state;
    const { atUs, sinceUs, watchedUs } = scene;
    const end =
      sinceUs === atUs && watchedUs !== null
        ? { atUs: watchedUs, watchedUs: null }
        : { history: { ...this.link()?.().scene.history, otherBranch: null } };
    this.#store.apply({ type: 'recapStarted', until: { ...scene, ...end, sinceUs: null } });
    this.run.seek(Math.min(sinceUs ?? 0, atUs));
  }

  async #edit(action: AppAction & { type: 'runEdited' }): Promise<void> {
    const { run } = this;
    if (REPLAYS.value === null) {
      const { text } = run;
      const code = await REPLAYS.load().catch(() => null);
      if (code === null) this.#store.apply(problem({ type: 'partNotLoaded' }));
      else if (run.text === text) this.#store.dispatch(action);
      return;
    }
    this.#replays ??= new REPLAYS.value.Replays(this.#store, run);
    await this.#replays.edit(action);
    this.#modes.moved();
  }

  /** Rewinds, and gives commands in place of all later ones. */
  async #changePast({ atUs, future, returnUs }: AppAction & { type: 'pastChanged' }): Promise<void> {
    const { run } = this;
    if ((await run.goTo(atUs, { isPastEnd: true })) !== 'arrived' || run.session === null) return;
    if (typeof future === 'string') {
      const session = run.session.reopen(future);
      session.seek(atUs + 1);
      const change = { kind: 'command', label: 'the last command' } as const;
      run.adopt(session, (text) => run.recorder.moveMade(text, change, returnUs));
      return;
    }
    run.session.branchWith(future);
    this.#store.apply({ type: 'commandGiven', commands: [] });
    run.moved({ beforeUs: returnUs });
  }

  #jumpToEnd(): void {
    const { session, recorder } = this.run;
    const { state } = this.#store;
    const isWatched = showsKnownFuture(state) && screenOf(state).pace === 'fixed';
    if (session)
      this.#jump(endOf(session, isWatched ? recorder.history.present.current.seenUs : undefined), false);
  }

  #jump(atUs: number, isPastEnd: boolean): void {
    const { run } = this;
    void run.goTo(atUs, { isPastEnd });
    run.pending?.then(() => this.#modes.moved()).catch(run.failed);
  }

  /** Opens the scenario that an action chooses, edits or changes. Returns false for all other actions. */
  #openScenario(action: AppAction): boolean {
    const { run } = this;
    const splitsCases = isReadersRun(this.#store.state);
    switch (action.type) {
      case 'presetChosen': {
        const text = loadedText(action.name);
        if (text === null) void this.#repeatAfter(scenarioText(action.name), action);
        else if (
          run.open(text, { splitsCases }) &&
          isMoveByMove(run.scenario) &&
          opensForMoves(this.#store.state)
        )
          this.#store.apply({ type: 'sceneChanged', changes: { hasFlow: true } });
        return true;
      }
      case 'scenarioApplied': {
        const { isDraft = false } = action;
        const preparing = prepare(action.text);
        clearTimeout(this.#typing);
        if (preparing === null) run.open(action.text, { isDraft, splitsCases: splitsCases && !isDraft });
        else void this.#repeatAfter(preparing, action);
        return true;
      }
      case 'figurePasted':
        void this.opener.open({ url: NO_URL, source: { text: action.text } });
        return true;
      case 'draftEdited':
        clearTimeout(this.#typing);
        this.#typing = setTimeout(() => this.#runDraft(action.text), TYPING_PAUSE_MS);
        return true;
      case 'restartRequested':
        run.open(run.text, { preset: this.#store.state.preset, written: null });
        return true;
      case 'startChanged':
        this.#openChanged(action.changes);
        return true;
      case 'clusterStarted':
        run.open(
          'text' in action
            ? editScenario(action.text, {})
            : editScenario(loadedText(DEFAULT_SCENARIO) ?? '', {
                title: '',
                servers: action.servers,
                settings: settingsOf(rulesOf(run.session?.scenario() ?? NO_SCENARIO)),
                script: [],
                expects: [],
              }),
        );
        return true;
      case 'caseChosen':
        this.#openCase(action.position);
        return true;
      case 'freshSeedRequested':
        this.#openChanged({ seed: run.engine.freshSeed() });
        return true;
      default:
        return false;
    }
  }

  /** The draft may have been discarded or replaced meanwhile. */
  #runDraft(text: string): void {
    const { state, dispatch } = this.#store;
    if (state.draft === text && state.phase === 'ready')
      dispatch({ type: 'scenarioApplied', text, isDraft: true });
  }

  /** Chooses a scenario again after its download, unless the reader has chosen another one meanwhile. */
  async #repeatAfter(download: Promise<unknown>, choice: AppAction): Promise<void> {
    this.#waiting = choice;
    try {
      const exists = (await download) !== null;
      if (exists && this.#waiting === choice) this.#store.dispatch(choice);
    } catch {
      this.#store.apply(problem({ type: 'scenarioNotLoaded' }));
    }
  }

  /** Opens the scenario with another start. If that changes the run, the author's captions may be wrong, so they end. */
  #openChanged(changes: ScenarioChanges): void {
    const { text } = this.run;
    const isOtherRun = Object.keys(changes).some((part) => part !== 'title');
    const script = changes.script && { script: withoutCaptions(changes.script) };
    const changed = editScenario(isOtherRun ? textWithoutCaptions(text) : text, { ...changes, ...script });
    // A step adds the clients that it names.
    if (changes.clients !== undefined && parseScenario(changed).clients > changes.clients)
      throw new Refusal(t('C# cannot be removed, because a step uses it.', this.run.scenario.clients));
    if (hasFork(changed) && !playsToEnd(changed)) this.#openPlayablePart(changed).catch(this.run.failed);
    else this.run.open(changed, SAME_AUTHOR);
  }

  /** An author's later moves can need a server that the change has removed. */
  async #openPlayablePart(text: string): Promise<void> {
    const before = this.run.text;
    this.#unrepaired = text;
    const repaired = await (await import('../stage/controller/damaged-moves.ts')).repairedRun(text, false);
    // The reader can make another change during the download.
    if (this.run.text !== before || this.#unrepaired !== text) return;
    this.run.open(repaired?.text ?? text, SAME_AUTHOR);
    if (repaired) this.#store.apply(problem(repaired.problem));
  }

  /** A command leaves a single run, so after one the cases come from the text as it was opened. */
  #openCase(position: number): void {
    const { state, apply } = this.#store;
    const { run } = this;
    const canonicalAtOpening = editScenario(state.written.canonicalAtOpening, { case: position });
    const text = run.session?.scenario().cases
      ? editScenario(run.text, { case: position })
      : canonicalAtOpening;
    if (!run.open(text, SAME_AUTHOR)) return;
    // Another case is still the author's run, and not a change by the reader.
    const opened = parseScenario(canonicalAtOpening);
    apply({ type: 'originRestored', written: { ...state.written, canonicalAtOpening, opened } });
    const scenario = parseScenario(text);
    const forkUs = scenario.steps[(scenario.cases?.sharedSteps ?? 0) - 1]?.result?.toUs ?? 0;
    void run.goTo(Math.max(startUsOf(scenario), Math.min(state.scene.atUs, forkUs)));
  }

  /** Explains what went wrong until now. */
  async #diagnose(): Promise<void> {
    const { state, apply } = this.#store;
    const { revision } = state;
    if (!this.run.session || !helpers.diagnose || state.diagnosis?.revision === revision) return;
    apply({ type: 'runDiagnosed', revision });
    const result = await helpers.diagnose(this.run.text, state.scene.atUs).catch(() => null); // offline
    if (this.#store.state.revision === revision) apply({ type: 'runDiagnosed', revision, result });
  }

  async #share(): Promise<void> {
    await PARTS.yourRun.load().catch(() => {}); // the dialog says that it cannot be loaded
    const link = this.#screenLink();
    if (link) this.#store.apply({ type: 'shareOpened', link: link() });
  }
}
