// Runs a lesson: plays the run until the condition of the current step holds, pauses there, and can go back to earlier steps. The
// engine decides when a step is complete; a lesson never shows anything that the engine did not do.
// This file is long because it is one state machine: its transitions all change the same steps, quizzes and runs.

import type { Session } from '../../engine/engine.ts';
import { fetchLesson, type Goal, LESSONS, type LessonStep } from '../../lessons/lesson.ts';
import {
  type LessonCommand,
  type LessonProgress,
  NO_PROGRESS,
  type OfferedCommand,
  type QuizVerdict,
} from '../../lessons/progress.ts';
import { differenceOf, withDifference } from '../../scenario/difference.ts';
import type { Field } from '../../scene/fields.ts';
import { FIELDS } from '../../scene/fields.ts';
import type { StatedScene } from '../../scene/scene.ts';
import { requestPersistence } from '../../shell/storage.ts';
import type { Action } from '../../state/actions.ts';
import { SHOW_LESSONS } from '../../state/actions.ts';
import { isLessonOnStage, type LessonPhase, lessonPhase, SLOW_PART_US } from '../../state/lesson.ts';
import type { Controller, ModeLink, PlayResult } from '../run/controller.ts';
import type { Run } from '../run/run.ts';
import type { Store } from '../run/store.ts';
import { nextCheckUs } from './checks.ts';
import { offeredCommands, TaskHelper } from './commands.ts';
import { importResults, syncResults } from './completed.ts';
import { firstDifferenceUs, withCommands } from './original-run.ts';
import { fitPosition, impliedBy, positionOf, windowBefore } from './position.ts';
import { Quiz } from './quiz.ts';
import { StepEvents, type StepStart } from './step-events.ts';

/** A step that the reader has reached. */
interface ReachedStep extends StepStart {
  readonly removed: LessonProgress['removed'];
}

/**
 * Who steers the run in a task: the `reader`; the lesson, which presses the offered buttons to `help`; or nobody, while the lesson's run
 * is repeated with one change (`replay`).
 */
type Steering = 'reader' | 'help' | 'replay';

/** The simulated time between two checks that only estimate when a step will end. */
const ESTIMATE_US = 5_000;
/** The longest time for which fast-forwarding may block the page at once. */
const SLICE_MS = 60;
/** How far *Skip ahead* moves the time while the task of a step is still to be done. */
const SKIP_US = 300_000;
/** The actions that do something to the cluster. */
const COMMANDS: ReadonlySet<Action['type']> = new Set([
  'commandGiven',
  'commandsWritten',
  'gestureDone',
  'ruleSkipped',
  'partitionConfirmed',
]);
const NOT_FETCHED = 'This lesson could not be loaded. Are you offline?';
const unknownLesson = (name: string): string =>
  `There is no lesson named “${name.slice(0, 40)}”. Choose one of these.`;

export class LessonController implements Controller {
  readonly #store: Store;
  readonly #run: Run;
  #progress: LessonProgress = { ...NO_PROGRESS, ...syncResults() };
  /** The scenario as its author wrote it, and in canonical form. */
  #scenario = { text: '', canonical: '' };
  /** The lesson's own run in canonical form: its scenario, with the commands that completed its tasks so far. */
  #ownText = '';
  /** The run that the page shows instead, to explain an option of a question. */
  #trialText: string | null = null;
  /** The questions that the reader has reached, by their steps. */
  #quizzes = new Map<number, Quiz>();
  /** Where each step began, for the steps that the reader has reached. */
  #starts: ReachedStep[] = [];
  /** The time up to which the condition of a step without a task was checked. */
  #checkedUs = 0;
  #steering: Steering = 'reader';
  #helper = new TaskHelper();
  /** The run that `#events` follows. */
  #followedText = '';
  #events: StepEvents | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Called when `#goTo` has arrived or was stopped. */
  #arrived = () => {};
  /** Counts the lessons that were opened or left. A download or a link belongs to one of them. */
  #visits = 0;

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
    this.#update({});
  }

  handle(action: Action): void {
    if (action.type === 'lessonCommanded') this.#do(action.command);
    else if (COMMANDS.has(action.type)) this.#commanded();
  }

  leave(): void {
    this.#visits += 1;
    this.#stopFastForward();
    this.#arrived();
    this.#pause();
  }

  link(session: Session): ModeLink | null {
    const { isOriginalRun, isChanged, step } = this.#progress;
    if (positionOf(this.#progress) === null) return null;
    const isSolved = this.#ownText !== this.#scenario.canonical;
    const needsRun = isSolved || isChanged || !isOriginalRun;
    const history = {
      beganUs: needsRun ? (this.#starts[step]?.frame.atUs ?? 0) : null,
      solution:
        isSolved && isOriginalRun ? differenceOf(this.#run.engine, session.text(), this.#ownText) : null,
    };
    return { needsRun, history, implied: impliedBy(this.#progress, this.#store.state.scene) };
  }

  /** Goes through the lesson up to the link's step, so that *Back* works. That earns no results. */
  async restore(
    { mode, atUs = Infinity, history }: StatedScene,
    text: string | undefined,
  ): Promise<Field<unknown>[]> {
    if (mode?.type !== 'lesson' || !(await this.#open(mode.name, true)) || !this.#progress.lesson) return [];
    const { step, screen, isJustDone, chosen, explained, missing } = fitPosition(mode, this.#progress.lesson);
    const { beganUs = null, solution } = history ?? {};
    const solved = text && solution ? withDifference(this.#run.engine, text, solution) : null;
    if (solution && !solved) missing.push(FIELDS.history.solution);
    const visit = this.#visits;
    await new Promise<void>((resolve) => {
      this.#arrived = resolve;
      this.#goTo(solved ? Math.max(0, step - 1) : step);
    });
    if (visit !== this.#visits) return [];
    if (solved) this.#startWith(solved, beganUs ?? 0, step);
    this.#enter(this.#progress.step, screen, isJustDone);
    const quiz = this.#quiz;
    if (quiz) for (const option of chosen) this.#update({ chosen: quiz.choose(option) });
    if (quiz && explained) this.#explain(quiz.resume(explained), true);
    if (text && beganUs !== null) this.#show(text, Math.min(atUs, this.#progress.atUs));
    this.#run.moved();
    this.#update({ isRestoring: false });
    return missing;
  }

  /** Carries out what the reader asks of the lesson. */
  #do(command: LessonCommand): void {
    if (this.#progress.isRestoring && command.type !== 'open') return;
    this.#stopFastForward();
    switch (command.type) {
      case 'open':
        if (this.#canResume(command.name)) this.#restartStep();
        else void this.#open(command.name);
        break;
      case 'next':
        this.#next();
        break;
      case 'back':
        this.#back();
        break;
      case 'goTo':
        this.#goTo(command.step);
        break;
      case 'again':
        this.#restartStep();
        break;
      case 'help':
        if (this.#phase === 'question') this.#answer(true);
        else if (this.#help()) this.#runOn();
        break;
      case 'choose':
        this.#choose(command.option);
        break;
      case 'press':
        this.#press(command.offered);
        break;
      case 'importResults':
        this.#update(importResults(this.#progress, command.json));
        break;
      case 'focus':
        this.#update({ focusRequests: this.#progress.focusRequests + 1 });
        break;
    }
  }

  /** Plays on until the step's condition holds. Returns `null` if the step has no condition. */
  play(session: Session, toUs: number, budgetMs: number, unseenFrom?: number): PlayResult | null {
    const { verdict } = this.#progress;
    if (verdict && this.#phase === 'running') {
      const atUs = session.playTo(Math.min(toUs, verdict.endUs), budgetMs);
      return { atUs, over: atUs >= verdict.endUs };
    }
    const goal = this.#goalOf();
    if (goal === null) return null;
    this.#estimateEnd(session, goal);
    const until = performance.now() + budgetMs;
    let atUs = session.atUs();
    let over = false;
    do {
      const check = nextCheckUs(atUs);
      const next = Math.min(toUs, check);
      // While the lesson steers, the run goes on to what the task is about.
      const pauseFrom = this.#steering === 'reader' ? unseenFrom : undefined;
      const reached = session.playTo(next, Math.max(1, until - performance.now()), pauseFrom);
      atUs = session.atUs();
      this.#checkedUs = Math.max(this.#checkedUs, atUs);
      over = session.stoppedAtViolation() || session.isOver();
      if ((atUs === check || over) && this.#holds(session, goal)) {
        this.#complete(session, goal);
        return { atUs: session.atUs(), over: true };
      }
      if (over || reached < next) break;
      if (atUs === check && this.#steering === 'help') this.#giveNextCommand(session, goal);
    } while (atUs < toUs && performance.now() < until);
    this.#offer(session, goal);
    return { atUs, over };
  }

  /** Looks ahead for the end of the step, so that the stage can slow down before it. */
  #estimateEnd(session: Session, goal: Goal): void {
    const { slowUntilUs, isSearching, isChanged } = this.#progress;
    const isForeseeable = goal.isTask ? this.#steering === 'replay' : !isChanged;
    if (slowUntilUs !== null || isSearching || !isForeseeable) return;
    const [fromUs, until] = [session.atUs(), performance.now() + 2 * SLICE_MS];
    do session.playTo(session.atUs() + ESTIMATE_US, SLICE_MS);
    while (!session.isOver() && !this.#holds(session, goal) && performance.now() < until);
    this.#update({ slowUntilUs: session.atUs() });
    session.seek(fromUs);
  }

  /** Called after the playhead was moved or a command was given. */
  moved(session: Session): void {
    if (this.#progress.lesson === null) return;
    this.#compare(session);
    const goal = this.#goalOf();
    if (goal === null || this.#progress.isSearching) return;
    if (!goal.isTask) this.#checkPassedTime(session);
    else if (this.#holds(session, goal)) this.#complete(session, goal);
    else this.#offer(session, goal);
  }

  /** If the reader has jumped ahead, looks for the moment in between at which the step ends, because the next step describes that one. */
  #checkPassedTime(session: Session): void {
    const atUs = session.atUs();
    if (this.#progress.isChanged || atUs <= this.#checkedUs) return;
    session.seek(this.#checkedUs);
    this.#fastForward(atUs);
  }

  /** Called after a command for the cluster. If the step has a task, playback starts and shows the consequences. */
  #commanded(): void {
    const session = this.#run.session;
    this.#steering = 'reader';
    if (this.#store.state.scene.selection !== null) this.#closeMenu();
    if (!session || !this.#goalOf()?.isTask) return;
    this.#update({ slowUntilUs: session.atUs() + SLOW_PART_US });
    if (!this.#store.state.prefersStill && !this.#store.state.scene.playing)
      this.#store.apply({ type: 'playToggled' });
  }

  #update(change: Partial<LessonProgress>): void {
    this.#progress = { ...this.#progress, ...change };
    this.#store.apply({
      type: 'lessonProgressChanged',
      progress: this.#progress,
      mode: positionOf(this.#progress),
    });
  }

  /** Whether the reader is in the middle of this lesson, or has left it there. */
  #canResume(wanted: string): boolean {
    const { name, lesson, step, isRestoring } = this.#progress;
    return name === wanted && !isRestoring && this.#isLessonRun() && step < (lesson?.steps.length ?? 0) - 1;
  }

  /** Returns false if the lesson cannot be loaded, or the reader has gone elsewhere meanwhile. */
  async #open(name: string, isRestoring = false): Promise<boolean> {
    this.leave();
    const visit = this.#visits;
    this.#update({ name, lesson: null, step: 0, error: null, isRestoring });
    const { lesson, scenario } = (await fetchLesson(name).catch(() => null)) ?? {};
    if (visit !== this.#visits) return false;
    if (!lesson || !scenario) {
      const exists = LESSONS.some((one) => one.name === name);
      this.#update({ name: null, error: exists ? NOT_FETCHED : unknownLesson(name), isRestoring: false });
      this.#store.apply({ type: 'modeLeft' });
      this.#store.apply(SHOW_LESSONS);
      return false;
    }
    this.#run.open(scenario, { isLesson: true });
    this.#ownText = this.#run.text;
    this.#scenario = { text: scenario, canonical: this.#ownText };
    this.#starts = [];
    this.#quizzes = new Map();
    this.#update({ lesson, isOriginalRun: true });
    this.#run.session?.seek(lesson.fromUs);
    if (this.#run.session) this.#start(this.#run.session, 0);
    this.#reportMove();
    return true;
  }

  /** Whether the page runs the lesson's scenario, perhaps with commands of the reader. */
  #isLessonRun(session = this.#run.session): boolean {
    const first = this.#starts[0]?.frame;
    const { title, seed } = session?.frame(1, 0) ?? {};
    return first !== undefined && title === first.title && seed === first.seed;
  }

  get #step(): LessonStep | undefined {
    return this.#progress.lesson?.steps[this.#progress.step];
  }

  get #phase(): LessonPhase | null {
    return lessonPhase(this.#store.state);
  }

  /** The question of the current step, if it has one. */
  get #quiz(): Quiz | undefined {
    return this.#quizzes.get(this.#progress.step);
  }

  /** The condition of the current step, while the page shows its own scenario. */
  #goalOf(): Goal | null {
    return this.#progress.isOriginalRun ? (this.#step?.goal ?? null) : null;
  }

  /** Starts a step at the playhead, and stores the place so that the reader can return to it. */
  #start(session: Session, step: number, isJustDone = false): void {
    const frame = session.frame(1, 0);
    const last = session.events(frame.seq - 1, 1)[0]?.atUs ?? 0;
    const atUs = last === frame.atUs ? frame.atUs : frame.atUs - 1;
    const removed = step > 0 ? (this.#stepEvents?.removed(session) ?? []) : [];
    this.#starts = [...this.#starts.slice(0, step), { atUs, frame, text: this.#ownText, removed }];
    const question = this.#progress.lesson?.steps[step]?.question;
    if (question && !this.#quizzes.has(step))
      this.#quizzes.set(step, new Quiz(question, { text: this.#scenario.canonical, atUs }));
    this.#enter(step, 0, isJustDone);
    const goal = this.#goalOf();
    if (goal !== null) this.#offer(session, goal);
  }

  /** Shows a screen of a step that the reader has reached, and moves the playhead to the moment that it describes. */
  #enter(step: number, screen: number, isJustDone = false): void {
    const { lesson, name, completed } = this.#progress;
    const [start, session] = [this.#starts[step], this.#run.session];
    if (!start || !session || !lesson || name === null) return;
    this.#events = null;
    this.#checkedUs = start.frame.atUs;
    this.#steering = 'reader';
    this.#trialText = null;
    if (step === lesson.steps.length - 1 && !completed.includes(name) && !this.#progress.isRestoring) {
      this.#update(syncResults(this.#progress, { completed: [name] }));
      if (!this.#store.state.isEmbedded) requestPersistence(); // an embed must not prompt on another site
    }
    // A question about a replay shows the moment at which the replay will begin.
    const asks = !isJustDone && screen === this.#lastScreenOf(step);
    const atUs = (asks ? lesson.steps[step]?.goal?.buttons[0]?.replayFromUs : null) ?? start.atUs;
    if (session.atUs() !== atUs) session.seek(atUs);
    const captionAtStart = session.frame(1, 0).said;
    this.#update({
      step,
      screen,
      atUs,
      slowUntilUs: null,
      isJustDone,
      removed: start.removed,
      captionAtStart,
      isChanged: false,
      offered: [],
      chosen: this.#quizzes.get(step)?.chosen ?? [],
      reminders: 0,
      verdict: null,
    });
    this.#store.apply({ type: 'windowMoved', ...windowBefore(this.#store.state.scene.window, atUs) });
  }

  #lastScreenOf(step: number): number {
    return (this.#progress.lesson?.steps[step]?.screens.length ?? 1) - 1;
  }

  #complete(session: Session, goal: Goal): void {
    this.#stopFastForward();
    this.#pause();
    if (goal.isTask) this.#ownText = session.text(); // the next steps continue from what the reader did
    this.#start(session, this.#progress.step + 1, goal.isTask);
    this.#closeMenu();
  }

  /** On the stage, an open menu would cover what happens. */
  #closeMenu(): void {
    if (isLessonOnStage(this.#store.state)) this.#store.apply({ type: 'selectionCleared' });
  }

  /** Compares the run on the page with the lesson's own run. */
  #compare(session: Session): void {
    const text = session.text();
    if (text !== this.#followedText) this.#events = null;
    this.#followedText = text;
    const { isOriginalRun, isChanged } = this.#progress;
    const isOurs = this.#isLessonRun(session);
    const differs = isOurs && Number.isFinite(firstDifferenceUs(text, this.#trialText ?? this.#ownText));
    if (isOurs !== isOriginalRun || differs !== isChanged)
      this.#update({ isOriginalRun: isOurs, isChanged: differs });
  }

  /** Whether the step's condition holds now. */
  #holds(session: Session, goal: Goal): boolean {
    if (this.#progress.isChanged && !goal.isTask) return false; // the next step would describe another run
    const context = this.#stepEvents?.context(session, goal.needsLogs) ?? null;
    return context !== null && goal.holds(context);
  }

  /** The events since the current step began, in the run on the page. */
  get #stepEvents(): StepEvents | null {
    const start = this.#starts[this.#progress.step];
    if (start) this.#events ??= new StepEvents(start);
    return this.#events;
  }

  #offeredNow(session: Session, goal: Goal): readonly OfferedCommand[] {
    return goal.isTask
      ? offeredCommands(goal.buttons, this.#stepEvents?.context(session, false) ?? null)
      : [];
  }

  /** Keeps the buttons of a task up to date with the cluster. */
  #offer(session: Session, goal: Goal): void {
    const offered = this.#steering === 'reader' ? this.#offeredNow(session, goal) : [];
    if (JSON.stringify(offered) !== JSON.stringify(this.#progress.offered)) this.#update({ offered });
  }

  /** Goes on by one screen. After the last screen of a step, time runs to the next step. */
  #next(): void {
    const { lesson, step, screen, verdict } = this.#progress;
    const [phase, session] = [this.#phase, this.#run.session];
    if (phase === null || phase === 'end' || !session || !lesson) return;
    const hasMore = screen < this.#lastScreenOf(step) || step === lesson.steps.length - 1;
    if (verdict) this.#goOnAfter(verdict);
    else if (phase === 'question') this.#answer(false);
    else if (phase === 'own' || phase === 'done') this.#returnTo(step, screen);
    else if (phase === 'text' && hasMore) this.#returnTo(step, screen + 1);
    else if (this.#goalOf() !== null) this.#runOn();
    else {
      this.#start(session, step + 1); // no time passes between these two steps
      this.#reportMove();
    }
    if (this.#phase === 'end' && lesson.endsInLogs !== null)
      this.#store.dispatch({ type: 'logsAsked', logs: lesson.endsInLogs });
  }

  #choose(option: string): void {
    const [quiz, { verdict }] = [this.#quiz, this.#progress];
    if (quiz && verdict) this.#explain(quiz.turnTo(verdict, option));
    else if (quiz && this.#phase === 'question') this.#update({ chosen: quiz.choose(option), reminders: 0 });
  }

  /** Judges what the reader has chosen, or tells the answer. */
  #answer(isTold: boolean): void {
    const [quiz, { lesson, name, chosen, reminders }] = [this.#quiz, this.#progress];
    if (!quiz || !lesson || name === null) return;
    if (!isTold && chosen.length === 0) {
      this.#update({ reminders: reminders + 1 });
      return;
    }
    const verdict = isTold ? quiz.tell() : quiz.judge();
    const unaided = [...this.#quizzes.values()].filter(({ isUnaided }) => isUnaided).length;
    const questions = lesson.steps.filter(({ question }) => question).length;
    this.#update({
      chosen: quiz.chosen,
      ...syncResults(this.#progress, { scores: { [name]: { unaided, questions } } }),
    });
    this.#explain(verdict);
  }

  /** Shows the trial of the option that a verdict is about. It is played, unless the page is at its end already. */
  #explain(verdict: QuizVerdict, skips = this.#store.state.prefersStill): void {
    const [trial, { atUs }] = [this.#quiz?.trialOf(verdict.about), this.#progress];
    if (!trial) return;
    const isThere = this.#phase === 'verdict' && trial.text === this.#trialText;
    const plays = !skips && !isThere && trial.endUs > atUs;
    this.#trialText = trial.text;
    this.#update({ verdict, slowUntilUs: trial.endUs, removed: trial.removed });
    this.#show(trial.text, plays ? atUs : trial.endUs);
    this.#reportMove();
    this.#store.apply({ type: 'windowMoved', ...windowBefore(this.#store.state.scene.window, trial.endUs) });
    if (plays) this.#store.apply({ type: 'playToggled' });
  }

  /** Goes on to the end of a trial, to the next option to explain, or to the next step. */
  #goOnAfter(verdict: QuizVerdict): void {
    const [quiz, phase, [following]] = [this.#quiz, this.#phase, verdict.ahead];
    if (phase === 'running' && !this.#store.state.scene.playing && !this.#store.state.prefersStill)
      this.#store.apply({ type: 'playToggled' });
    else if (phase !== 'verdict') this.#explain(verdict, true);
    else if (quiz && following !== undefined) this.#explain(quiz.turnTo(verdict, following));
    else if (quiz) this.#leaveQuestion(quiz);
  }

  /** Starts the step after a question, in the lesson's own run. */
  #leaveQuestion(quiz: Quiz): void {
    this.#trialText = null;
    this.#startWith(this.#scenario.canonical, quiz.nextStepUs(), this.#progress.step + 1); // all tasks are still to come
    this.#reportMove();
  }

  /** Makes this the lesson's own run, and starts a step in it. */
  #startWith(text: string, atUs: number, step: number): void {
    this.#ownText = text;
    this.#show(text, atUs);
    if (this.#run.session) this.#start(this.#run.session, step);
  }

  /** Goes back by one screen, or to the current one if anything has happened since it appeared. */
  #back(): void {
    const { step, screen, atUs, isChanged, verdict } = this.#progress;
    const state = this.#store.state;
    const hasLeft =
      verdict !== null || isChanged || state.scene.playing || Math.abs(state.scene.atUs - atUs) > 1;
    if (hasLeft) this.#restartStep();
    else if (screen > 0) this.#returnTo(step, screen - 1);
    else if (step > 0) this.#returnTo(step - 1, this.#lastScreenOf(step - 1));
  }

  /** Goes to the first screen of any step, and does the tasks on the way there. It passes questions without an answer. */
  #goTo(wanted: number): void {
    const { step, lesson } = this.#progress;
    this.#returnTo(Math.min(step, wanted), 0);
    const session = this.#run.session;
    if (!session || !lesson || step >= Math.min(wanted, lesson.steps.length - 1)) {
      this.#arrived();
      return;
    }
    const goOn = () => {
      if (this.#progress.step > step) this.#timer = setTimeout(() => this.#goTo(wanted));
      else this.#arrived();
    };
    if (this.#quiz) this.#leaveQuestion(this.#quiz);
    else if (this.#goalOf() === null) this.#start(session, step + 1);
    else this.#help();
    if (this.#progress.step > step) goOn();
    else this.#fastForward(Number.MAX_SAFE_INTEGER, goOn);
  }

  /** Plays on to the end of the step. If playback runs already, or the reader prefers reduced motion, jumps there. */
  #runOn(): void {
    const { playing, atUs } = this.#store.state.scene;
    const waitsForReader = this.#step?.goal?.isTask && this.#steering === 'reader';
    if (!playing && !this.#store.state.prefersStill) this.#store.apply({ type: 'playToggled' });
    else this.#fastForward(waitsForReader ? atUs + SKIP_US : Number.MAX_SAFE_INTEGER);
  }

  /** Simulates as fast as possible until the step's condition holds, at most up to a time. */
  #fastForward(toUs: number, then?: () => void): void {
    const session = this.#run.session;
    if (session === null || this.#goalOf() === null) {
      then?.();
      return;
    }
    if (!this.#progress.isSearching) this.#update({ isSearching: true });
    const came = this.play(session, toUs, SLICE_MS);
    this.#reportMove();
    if (came === null || came.over || came.atUs >= toUs) {
      this.#stopFastForward();
      then?.();
    } else this.#timer = setTimeout(() => this.#fastForward(toUs, then));
  }

  #stopFastForward(): void {
    clearTimeout(this.#timer);
    if (this.#progress.isSearching) this.#update({ isSearching: false });
  }

  /** Shows a screen in the lesson's own run. What the reader did in tasks after that happens again when time goes on. */
  #returnTo(step: number, screen: number): void {
    const start = this.#starts[step];
    if (!start || this.#progress.lesson === null) return;
    // A solution cannot stay if it changes the moment at which its step began, because the steps before it lead there.
    const isChanged = ({ text, frame }: StepStart) => firstDifferenceUs(this.#ownText, text) <= frame.atUs;
    if (this.#starts.slice(step).some(isChanged)) this.#ownText = start.text;
    this.#trialText = null;
    this.#starts = this.#starts.slice(0, step + 1);
    this.#show(this.#ownText, start.atUs);
    this.#enter(step, screen);
    this.#reportMove();
  }

  /** Returns to the current screen, without anything that the reader did since. */
  #restartStep(): void {
    const { step, screen } = this.#progress;
    this.#ownText = this.#starts[step]?.text ?? this.#ownText;
    this.#returnTo(step, screen);
  }

  /** Shows a run of the lesson's scenario at a time. */
  #show(text: string, atUs: number): void {
    this.#pause();
    const shown = this.#run.session?.text() ?? '';
    if (!this.#isLessonRun() || Number.isFinite(firstDifferenceUs(shown, text))) {
      const { canonical, text: written } = this.#scenario;
      this.#run.open(text === canonical ? written : text, { isLesson: true });
    }
    const { session } = this.#run;
    session?.seek(atUs);
    if (session) this.#compare(session);
  }

  /** Presses a button of a task, and shows what follows. */
  #press(offered: OfferedCommand): void {
    const { step } = this.#progress;
    if (offered.replayFromUs !== null) this.#replay(offered.line, offered.replayFromUs);
    else {
      this.#store.apply({ type: 'commandsWritten', lines: offered.line });
      this.#run.session?.command(offered.line);
      this.#reportMove();
      this.#commanded();
    }
    if (this.#progress.step === step && !this.#store.state.scene.playing) this.#runOn();
  }

  /** Returns to a moment of the lesson's run, with a command that changes the run there. */
  #replay(line: string, fromUs: number): void {
    const start = this.#starts[this.#progress.step];
    if (!start) return;
    this.#show(withCommands(start.text, fromUs, line), fromUs);
    this.#steering = 'replay';
    this.#update({ slowUntilUs: null });
    this.#reportMove();
  }

  /** Begins the step's task anew, and takes it over from the reader. Returns whether time has to run to complete it. */
  #help(): boolean {
    const goal = this.#goalOf();
    if (!goal?.isTask) return false;
    this.#restartStep();
    const [session, first] = [this.#run.session, goal.buttons[0]];
    if (first && first.replayFromUs !== null) this.#replay(first.command, first.replayFromUs);
    else if (session) {
      this.#steering = 'help';
      this.#helper = new TaskHelper();
      this.#giveNextCommand(session, goal);
      this.#reportMove();
    }
    return this.#goalOf() === goal;
  }

  #giveNextCommand(session: Session, goal: Goal): void {
    const next = this.#helper.choose(session.atUs(), () => this.#offeredNow(session, goal));
    if (!next) return;
    session.command(next.line);
    this.#compare(session);
  }

  #reportMove(): void {
    this.#run.moved();
    if (this.#run.session) this.moved(this.#run.session);
  }

  #pause(): void {
    this.#store.apply({ type: 'paused' });
  }
}
