// The element <raft-own>: the page *Write Raft*. `?own` opens it, and `?own#LINK` the program and the run of a link.

import type { TemplateResult } from 'lit-html';
import editorSheet from '../../app/text-editor/editor.css?inline';
import { download } from '../../base/browser/download.ts';
import { messageOf } from '../../base/browser/errors.ts';
import { belongsToInputMethod } from '../../base/browser/input-method.ts';
import { type Engine, engine, programOf } from '../../base/engine/engine.ts';
import { createPage, Page } from '../../features/share/side-page.ts';
import type { Shared } from '../../features/share/side-page-dialog.ts';
import type { Course } from '../../generated/own.ts';
import { PageHistory } from '../../stage/shell/history.ts';
import { keepAcrossReload, wasReloaded } from '../../stage/shell/reload.ts';
import { course, runnable } from './exam.ts';
import '../../stage/style/later-sheets.ts'; // the pictures of logs need theirs
import { sheetOf, sheets } from '../../stage/style/sheets.ts';
import { announcementAfter } from './announcement.ts';
import { bookmarkOf, readBookmark, writeBookmark } from './bookmark.ts';
import { marksOfCall, marksOfError, movedMarks } from './call-marks.ts';
import filesSheet from './files.css?inline';
import { type FoldedPart, foldsOf } from './folds.ts';
import { linkedRun, linkTo, readProgram } from './links.ts';
import { NO_MARKS } from './marks.ts';
import type { Actions, Shown } from './page-view.ts';
import programSheet from './program.css?inline';
import { ProgramCluster } from './program-cluster.ts';
import { ProgramEditor } from './program-editor.ts';
import { ProgramRecords } from './program-records.ts';
import { withProgram } from './programs.ts';
import { Runs } from './runs.ts';
import { SavedPrograms } from './saved-programs.ts';
import {
  failedCall,
  isOutdated,
  passedStages,
  playedRun,
  shownCall,
  shownRun,
  shownStage,
  shownWrongStep,
  stageNumbered,
  verdictOf,
  workStage,
} from './selectors.ts';
import { type Bookmark, INITIAL_STATE, type WriteAction, type WriteState } from './state.ts';
import { update } from './update.ts';
import { writePage } from './view.ts';
import ownSheet from './write.css?inline';

/** A program runs when the reader has typed nothing for this long. */
const TYPING_PAUSE_MS = 500;
/** A step of a run that plays is marked in the program if it lasts this long. */
const SHORTEST_STEP_MS = 120;

const TOO_LONG = 'This program is too long for a link. Save it as a file instead: Versions, Save as a file.';
const FROM_OTHER_TAB = 'This program was last edited in another tab.';
const NEWER_IN_OTHER_TAB = 'This is this tab’s version. A newer one from another tab is under Versions.';

export function create(): HTMLElement {
  customElements.define('raft-own-run', ProgramCluster);
  return createPage('raft-own', WritePage);
}

class WritePage extends Page {
  readonly #history = new PageHistory<'edited guest'>('write');
  readonly #records = new ProgramRecords(() => this.#showSaved());
  #saved: SavedPrograms | null = null;
  #state: WriteState = INITIAL_STATE;
  #engine: Engine | null = null;
  #runs: Runs | null = null;
  #editor: ProgramEditor | null = null;
  #typing: ReturnType<typeof setTimeout> | undefined;
  /** Whether the last change was typed at the cursor. Then the text must not scroll by itself. */
  #isTyping = false;
  #shown: Shown | null = null;
  #shownBy: unknown[] = [];
  #marks = NO_MARKS;
  #markedBy: unknown[] = [];
  #marking: ReturnType<typeof setTimeout> | undefined;
  #announcement = '';
  /** How far the program got, as last told. */
  #settled = '';

  constructor() {
    super([...sheets, ...[editorSheet, programSheet, filesSheet, ownSheet].map(sheetOf)]);
    this.root.addEventListener('pointerdown', this.#pressed);
  }

  protected begin(signal: AbortSignal): void {
    window.addEventListener('keydown', this.#keyPressed, { signal });
    window.addEventListener('focus', () => void this.#saved?.refresh(), { signal });
    window.addEventListener('beforeunload', this.#leaving, { signal });
    signal.addEventListener('abort', () => void this.#records.close());
    for (const type of ['dragover', 'drop']) window.addEventListener(type, this.#dropped, { signal });
    void this.#start(signal);
  }

  async #start(signal: AbortSignal): Promise<void> {
    try {
      const [loaded, learned] = await Promise.all([engine(), course(), runnable()]);
      const saved = new SavedPrograms(this.#records, learned.starter);
      this.#engine = loaded;
      this.#runs = new Runs(loaded, this.#dispatch);
      this.#saved = saved;
      this.#history.listen(() => void this.#open(loaded, learned, saved, null), signal);
      await this.#open(loaded, learned, saved, keepAcrossReload(import.meta.url, this.#bookmark, signal));
    } catch (thrown) {
      console.error(thrown);
      this.#dispatch({ type: 'failed', message: `The page could not load: ${messageOf(thrown)}` });
    }
  }

  /** Opens the program of a link, or else the reader's work, or else the starter. */
  async #open(
    engine: Engine,
    course: Course,
    saved: SavedPrograms,
    reloaded: Bookmark | null,
  ): Promise<void> {
    let notice: string | null = null;
    const run = await linkedRun(engine, location.hash).catch((thrown: unknown) => {
      notice = messageOf(thrown);
      return null;
    });
    const { text: mine, otherTab, guest } = await saved.open();
    const editedGuest = this.#history.state === 'edited guest' ? guest : null;
    const text = (run === null ? editedGuest : programOf(run)) ?? mine;
    const isGuest = text !== mine && mine !== course.starter;
    this.#dispatch({ type: 'opened', course, text, worked: saved.worked, guest: isGuest ? { mine } : null });
    if (isGuest) saved.keep(text, 0);
    else if (text !== mine) this.#save();
    else if (otherTab === 'newer') notice ??= NEWER_IN_OTHER_TAB;
    else if (otherTab === 'source' && wasReloaded()) notice ??= FROM_OTHER_TAB;
    this.#showSaved();
    if (notice !== null) this.#dispatch({ type: 'noticed', notice });
    this.#edit();
    this.#dispatch({ type: 'restored', bookmark: reloaded ?? readBookmark(course, run) });
    this.#run(false);
  }

  readonly #bookmark = (): Bookmark =>
    bookmarkOf(this.#state, this.root.querySelector<ProgramCluster>('raft-own-run')?.atUs ?? 0);

  #edit(): void {
    const parent = this.root.querySelector<HTMLElement>('.own-editor');
    if (parent === null || this.shadowRoot === null) return;
    this.#editor?.destroy();
    this.#editor = new ProgramEditor(parent, this.shadowRoot, this.#state.text, {
      typed: (text, isPasted) => this.#typed(text, isPasted),
      run: () => this.#run(true),
      moved: (line) => this.#dispatch({ type: 'lineChosen', line }),
    });
    this.#fold();
    if (!matchMedia('(pointer: coarse)').matches) this.#editor.begin();
  }

  /** Hides what the reader does not need yet. */
  #fold(): void {
    this.#editor?.fold(this.#folds());
  }

  /** Shows the functions that the next stage needs. */
  #unfold(): void {
    this.#editor?.unfold(this.#folds());
  }

  #folds(): readonly FoldedPart[] {
    const { course, text } = this.#state;
    const stage = stageNumbered(this.#state, workStage(this.#state));
    return course && stage ? foldsOf(text, course.starter, stage.solution.program) : [];
  }

  #typed(text: string, isPasted: boolean): void {
    this.#isTyping = !isPasted;
    this.#dispatch({ type: 'typed', text });
    clearTimeout(this.#typing);
    this.#typing = setTimeout(() => this.#run(false), TYPING_PAUSE_MS);
  }

  #run(byHand: boolean): void {
    clearTimeout(this.#typing);
    void this.#runs?.run(this.#state, byHand);
  }

  readonly #dispatch = (action: WriteAction): void => {
    const before = this.#state;
    this.#state = update(before, action);
    if (this.#state === before) return;
    if (action.type === 'runBegan') this.#settled = '';
    if (action.type === 'runBegan' && action.byHand) this.#announcement = ''; // the same sentence is read again
    if (workStage(this.#state) > workStage(before)) this.#unfold();
    if (action.type === 'reported' && this.#state.reports === this.#state.incoming) this.#settle();
    if (['typed', 'replaced', 'guestKept'].includes(action.type)) this.#edited();
    if (action.type === 'runBegan' && this.#state.worked > before.worked) this.#saveStage();
    if (action.type === 'solutionToggled' || action.type === 'stageChosen') this.#runs?.stopRemoval();
    this.requestRender();
    if (this.#state.showsFiles !== before.showsFiles) this.#focusFiles(this.#state.showsFiles);
  };

  /** It is known how far the program gets: it becomes a version, and a screen reader says the result. */
  #settle(): void {
    const state = this.#state;
    const result = `${verdictOf(state).type} ${passedStages(state)} ${state.reports.get(workStage(state))?.sentence}`;
    if (result === this.#settled) return; // only more attempts
    this.#settled = result;
    this.#saved?.checkpoint(state.judged, passedStages(state));
    this.#announcement = announcementAfter(this.#state);
  }

  /** The reader has changed the program. A reload opens it, and no longer the link. */
  #edited(): void {
    this.#save();
    const entry = this.#state.guest === null ? null : 'edited guest';
    if (location.hash !== '' || entry !== this.#history.state) this.#history.replace('?own', entry);
  }

  #save(): void {
    const { text, worked, guest } = this.#state;
    this.#saved?.save(guest === null ? 'own' : 'guest', text, worked);
  }

  /** A reader who has only run the starter stores nothing, and so gets the starter of a later release. */
  #saveStage(): void {
    if (this.#state.text !== this.#state.course?.starter) this.#save();
  }

  #showSaved(): void {
    this.#dispatch({ type: 'kept', versions: this.#saved?.versions ?? [], unsaved: this.#records.failure });
  }

  /** Makes the browser ask before it discards an edit that is stored nowhere. */
  readonly #leaving = (event: Event): void => {
    if (this.#saved?.isAtRisk) event.preventDefault();
  };

  protected view(): TemplateResult {
    return writePage(
      { state: this.#state, shown: this.#nowShown(), announcement: this.#announcement },
      this.#actions,
    );
  }

  protected override render(): void {
    this.#runs?.follow(this.#state);
    super.render();
    this.#mark();
  }

  /** What the cluster shows. It begins again only if the run or the chosen moment is another. */
  #nowShown(): Shown | null {
    const text = playedRun(this.#state);
    const { watched } = this.#state;
    if (text === null) return null;
    const atUs = (watched ?? failedCall(this.#state)?.error)?.atUs ?? 0;
    if (text !== this.#shownBy[0] || watched !== this.#shownBy[1])
      this.#shown = { text, atUs, plays: atUs === 0 };
    this.#shownBy = [text, watched];
    return this.#shown;
  }

  /** Marks the chosen step in the program, and its error. */
  #mark(): void {
    const state = this.#state;
    const call = shownCall(state);
    const verdict = verdictOf(state);
    const error = verdict.type === 'error' ? verdict.report.error : null;
    const wrong = shownWrongStep(state)?.line ?? null;
    const by = [call, error, wrong];
    if (by.every((part, at) => part === this.#markedBy[at])) return;
    this.#markedBy = by;
    const run = call === null ? null : shownRun(state);
    const program = (run === null ? null : programOf(run)) ?? state.judged;
    const marks = error !== null ? marksOfError(error) : marksOfCall(call, wrong);
    clearTimeout(this.#marking);
    // A run that plays passes some steps too quickly to be read.
    this.#marking = setTimeout(
      () => {
        if (this.#editor === null) return;
        this.#marks = movedMarks(marks, program.trimEnd(), this.#editor.text.trimEnd());
        this.#editor.mark(this.#marks);
        const staysInPlace = this.#isTyping && this.#editor.hasFocus;
        if (state.isByHand || state.watched !== null || !staysInPlace) this.#showMarks();
      },
      state.watched === null ? 0 : SHORTEST_STEP_MS,
    );
  }

  #showMarks(): void {
    const { ran, wrong } = this.#marks;
    const last = [...ran, ...wrong].at(-1);
    if (last !== undefined) this.#editor?.show(last);
  }

  readonly #actions: Actions = {
    dispatch: this.#dispatch,
    run: () => this.#run(true),
    share: this.share,
    openInPlayground: () => void this.#openInPlayground(),
    showCode: () => {
      this.#dispatch({ type: 'viewChosen', view: 'code' });
      setTimeout(() => this.#showMarks(), SHORTEST_STEP_MS); // the editor is visible then
    },
    goToLine: (line) => {
      this.#dispatch({ type: 'viewChosen', view: 'code' });
      setTimeout(() => this.#editor?.goTo(line), SHORTEST_STEP_MS);
    },
    replace: (text) => this.#replace(text),
    keepGuest: () => {
      const { guest } = this.#state;
      if (guest === null) return;
      this.#saved?.keep(guest.mine, 0);
      this.#dispatch({ type: 'guestKept' });
    },
    openFile: (file) => void this.#openFile(file),
    saveFile: () =>
      download('my-raft.js', new Blob([this.#state.text], { type: 'text/javascript;charset=utf-8' })),
    remove: (part) => {
      const stage = stageNumbered(this.#state, shownStage(this.#state));
      if (stage) void this.#runs?.remove(stage, part);
    },
  };

  #replace(text: string): void {
    const state = this.#state;
    if (state.guest !== null) this.#saved?.keep(state.guest.mine, 0);
    this.#saved?.keep(state.text, isOutdated(state) ? 0 : passedStages(state));
    this.#dispatch({ type: 'replaced', text });
    this.#editor?.open(text);
    this.#fold();
    this.#run(false);
  }

  async #openFile(file: File): Promise<void> {
    if (this.#engine === null) return;
    try {
      this.#replace(await readProgram(this.#engine, file));
    } catch (thrown) {
      this.#dispatch({ type: 'noticed', notice: messageOf(thrown) });
    }
  }

  protected override async shared(): Promise<Shared> {
    const { text, running, watched } = this.#state;
    const stage = stageNumbered(this.#state, shownStage(this.#state));
    // While the editor has an error, the cluster still runs an earlier program.
    const isCurrent = watched !== null || running === text || failedCall(this.#state) !== null;
    const run =
      (isCurrent ? shownRun(this.#state) : null) ??
      (stage && withProgram(stage.scenario, text, stage.number));
    if (!run) return { link: location.href, about: 'It opens this page.' };
    const fragment = await linkTo(await engine(), run);
    if (fragment === null) return { link: null, about: TOO_LONG };
    return {
      link: new URL(`?own${writeBookmark(this.#bookmark())}#${fragment}`, location.href).href,
      about: 'It contains your program and this run. It is not sent to any server.',
      run: { title: 'My Raft', fragment },
    };
  }

  async #openInPlayground(): Promise<void> {
    const run = playedRun(this.#state);
    if (this.#engine === null || run === null) return;
    const link = await linkTo(this.#engine, run);
    if (link === null) this.#dispatch({ type: 'noticed', notice: TOO_LONG });
    else location.href = `./#${link}`;
  }

  /** A click beside the open panel closes it. */
  readonly #pressed = (event: Event): void => {
    const isInside = event
      .composedPath()
      .some((at) => at instanceof Element && at.matches('.own-files, .to-files'));
    if (this.#state.showsFiles && !isInside) this.#dispatch({ type: 'filesToggled' });
  };

  /** Moves the focus into the panel that has just opened, and back after it has closed. */
  #focusFiles(isOpen: boolean): void {
    requestAnimationFrame(() => {
      const wasInside = this.shadowRoot?.activeElement == null;
      if (isOpen) this.root.querySelector<HTMLElement>('.own-files button')?.focus();
      else if (wasInside) this.root.querySelector<HTMLElement>('.to-files')?.focus();
    });
  }

  /** Ctrl+Enter runs the program from anywhere. The editor has its own. */
  readonly #keyPressed = (event: KeyboardEvent): void => {
    if (belongsToInputMethod(event)) return;
    if (event.key === 'Escape' && this.#state.showsFiles) this.#dispatch({ type: 'filesToggled' });
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.defaultPrevented) return;
    event.preventDefault();
    this.#run(true);
  };

  readonly #dropped = (event: Event): void => {
    event.preventDefault();
    const [file] = (event as DragEvent).dataTransfer?.files ?? [];
    if (event.type === 'drop' && file) void this.#openFile(file);
  };
}
