// Keeps the results and the picture in step with the text, and the playhead with the cursor.

import { isFieldLine } from '../../app/text-editor/field-lines.ts';
import type { LineResults } from '../../app/text-editor/line-results.ts';
import { messageOf } from '../../base/browser/errors.ts';
import { finishInSlices } from '../../base/browser/time-slices.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { prepareInSlices } from '../../base/engine/prepare.ts';
import { startUsOf } from '../../base/engine/scenario.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import { isTimeless } from '../../features/figures/state/outline.ts';
import { puzzleMistakes } from '../../features/puzzles/mistakes.ts';
import { readPuzzleText } from '../../features/puzzles/puzzle.ts';
import { createPage } from '../../features/share/side-page.ts';
import type { LineWarning } from '../../generated/engine.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { fieldEntries } from '../../stage/scene/field-entries.ts';
import { CLIP } from '../../stage/scene/formats.ts';
import { hasPuzzle, NO_PUZZLE, withDefaults } from '../../stage/scene/scene.ts';
import { invalidField } from '../../stage/state/problems.ts';
import { playheadAt, timeInText } from './case-times.ts';
import { FigurePreview } from './preview.ts';
import {
  errorsOf,
  lineAtMoment,
  momentAfter,
  type Reading,
  readingAt,
  readingOf,
  readingOfCase,
  singleRunText,
  type TextErrors,
} from './reading.ts';
import { resultsOf, withIdleRules } from './results.ts';
import { type TextChange, TextPane } from './text-pane.ts';

const TYPING_PAUSE_MS = 150;
/** Most lines are wrong until their last letter is typed, so errors wait this much longer. So do warnings that need a replay. */
const ERROR_PAUSE_MS = 450;

/** Where the picture goes after the next run. With `fullest`, it shows as much of a new text as it can. `first` is where readers begin. */
type Destination = 'cursor' | 'fullest' | 'first' | number;

interface TextWatcher {
  /** The text has changed, or the cursor or the figure's controls have moved the picture. */
  left(): void;
  /** A valid text has been read. */
  read(): void;
}

/** A figure with these fields has several panels, and none of them shows every moment of the text's own run. */
const WITHOUT_PANELS = new Map([
  ['cases', null],
  ['storyboard', null],
]);

const hasPanels = ({ scene }: Reading): boolean => Boolean(scene.cases || scene.storyboard);

export class LiveText {
  watcher: TextWatcher | null = null;
  readonly pane: TextPane;
  readonly preview = createPage('raft-figure-preview', FigurePreview);
  /** That of the latest valid text, for the case that the cursor was in last. */
  reading: Reading | null = null;
  /** The first error of the text that was read last. */
  error: { readonly line: number; readonly text: string } | null = null;
  /** The mistakes in the text's puzzle. Unlike an error, they leave the picture working, so that the author can go on with the position. */
  mistakes: readonly LineWarning[] = [];
  /** Whether the picture is the puzzle as its readers get it. */
  showsPuzzle = false;
  readonly #changed: () => void;
  #destination: Destination = 'fullest';
  /** Whether the destination is a moment within a step, to which a row or a card has led. */
  #isInside = false;
  /** Readers get all cases. To work on a line, its author needs the cursor's case alone, at the moment of that line. */
  #wantsAllCases = true;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #work = new AbortController();
  #running: Promise<void> = Promise.resolve();

  constructor(root: ShadowRoot, edited: (change: TextChange) => void, changed: () => void) {
    this.#changed = changed;
    this.pane = new TextPane(root, {
      edited: (isTyped, change) => {
        edited(change);
        if (this.#isInside) this.#destination = 'cursor';
        this.#leave();
        if (isTyped) this.#runAfterPause();
        else this.#runNow();
        changed();
      },
      lineChosen: () => this.goTo('cursor'),
      finished: () => void this.settled(),
      context: () => ({ servers: 5, clients: 1, ...this.reading?.scenario, atUs: this.preview.atUs }),
    });
  }

  /** The engine refuses an empty text. Here it is a cluster that waits for its first step. */
  get #text(): string {
    const { text } = this.pane;
    return outlineOf(text).statements.length > 0 ? text : `${text}\nraft 1`;
  }

  /** The reading of the text as it is now; `null` while it has errors, or has not been read. */
  get current(): Reading | null {
    return this.reading?.text === this.#text ? this.reading : null;
  }

  get showsAllCases(): boolean {
    return this.#wantsAllCases && Boolean(this.reading?.scenario.cases);
  }

  /** Readers never see that, so the playhead is then no moment of their figure. */
  get showsOneCase(): boolean {
    return !this.#wantsAllCases && Boolean(this.reading?.scenario.cases);
  }

  /** Shows a text that has just been put into the pane. */
  start(destination: Destination): void {
    this.#leave();
    this.#destination = destination;
    this.#wantsAllCases = destination !== 'cursor';
    this.#runNow();
  }

  /** Resolves when the picture shows what has been typed. */
  async settled(): Promise<Reading | null> {
    if (this.#timer !== undefined) this.#runNow();
    await this.#running;
    return this.current;
  }

  /** Does work in slices, unless the text changes first. */
  untilEdited<Result>(work: Sliced<Result>, done: (result: Result) => void): void {
    const { signal } = this.#work;
    finishInSlices(work, signal)
      .then(done)
      .catch((thrown) => this.#failed(thrown, signal));
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#work.abort();
  }

  goTo(destination: Destination): void {
    const isAtField = isFieldLine(this.pane.text.split('\n')[this.pane.line - 1] ?? '');
    void this.#move(destination, destination !== 'cursor' || isAtField);
  }

  async #move(destination: Destination, wantsAllCases: boolean): Promise<void> {
    this.#leave();
    this.#destination = destination;
    this.#wantsAllCases = wantsAllCases;
    this.#changed();
    await this.#showCursorsCase();
  }

  /** Puts the cursor on the last line of a case. */
  goToCase(position: number): void {
    const last = outlineOf(this.pane.text).statements.findLast((one) => one.case === position);
    if (last) this.pane.mark(last.line);
    this.goTo('cursor');
  }

  /** Shows them at the first stop that includes the cursor's line. */
  async showAllCases(): Promise<void> {
    await this.#move('cursor', true);
  }

  /** Goes from all cases to one of them at the same moment, so that a click can add a step to it. */
  async showOneCase(position: number | null = null): Promise<void> {
    if (!this.showsAllCases || !this.current) return;
    this.reading = readingOfCase(this.current, position);
    this.followPlayhead();
    this.#wantsAllCases = false;
    await this.#showCursorsCase();
  }

  async #showCursorsCase(): Promise<void> {
    if (!this.current) return;
    this.reading = readingAt(this.current, this.pane.line);
    await this.#show(this.reading);
  }

  /** Shows a moment of the text's own run. The cursor stays. */
  async lookInside(atUs: number): Promise<void> {
    this.#destination = atUs;
    this.#isInside = true;
    this.#wantsAllCases = false;
    await this.#showCursorsCase();
  }

  /** Brings back the cases or the storyboard that {@link lookInside} has left out. */
  showAllPanels(): void {
    if (this.#isInside && this.current && hasPanels(this.current)) this.goTo('cursor');
  }

  #leave(): void {
    this.#isInside = false;
    this.watcher?.left();
  }

  /** Moves the cursor to the line of the playhead. */
  followPlayhead(): void {
    this.#leave();
    const { current, pane, preview } = this;
    if (!current || !preview.figure) return;
    const atUs = timeInText(preview.figure.plan, current.scenario, preview.atUs);
    const line = lineAtMoment(current, atUs);
    if (line !== pane.line) pane.mark(line);
    this.#destination = current.isTimed || momentAfter(current, line) !== atUs ? atUs : 'cursor';
    this.#changed();
  }

  #runAfterPause(): void {
    this.stop();
    this.#timer = setTimeout(
      () => (this.pane.isComposing ? this.#runAfterPause() : this.#runNow(ERROR_PAUSE_MS)),
      TYPING_PAUSE_MS,
    );
  }

  #runNow(errorPauseMs = 0): void {
    this.stop();
    this.#work = new AbortController();
    const { signal } = this.#work;
    this.#running = this.#run(signal, errorPauseMs).catch((thrown) => this.#failed(thrown, signal));
  }

  #failed(thrown: unknown, signal: AbortSignal): void {
    if (!signal.aborted)
      this.#showErrors({ results: new Map([[1, { text: messageOf(thrown), look: 'failed' }]]), places: [] });
  }

  async #run(signal: AbortSignal, errorPauseMs: number): Promise<void> {
    const text = this.#text;
    await prepareInSlices(text, signal);
    signal.throwIfAborted();
    const errors = errorsOf(text);
    const mistakes = errors ? [] : puzzleMistakes(text);
    if (errorPauseMs > 0 && (errors || mistakes.length > 0)) {
      this.#timer = setTimeout(() => this.#runNow(), errorPauseMs);
      return;
    }
    if (errors) return this.#showErrors(errors);
    const reading = readingAt(readingOf(text, this.reading?.scenario.cases?.shown), this.pane.line);
    this.reading = reading;
    this.error = null;
    this.mistakes = mistakes;
    this.#changed();
    this.watcher?.read();
    await this.#show(reading);
    // Those of a long timed run take seconds, and nothing else needs them.
    if (signal.aborted) return;
    this.untilEdited(resultsOf(reading), (results) => {
      this.#showResults(reading, results);
      setTimeout(() => {
        if (!signal.aborted)
          this.untilEdited(withIdleRules(reading, results), (all) => all && this.#showResults(reading, all));
      }, ERROR_PAUSE_MS);
    });
  }

  #showErrors({ results, places }: TextErrors): void {
    const line = Math.min(...results.keys());
    this.error = { line, text: results.get(line)?.text ?? '' };
    this.pane.showErrors(results, places);
    this.#changed();
  }

  #showResults(reading: Reading, ofRun: LineResults): void {
    const results = new Map(ofRun);
    for (const { field, line } of fieldEntries(reading.text.split('\n')))
      if (field && this.preview.fieldErrors.includes(invalidField(field)))
        results.set(line, { text: 'does not fit this run', look: 'failed' });
    for (const { line, message } of this.mistakes) results.set(line, { text: message, look: 'failed' });
    this.pane.showResults(results);
    this.#changed();
  }

  async #show(reading: Reading): Promise<void> {
    const { scenario, scene, text, isTimed } = reading;
    const destination = this.#destination;
    const atUs = this.#momentOf(reading);
    // Readers never see the set-up, or what is outside the clip, but its author must.
    const { fromUs, toUs } = scene.clip ?? { fromUs: startUsOf(scenario), toUs: Infinity };
    const overrides = new Map<string, string>();
    const isPlayable = hasPuzzle(scene) && Boolean(scene.puzzleName || readPuzzleText(text).puzzle);
    this.showsPuzzle = isPlayable && this.#isAtPuzzle(reading);
    const hidesPuzzle = hasPuzzle(scene) && !this.showsPuzzle;
    if (hidesPuzzle) overrides.set('goal', '').set('puzzle', '');
    const previewed = withDefaults({ ...scene, ...(hidesPuzzle && NO_PUZZLE), story: false });
    const isOutside = atUs !== null && (atUs < fromUs || atUs > toUs);
    if (isOutside && !this.showsAllCases && !isTimeless(previewed))
      overrides.set('clip', CLIP.write({ fromUs: 0, toUs: Math.max(atUs, scenario.endUs) }));
    const figure = this.showsAllCases ? text : singleRunText(reading);
    const shown = this.#isInside && hasPanels(reading) ? withFields(figure, WITHOUT_PANELS) : figure;
    const isShown = await this.preview.show(shown, overrides, ({ plan }) => {
      if (atUs !== null) return playheadAt(plan, scenario, atUs);
      if (destination === 'first') return plan.hasStopButtons ? plan.firstUs : (scene.atUs ?? plan.atUs);
      const showsEnd = destination === 'fullest' || isFieldLine(text.split('\n')[this.pane.line - 1] ?? '');
      if (!showsEnd) return plan.fromUs;
      const lastUs = plan.hasStopButtons ? plan.stops.at(-1)?.atUs : plan.toUs;
      return (
        scene.atUs ??
        (isTimed && !plan.hasStopButtons && plan.hasOwnMoment ? plan.atUs : (lastUs ?? plan.atUs))
      );
    });
    if (isShown && this.showsAllCases && destination === 'cursor')
      this.preview.openTab(scenario.cases?.shown ?? 0);
    if (isShown && this.#destination !== 'cursor' && !this.#isInside) this.followPlayhead();
    this.#changed();
  }

  /** While the cursor is among the steps of a puzzle's position, the picture follows it as in any figure. */
  #isAtPuzzle(reading: Reading): boolean {
    if (this.#destination === 'fullest' || this.#destination === 'first') return true;
    const { line } = this.pane;
    const forkLine = reading.statements.find(({ keyword }) => keyword === 'move-by-move')?.line ?? Infinity;
    const isAtField = isFieldLine(reading.text.split('\n')[line - 1] ?? '');
    return !this.#isInside && (isAtField || line >= forkLine || momentAfter(reading, line) === null);
  }

  #momentOf(reading: Reading): number | null {
    const destination = this.#destination;
    if (destination === 'fullest' || destination === 'first') return null;
    return destination === 'cursor' ? momentAfter(reading, this.pane.line) : destination;
  }
}
