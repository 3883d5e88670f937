// Plays the run until the condition of the current step holds, and gives the commands of its task. The engine decides when a step is
// complete; a lesson never shows anything that the engine did not do.

import type { Session } from '../../../base/engine/engine.ts';
import type { PlayResult } from '../../../stage/controller/controller.ts';
import type { Run } from '../../../stage/controller/run.ts';
import type { Store } from '../../../stage/controller/store.ts';
import { screenOf } from '../../../stage/scene/screen.ts';
import type { Goal } from '../lesson.ts';
import { SLOW_PART_US } from '../phase.ts';
import type { OfferedCommand } from '../progress.ts';
import { nextCheckUs } from './checks.ts';
import { TaskHelper } from './commands.ts';
import type { LessonCursor } from './cursor.ts';
import { withCommands } from './original-run.ts';

/** The simulated time between two checks that only estimate when a step will end. */
const ESTIMATE_US = 5_000;
/** The longest time for which fast-forwarding may block the page at once. */
const SLICE_MS = 60;
/** How far *Skip ahead* moves the time while the task of a step is still to be done. */
const SKIP_US = 300_000;
/** How long a replay plays if it does not complete its task. */
const REPLAY_US = 800_000;

export class StepPlayer {
  readonly #store: Store;
  readonly #run: Run;
  readonly #cursor: LessonCursor;
  #helper = new TaskHelper();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(store: Store, run: Run, cursor: LessonCursor) {
    this.#store = store;
    this.#run = run;
    this.#cursor = cursor;
  }

  /** Plays on until the step's condition holds. Returns `null` if the step has no condition. */
  play(session: Session, toUs: number, budgetMs: number, unseenFrom?: number): PlayResult | null {
    const { verdict } = this.#cursor.progress;
    if (verdict && this.#cursor.phase === 'running') {
      const atUs = session.playTo(Math.min(toUs, verdict.endUs), budgetMs);
      return { atUs, over: atUs >= verdict.endUs };
    }
    const goal = this.#cursor.goalOf();
    if (goal === null) return null;
    this.#estimateEnd(session, goal);
    const until = performance.now() + budgetMs;
    let atUs = session.atUs();
    const restUs = this.#nextRestUs(goal, atUs);
    let over = false;
    do {
      const check = nextCheckUs(atUs);
      const next = Math.min(toUs, check);
      // While the lesson steers, the run goes on to what the task is about.
      const pauseFrom = this.#cursor.steering === 'reader' ? unseenFrom : undefined;
      const reached = session.playTo(next, Math.max(1, until - performance.now()), pauseFrom);
      atUs = session.atUs();
      this.#cursor.checkedUs = Math.max(this.#cursor.checkedUs, atUs);
      over = session.stoppedAtViolation() || session.isOver() || atUs >= restUs;
      if ((atUs === check || over) && this.#holds(session, goal)) {
        this.#complete(session, goal);
        return { atUs: session.atUs(), over: true };
      }
      if (over || reached < next) break;
      if (atUs === check && this.#cursor.steering === 'help') this.#giveNextCommand(session, goal);
    } while (atUs < toUs && performance.now() < until);
    if (over && this.#cursor.steering === 'replay') this.#cursor.steering = 'reader'; // it has not completed the task
    this.#cursor.offer(session, goal);
    return { atUs, over };
  }

  /** In a task with controls, playback pauses once a command has had its effect, so that the reader has time to think. */
  #nextRestUs({ controls }: Goal, atUs: number): number {
    const { steering, progress } = this.#cursor;
    if (controls.length === 0 || steering === 'help') return Infinity;
    const restUs =
      steering === 'replay' ? progress.atUs + REPLAY_US : (progress.slowUntilUs ?? Infinity) + SKIP_US;
    return atUs < restUs ? restUs : Infinity;
  }

  /** Looks ahead for the end of the step, so that the stage can slow down before it. */
  #estimateEnd(session: Session, goal: Goal): void {
    const { slowUntilUs, isSearching, isChanged } = this.#cursor.progress;
    const isForeseeable = goal.isTask ? this.#cursor.steering === 'replay' : !isChanged;
    if (slowUntilUs !== null || isSearching || !isForeseeable) return;
    const [fromUs, until] = [session.atUs(), performance.now() + 2 * SLICE_MS];
    const restUs = this.#nextRestUs(goal, fromUs);
    do session.playTo(session.atUs() + ESTIMATE_US, SLICE_MS);
    while (
      !session.isOver() &&
      session.atUs() < restUs &&
      !this.#holds(session, goal) &&
      performance.now() < until
    );
    this.#cursor.update({ slowUntilUs: session.atUs() });
    session.seek(fromUs);
  }

  /** Called after the playhead was moved or a command was given. */
  moved(session: Session): void {
    if (this.#cursor.progress.lesson === null) return;
    this.#cursor.compare(session);
    const goal = this.#cursor.goalOf();
    if (goal === null || this.#cursor.progress.isSearching) return;
    if (!goal.isTask) this.#checkPassedTime(session);
    else if (this.#holds(session, goal)) this.#complete(session, goal);
    else this.#cursor.offer(session, goal);
  }

  /** If the reader has jumped ahead, looks for the moment in between at which the step ends, because the next step describes that one. */
  #checkPassedTime(session: Session): void {
    const atUs = session.atUs();
    if (this.#cursor.progress.isChanged || atUs <= this.#cursor.checkedUs) return;
    session.seek(this.#cursor.checkedUs);
    this.fastForward(atUs);
  }

  /** Called after a command for the cluster. If the step has a task, playback starts and shows the consequences. */
  commanded(): void {
    const session = this.#run.session;
    this.#cursor.steering = 'reader';
    if (this.#store.state.scene.selection !== null) this.#closeMenu();
    if (!session || !this.#cursor.goalOf()?.isTask) return;
    this.#cursor.update({ slowUntilUs: session.atUs() + SLOW_PART_US, isHintShown: false });
    if (!this.#store.state.prefersStill && !this.#store.state.scene.playing)
      this.#store.apply({ type: 'playToggled' });
  }

  /** While the lesson steers, the buttons depend on whether playback is paused. */
  updateOffer(): void {
    const [session, goal] = [this.#run.session, this.#cursor.goalOf()];
    if (session && goal && this.#cursor.steering !== 'reader') this.#cursor.offer(session, goal);
  }

  #complete(session: Session, goal: Goal): void {
    this.stopFastForward();
    this.#cursor.pause();
    if (goal.isTask) this.#cursor.ownText = session.text(); // the next steps continue from what the reader did
    this.#cursor.start(session, this.#cursor.progress.step + 1, goal.isTask);
    this.#closeMenu();
  }

  /** On the stage, an open menu would cover what happens. */
  #closeMenu(): void {
    if (screenOf(this.#store.state).layout === 'lesson') this.#store.apply({ type: 'selectionCleared' });
  }

  /** Whether the step's condition holds now. */
  #holds(session: Session, goal: Goal): boolean {
    if (this.#cursor.progress.isChanged && !goal.isTask) return false; // the next step would describe another run
    return this.#cursor.stepEvents?.holds(session, goal) ?? false;
  }

  /** Plays on to the end of the step. If playback runs already, or the reader prefers reduced motion, jumps there. */
  runOn(): void {
    const { playing, atUs } = this.#store.state.scene;
    const waitsForReader = this.#cursor.step?.goal?.isTask && this.#cursor.steering === 'reader';
    if (!playing && !this.#store.state.prefersStill) this.#store.apply({ type: 'playToggled' });
    else this.fastForward(waitsForReader ? atUs + SKIP_US : Number.MAX_SAFE_INTEGER);
  }

  /** Simulates as fast as possible until the step's condition holds, at most up to a time. */
  fastForward(toUs: number, then?: () => void): void {
    const session = this.#run.session;
    if (session === null || this.#cursor.goalOf() === null) {
      then?.();
      return;
    }
    if (!this.#cursor.progress.isSearching) this.#cursor.update({ isSearching: true });
    const came = this.play(session, toUs, SLICE_MS);
    this.#cursor.reportMove();
    if (came === null || came.over || came.atUs >= toUs) {
      this.stopFastForward();
      then?.();
    } else this.defer(() => this.fastForward(toUs, then));
  }

  /** Continues after the page has had its turn, unless `stopFastForward` comes first. */
  defer(work: () => void): void {
    this.#timer = setTimeout(work);
  }

  stopFastForward(): void {
    clearTimeout(this.#timer);
    if (this.#cursor.progress.isSearching) this.#cursor.update({ isSearching: false });
  }

  /** Presses a button of a task, and shows what follows. */
  press(offered: OfferedCommand): void {
    const { step } = this.#cursor.progress;
    if (offered.replayFromUs !== null) this.#replay(offered.line, offered.replayFromUs);
    else {
      this.#store.apply({ type: 'commandsWritten', lines: offered.line });
      this.#run.session?.command(offered.line);
      this.#cursor.reportMove();
      this.commanded();
    }
    if (this.#cursor.progress.step === step && !this.#store.state.scene.playing) this.runOn();
  }

  /** Returns to a moment of the lesson's run, with a command that changes the run there. */
  #replay(line: string, fromUs: number): void {
    const start = this.#cursor.starts[this.#cursor.progress.step];
    if (!start) return;
    this.#cursor.show(withCommands(start.text, fromUs, line), fromUs);
    this.#cursor.steering = 'replay';
    this.#cursor.update({ slowUntilUs: null, isHintShown: false });
    this.#cursor.reportMove();
  }

  /** Begins the step's task anew, and takes it over from the reader. Returns whether time has to run to complete it. */
  help(): boolean {
    const goal = this.#cursor.goalOf();
    if (!goal?.isTask) return false;
    this.#cursor.restartStep();
    const [session, first] = [this.#run.session, goal.buttons[0]];
    if (first && first.replayFromUs !== null) this.#replay(first.command, first.replayFromUs);
    else if (session) {
      this.#cursor.steering = 'help';
      this.#helper = new TaskHelper();
      this.#giveNextCommand(session, goal);
      this.#cursor.reportMove();
    }
    return this.#cursor.goalOf() === goal;
  }

  #giveNextCommand(session: Session, goal: Goal): void {
    const next = this.#helper.choose(session.atUs(), () => this.#cursor.offeredNow(session, goal.buttons));
    if (!next) return;
    session.command(next.line);
    this.#cursor.compare(session);
  }
}
