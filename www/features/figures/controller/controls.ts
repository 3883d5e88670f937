// Carries out what changes the run of a figure: its buttons, its slider, a click on a server, and the changes in a link.

import { clusterState } from '../../../base/engine/cluster-state.ts';
import { commandText, isRefusal, type Session } from '../../../base/engine/engine.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { isReported } from '../../../run/explain/steps/results.ts';
import { PATIENCE_MS, type Run } from '../../../stage/controller/run.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { problem } from '../../../stage/state/actions.ts';
import { casesOf } from '../state/forms.ts';
import { isTimeless, keepsMoment } from '../state/outline.ts';
import { withinClip } from '../state/plan.ts';
import { clickCommand } from '../state/server-click.ts';
import type { FigureAction, FigureStore } from '../state/state.ts';
import type { ChangedMoment } from './change-history.ts';
import type { ChangeSet, UserChanges } from './changes.ts';
import { readChanges } from './linked-changes.ts';
import { type OpenFigure, simulateCases } from './open-figure.ts';
import type { FigurePlanner } from './planner.ts';
import type { FigurePlayhead } from './playhead.ts';

type SliderMove = FigureAction & { type: 'figureSliderMoved' };

const isSliderMove = (change: { readonly type: string }): change is SliderMove =>
  change.type === 'figureSliderMoved';

export class FigureControls {
  readonly #store: FigureStore;
  readonly #run: Run;
  readonly #playhead: FigurePlayhead;
  readonly #planner: FigurePlanner;
  /** The handle's latest position. Its action may still wait for the work on an earlier one. */
  #latestPosition = 0;

  constructor(store: FigureStore, run: Run, playhead: FigurePlayhead, planner: FigurePlanner) {
    this.#store = store;
    this.#run = run;
    this.#playhead = playhead;
    this.#planner = planner;
    store.subscribe((change) => {
      if (isSliderMove(change)) this.#latestPosition = change.position;
    });
  }

  /** Returns false if they are damaged or do not fit. Then the figure is the author's. */
  async restoreChanges(figure: OpenFigure, text: string, seenUs: number): Promise<boolean> {
    const changes = readChanges(text, figure);
    if (changes) await this.#run.inSlices(this.#replaceChanges(figure, changes));
    if (figure.changes.isEmpty || figure !== this.#planner.current) return false;
    await this.#run.goTo(withinClip(figure.plan, seenUs), { patienceMs: PATIENCE_MS });
    await this.#run.inSlices(simulateCases(figure.plan, this.#store.state.scene.atUs));
    return true;
  }

  *#replaceChanges(figure: OpenFigure, changes: ChangeSet): Sliced {
    const deadline = performance.now() + PATIENCE_MS;
    try {
      for (const progress of figure.changes.replace(changes)) {
        yield progress;
        if (performance.now() < deadline) continue;
        yield* figure.changes.restart(null);
        break;
      }
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
    }
    yield* this.#showChange(figure, null);
  }

  /** Does the work, and makes it a step of *Undo* if it has changed the run. */
  *asStep(figure: OpenFigure, work: Sliced, isSliding: boolean): Sliced {
    const before = presentOf(figure);
    const { linkedChanges = '' } = figure;
    yield* work;
    if ((figure.linkedChanges ?? '') === linkedChanges) return;
    figure.history.record(before, isSliding);
    yield* this.#planner.report(figure);
  }

  *undo(figure: OpenFigure): Sliced {
    const { history, changes } = figure;
    if (history.canUndo(!changes.isEmpty)) yield* this.#returnTo(figure, history.undo(presentOf(figure)));
  }

  *redo(figure: OpenFigure): Sliced {
    if (figure.history.canRedo) yield* this.#returnTo(figure, figure.history.redo(presentOf(figure)));
  }

  /** Pauses, because the commands after this moment would otherwise play by themselves. */
  *#returnTo(figure: OpenFigure, { changes, atUs }: ChangedMoment): Sliced {
    yield* figure.changes.replace(changes);
    yield* this.#playhead.seek(figure, atUs);
    yield* this.#showChange(figure, false);
  }

  *give(figure: OpenFigure, lines: string): Sliced {
    yield* figure.changes.give(lines, false);
    yield* this.#planner.replan(figure);
  }

  *reset(figure: OpenFigure): Sliced {
    this.#planner.dragged = null;
    yield* this.#restart(figure, null);
    yield* this.#showChange(figure, this.#playhead.opening.playing);
  }

  *press(figure: OpenFigure, index: number): Sliced {
    const { buttons, changes } = figure;
    const offered = buttons && (yield* buttons.offered(changes.session, figure.plan))[index];
    const { preset, clip, variation, reseeds } = buttons?.all[index] ?? {};
    if (!offered?.isShown || offered.lines === null) return;
    if (clip) yield* this.#playPart(figure, clip);
    else if (variation) yield* this.#rerun(figure, changes.choose(variation));
    else if (reseeds) yield* this.#rerun(figure, changes.reseed());
    else if (preset) {
      yield* this.#restart(figure, { preset: preset.settings });
      yield* this.#showChange(figure, true);
    } else if (buttons && changes.hasSteps) {
      // Words such as LEADER are about the moment at which the new steps begin.
      yield* this.#playhead.seek(figure, changes.session.scenario().endUs);
      const lines = (yield* buttons.offered(changes.session, figure.plan))[index]?.lines;
      if (lines) yield* this.#playCommands(figure, lines);
    } else yield* this.#playCommands(figure, offered.lines);
  }

  *#playCommands(figure: OpenFigure, lines: string): Sliced {
    const { changes } = figure;
    yield* changes.give(lines, false);
    yield* this.#showChange(figure, true);
    const { form } = figure.plan;
    if (changes.hasSteps && this.#store.state.prefersStill)
      yield* this.#playhead.seek(figure, changes.session.scenario().endUs);
    else if (this.#store.state.scene.isPlayable && this.#store.state.prefersStill)
      yield* this.#playhead.seek(figure, figure.plan.toUs ?? changes.lastUs);
    else if (form.kind === 'lockstep')
      yield* this.#playhead.seek(figure, form.lockstep.beforeLast(lines.split('\n').length));
  }

  *click(figure: OpenFigure, { server, isOut }: FigureAction & { type: 'figureServerClicked' }): Sliced {
    const { serverClick } = this.#store.state.scene;
    const { changes } = figure;
    if (!serverClick) return;
    const command = clickCommand(serverClick, clusterState(changes.session), server, isOut);
    yield* this.#playCommands(figure, commandText(command));
  }

  /** Shows a run whose start has changed. With `rerun` or `cases` the playhead stays, and otherwise the run plays again. */
  *#rerun(figure: OpenFigure, changing: Sliced, moment = keptMoment(figure)): Sliced {
    const { scene } = this.#store.state;
    const stays = keepsMoment(scene) || isTimeless(scene);
    yield* changing;
    if (!stays) yield* figure.changes.keepSliderFrom(this.#playhead.startUs(figure));
    yield* this.#playhead.seek(
      figure,
      stays ? moment(figure.changes.session) : this.#playhead.startUs(figure),
    );
    yield* this.#showChange(figure, stays ? null : true);
  }

  /** Reruns for the handle's latest position. If the handle moves on during a long run, that run is given up. */
  *followHandle(figure: OpenFigure): Sliced {
    const { slider, changes } = figure;
    const moment = keptMoment(figure);
    let position = this.#store.state.figure?.slider?.position;
    while (slider && position !== this.#latestPosition) {
      position = this.#latestPosition;
      const step = slider.steps[position];
      if (step === undefined) return;
      for (const progress of this.#rerun(figure, changes.slide(slider.variationFor(step)), moment)) {
        yield progress;
        if (position !== this.#latestPosition) break;
      }
    }
  }

  *drag(figure: OpenFigure, { position, isReleased }: SliderMove): Sliced {
    // A handle that is released where it was taken sends no event, so it must not count as held there.
    const isBack = position === figure.slider?.shown(figure.changes.session, null).position;
    this.#planner.dragged = isReleased || isBack ? null : position;
    yield* isReleased ? this.#slide(figure, position) : this.#planner.report(figure);
  }

  /** Plays a part of the author's run. With reduced motion, it shows the result at once. */
  *#playPart(figure: OpenFigure, { fromUs, toUs }: NonNullable<Scene['clip']>): Sliced {
    const { prefersStill } = this.#store.state;
    if (!figure.changes.isEmpty) yield* figure.changes.restart(null);
    yield* this.#playhead.seek(figure, withinClip(figure.original, prefersStill ? toUs : fromUs));
    yield* this.#showChange(figure, true);
    if (!prefersStill) this.#playhead.pauseAt(withinClip(figure.original, toUs));
  }

  *#slide(figure: OpenFigure, position: number): Sliced {
    const { slider, changes } = figure;
    const step = slider?.steps[position];
    if (!slider || step === undefined) return;
    // After the last step, a setting would change nothing.
    if (changes.hasSteps || (!slider.setting && keepsMoment(this.#store.state.scene))) {
      yield* this.#rerun(figure, changes.slide(slider.variationFor(step)));
      return;
    }
    if (slider.setting) yield* changes.give(slider.lineFor(slider.setting, step), true);
    else yield* this.#restart(figure, { servers: step });
    yield* this.#showChange(figure, true);
  }

  *#restart(figure: OpenFigure, start: Parameters<UserChanges['restart']>[0]): Sliced {
    const isStill = start === null || isTimeless(this.#store.state.scene);
    yield* figure.changes.restart(start);
    yield* this.#playhead.seek(
      figure,
      isStill ? this.#playhead.opening.atUs : this.#playhead.startUs(figure),
    );
  }

  /** With `null`, a figure that plays goes on, and a paused one stays paused. */
  *#showChange(figure: OpenFigure, plays: boolean | null): Sliced {
    const { state, apply } = this.#store;
    yield* this.#planner.replan(figure);
    // A case may not fit the changed run, as when it names a server that the slider has removed.
    const reason =
      casesOf(figure.plan.form).length < casesOf(figure.original.form).length
        ? figure.plan.errors.join(' ')
        : '';
    apply(reason === '' ? { type: 'problemDismissed' } : problem({ type: 'fieldsInvalid', reason }));
    if (plays !== null && !state.prefersStill) apply({ type: 'sceneChanged', changes: { playing: plays } });
  }

  *playAgain(figure: OpenFigure): Sliced {
    const { changes } = figure;
    const { session } = changes;
    yield* changes.keepSliderFrom(this.#playhead.startUs(figure));
    yield* this.#playhead.seek(figure, Math.max(this.#playhead.startUs(figure), changes.isEmpty ? 0 : 1)); // the first time that a command can have
    if (changes.session !== session) yield* this.#planner.replan(figure);
    this.#playhead.roundStarted();
  }
}

const presentOf = ({ changes }: OpenFigure): ChangedMoment => ({
  changes: changes.all,
  atUs: changes.session.atUs(),
});

/** Finds the present moment in another version of the run: the same time, or with steps the end of the same step. */
function keptMoment({ changes, plan }: OpenFigure): (other: Session) => number {
  const atUs = changes.session.atUs();
  if (!changes.hasSteps) return () => atUs;
  // A changed run has no captions or expectations, so those do not count.
  const resultsOf = ({ steps }: Scenario) =>
    steps.flatMap(({ result }) => (isReported(result) ? result : []));
  const before = changes.session.scenario();
  const index = resultsOf(before).findLastIndex(({ fromUs }) => fromUs <= atUs);
  return (other) => {
    const after = other.scenario();
    if (plan.form.kind === 'lockstep' || atUs >= before.endUs)
      return Math.round((atUs / before.endUs) * after.endUs);
    return index < 0 ? 0 : (resultsOf(after)[index]?.toUs ?? after.endUs);
  };
}
