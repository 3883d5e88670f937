// The reader's place in a lesson. It remembers where each step began, and puts the run and the moment of a screen on the page.

import { requestPersistence } from '../../../base/browser/storage.ts';
import { clusterState, stateWithMessages } from '../../../base/engine/cluster-state.ts';
import type { Session } from '../../../base/engine/engine.ts';
import { withLabels } from '../../../base/translations/t.ts';
import type { Run } from '../../../stage/controller/run.ts';
import { labelsOf } from '../../../stage/state/language.ts';
import type { Goal, Lesson, LessonStep, TaskButton } from '../lesson.ts';
import { type LessonPhase, lessonPhase } from '../phase.ts';
import { type LessonPlace, type LessonProgress, NO_PROGRESS, type OfferedCommand } from '../progress.ts';
import type { LessonStore } from '../state.ts';
import { offeredCommands } from './commands.ts';
import { isReplayOf, reasonFor } from './feedback.ts';
import { firstDifferenceUs, lastAddedCommand } from './original-run.ts';
import { positionOf, windowBefore } from './position.ts';
import { Quiz } from './quiz.ts';
import { saveProgress } from './saved.ts';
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

export class LessonCursor {
  readonly #store: LessonStore;
  readonly #run: Run;
  readonly #onMove: (session: Session) => void;
  /** The scenario as its author wrote it, and in canonical form. */
  scenario = { text: '', canonical: '' };
  /** The lesson's own run in canonical form: its scenario, with the commands that completed its tasks so far. */
  ownText = '';
  /** The run that the page shows instead, to explain an option of a question. */
  trialText: string | null = null;
  /** The questions that the reader has reached, by their steps. */
  quizzes = new Map<number, Quiz>();
  /** Where each step began, for the steps that the reader has reached. */
  starts: ReachedStep[] = [];
  /** The time up to which the condition of a step without a task was checked. */
  checkedUs = 0;
  steering: Steering = 'reader';
  /** The run that `#events` follows. */
  #followedText = '';
  #events: StepEvents | null = null;
  /** The place at the last call of `save`. `null` until the lesson has opened, because opening it stores nothing. */
  #lastPlace: LessonPlace | null = null;
  /** Whether the lesson is passing the steps on its way to another one. Those places are not the reader's. */
  isPassing = false;
  /** Whether a link has opened the last step before the reader got there. Reading that step then completes nothing. */
  isGlancing = false;
  /** Whether playback is showing what the reader's last move does. */
  #isMovePlaying = false;
  /** Whether the reader has completed a task. The tasks on the way to a chosen step need no record, because they end the same each time. */
  #hasSolved = false;

  constructor(store: LessonStore, run: Run, onMove: (session: Session) => void) {
    this.#store = store;
    this.#run = run;
    this.#onMove = onMove;
  }

  get progress(): LessonProgress {
    return this.#store.state.lessonProgress ?? NO_PROGRESS;
  }

  update(change: Partial<LessonProgress>): void {
    const progress = { ...this.progress, ...change };
    this.#store.apply({ type: 'lessonProgressChanged', progress, mode: positionOf(progress) });
  }

  get #place(): LessonPlace {
    const { step, screen, round, answers, isChanged } = this.progress;
    const [start, session] = [this.starts[step], this.#run.session];
    const isSolved = start && this.#hasSolved && this.ownText !== this.scenario.canonical;
    const hasMoves = session && isChanged && this.goalOf()?.isTask;
    return {
      step,
      screen,
      at: Date.now(),
      round,
      answers,
      ...(isSolved && { solution: { text: this.ownText, atUs: start.frame.atUs } }),
      ...(hasMoves && { moves: { text: session.text(), atUs: session.atUs() } }),
    };
  }

  /** Call this once the lesson has opened. What changes from now on is the reader's doing. */
  startSaving(): void {
    if (!this.progress.isRestoring && this.progress.lesson) this.#lastPlace ??= this.#place;
  }

  stopSaving(): void {
    this.#lastPlace = null;
    this.#isMovePlaying = false;
    this.isPassing = false;
    this.isGlancing = false;
  }

  /** Stores the reader's place, answers, moves and results, if they have changed any. */
  save(): void {
    const from = this.#lastPlace;
    if (from === null || this.isPassing || !this.progress.isOriginalRun) return;
    const to = this.#place;
    if (this.isGlancing && to.step === from.step) return;
    this.isGlancing = false;
    const hasMoved = to.moves?.text !== from.moves?.text;
    const isSameScreen = to.step === from.step && to.screen === from.screen;
    if (isSameScreen && !hasMoved && to.answers === from.answers) return;
    this.#isMovePlaying = hasMoved && to.moves !== undefined;
    this.#saveStep(from, to);
  }

  /** Call this when playback has paused. The lesson then reopens with the result of the last move. */
  saveMoveResult(): void {
    if (this.#isMovePlaying && this.#lastPlace) this.#saveStep(this.#lastPlace, this.#place);
    this.#isMovePlaying = false;
  }

  #saveStep(from: LessonPlace, to: LessonPlace): void {
    const { isEmbedded } = this.#store.state;
    const { name, lesson, completed } = this.progress;
    const isAtEnd = to.screen === lesson?.steps[to.step]?.screens.length;
    if (isAtEnd && name !== null && !completed.includes(name)) {
      this.update({ completed: [...completed, name] });
      if (!isEmbedded) requestPersistence(); // an embed must not prompt on another site
    }
    this.update(saveProgress(this.progress, from, to, isEmbedded));
    this.#lastPlace = { ...to, answers: this.progress.answers };
  }

  /** Opens the lesson's scenario and shows its first screen. */
  begin(lesson: Lesson, scenario: string): void {
    this.stopSaving();
    this.#hasSolved = false;
    this.#run.open(scenario, { isLesson: true });
    this.ownText = this.#run.text;
    this.scenario = { text: scenario, canonical: this.ownText };
    this.starts = [];
    this.quizzes = new Map();
    this.update({ lesson, isOriginalRun: true });
    this.#run.session?.seek(lesson.fromUs);
    if (this.#run.session) this.start(this.#run.session, 0);
    this.reportMove();
  }

  /** Whether the page runs the lesson's scenario, perhaps with commands of the reader. */
  isLessonRun(session = this.#run.session): boolean {
    const first = this.starts[0]?.frame;
    const { title, seed } = session ? clusterState(session) : {};
    return first !== undefined && title === first.title && seed === first.seed;
  }

  get step(): LessonStep | undefined {
    return this.progress.lesson?.steps[this.progress.step];
  }

  get phase(): LessonPhase | null {
    return lessonPhase(this.#store.state);
  }

  /** The question of the current step, if it has one. */
  get quiz(): Quiz | undefined {
    return this.quizzes.get(this.progress.step);
  }

  /** The condition of the current step, while the page shows its own scenario. */
  goalOf(): Goal | null {
    return this.progress.isOriginalRun ? (this.step?.goal ?? null) : null;
  }

  /** Starts a step at the playhead, and stores the place so that the reader can return to it. */
  start(session: Session, step: number, isJustDone = false): void {
    const frame = stateWithMessages(session);
    const last = session.events(frame.seq - 1, 1)[0]?.atUs ?? 0;
    const atUs = last === frame.atUs ? frame.atUs : frame.atUs - 1;
    const removed = step > 0 ? (this.stepEvents?.removed(session) ?? []) : [];
    this.starts = [...this.starts.slice(0, step), { atUs, frame, text: this.ownText, removed }];
    const { lesson, answers } = this.progress;
    const question = lesson?.steps[step]?.question;
    if (question && !this.quizzes.has(step)) {
      const quiz = new Quiz(question, { text: this.scenario.canonical, atUs });
      quiz.chosen = answers[step]?.chosen ?? [];
      this.quizzes.set(step, quiz);
    }
    if (isJustDone && !this.isPassing && !this.progress.isRestoring) this.#hasSolved = true;
    this.enter(step, 0, isJustDone);
    const goal = this.goalOf();
    if (goal !== null) this.offer(session, goal);
  }

  /** Shows a screen of a step that the reader has reached, and moves the playhead to the moment that it describes. */
  enter(step: number, screen: number, isJustDone = false): void {
    const { lesson } = this.progress;
    const [start, session] = [this.starts[step], this.#run.session];
    if (!start || !session || !lesson) return;
    this.#events = null;
    this.checkedUs = start.frame.atUs;
    this.steering = 'reader';
    this.trialText = null;
    // A question about a replay shows the moment at which the replay will begin.
    const asks = !isJustDone && screen === this.lastScreenOf(step);
    const atUs = (asks ? lesson.steps[step]?.goal?.buttons[0]?.replayFromUs : null) ?? start.atUs;
    if (session.atUs() !== atUs) session.seek(atUs);
    const captionAtStart = clusterState(session).said;
    this.update({
      step,
      screen,
      atUs,
      slowUntilUs: null,
      isJustDone,
      removed: start.removed,
      captionAtStart,
      isChanged: false,
      feedback: null,
      offered: [],
      controls: [],
      isHintShown: false,
      chosen: this.quizzes.get(step)?.chosen ?? [],
      reminders: 0,
      verdict: null,
    });
    this.#store.apply({ type: 'windowMoved', ...windowBefore(this.#store.state.scene.window, atUs) });
    this.save();
  }

  lastScreenOf(step: number): number {
    return (this.progress.lesson?.steps[step]?.screens.length ?? 1) - 1;
  }

  /** Compares the run on the page with the lesson's own run. */
  compare(session: Session): void {
    const text = session.text();
    const isNewText = text !== this.#followedText;
    if (isNewText) this.#events = null;
    this.#followedText = text;
    const { isOriginalRun, isChanged } = this.progress;
    const isOurs = this.isLessonRun(session);
    const own = this.trialText ?? this.ownText;
    const differs = isOurs && Number.isFinite(firstDifferenceUs(text, own));
    if (isOurs !== isOriginalRun || differs !== isChanged || (differs && isNewText)) {
      const lastChange = differs ? lastAddedCommand(text, own) : null;
      this.update({ isOriginalRun: isOurs, isChanged: differs, lastChange });
    }
  }

  /** The events since the current step began, in the run on the page. */
  get stepEvents(): StepEvents | null {
    const start = this.starts[this.progress.step];
    if (start) this.#events ??= new StepEvents(start);
    return this.#events;
  }

  offeredNow(session: Session, buttons: Goal['buttons']): readonly OfferedCommand[] {
    return buttons.length > 0
      ? offeredCommands(buttons, this.stepEvents?.context(session, false) ?? null)
      : [];
  }

  /** Keeps the buttons and the feedback of a task up to date with the cluster. */
  offer(session: Session, goal: Goal): void {
    // A paused reader can take over, like one who opens a link to this moment.
    const isPaused = !this.#store.state.scene.playing && !this.progress.isSearching;
    const now = withLabels(labelsOf(this.#store.state), () => ({
      offered: this.steering === 'reader' || isPaused ? this.offeredNow(session, goal.buttons) : [],
      controls: this.offeredNow(session, goal.controls),
      feedback: this.#feedback(session, goal),
    }));
    const { offered, controls, feedback } = this.progress;
    if (JSON.stringify(now) !== JSON.stringify({ offered, controls, feedback })) this.update(now);
  }

  #feedback(session: Session, goal: Goal): LessonProgress['feedback'] {
    const [{ isChanged, lastChange }, events] = [this.progress, this.stepEvents];
    if (!goal.isTask || !isChanged || !events || !lastChange || lastChange.atUs > session.atUs()) return null;
    const isReplayed = (button: TaskButton) => isReplayOf(button, lastChange, session.text());
    if (goal.buttons.some(isReplayed)) return null; // the solution needs no comment
    const needsLogs = goal.reasons.some(({ when }) => when?.needsLogs);
    const context = events.context(session, needsLogs);
    if (!context) return null;
    const move = events.move(session, lastChange);
    return {
      result: goal.controls.some(isReplayed) ? null : move.describe(),
      reason: reasonFor(goal, { ...context, move }),
    };
  }

  /** Makes this the lesson's own run, and starts a step in it. */
  startWith(text: string, atUs: number, step: number): void {
    this.ownText = text;
    if (text !== this.scenario.canonical) this.#hasSolved = true;
    this.show(text, atUs);
    if (this.#run.session) this.start(this.#run.session, step);
  }

  /** Shows a screen in the lesson's own run. What the reader did in tasks after that happens again when time goes on. */
  returnTo(step: number, screen: number): void {
    const start = this.starts[step];
    if (!start || this.progress.lesson === null) return;
    // A solution cannot stay if it changes the moment at which its step began, because the steps before it lead there.
    const isChanged = ({ text, frame }: StepStart) => firstDifferenceUs(this.ownText, text) <= frame.atUs;
    if (this.starts.slice(step).some(isChanged)) this.ownText = start.text;
    this.trialText = null;
    this.starts = this.starts.slice(0, step + 1);
    this.show(this.ownText, start.atUs);
    this.enter(step, screen);
    this.reportMove();
  }

  /** Returns to the current screen, without anything that the reader did since. */
  restartStep(): void {
    const { step, screen } = this.progress;
    this.ownText = this.starts[step]?.text ?? this.ownText;
    this.returnTo(step, screen);
  }

  /** Shows a run of the lesson's scenario at a time. */
  show(text: string, atUs: number): void {
    this.pause();
    const shown = this.#run.session?.text() ?? '';
    if (!this.isLessonRun() || Number.isFinite(firstDifferenceUs(shown, text))) {
      const { canonical, text: written } = this.scenario;
      this.#run.open(text === canonical ? written : text, { isLesson: true });
    }
    const { session } = this.#run;
    session?.seek(atUs);
    if (session) this.compare(session);
  }

  reportMove(): void {
    this.#run.moved();
    if (this.#run.session) this.#onMove(this.#run.session);
  }

  pause(): void {
    this.#store.apply({ type: 'paused' });
  }
}
