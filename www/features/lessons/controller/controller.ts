// Opens lessons and their links, and turns the reader's commands into moves between screens and steps.

import type { Session } from '../../../base/engine/engine.ts';
import { t } from '../../../base/translations/t.ts';
import { differenceOf, withDifference } from '../../../run/scenario/difference.ts';
import { eveningStop } from '../../../run/scenario/evening.ts';
import type { Controller, ModeLink, PlayResult } from '../../../stage/controller/controller.ts';
import type { Run } from '../../../stage/controller/run.ts';
import type { Field } from '../../../stage/scene/fields.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import type { ModeOf, StatedScene } from '../../../stage/scene/scene.ts';
import { type Action, problem } from '../../../stage/state/actions.ts';
import { translateLesson } from '../chinese.ts';
import { fetchLesson, LESSONS } from '../lesson.ts';
import type { LessonCommand, LessonMoment, LessonPlace } from '../progress.ts';
import type { LessonAction, LessonStore } from '../state.ts';
import { lessonPlaces } from '../storage/places.ts';
import { syncResults } from '../storage/results.ts';
import { LessonCursor } from './cursor.ts';
import { StepPlayer } from './player.ts';
import { fitPosition, impliedBy, positionOf } from './position.ts';
import { QuestionFlow } from './questions.ts';
import { FIRST_PLACE, fitsLesson, LATEST_STEP_US, placeToResume } from './saved.ts';

/** The actions that do something to the cluster. */
const COMMANDS: ReadonlySet<(Action | LessonAction)['type']> = new Set([
  'commandGiven',
  'commandsWritten',
  'gestureDone',
  'ruleSkipped',
  'partitionConfirmed',
]);

const namesNoPlace = ({ step, screen, options, explained }: ModeOf<'lesson'>): boolean =>
  step === 0 && screen === 0 && options.length === 0 && explained === null;

export class LessonController implements Controller<LessonAction> {
  readonly #store: LessonStore;
  readonly #run: Run;
  readonly #cursor: LessonCursor;
  readonly #player: StepPlayer;
  readonly #questions: QuestionFlow;
  /** Called when `#goTo` has arrived or was stopped. */
  #arrived = () => {};
  /** Counts the lessons that were opened or left. A download or a link belongs to one of them. */
  #visits = 0;

  constructor(store: LessonStore, run: Run) {
    this.#store = store;
    this.#run = run;
    this.#cursor = new LessonCursor(store, run, (session) => this.moved(session));
    this.#player = new StepPlayer(store, run, this.#cursor);
    this.#questions = new QuestionFlow(store, this.#cursor);
    this.#cursor.update(syncResults());
  }

  play(session: Session, toUs: number, budgetMs: number, unseenFrom?: number): PlayResult | null {
    return this.#player.play(session, toUs, budgetMs, unseenFrom);
  }

  moved(session: Session): void {
    this.#player.moved(session);
    this.#cursor.save();
  }

  settled(): void {
    if (this.#cursor.progress.isSearching) return;
    this.#cursor.startSaving();
    if (!this.#store.state.scene.playing) this.#cursor.saveMoveResult();
  }

  handle(action: Action | LessonAction): void {
    if (action.type === 'lessonCommanded') this.#do(action.command);
    else if (COMMANDS.has(action.type)) this.#player.commanded();
    else if (action.type !== 'ticked') this.#player.updateOffer();
  }

  leave(): void {
    this.#visits += 1;
    this.#cursor.stopSaving();
    this.#player.stopFastForward();
    this.#arrived();
    this.#cursor.pause();
  }

  link(session: Session): ModeLink | null {
    const { isOriginalRun, isChanged, step } = this.#cursor.progress;
    const position = positionOf(this.#cursor.progress);
    if (position === null) return null;
    const isSolved = this.#cursor.ownText !== this.#cursor.scenario.canonical;
    // Without a run, a link to the first screen names no place, so a reload would jump to the stored one.
    const wouldJump = namesNoPlace(position) && this.#resumesLater(position.name);
    const needsRun = isSolved || isChanged || !isOriginalRun || wouldJump;
    const history = {
      beganUs: needsRun ? (this.#cursor.starts[step]?.frame.atUs ?? 0) : null,
      solution:
        isSolved && isOriginalRun
          ? differenceOf(this.#run.engine, session.text(), this.#cursor.ownText)
          : null,
    };
    return { needsRun, history, implied: impliedBy(this.#cursor.progress, this.#store.state.scene) };
  }

  #resumesLater(name: string): boolean {
    const { lesson } = this.#cursor.progress;
    const stored = this.#store.state.isEmbedded ? undefined : lessonPlaces()[name];
    if (!stored || !lesson) return false;
    const { step, screen } = placeToResume(stored, lesson);
    return step > 0 || screen > 0;
  }

  /** Goes through the lesson up to the link's step, so that *Back* works. That earns no results. */
  async restore(
    { mode, atUs = Infinity, history }: StatedScene,
    text: string | undefined,
  ): Promise<Field<unknown>[]> {
    if (mode?.type !== 'lesson') return [];
    // `text` is the default scenario if the link has no run, so only `beganUs` tells whether it has one.
    if (namesNoPlace(mode) && (history?.beganUs ?? null) === null) {
      await this.#resume(mode.name);
      return [];
    }
    const stored = await this.#open(mode.name, false);
    const { lesson } = this.#cursor.progress;
    if (!stored || !lesson) return [];
    const { step, screen, isJustDone, chosen, explained } = fitPosition(mode, lesson);
    this.#cursor.isGlancing = step === lesson.steps.length - 1 && stored.step < step;
    const { beganUs = null, solution } = history ?? {};
    const isInReach = (beganUs ?? 0) <= LATEST_STEP_US;
    const solved = text && solution && isInReach ? withDifference(this.#run.engine, text, solution) : null;
    if (!(await this.#arriveAt(solved ? Math.max(0, step - 1) : step))) return [];
    if (solved) this.#cursor.startWith(solved, beganUs ?? 0, step);
    this.#cursor.enter(this.#cursor.progress.step, screen, isJustDone);
    const quiz = this.#cursor.quiz;
    if (quiz && (chosen.length > 0 || explained)) {
      quiz.chosen = chosen;
      this.#cursor.update({ chosen: quiz.chosen });
    }
    if (quiz && explained) this.#questions.resume(quiz, explained);
    if (text && beganUs !== null) this.#cursor.show(text, Math.min(atUs, this.#cursor.progress.atUs));
    this.#run.moved();
    this.#cursor.update({ isRestoring: false, isHintShown: mode.isHintShown });
    return solution && !solved ? [FIELDS.history.solution] : [];
  }

  /** Opens a lesson where the reader has left it, with their answers and moves. */
  async #resume(name: string): Promise<void> {
    const place = await this.#open(name, true);
    if (!place) return;
    const { lesson } = this.#cursor.progress;
    const fits = (moment: LessonMoment | undefined): moment is LessonMoment =>
      moment !== undefined && fitsLesson(moment, this.#cursor.scenario.canonical);
    const isLaterStep = lesson?.steps[place.step] !== undefined && place.step > 0;
    const solution = isLaterStep && fits(place.solution) ? place.solution : null;
    if (!(await this.#arriveAt(solution ? place.step - 1 : place.step))) return;
    if (solution) this.#cursor.startWith(solution.text, solution.atUs, place.step);
    const { step } = this.#cursor.progress;
    const lastScreen = this.#cursor.lastScreenOf(step);
    this.#cursor.enter(step, Math.min(place.screen, lastScreen));
    const quiz = this.#cursor.quiz;
    if (quiz && place.answers[step] && place.screen >= lastScreen) this.#questions.resume(quiz);
    if (this.#cursor.goalOf()?.isTask && fits(place.moves))
      this.#cursor.show(place.moves.text, place.moves.atUs);
    this.#cursor.reportMove();
    this.#cursor.update({ isRestoring: false });
  }

  /** Returns false if the reader has gone elsewhere meanwhile. */
  async #arriveAt(step: number): Promise<boolean> {
    const visit = this.#visits;
    await new Promise<void>((resolve) => {
      this.#arrived = resolve;
      this.#goTo(step);
    });
    return visit === this.#visits;
  }

  /** Goes to a step that the reader has chosen, and stores only that place. */
  #jumpTo(step: number): void {
    this.#cursor.isPassing = true;
    this.#arrived = () => {
      this.#cursor.isPassing = false;
      this.#cursor.save();
    };
    this.#goTo(step);
  }

  /** Carries out what the reader asks of the lesson. */
  #do(command: LessonCommand): void {
    if (this.#cursor.progress.isRestoring && command.type !== 'open' && command.type !== 'focus') return;
    if (command.type !== 'focus') {
      this.#player.stopFastForward();
      this.#cursor.isPassing = false;
      this.#cursor.startSaving();
    }
    switch (command.type) {
      case 'open':
        if (this.#canResume(command.name)) this.#cursor.restartStep();
        else void this.#resume(command.name);
        break;
      case 'next':
        this.#next();
        break;
      case 'back':
        this.#back();
        break;
      case 'goTo':
        this.#jumpTo(command.step);
        break;
      case 'again':
        this.#cursor.restartStep();
        break;
      case 'help':
        if (this.#cursor.phase === 'question') this.#questions.answer(true);
        else if (this.#player.help()) this.#player.runOn();
        break;
      case 'hint':
        this.#hint();
        break;
      case 'choose':
        this.#questions.choose(command.option);
        break;
      case 'press':
        this.#player.press(command.offered);
        break;
      case 'focus':
        this.#cursor.update({ focusRequests: this.#cursor.progress.focusRequests + 1 });
        break;
    }
  }

  /** The reader makes the move themselves, so a second request only leads them to it. */
  #hint(): void {
    const { isHintShown, reminders } = this.#cursor.progress;
    this.#cursor.update({ isHintShown: true, reminders: isHintShown ? reminders + 1 : 0 });
  }

  /** Whether the reader is in the middle of this lesson, or has left it there. Moves in a task come back from storage instead. */
  #canResume(wanted: string): boolean {
    const { name, lesson, step, isRestoring } = this.#cursor.progress;
    if (!this.#store.state.isEmbedded && lessonPlaces()[wanted]?.moves) return false;
    return (
      name === wanted && !isRestoring && this.#cursor.isLessonRun() && step < (lesson?.steps.length ?? 0) - 1
    );
  }

  /** Returns the reader's stored place, or `null` if the lesson cannot be loaded, or the reader has gone elsewhere meanwhile. */
  async #open(name: string, isResumed: boolean): Promise<LessonPlace | null> {
    this.leave();
    const visit = this.#visits;
    this.#cursor.update({ name, lesson: null, step: 0, isRestoring: true });
    const [fetched, isTranslated] = await Promise.all([
      fetchLesson(name).catch(() => null),
      translateLesson(name),
    ]);
    const { lesson, scenario } = fetched ?? {};
    if (visit !== this.#visits) return null;
    if (!lesson || !scenario) {
      const exists = LESSONS.some((one) => one.name === name);
      const reason = t('There is no lesson named “#”.', name.slice(0, 40));
      this.#cursor.update({ name: null, isRestoring: false });
      this.#store.apply({ type: 'modeLeft' });
      this.#store.apply(problem(exists ? { type: 'partNotLoaded' } : { type: 'fieldsInvalid', reason }));
      return null;
    }
    const stored = (this.#store.state.isEmbedded ? undefined : lessonPlaces()[name]) ?? FIRST_PLACE;
    const place = isResumed ? placeToResume(stored, lesson) : stored;
    this.#cursor.update({ round: place.round, answers: place.answers, isUntranslated: !isTranslated });
    this.#cursor.begin(lesson, scenario);
    return place;
  }

  /** Goes on by one screen. After the last screen of a step, time runs to the next step. */
  #next(): void {
    const { name, lesson, step, screen, verdict } = this.#cursor.progress;
    const [phase, session] = [this.#cursor.phase, this.#run.session];
    if (phase === null || phase === 'end' || !session || !lesson) return;
    const hasMore = screen < this.#cursor.lastScreenOf(step) || step === lesson.steps.length - 1;
    if (verdict) this.#questions.goOnAfter(verdict);
    else if (phase === 'question') this.#questions.answer(false);
    else if (phase === 'own' || phase === 'done') this.#cursor.returnTo(step, screen);
    else if (phase === 'text' && hasMore) this.#cursor.returnTo(step, screen + 1);
    else if (this.#cursor.goalOf() !== null) this.#player.runOn();
    else {
      this.#cursor.start(session, step + 1); // no time passes between these two steps
      this.#cursor.reportMove();
    }
    const endsInPuzzles = this.#store.state.home !== '' && eveningStop('lesson', name) !== undefined;
    if (this.#cursor.phase === 'end' && lesson.endsInLogs !== null && !endsInPuzzles)
      this.#store.dispatch({ type: 'logsAsked', logs: lesson.endsInLogs });
  }

  /** Goes back by one screen, or to the current one if anything has happened since it appeared. */
  #back(): void {
    const { step, screen, atUs, isChanged, verdict } = this.#cursor.progress;
    const state = this.#store.state;
    const hasLeft =
      verdict !== null || isChanged || state.scene.playing || Math.abs(state.scene.atUs - atUs) > 1;
    if (hasLeft) this.#cursor.restartStep();
    else if (screen > 0) this.#cursor.returnTo(step, screen - 1);
    else if (step > 0) this.#cursor.returnTo(step - 1, this.#cursor.lastScreenOf(step - 1));
  }

  /** Goes to the first screen of any step, and does the tasks on the way there. It passes questions without an answer. */
  #goTo(wanted: number): void {
    const { step, lesson } = this.#cursor.progress;
    this.#cursor.returnTo(Math.min(step, wanted), 0);
    const session = this.#run.session;
    if (!session || !lesson || step >= Math.min(wanted, lesson.steps.length - 1)) {
      this.#arrived();
      return;
    }
    const goOn = () => {
      if (this.#cursor.progress.step > step) this.#player.defer(() => this.#goTo(wanted));
      else this.#arrived();
    };
    if (this.#cursor.quiz) this.#questions.leaveQuestion(this.#cursor.quiz);
    else if (this.#cursor.goalOf() === null) this.#cursor.start(session, step + 1);
    else this.#player.help();
    if (this.#cursor.progress.step > step) goOn();
    else this.#player.fastForward(Number.MAX_SAFE_INTEGER, goOn);
  }
}
