// Opens a figure, and passes each action on to its playhead, its planner or its controls.

import type { Session } from '../../../base/engine/engine.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Controller, PlayResult } from '../../../stage/controller/controller.ts';
import { PATIENCE_MS, type Run } from '../../../stage/controller/run.ts';
import { FIELDS, type Field } from '../../../stage/scene/fields.ts';
import { isFigure, type StatedScene } from '../../../stage/scene/scene.ts';
import { isDefaultFigure } from '../../../stage/scene/screen.ts';
import type { Action } from '../../../stage/state/actions.ts';
import { withinClip } from '../state/plan.ts';
import type { FigureAction, FigureStore } from '../state/state.ts';
import { FigureControls } from './controls.ts';
import { isAtEnd, type OpenFigure } from './open-figure.ts';
import { FigurePlanner } from './planner.ts';
import { FigurePlayhead } from './playhead.ts';

export class FigureController implements Controller<FigureAction> {
  readonly #store: FigureStore;
  readonly #run: Run;
  readonly #playhead: FigurePlayhead;
  readonly #planner: FigurePlanner;
  readonly #controls: FigureControls;

  constructor(store: FigureStore, run: Run) {
    this.#store = store;
    this.#run = run;
    this.#playhead = new FigurePlayhead(store, run);
    this.#planner = new FigurePlanner(store, run, this.#playhead);
    this.#controls = new FigureControls(store, run, this.#playhead, this.#planner);
  }

  /** Plans a figure that a link or an element has just opened, and goes to its moment. */
  async restore(stated: StatedScene): Promise<Field<unknown>[]> {
    const playing = stated.playing === true && !this.#store.state.prefersStill;
    await this.#planner.open({ ...this.#store.state.scene, playing });
    const figure = this.#planner.current;
    if (!figure) return [];
    const { plan } = figure;
    const { atUs } = this.#store.state.scene;
    this.#playhead.opening = {
      atUs: withinClip(plan, stated.atUs === undefined ? plan.atUs : atUs),
      playing,
    };
    const { changes, seenUs } = stated.history ?? {};
    if (changes && (await this.#controls.restoreChanges(figure, changes, seenUs ?? atUs))) return [];
    const stopUs = plan.hasStopButtons || !changes ? (seenUs ?? null) : null;
    const opensUs = withinClip(plan, stopUs ?? this.#playhead.opening.atUs);
    // Before the clip, the link has already given up on reaching it.
    const patienceMs = atUs < (stated.clip?.fromUs ?? 0) ? 0 : PATIENCE_MS;
    if (opensUs !== this.#store.state.scene.atUs) await this.#run.goTo(opensUs, { patienceMs });
    if (playing && stopUs === null && figure === this.#planner.current && this.#startsOver(figure))
      await this.#run.inSlices(this.#controls.playAgain(figure));
    return changes ? [FIELDS.history.changes] : [];
  }

  /** Whether playback begins at the start. A replay opens at the moment that was shared, which a new reader has not seen come about. */
  #startsOver(figure: OpenFigure): boolean {
    const { scene, figure: shown } = this.#store.state;
    const isUntouched = !shown?.hasPlayed && scene.atUs === this.#playhead.opening.atUs;
    return isAtEnd(figure) || (scene.isRecap && isUntouched);
  }

  leave(): void {
    this.#planner.invalidate();
    this.#store.apply({ type: 'figureChanged', figure: null });
  }

  /** Plans the figure again, for a new session of the same run. */
  wake(): Promise<void> {
    return this.#planner.prepare(this.#store.state.scene);
  }

  settled(): void {
    this.#planner.settled();
  }

  /** Carries out the actions that mean something else in a figure. Returns false for all others. */
  intercept(action: Action | FigureAction): boolean {
    const figure = this.#planner.current;
    if (!figure || isDefaultFigure(this.#store.state)) return false;
    const { scene } = this.#store.state;
    const { plan } = figure;
    const run = this.#run;
    const change = (work: Sliced): void =>
      void run.inSlices(this.#controls.asStep(figure, work, action.type === 'figureSliderMoved'));
    switch (action.type) {
      case 'scrubbed':
      case 'stepChosen':
        this.#playhead.playThrough();
        this.#playhead.goTo(figure, withinClip(plan, Math.round(action.atUs)));
        return true;
      case 'jumpedToStart':
        void run.goTo(plan.fromUs);
        return true;
      case 'playToggled':
        if (scene.playing && this.#startsOver(figure)) void run.inSlices(this.#controls.playAgain(figure));
        return true;
      case 'commandsWritten':
        if (!isFigure(scene)) return false;
        change(this.#controls.give(figure, action.lines));
        return true;
      case 'figureButtonPressed':
        change(this.#controls.press(figure, action.index));
        return true;
      case 'figureSliderMoved':
        change(scene.rerun ? this.#controls.followHandle(figure) : this.#controls.drag(figure, action));
        return true;
      case 'figureServerClicked':
        change(this.#controls.click(figure, action));
        return true;
      case 'figureStepped':
        this.#playhead.step(figure, action.by);
        return true;
      case 'figureReset':
        change(this.#controls.reset(figure));
        return true;
      case 'figureUndone':
        void run.inSlices(this.#controls.undo(figure));
        return true;
      case 'figureRedone':
        void run.inSlices(this.#controls.redo(figure));
        return true;
      default:
        return false;
    }
  }

  /** A command that the run has carried out can move the end, or bring the first client. */
  handle({ type }: Action | FigureAction): void {
    if (type === 'commandsWritten' && isDefaultFigure(this.#store.state)) this.#planner.invalidate();
  }

  play(_: Session, toUs: number, budgetMs: number, unseenFrom?: number): PlayResult | null {
    const figure = this.#planner.current;
    if (!figure || isDefaultFigure(this.#store.state)) return null;
    const played = this.#playhead.play(figure, toUs, budgetMs, unseenFrom);
    if (!played.goesOn || !this.#playhead.isLoopDue) return played;
    void this.#run.inSlices(this.#controls.playAgain(figure));
    return { ...played, atUs: figure.changes.session.atUs() };
  }
}
