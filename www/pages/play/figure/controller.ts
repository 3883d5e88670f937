// Steers the run of a figure: keeps it within its clip, loops it, and carries out its buttons and its slider.

import { commandText, isRefusal, type Session } from '../../../engine/engine.ts';
import { startUsOf } from '../../../engine/scenario.ts';
import { leaderWait } from '../../../engine/settings.ts';
import { type Sliced, seekInSlices, simulate } from '../../../engine/sliced.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { addPictureStyles } from '../../../panels/figure/styles.ts';
import { FIELDS, type Field } from '../../../scene/fields.ts';
import { hasOwnStory, isFigure, NO_FIGURE, type Scene, type StatedScene } from '../../../scene/scene.ts';
import { screenOf } from '../../../scene/screen.ts';
import { type Action, problem } from '../../../state/actions.ts';
import { casesOf } from '../../../state/figure/forms.ts';
import { isTimeless, keepsMoment } from '../../../state/figure/outline.ts';
import { type FigurePlan, planInSlices, withinClip } from '../../../state/figure/plan.ts';
import { clickCommand } from '../../../state/figure/server-click.ts';
import { neighbourUs, stopNumber } from '../../../state/figure/stops.ts';
import { readingSeconds } from '../../../state/pace.ts';
import type { Controller, PlayResult } from '../../run/controller.ts';
import { PATIENCE_MS, type Run } from '../../run/run.ts';
import type { Store } from '../../run/store.ts';
import { type ChangeSet, UserChanges } from './changes.ts';
import { readChanges, writeChanges } from './linked-changes.ts';
import { type FigureParts, loadFigureParts } from './parts.ts';

/** How long a loop shows its last picture. */
const LOOP_PAUSE_MS = 1200;
/** After a change, the figure plays for at least this many election timeouts: enough for a leader to step down and another to win. */
const AFTERMATH_TIMEOUTS = 3;
/** The fields from which the plan follows. */
const PLANNED = [...Object.keys(NO_FIGURE), 'view', 'controls', 'statedControls'] as (keyof Scene)[];

/** A figure whose parts have loaded. */
interface OpenFigure extends FigureParts {
  readonly changes: UserChanges;
  /** The plan of the author's run, and that with the user's changes. */
  readonly original: FigurePlan;
  plan: FigurePlan;
  /** The changes of that plan, as a link has them. */
  linkedChanges?: string;
}

export class FigureController implements Controller {
  readonly #store: Store;
  readonly #run: Run;
  #figure: OpenFigure | null = null;
  /** What the latest plan is for. It may still be loading. */
  #planned: { scene: Scene; session: Session | null } | null = null;
  /** Where the author's figure opens. */
  #opening = { atUs: 0, playing: false };
  /** The position of a handle that is held, and has not changed the run yet. */
  #dragged: number | null = null;
  /** The handle's latest position. Its action may still wait for the work on an earlier one. */
  #latestPosition = 0;
  /** The plan that the page draws. */
  #shownPlan: FigurePlan | undefined;
  #reportedSeq = -1;
  /** The real time at which a loop starts again. */
  #loopsAtMs: number | null = null;
  /** The end of the part that a button plays. */
  #pausesAtUs = Infinity;
  /** Whether that button is Next. */
  #isAdvancing = false;

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
    store.subscribe((change) => {
      if (change.type === 'figureSliderMoved') this.#latestPosition = change.position;
      if (this.#isAdvancing && !store.state.scene.playing) this.#playThrough();
      this.#freeReplacedPlan();
    });
  }

  /** Forgets where a button wanted playback to pause. */
  #playThrough(): void {
    this.#pausesAtUs = Infinity;
    this.#isAdvancing = false;
  }

  #freeReplacedPlan(): void {
    const { figure, phase } = this.#store.state;
    const replaced = this.#shownPlan;
    this.#shownPlan = figure?.plan;
    if (!replaced || replaced === figure?.plan) return;
    if (phase !== 'broken') replaced.free(); // a broken engine cannot free memory
    if (replaced === this.#figure?.plan && 'cases' in replaced.form) this.#planned = null;
  }

  /** Plans a figure that a link or an element has just opened, and goes to its moment. */
  async restore(stated: StatedScene): Promise<Field<unknown>[]> {
    this.#figure = null;
    this.#dragged = null;
    this.#playThrough();
    const playing = stated.playing === true && !this.#store.state.prefersStill;
    await this.#prepare({ ...this.#store.state.scene, playing });
    const figure = this.#current;
    if (!figure) return [];
    const { plan } = figure;
    const { atUs } = this.#store.state.scene;
    this.#opening = { atUs: withinClip(plan, stated.atUs === undefined ? plan.atUs : atUs), playing };
    const { changes, seenUs } = stated.history ?? {};
    if (changes && (await this.#restoreChanges(figure, changes, seenUs ?? atUs))) return [];
    const stopUs = plan.hasStopButtons || !changes ? (seenUs ?? null) : null;
    const opensUs = withinClip(plan, stopUs ?? this.#opening.atUs);
    // Before the clip, the link has already given up on reaching it.
    const patienceMs = atUs < (stated.clip?.fromUs ?? 0) ? 0 : PATIENCE_MS;
    if (opensUs !== this.#store.state.scene.atUs) await this.#run.goTo(opensUs, { patienceMs });
    if (playing && stopUs === null && figure === this.#current && isAtEnd(figure))
      await this.#run.inSlices(this.#playAgain(figure));
    return changes ? [FIELDS.history.changes] : [];
  }

  /** Returns false if they are damaged or do not fit. Then the figure is the author's. */
  async #restoreChanges(figure: OpenFigure, text: string, seenUs: number): Promise<boolean> {
    const changes = readChanges(text, figure);
    if (changes) await this.#run.inSlices(this.#replaceChanges(figure, changes));
    if (figure.changes.isEmpty || figure !== this.#current) return false;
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

  leave(): void {
    this.#planned = null;
    this.#store.apply({ type: 'figureChanged', figure: null });
  }

  /** Plans the figure again, for a new session of the same run. */
  wake(): Promise<void> {
    return this.#prepare(this.#store.state.scene);
  }

  async #prepare(scene: Scene): Promise<void> {
    const { session } = this.#run;
    const planned = { scene, session };
    this.#planned = planned;
    const setUp = await loadFigureParts(scene);
    while (this.#run.work) await this.#run.work;
    if (!session || this.#planned !== planned || this.#run.session !== session) return;
    await this.#run.inSlices(this.#show(session, setUp(session)));
  }

  *#show(session: Session, settingUp: Sliced<FigureParts>): Sliced {
    const parts = yield* settingUp;
    const { plan, painters, error: reason } = parts;
    for (const picture of painters.values()) addPictureStyles(picture);
    const before = this.#figure?.changes.session === session ? this.#figure : null;
    const { preset } = this.#store.state;
    const changes = before?.changes ?? new UserChanges(this.#run, session, preset, casesOf(plan.form));
    const original = before && !changes.isEmpty ? before.original : plan;
    this.#figure = { ...parts, changes, original };
    if (changes.isEmpty) yield* this.#report(this.#figure);
    else {
      plan.free();
      yield* this.#replan(this.#figure);
    }
    if (reason !== '') this.#store.apply(problem({ type: 'fieldsInvalid', reason }));
  }

  /** The figure, unless its run has been replaced. */
  get #current(): OpenFigure | null {
    return this.#figure?.changes.session === this.#run.session ? this.#figure : null;
  }

  /** Follows changes of the attributes and of the run. */
  settled(): void {
    const { scene, figure: shown } = this.#store.state;
    const [planned, figure] = [this.#planned, this.#current];
    if (planned?.session !== this.#run.session || PLANNED.some((key) => scene[key] !== planned.scene[key]))
      this.#prepare(scene).catch(this.#run.broke);
    else if (figure) {
      const hasNews = (figure.buttons || figure.slider) && figure.changes.session.seq() !== this.#reportedSeq;
      const isOutdated = shown?.isAdvancing !== this.#isAdvancing || shown.openingUs !== this.#opening.atUs;
      if (isOutdated || hasNews || (scene.playing && !this.#isAdvancing && !shown.hasPlayed))
        void this.#run.inSlices(this.#report(figure));
    }
  }

  *#report({ plan, changes, buttons, slider, linkedChanges }: OpenFigure): Sliced {
    const { session } = changes;
    const offered = buttons ? yield* buttons.offered(session, plan, changes.preset) : [];
    const { state, apply } = this.#store;
    this.#reportedSeq = session.seq();
    const controls = {
      buttons: offered,
      slider: slider?.shown(session, this.#dragged) ?? null,
      isChanged: !changes.isEmpty,
      ...(linkedChanges && { linkedChanges }),
      hasPlayed: (state.scene.playing && !this.#isAdvancing) || Boolean(state.figure?.hasPlayed),
      isAdvancing: this.#isAdvancing,
      openingUs: this.#opening.atUs,
    };
    const { plan: shownPlan, ...shown } = state.figure ?? { plan: null };
    if (plan !== shownPlan || JSON.stringify(controls) !== JSON.stringify(shown))
      apply({ type: 'figureChanged', figure: { plan, ...controls } });
  }

  /** Plans the changed run. It keeps the room of the author's run, so that no control moves. */
  *#replan(figure: OpenFigure): Sliced {
    const { changes, original, painters, presets } = figure;
    const { session, chosen, steps } = changes;
    const added = steps.length > 0 ? { text: changes.startText, steps } : undefined;
    this.#playThrough();
    const { scene } = this.#store.state;
    const { room, pictures, sentences } = original;
    const clip = changedRange(figure, scene) ?? scene.clip;
    const plan = yield* planInSlices(session, { ...scene, clip }, painters, {
      pictures,
      presets,
      chosen,
      added,
    });
    // The page may never have got the previous plan, if the handle moved on before that.
    if (figure.plan !== this.#shownPlan) figure.plan.free();
    figure.plan = { ...plan, room, sentences: [...new Set([...sentences, ...plan.sentences])] };
    figure.linkedChanges = changes.isEmpty ? '' : writeChanges(changes.all, figure);
    if (this.#planned) this.#planned.session = session;
    yield* this.#report(figure);
  }

  /** Carries out the actions that mean something else in a figure. Returns false for all others. */
  intercept(action: Action): boolean {
    const figure = this.#current;
    if (!figure || screenOf(this.#store.state).isDefaultFigure) return false;
    const { scene } = this.#store.state;
    const { plan } = figure;
    const run = this.#run;
    switch (action.type) {
      case 'scrubbed':
      case 'stepChosen':
        this.#playThrough();
        this.#goTo(figure, withinClip(plan, Math.round(action.atUs)));
        return true;
      case 'jumpedToStart':
        void run.goTo(plan.fromUs);
        return true;
      case 'playToggled':
        if (scene.playing && isAtEnd(figure)) void run.inSlices(this.#playAgain(figure));
        return true;
      case 'commandsWritten':
        if (!isFigure(scene)) return false;
        void run.inSlices(this.#give(figure, action.lines));
        return true;
      case 'figureButtonPressed':
        void run.inSlices(this.#press(figure, action.index));
        return true;
      case 'figureSliderMoved':
        void run.inSlices(scene.rerun ? this.#followHandle(figure) : this.#drag(figure, action));
        return true;
      case 'figureServerClicked':
        void run.inSlices(this.#click(figure, action));
        return true;
      case 'figureStepped':
        this.#step(figure, action.by);
        return true;
      case 'figureReset':
        void run.inSlices(this.#reset(figure));
        return true;
      default:
        return false;
    }
  }

  /** A command that the run has carried out can move the end, or bring the first client. */
  handle({ type }: Action): void {
    if (type === 'commandsWritten' && screenOf(this.#store.state).isDefaultFigure) this.#planned = null;
  }

  /** Next plays to its stop, or skips there if the figure is already playing. Back always skips. */
  #step(figure: OpenFigure, by: 1 | -1): void {
    const { plan } = figure;
    const { state, apply } = this.#store;
    const { atUs, playing } = state.scene;
    const toUs = neighbourUs(plan, atUs, by);
    if (toUs === null) return;
    // The reader has read this stop's sentence, so playback need not wait for that.
    const fromUs = Math.max(atUs + 1, plan.stops[stopNumber(plan, atUs) - 1]?.leavesUs ?? 0);
    const plays = fromUs < toUs && !playing && !state.prefersStill;
    apply({ type: 'sceneChanged', changes: { playing: plays } });
    this.#isAdvancing = plays;
    this.#pausesAtUs = plays ? toUs : Infinity;
    this.#goTo(figure, plays ? fromUs : toUs);
  }

  /** The page draws the cases at the playhead, so they must get there first. */
  #goTo({ plan }: OpenFigure, atUs: number): void {
    const run = this.#run;
    const work = 'cases' in plan.form ? run.inSlices(simulateCases(plan, atUs)) : null;
    void (work ? work.then(() => run.goTo(atUs)) : run.goTo(atUs));
  }

  *#seek({ changes }: OpenFigure, atUs: number): Sliced {
    yield* seekInSlices(changes.session, atUs);
    this.#run.moved();
  }

  *#give(figure: OpenFigure, lines: string): Sliced {
    yield* figure.changes.give(lines, false);
    yield* this.#replan(figure);
  }

  *#reset(figure: OpenFigure): Sliced {
    this.#dragged = null;
    yield* this.#restart(figure, null);
    yield* this.#showChange(figure, this.#opening.playing);
  }

  *#press(figure: OpenFigure, index: number): Sliced {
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
      yield* this.#seek(figure, changes.session.scenario().endUs);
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
      yield* this.#seek(figure, changes.session.scenario().endUs);
    else if (form.kind === 'lockstep')
      yield* this.#seek(figure, form.lockstep.beforeLast(lines.split('\n').length));
  }

  *#click(figure: OpenFigure, { server, isOut }: Action & { type: 'figureServerClicked' }): Sliced {
    const { serverClick } = this.#store.state.scene;
    const { changes } = figure;
    if (!serverClick) return;
    const command = clickCommand(serverClick, changes.session.frame(1, 0, true), server, isOut);
    yield* this.#playCommands(figure, commandText(command));
  }

  /** Shows a run whose start has changed. With `rerun` or `cases` the playhead stays, and otherwise the run plays again. */
  *#rerun(figure: OpenFigure, changing: Sliced, moment = keptMoment(figure)): Sliced {
    const { scene } = this.#store.state;
    const stays = keepsMoment(scene) || isTimeless(scene);
    yield* changing;
    if (!stays) yield* figure.changes.keepSliderFrom(this.#startUs(figure));
    yield* this.#seek(figure, stays ? moment(figure.changes.session) : this.#startUs(figure));
    yield* this.#showChange(figure, stays ? null : true);
  }

  /** Reruns for the handle's latest position. If the handle moves on during a long run, that run is given up. */
  *#followHandle(figure: OpenFigure): Sliced {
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

  *#drag(figure: OpenFigure, { position, isReleased }: Action & { type: 'figureSliderMoved' }): Sliced {
    // A handle that is released where it was taken sends no event, so it must not count as held there.
    const isBack = position === figure.slider?.shown(figure.changes.session, null).position;
    this.#dragged = isReleased || isBack ? null : position;
    yield* isReleased ? this.#slide(figure, position) : this.#report(figure);
  }

  /** Plays a part of the author's run. With reduced motion, it shows the result at once. */
  *#playPart(figure: OpenFigure, { fromUs, toUs }: NonNullable<Scene['clip']>): Sliced {
    const { prefersStill } = this.#store.state;
    if (!figure.changes.isEmpty) yield* figure.changes.restart(null);
    yield* this.#seek(figure, withinClip(figure.original, prefersStill ? toUs : fromUs));
    yield* this.#showChange(figure, true);
    if (!prefersStill) this.#pausesAtUs = withinClip(figure.original, toUs);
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
    yield* this.#seek(figure, isStill ? this.#opening.atUs : this.#startUs(figure));
  }

  /** With `null`, a figure that plays goes on, and a paused one stays paused. */
  *#showChange(figure: OpenFigure, plays: boolean | null): Sliced {
    const { state, apply } = this.#store;
    yield* this.#replan(figure);
    // A case may not fit the changed run, as when it names a server that the slider has removed.
    const reason =
      casesOf(figure.plan.form).length < casesOf(figure.original.form).length
        ? figure.plan.errors.join(' ')
        : '';
    apply(reason === '' ? { type: 'problemDismissed' } : problem({ type: 'fieldsInvalid', reason }));
    if (plays !== null && !state.prefersStill) apply({ type: 'sceneChanged', changes: { playing: plays } });
  }

  /** Where each round begins: at the start of the clip, or else where an embed opened. */
  #startUs({ original, changes }: OpenFigure): number {
    const { scene, startUs } = this.#store.state;
    // Other settings move the steps to other times.
    if (changes.hasSteps && !changes.isEmpty && !scene.clip && !scene.cases)
      return startUsOf(changes.session.scenario());
    return scene.clip || startUs >= (original.toUs ?? Infinity)
      ? original.fromUs
      : withinClip(original, startUs);
  }

  *#playAgain(figure: OpenFigure): Sliced {
    const { changes } = figure;
    const { session } = changes;
    yield* changes.keepSliderFrom(this.#startUs(figure));
    yield* this.#seek(figure, Math.max(this.#startUs(figure), changes.isEmpty ? 0 : 1)); // the first time that a command can have
    if (changes.session !== session) yield* this.#replan(figure);
    this.#loopsAtMs = null;
  }

  play(session: Session, toUs: number, budgetMs: number, unseenFrom?: number): PlayResult | null {
    const figure = this.#current;
    if (!figure || screenOf(this.#store.state).isDefaultFigure) return null;
    const { scene } = this.#store.state;
    if (isTimeless(scene)) return { atUs: session.atUs(), over: true };
    const stopsAt =
      hasOwnStory(scene) || scene.loop || scene.cases || this.#isAdvancing ? undefined : unseenFrom;
    const atUs = session.playTo(withinClip(figure.plan, Math.min(toUs, this.#pausesAtUs)), budgetMs, stopsAt);
    if (atUs >= this.#pausesAtUs) {
      this.#playThrough();
      return { atUs, over: true };
    }
    if (!scene.loop || !isAtEnd(figure)) {
      this.#loopsAtMs = null;
      return { atUs, over: isAtEnd(figure) };
    }
    if (atUs !== scene.atUs) this.#run.moved();
    this.#loopsAtMs ??= performance.now() + loopPauseMs(session);
    if (performance.now() >= this.#loopsAtMs) void this.#run.inSlices(this.#playAgain(figure));
    return { atUs: figure.changes.session.atUs(), over: false, goesOn: true };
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
  const aftermathUs = AFTERMATH_TIMEOUTS * leaderWait(session.frame(1, 0, true).settings).maxUs;
  return { fromUs, toUs: Math.max(toUs, Math.max(fromUs, lastUs) + aftermathUs) };
}

/** Finds the present moment in another version of the run: the same time, or with steps the end of the same step. */
function keptMoment({ changes, plan }: OpenFigure): (other: Session) => number {
  const atUs = changes.session.atUs();
  if (!changes.hasSteps) return () => atUs;
  // A changed run has no captions or expectations, so those do not count.
  const resultsOf = ({ steps }: Scenario) => steps.flatMap(({ result }) => (result?.sentence ? result : []));
  const before = changes.session.scenario();
  const index = resultsOf(before).findLastIndex(({ fromUs }) => fromUs <= atUs);
  return (other) => {
    const after = other.scenario();
    if (plan.form.kind === 'lockstep' || atUs >= before.endUs)
      return Math.round((atUs / before.endUs) * after.endUs);
    return index < 0 ? 0 : (resultsOf(after)[index]?.toUs ?? after.endUs);
  };
}

function* simulateCases({ form }: FigurePlan, untilUs: number): Sliced {
  for (const { session } of casesOf(form)) yield* simulate(session, untilUs);
}

const isAtEnd = ({ plan, changes: { session } }: OpenFigure): boolean =>
  session.atUs() >= (plan.toUs ?? Infinity) || session.isOver();

/** A sentence at the very end has had no time to be read. */
function loopPauseMs(session: Session): number {
  const last = session
    .scenario()
    .script.findLast(({ atUs, command }) => atUs === session.atUs() && command.type === 'say')?.command;
  return Math.max(LOOP_PAUSE_MS, last?.type === 'say' ? 1000 * readingSeconds(last.text) : 0);
}
