// Keeps the plan of a figure up to date with its scene and its run, and reports it to the page.

import { clusterState } from '../../../base/engine/cluster-state.ts';
import type { Session } from '../../../base/engine/engine.ts';
import { beginsWithSteps } from '../../../base/engine/scenario.ts';
import { leaderWait } from '../../../base/engine/settings.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Run } from '../../../stage/controller/run.ts';
import { hasPuzzle, NO_ANSWER, NO_FIGURE, type Scene } from '../../../stage/scene/scene.ts';
import { problem } from '../../../stage/state/actions.ts';
import { hasOtherRuns, isScripted } from '../../../stage/state/scripted.ts';
import { figureSlots } from '../slots.ts';
import { casesOf } from '../state/forms.ts';
import { keepsMoment } from '../state/outline.ts';
import { type FigurePlan, planInSlices } from '../state/plan.ts';
import type { FigureStore } from '../state/state.ts';
import { PLAYABLE } from '../view/playable-code.ts';
import { STORY } from '../view/story-code.ts';
import { addPictureStyles } from '../view/styles.ts';
import { ChangeHistory } from './change-history.ts';
import { UserChanges } from './changes.ts';
import { writeChanges } from './linked-changes.ts';
import type { OpenFigure } from './open-figure.ts';
import { type FigureParts, loadFigureParts, needsPlayer } from './parts.ts';
import type { FigurePlayhead } from './playhead.ts';

/** After a change, the figure plays for at least this many election timeouts: enough for a leader to step down and another to win. */
const AFTERMATH_TIMEOUTS = 3;
/** The fields from which the plan follows. */
const PLANNED = [
  ...Object.keys({ ...NO_FIGURE, ...NO_ANSWER }),
  'view',
  'controls',
  'statedControls',
] as (keyof Scene)[];

export class FigurePlanner {
  readonly #store: FigureStore;
  readonly #run: Run;
  readonly #playhead: FigurePlayhead;
  /** The position of a handle that is held, and has not changed the run yet. */
  dragged: number | null = null;
  #figure: OpenFigure | null = null;
  /** What the latest plan is for. It may still be loading. */
  #planned: { scene: Scene; session: Session | null } | null = null;
  /** The plan that the page draws. */
  #shownPlan: FigurePlan | undefined;
  #reportedSeq = -1;

  constructor(store: FigureStore, run: Run, playhead: FigurePlayhead) {
    this.#store = store;
    this.#run = run;
    this.#playhead = playhead;
    store.subscribe(() => this.#freeReplacedPlan());
  }

  /** The figure, unless its run has been replaced. */
  get current(): OpenFigure | null {
    return this.#figure?.changes.session === this.#run.session ? this.#figure : null;
  }

  /** Plans another figure, without the user's changes to the last one. */
  open(scene: Scene): Promise<void> {
    this.#figure = null;
    this.dragged = null;
    this.#playhead.playThrough();
    return this.prepare(scene);
  }

  /** Gives up a plan that is loading, and makes {@link settled} plan again. */
  invalidate(): void {
    this.#planned = null;
  }

  async prepare(scene: Scene): Promise<void> {
    const { session } = this.#run;
    const planned = { scene, session };
    this.#planned = planned;
    const scenario = session?.scenario();
    // The rule behind a moment follows from the narration, unless it is that of a panel's steps, or the text points at it.
    const needsRule =
      scene.isPointed && scene.ruleEvent === null && !(scene.story && scenario && beginsWithSteps(scenario));
    const needsNarrator = !scenario || needsRule || hasOtherRuns(scene) || !isScripted(scenario);
    // Without its own code, a story is still drawn as a storyboard.
    const [setUp] = await Promise.all([
      loadFigureParts(scene, needsNarrator),
      scene.story && STORY.load().catch(console.error),
      scene.isPlayable && PLAYABLE.load().catch(console.error),
      scene.puzzleName && figureSlots.puzzle?.catalog.load().catch(console.error),
      hasPuzzle(scene) && figureSlots.puzzle?.view.load().catch(console.error),
    ]);
    while (this.#run.work) await this.#run.work;
    if (!session || this.#planned !== planned || this.#run.session !== session) return;
    await this.#run.inSlices(this.#show(session, setUp(session)));
  }

  *#show(session: Session, settingUp: Sliced<FigureParts>): Sliced {
    const parts = yield* settingUp;
    const { plan, painters, error: reason } = parts;
    for (const picture of painters.values()) addPictureStyles(picture);
    const before = this.#figure?.changes.session === session ? this.#figure : null;
    const { preset, scene, prefersStill } = this.#store.state;
    const changes =
      before?.changes ?? new UserChanges(this.#run, session, preset, casesOf(plan.form), scene.isPlayable);
    const original = before && !changes.isEmpty ? before.original : plan;
    this.#figure = { ...parts, changes, original, history: before?.history ?? new ChangeHistory() };
    if (needsPlayer(scene, plan))
      this.#store.apply({ type: 'sceneChanged', changes: { statedControls: 'steps' } });
    else if (scene.story && before?.plan.form.kind === 'stills' && plan.form.kind !== 'stills') {
      // The reader has pressed *Play*.
      yield* this.#playhead.seek(this.#figure, plan.firstUs);
      this.#store.apply({ type: 'sceneChanged', changes: { playing: !prefersStill } });
    }
    if (changes.isEmpty) yield* this.report(this.#figure);
    else {
      plan.free();
      yield* this.replan(this.#figure);
    }
    if (reason !== '') this.#store.apply(problem({ type: 'fieldsInvalid', reason }));
  }

  /** Follows changes of the attributes and of the run. */
  settled(): void {
    const { scene, figure: shown } = this.#store.state;
    const [planned, figure] = [this.#planned, this.current];
    if (planned?.session !== this.#run.session || PLANNED.some((key) => scene[key] !== planned.scene[key]))
      this.prepare(scene).catch(this.#run.broke);
    else if (figure) {
      const hasNews = (figure.buttons || figure.slider) && figure.changes.session.seq() !== this.#reportedSeq;
      const isOutdated =
        shown?.isAdvancing !== this.#playhead.isAdvancing || shown.openingUs !== this.#playhead.opening.atUs;
      if (isOutdated || hasNews || (scene.playing && !this.#playhead.isAdvancing && !shown.hasPlayed))
        void this.#run.inSlices(this.report(figure));
    }
  }

  *report({ plan, changes, history, buttons, slider, linkedChanges }: OpenFigure): Sliced {
    const { session } = changes;
    const offered = buttons ? yield* buttons.offered(session, plan, changes.preset) : [];
    const { state, apply } = this.#store;
    this.#reportedSeq = session.seq();
    const controls = {
      buttons: offered,
      slider: slider?.shown(session, this.dragged) ?? null,
      isChanged: !changes.isEmpty,
      canUndo: history.canUndo(!changes.isEmpty),
      canRedo: history.canRedo,
      ...(linkedChanges && { linkedChanges }),
      hasPlayed: (state.scene.playing && !this.#playhead.isAdvancing) || Boolean(state.figure?.hasPlayed),
      isAdvancing: this.#playhead.isAdvancing,
      openingUs: this.#playhead.opening.atUs,
    };
    const { plan: shownPlan, ...shown } = state.figure ?? { plan: null };
    if (plan !== shownPlan || JSON.stringify(controls) !== JSON.stringify(shown))
      apply({ type: 'figureChanged', figure: { plan, ...controls } });
  }

  /** Plans the changed run. It keeps the room of the author's run, so that no control moves. */
  *replan(figure: OpenFigure): Sliced {
    const { changes, original, painters, presets, buttons } = figure;
    const { session, chosen, steps } = changes;
    const added = steps.length > 0 ? { text: changes.startText, steps } : undefined;
    this.#playhead.playThrough();
    const { scene } = this.#store.state;
    const { room, pictures, sentences } = original;
    let clip = changedRange(figure, scene) ?? scene.clip;
    if (buttons && 'settledUs' in buttons && !changes.isEmpty)
      clip = { fromUs: original.fromUs, toUs: yield* buttons.settledUs(session, changes.lastUs) };
    const plan = yield* planInSlices(session, { ...scene, clip }, painters, {
      pictures,
      presets,
      chosen,
      added,
    });
    // The page may never have got the previous plan, if the handle moved on before that.
    if (figure.plan !== this.#shownPlan) figure.plan.free();
    figure.plan = { ...plan, room, sentences: [...new Set([...sentences, ...plan.sentences])] };
    // The reader's run has no steps, but the figure keeps the room for their results.
    const { answer, results } = original;
    if (scene.isPlayable) figure.plan = { ...figure.plan, results, ...(answer && { answer }) };
    figure.linkedChanges = changes.isEmpty ? '' : writeChanges(changes.all, figure);
    if (this.#planned) this.#planned.session = session;
    yield* this.report(figure);
  }

  #freeReplacedPlan(): void {
    const { figure, phase } = this.#store.state;
    const replaced = this.#shownPlan;
    this.#shownPlan = figure?.plan;
    if (!replaced || replaced === figure?.plan) return;
    if (phase !== 'broken') replaced.free(); // a broken engine cannot free memory
    if (replaced === this.#figure?.plan && 'cases' in replaced.form) this.#planned = null;
  }
}

/** The part of a changed run that the figure shows; `null` if it follows from the scene. */
function changedRange({ changes, original, plan }: OpenFigure, scene: Scene): Scene['clip'] {
  const { fromUs, toUs } = original;
  if (changes.isEmpty || toUs === null) return null;
  const { session, lastUs } = changes;
  if (changes.hasSteps) return scene.clip && lastUs > 0 ? { fromUs, toUs: session.scenario().endUs } : null;
  // The axes stay, unless a command at their very end would have no visible effect.
  const keptUs = Math.max(toUs, plan.toUs ?? 0);
  if (keepsMoment(scene) && lastUs < keptUs) return { fromUs, toUs: keptUs };
  const aftermathUs = AFTERMATH_TIMEOUTS * leaderWait(clusterState(session).settings).maxUs;
  return { fromUs, toUs: Math.max(toUs, Math.max(fromUs, lastUs) + aftermathUs) };
}
