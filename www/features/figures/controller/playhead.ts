// Moves the playhead of a figure: within its clip, from stop to stop, and to the end of a loop.

import type { Session } from '../../../base/engine/engine.ts';
import { startUsOf } from '../../../base/engine/scenario.ts';
import { type Sliced, seekInSlices } from '../../../base/engine/sliced.ts';
import type { PlayResult } from '../../../stage/controller/controller.ts';
import type { Run } from '../../../stage/controller/run.ts';
import { hasOwnNarration } from '../../../stage/scene/scene.ts';
import { readingSeconds } from '../../../stage/state/pace.ts';
import { isTimeless } from '../state/outline.ts';
import { withinClip } from '../state/plan.ts';
import type { FigureStore } from '../state/state.ts';
import { neighbourUs, stopNumber } from '../state/stops.ts';
import { isAtEnd, type OpenFigure, simulateCases } from './open-figure.ts';

/** How long a loop shows its last picture. */
const LOOP_PAUSE_MS = 1200;

export class FigurePlayhead {
  readonly #store: FigureStore;
  readonly #run: Run;
  /** Where the author's figure opens. */
  opening = { atUs: 0, playing: false };
  /** The real time at which a loop starts again. */
  #loopsAtMs: number | null = null;
  /** The end of the part that a button plays. */
  #pausesAtUs = Infinity;
  /** Whether that button is Next. */
  isAdvancing = false;

  constructor(store: FigureStore, run: Run) {
    this.#store = store;
    this.#run = run;
    store.subscribe(() => {
      if (this.isAdvancing && !store.state.scene.playing) this.playThrough();
    });
  }

  pauseAt(atUs: number): void {
    this.#pausesAtUs = atUs;
  }

  /** Forgets where a button wanted playback to pause. */
  playThrough(): void {
    this.#pausesAtUs = Infinity;
    this.isAdvancing = false;
  }

  /** Next plays to its stop, or skips there if the figure is already playing. Back always skips. */
  step(figure: OpenFigure, by: 1 | -1): void {
    const { plan } = figure;
    const { state, apply } = this.#store;
    const { atUs, playing } = state.scene;
    const toUs = neighbourUs(plan, atUs, by);
    if (toUs === null) return;
    // The reader has read this stop's sentence, so playback need not wait for that.
    const fromUs = Math.max(atUs + 1, plan.stops[stopNumber(plan, atUs) - 1]?.leavesUs ?? 0);
    const plays = fromUs < toUs && !playing && !state.prefersStill;
    apply({ type: 'sceneChanged', changes: { playing: plays } });
    this.isAdvancing = plays;
    this.#pausesAtUs = plays ? toUs : Infinity;
    this.goTo(figure, plays ? fromUs : toUs);
  }

  /** The page draws the cases at the playhead, so they must get there first. */
  goTo({ plan }: OpenFigure, atUs: number): void {
    const run = this.#run;
    const work = 'cases' in plan.form ? run.inSlices(simulateCases(plan, atUs)) : null;
    void (work ? work.then(() => run.goTo(atUs)) : run.goTo(atUs));
  }

  *seek({ changes }: OpenFigure, atUs: number): Sliced {
    yield* seekInSlices(changes.session, atUs);
    this.#run.moved();
  }

  /** Where each round begins: at the start of the clip, or else where an embed opened. */
  startUs({ original, changes }: OpenFigure): number {
    const { scene, startUs } = this.#store.state;
    // Other settings move the steps to other times.
    if (changes.hasSteps && !changes.isEmpty && !scene.clip && !('cases' in original.form))
      return startUsOf(changes.session.scenario());
    return scene.clip || scene.isRecap || startUs >= (original.toUs ?? Infinity)
      ? original.fromUs
      : withinClip(original, startUs);
  }

  /** Plays for one frame. At the end of a loop it goes on, until {@link isLoopDue}. */
  play(figure: OpenFigure, toUs: number, budgetMs: number, unseenFrom?: number): PlayResult {
    const { session } = figure.changes;
    const { scene } = this.#store.state;
    if (isTimeless(scene)) return { atUs: session.atUs(), over: true };
    const stopsAt =
      hasOwnNarration(scene) || scene.loop || 'cases' in figure.plan.form || this.isAdvancing
        ? undefined
        : unseenFrom;
    const atUs = session.playTo(withinClip(figure.plan, Math.min(toUs, this.#pausesAtUs)), budgetMs, stopsAt);
    if (atUs >= this.#pausesAtUs) {
      this.playThrough();
      return { atUs, over: true };
    }
    if (!scene.loop || !isAtEnd(figure)) {
      this.#loopsAtMs = null;
      return { atUs, over: isAtEnd(figure) };
    }
    if (atUs !== scene.atUs) this.#run.moved();
    this.#loopsAtMs ??= performance.now() + loopPauseMs(session);
    return { atUs, over: false, goesOn: true };
  }

  get isLoopDue(): boolean {
    return performance.now() >= (this.#loopsAtMs ?? Infinity);
  }

  roundStarted(): void {
    this.#loopsAtMs = null;
  }
}

/** A sentence at the very end has had no time to be read. */
function loopPauseMs(session: Session): number {
  const last = session
    .scenario()
    .script.findLast(({ atUs, command }) => atUs === session.atUs() && command.type === 'say')?.command;
  return Math.max(LOOP_PAUSE_MS, last?.type === 'say' ? 1000 * readingSeconds(last.text) : 0);
}
