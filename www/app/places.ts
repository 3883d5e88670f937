// Keeps the page's URL a link to what it shows, and gives each place an entry in the browser's history: a scenario, the stage or the
// workbench, a lesson, a question about logs, a figure. It also keeps the visitor's run when they leave it.

import { clusterState } from '../base/engine/cluster-state.ts';
import { isRefusal, parseScenario } from '../base/engine/engine.ts';
import { LinkMaker } from '../run/scenario/links.ts';
import { HISTORY } from '../stage/controller/history-code.ts';
import { PARTS } from '../stage/panels/on-demand.ts';
import { ALL_FIELDS, type ModeName, writeScene } from '../stage/scene/scene.ts';
import { isPuzzle, isReadersRun, screenOf } from '../stage/scene/screen.ts';
import { joinUrl, queryOf, type SceneLink, splitUrl, type UrlParts, urlOf } from '../stage/scene/url.ts';
import { query } from '../stage/shell/address.ts';
import { PageHistory } from '../stage/shell/history.ts';
import { keepAcrossReload } from '../stage/shell/reload.ts';
import { problem } from '../stage/state/actions.ts';
import type { RunHistory } from '../stage/state/history/history.ts';
import { isLinkWarning } from '../stage/state/problems.ts';
import { isOwnRun, playsAnswer, type RecentRun } from '../stage/state/state.ts';
import type { Effects } from './effects.ts';
import { type KeptRun, keepRun, keptRunAt, type RunNotes, readKeptRun } from './kept-run.ts';
import type { Opening } from './link-opener.ts';
import type { AppAction, AppReport } from './state.ts';
import type { AppStore } from './store.ts';

/** The shortest time between two updates of an entry. */
const PAUSE_MS = 1000;
/** *Back* finds the histories of this many runs. An earlier entry has only its link. */
const MOST_HISTORIES = 20;

/** What an entry of the history stands for. */
interface Place extends Pick<RunNotes, 'run'> {
  readonly mode: ModeName;
  readonly lesson: string | null;
  readonly isOnStage: boolean;
}

type Entry = Place & RunNotes;

interface Snapshot {
  readonly place: Place;
  readonly notes: RunNotes;
  readonly link: () => SceneLink;
  /** `null` in a lesson or a figure. */
  readonly history: RunHistory | null;
  /** Whether *Play* returns to it. */
  readonly isOwn: boolean;
  /** Whether the visitor has given a command in it. */
  readonly hasCommands: boolean;
  /** Whether it plays, or only waits for a dialog. */
  readonly plays: boolean;
}

const isSame = (a: object | null, b: object | null): boolean => JSON.stringify(a) === JSON.stringify(b);

export class Places {
  /** What the page showed before a reload. Its entry lags behind, and a very long run has no URL. */
  readonly beforeReload: KeptRun | null;
  readonly #store: AppStore;
  readonly #effects: Effects;
  readonly #links: LinkMaker;
  readonly #history = new PageHistory<Entry>('play');
  /** By the number of the run. The one that was shown last comes last. */
  readonly #histories = new Map<number, RunHistory>();
  #run = 0;
  #follows = false;
  /** The page after its last action. `null` until the current entry has opened. */
  #last: Snapshot | null = null;
  /** The last run that the visitor has only watched: a lesson, an answer about logs, a link or a built-in scenario. */
  #borrowedText: string | null = null;
  /** Until its notes are restored, a run must not be recorded. */
  #opening: Opening | null = null;
  /** The link that has opened the current run, and what it has shown. */
  #linked: object | null = null;
  #showsScenarios = false;
  #isDue = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Entries are written in order, although a long link takes time. */
  #writing: Promise<void> = Promise.resolve();
  /** Counts the moves through the history. A link that was begun before a move belongs to another entry. */
  #arrivals = 0;

  /** Follows *Back*, *Forward* and changes of the URL. */
  constructor(store: AppStore, effects: Effects) {
    this.#store = store;
    this.#effects = effects;
    this.#links = new LinkMaker(effects.run.engine);
    this.#history.listen(() => this.#arrive());
    store.subscribe((change) => this.#changed(change));
    this.beforeReload = keepAcrossReload(import.meta.url, () => this.#immediate());
    window.addEventListener('pagehide', () => this.#history.isCurrent && this.#keepCurrent());
  }

  /** Opens a run with its notes. By default, these are those of the current entry. */
  async open({
    notes = this.#history.state,
    ...opening
  }: Opening & { notes?: RunNotes | null }): Promise<void> {
    const run = notes?.run ?? Math.random();
    this.#run = run;
    this.#opening = opening;
    const { identity, recorder } = this.#effects.run;
    // Without `yourRun`, a changed run would be drawn with the title of its original. Offline, the link still has the run.
    if (notes?.origin && !(HISTORY.value && PARTS.yourRun.value))
      await Promise.allSettled([HISTORY.load(), PARTS.yourRun.load()]);
    if (this.#opening !== opening) return;
    const remembered = notes?.origin ? this.#remembered(run) : null;
    const history = remembered?.history;
    await this.#effects.opener.open({ ...opening, figure: notes?.figure?.text ?? null, history });
    const isResumed = history !== undefined && recorder.history.undo === history.undo;
    const isOpened =
      this.#effects.run.identity !== identity && this.#opening === opening && this.#run === run;
    if (isOpened && !isResumed) await this.#restoreUndo(opening.url.fragment ? notes?.origin : undefined);
    if (this.#opening !== opening) return;
    this.#opening = null;
    this.#linked = isOpened && location.hash === `#${opening.url.fragment}` ? this.#shownAtLink() : null;
    if (this.#effects.run.identity !== identity)
      this.#borrowedText = !notes && readKeptRun() ? this.#effects.run.text : null;
    if (this.#run === run && this.#store.state.problem === null) {
      if (notes?.isBorrowed) this.#borrowedText = this.#effects.run.text;
      const { puzzle } = this.#store.state;
      // The title is new, because the language switch reloads the page.
      if (puzzle && notes?.puzzle)
        this.#store.apply({ type: 'puzzleChanged', puzzle: { ...notes.puzzle, title: puzzle.title } });
      if (isResumed && remembered?.isShortened) this.#store.apply(problem({ type: 'historyShortened' }));
    }
    if (this.#follows) this.#record();
  }

  #remembered(run: number): { history: RunHistory; isShortened: boolean } | null {
    const history = this.#histories.get(run);
    return history ? { history, isShortened: false } : (HISTORY.value?.readHistory(run) ?? null);
  }

  /**
   * Without its history, a run's moves can still be undone: those that it did not have as `origin`. Typed moves are nobody's script, so
   * the recipient of a link can undo them too.
   */
  async #restoreUndo(origin: RunNotes['origin']): Promise<void> {
    const { run } = this.#effects;
    const { state, apply } = this.#store;
    const isKnown = origin !== undefined && state.problem === null;
    if (!isKnown && !(run.scenario.fork?.moves.length && state.preset === null)) return;
    const { identity } = run;
    const code = await HISTORY.load().catch(() => null); // offline
    if (code === null || run.identity !== identity || !isReadersRun(this.#store.state)) return;
    try {
      if (isKnown)
        apply({
          type: 'originRestored',
          written: { ...origin, opened: parseScenario(origin.canonicalAtOpening) },
        });
      run.recorder.history = code.withEarlierSteps(run.recorder.history, this.#store.state.written);
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown; // otherwise another release has written it
    }
  }

  /** Opens the kept run in place of a borrowed one. Returns false if that is not needed. */
  returnToOwnRun(): boolean {
    const kept = readKeptRun();
    if (kept === null || kept.run === this.#run || this.#snapshot()?.isOwn) return false;
    this.follow();
    void this.open({ url: kept.url, attributes: new Map([['playing', '']]), notes: kept });
    return true;
  }

  async #listRecentRuns(): Promise<void> {
    const code = await HISTORY.load().catch(() => null); // offline
    const runs = await code?.recentRuns(this.#run, this.#store.state.history);
    if (runs) this.#store.apply({ type: 'recentRunsRead', runs });
  }

  async #openRecent({ run, history }: RecentRun): Promise<void> {
    const link = (await HISTORY.load()).linkOfHistory(history, this.#store.state.scene.view);
    this.#keepCurrent();
    if (!this.#histories.has(run)) this.#histories.set(run, history); // the shown run may have taken its room in storage
    await this.open({
      url: this.#uncompressed(link),
      notes: { run, origin: history.present.origin.written },
    });
  }

  /** Starts to update the URL. */
  follow(): void {
    if (this.#follows) return;
    this.#follows = true;
    this.#record();
  }

  /** Writes the entry at once, with the moment that the reader leaves. */
  leave(): Promise<void> {
    const now = this.#snapshot();
    this.#wait();
    this.#keep(now);
    if (now !== null) this.#write(now, 'replace');
    return this.#writing;
  }

  #changed(change: AppAction | AppReport): void {
    const isNewRun =
      change.type === 'scenarioOpened' && change.written !== null && !change.isDraft && !change.isSequel;
    const dropsCommands = change.type === 'caseChosen' && this.#last?.hasCommands;
    if (change.type === 'figurePasted' || dropsCommands || (isNewRun && !this.#effects.opener.isBusy))
      this.#run = Math.random();
    if (isNewRun && change.preset !== null && !this.#effects.opener.isBusy) this.#presetOpened();
    if (change.type === 'recentRunChosen') void this.#openRecent(change.recent);
    const showsScenarios = this.#store.state.scene.overlay === 'scenarios';
    if (showsScenarios && !this.#showsScenarios) void this.#listRecentRuns();
    this.#showsScenarios = showsScenarios;
    const isPlayback =
      this.#store.state.scene.playing && (change.type === 'playheadMoved' || change.type === 'ticked');
    if (!this.#follows || isPlayback || this.#isDue) return;
    this.#isDue = true;
    queueMicrotask(() => this.#record());
  }

  /** A built-in scenario takes the place of the visitor's run only if they lose no commands by that. */
  #presetOpened(): void {
    const { text, undoable } = this.#effects.run;
    if (isOwnRun(undoable)) return; // undo has returned to it
    if (this.#last?.hasCommands || this.#last?.notes.isBorrowed) this.#borrowedText = text;
  }

  #record(): void {
    this.#isDue = false;
    const [before, now] = [this.#last, this.#snapshot()];
    if (now === null) return;
    this.#last = now;
    const { state } = this.#store;
    if (state.scene.mode.type === 'lesson' || playsAnswer(state)) this.#borrowedText = this.#effects.run.text;
    if (before?.place.run !== now.place.run) this.#remember(before);
    if (!now.isOwn) this.#keep(before);
    // A run stays the visitor's if they undo the command that made it theirs.
    else if (before?.notes.isBorrowed && before.place.run === now.place.run) this.#borrowedText = null;
    if (before === null && location.hash === '') this.#write(now, 'replace');
    else if (before !== null && !isSame(before.place, now.place)) {
      if (this.#timer !== undefined) this.#write(before, 'replace');
      this.#write(now, 'push');
    }
    this.#updateSoon();
  }

  /** `null` while the page loads something, or shows the errors of a text. */
  #snapshot(): Snapshot | null {
    const { state } = this.#store;
    const { scene, errors, figureText, written, pausedBy } = state;
    const { mode, overlay, view } = scene;
    const link = errors.length > 0 || this.#opening ? null : this.#effects.link();
    const place = {
      run: mode.type === 'lesson' ? null : this.#run,
      mode: mode.type,
      lesson: mode.type === 'lesson' ? mode.name : null,
      isOnStage: view === 'stage',
    };
    const { opened: _, ...origin } = written;
    const isBorrowed = playsAnswer(state) || this.#effects.run.text === this.#borrowedText;
    const notes: RunNotes = {
      run: place.run,
      ...(figureText && { figure: { text: figureText } }),
      ...((mode.type === 'play' || mode.type === 'logs') && { origin }),
      ...(isBorrowed && { isBorrowed }),
    };
    const isOwn = mode.type === 'play' && !isBorrowed && !isPuzzle(state);
    const plays =
      scene.playing || (overlay !== null && screenOf(state).pace === 'live' && pausedBy !== 'user');
    const history = isReadersRun(state) ? this.#effects.run.recorder.history : null;
    return (
      link && { place, notes, link, history, isOwn, hasCommands: isOwnRun(this.#effects.run.undoable), plays }
    );
  }

  /** A visitor who has done nothing has no run to keep. */
  #keepCurrent(): void {
    if (!this.#follows) return;
    const now = this.#snapshot() ?? this.#last;
    if (now?.isOwn) this.#keep(now);
    else this.#remember(now);
  }

  #keep(snapshot: Snapshot | null): void {
    if (!snapshot?.isOwn) return;
    const { run, scene } = snapshot.link();
    const url = this.#uncompressed({ run, scene: { ...scene, overlay: null, playing: snapshot.plays } });
    keepRun({ ...snapshot.notes, url });
    this.#remember(snapshot);
  }

  /** The tab stores the history of the visitor's own run, and those of the latest other ones. */
  #remember(snapshot: Snapshot | null): void {
    const run = snapshot?.place.run ?? null;
    if (!snapshot?.history || run === null) return;
    this.#histories.delete(run);
    this.#histories.set(run, snapshot.history);
    for (const oldest of this.#histories.keys())
      if (this.#histories.size > MOST_HISTORIES) this.#histories.delete(oldest);
    HISTORY.value?.storeHistory(run, snapshot.history, readKeptRun()?.run ?? null);
  }

  #wait(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #updateSoon(): void {
    this.#timer ??= setTimeout(() => void this.#update(), PAUSE_MS);
  }

  /** Updates the current entry. The link of a paused run gets its fingerprint, unless a limit has stopped the run. */
  async #update(): Promise<void> {
    const [last, timer] = [this.#last, this.#timer];
    if (last === null) return;
    const { session } = this.#effects.run;
    if (!this.#store.state.scene.playing && session && clusterState(session).limit === null)
      await urlOf(last.link(), this.#links, true);
    if (this.#timer !== timer) return;
    this.#wait();
    if (this.#last !== last) this.#updateSoon();
    else if (this.#snapshot() !== null) {
      this.#write(last, 'replace');
      this.#remember(last); // a phone can discard the page without a `pagehide`
    }
  }

  /** While the page warns about its link, that link stays. One written anew would look whole, after a reload and to the next reader. */
  get #keepsLink(): boolean {
    return isLinkWarning(this.#store.state.problem) && isSame(this.#linked, this.#shownAtLink());
  }

  /** A reader's moves change this, and so does another entry. */
  #shownAtLink(): object {
    return [location.hash, this.#effects.run.text, this.#store.state.scene.variations];
  }

  #write({ place, notes, link }: Snapshot, how: 'push' | 'replace'): void {
    if (how === 'replace' && this.#keepsLink) return;
    const entry: Entry = { ...place, ...notes };
    const arrivals = this.#arrivals;
    const write = async () => {
      const url = await urlOf(link(), this.#links, false);
      if (arrivals !== this.#arrivals || !this.#history.isCurrent) return;
      const address = addressOf(url ?? { query: '', fragment: '' }); // a run that is too long has no link
      const isWritten =
        address === location.pathname + location.search + location.hash && isSame(this.#history.state, entry);
      if (!isWritten) this.#history[how](address, entry);
    };
    this.#writing = this.#writing.then(write).catch(console.warn); // a failure must not end later updates
  }

  #immediate(): KeptRun | null {
    const now = this.#follows && this.#history.isCurrent && !this.#keepsLink ? this.#snapshot() : null;
    const { puzzle } = this.#store.state;
    return now && { ...now.notes, ...(puzzle && { puzzle }), url: this.#uncompressed(now.link()) };
  }

  #uncompressed({ run, scene }: SceneLink): UrlParts {
    return {
      query: queryOf(writeScene(scene)),
      fragment: run ? this.#links.uncompressed(run, HISTORY.value?.othersNote(run)) : '',
    };
  }

  /** Shows what the current entry stands for. */
  #arrive(): void {
    const { state, apply } = this.#store;
    const place = this.#history.state;
    // A pasted link changes only the fragment, and leaves the lesson.
    const isPasted = place === null && location.hash !== '' && query().has('lesson');
    const url = splitUrl(isPasted ? location.hash : location.search + location.hash);
    if (place === null && url.query === '' && url.fragment === '') return;
    const hasOwnRun = state.scene.mode.type === 'lesson' || state.scene.mode.type === 'figure';
    const isSameRun = place?.run === this.#run && place.mode === 'play' && !hasOwnRun;
    this.#keepCurrent();
    this.#arrivals += 1;
    this.#wait();
    this.#last = null;
    this.#follows = true;
    if (isSameRun) {
      if (state.scene.mode.type === 'logs') apply({ type: 'modeLeft' });
      if (place.isOnStage !== (state.scene.view === 'stage'))
        apply({ type: 'viewChosen', view: place.isOnStage ? 'stage' : 'workbench' });
      apply({ type: 'sceneChanged', changes: { overlay: null } });
      return;
    }
    // A question about the run that is still open needs no new one.
    const keepsRun = place?.run === this.#run && place.mode === 'logs';
    const kept = { playing: state.scene.playing };
    // A question that names no run opens above the visitor's own, as it does when the page loads.
    const below = place?.mode === 'logs' && !keepsRun ? keptRunAt(url) : null;
    if (below) void this.open({ url: below.url, kept, notes: below });
    else void this.open({ url: keepsRun ? { ...url, fragment: '' } : url, kept });
  }
}

/** Keeps the parameters that are not the playground's. */
function addressOf(url: UrlParts): string {
  const others = query();
  for (const { name } of [{ name: 'scenario' }, ...ALL_FIELDS]) others.delete(name);
  const parts = [others.toString(), url.query];
  return joinUrl(location.pathname, { ...url, query: parts.filter(Boolean).join('&') });
}
