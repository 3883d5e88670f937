// Leads through a question: the choice, the score, the trial and explanation of each option, and the return to the lesson's run.

import type { Store } from '../../../stage/controller/store.ts';
import type { QuizVerdict } from '../progress.ts';
import type { LessonCursor } from './cursor.ts';
import { windowBefore } from './position.ts';
import type { Quiz } from './quiz.ts';

export class QuestionFlow {
  readonly #store: Store;
  readonly #cursor: LessonCursor;

  constructor(store: Store, cursor: LessonCursor) {
    this.#store = store;
    this.#cursor = cursor;
  }

  choose(option: string): void {
    const [quiz, { verdict }] = [this.#cursor.quiz, this.#cursor.progress];
    if (quiz && verdict) this.explain(quiz.turnTo(verdict, option));
    else if (quiz && this.#cursor.phase === 'question')
      this.#cursor.update({ chosen: quiz.choose(option), reminders: 0 });
  }

  /** Judges what the reader has chosen, or tells the answer. */
  answer(isTold: boolean): void {
    const [quiz, { step, answers, chosen, reminders }] = [this.#cursor.quiz, this.#cursor.progress];
    if (!quiz) return;
    if (!isTold && chosen.length === 0) {
      this.#cursor.update({ reminders: reminders + 1 });
      return;
    }
    const verdict = isTold ? quiz.tell() : quiz.judge();
    const answer = { chosen: quiz.chosen, result: verdict.result };
    // Only the first answer counts, because the page explains it.
    this.#cursor.update({ chosen: quiz.chosen, answers: { [step]: answer, ...answers } });
    this.#cursor.save();
    this.explain(verdict);
  }

  /** Shows the verdict of a link or of a stored answer. Its reader has seen the solution, so a later answer earns no point. */
  resume(quiz: Quiz, about?: string): void {
    const { step, answers } = this.#cursor.progress;
    this.#cursor.update({ answers: { [step]: { chosen: [], result: 'told' }, ...answers } });
    this.explain(quiz.resume(about), true);
  }

  /** Shows the trial of the option that a verdict is about. It is played, unless the page is at its end already. */
  explain(verdict: QuizVerdict, skips = this.#store.state.prefersStill): void {
    const [trial, { atUs }] = [this.#cursor.quiz?.trialOf(verdict.about), this.#cursor.progress];
    if (!trial) return;
    const isThere = this.#cursor.phase === 'verdict' && trial.text === this.#cursor.trialText;
    const plays = !skips && !isThere && trial.endUs > atUs;
    this.#cursor.trialText = trial.text;
    this.#cursor.update({ verdict, slowUntilUs: trial.endUs, removed: trial.removed });
    this.#cursor.show(trial.text, plays ? atUs : trial.endUs);
    this.#cursor.reportMove();
    this.#store.apply({ type: 'windowMoved', ...windowBefore(this.#store.state.scene.window, trial.endUs) });
    if (plays) this.#store.apply({ type: 'playToggled' });
  }

  /** Goes on to the end of a trial, to the next option to explain, or to the next step. */
  goOnAfter(verdict: QuizVerdict): void {
    const [quiz, phase, [following]] = [this.#cursor.quiz, this.#cursor.phase, verdict.ahead];
    if (phase === 'running' && !this.#store.state.scene.playing && !this.#store.state.prefersStill)
      this.#store.apply({ type: 'playToggled' });
    else if (phase !== 'verdict') this.explain(verdict, true);
    else if (quiz && following !== undefined) this.explain(quiz.turnTo(verdict, following));
    else if (quiz) this.leaveQuestion(quiz);
  }

  /** Starts the step after a question, in the lesson's own run. */
  leaveQuestion(quiz: Quiz): void {
    this.#cursor.trialText = null;
    this.#cursor.startWith(
      this.#cursor.scenario.canonical,
      quiz.nextStepUs(),
      this.#cursor.progress.step + 1,
    ); // all tasks are still to come
    this.#cursor.reportMove();
  }
}
