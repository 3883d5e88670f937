// A question while its lesson is open: what the reader has chosen, what the engine says, and which options need an explanation.

import type { QuizVerdict } from '../progress.ts';
import type { LessonQuestion, QuestionOption } from '../question.ts';
import { type AskedAt, type OptionTrial, runTrial } from './trial.ts';

export class Quiz {
  readonly #question: LessonQuestion;
  readonly #asked: AskedAt;
  readonly #trials = new Map<QuestionOption, OptionTrial>();
  #chosen: readonly string[] = [];

  constructor(question: LessonQuestion, asked: AskedAt) {
    this.#question = question;
    this.#asked = asked;
  }

  get chosen(): readonly string[] {
    return this.#chosen;
  }

  /** The choices may be from an earlier version of the lesson. */
  set chosen(ids: readonly string[]) {
    const known = this.#question.options.flatMap(({ id }) => (ids.includes(id) ? id : []));
    this.#chosen = this.#question.subject.kind === 'outcome' ? known.slice(-1) : known;
  }

  /** Chooses an option, and returns all chosen ones. A second choice of a server or entry takes the first one back. */
  choose(id: string): readonly string[] {
    const others = this.#chosen.filter((one) => one !== id);
    if (this.#question.subject.kind === 'outcome') this.#chosen = [id];
    else this.#chosen = this.#chosen.includes(id) ? others : [...others, id];
    return this.#chosen;
  }

  /** Explains each wrong choice, each missed server or entry, and then the main point. */
  judge(): QuizVerdict {
    const { options } = this.#question;
    const isChosen = ({ id }: QuestionOption) => this.#chosen.includes(id);
    const wrong = options.filter((option) => isChosen(option) && !this.#trial(option).isRight);
    const missed = options.filter((option) => !isChosen(option) && this.#trial(option).isRight);
    const mistakes = [...wrong, ...missed];
    return this.#verdict(mistakes.length === 0 ? 'right' : 'wrong', mistakes);
  }

  tell(): QuizVerdict {
    this.#chosen = [];
    return this.#verdict('told', []);
  }

  /** The verdict of a link, which has come as far as this option, or of a stored answer. */
  resume(about?: string): QuizVerdict {
    const verdict = this.#chosen.length > 0 ? this.judge() : this.tell();
    if (about === undefined) return verdict;
    return this.turnTo({ ...verdict, ahead: verdict.ahead.slice(verdict.ahead.indexOf(about) + 1) }, about);
  }

  /** The same verdict, about another option. */
  turnTo(verdict: QuizVerdict, about: string): QuizVerdict {
    const { endUs = verdict.endUs } = this.trialOf(about) ?? {};
    return { ...verdict, about, ahead: verdict.ahead.filter((id) => id !== about), endUs };
  }

  trialOf(id: string): OptionTrial | undefined {
    const option = this.#question.options.find((one) => one.id === id);
    return option && this.#trial(option);
  }

  /** The time at which the lesson goes on. A trial with commands of its own leaves the lesson's run where it was. */
  nextStepUs(): number {
    const ofOwnRun = this.#question.options.find(({ tried }) => tried.length === 0);
    return ofOwnRun ? this.#trial(ofOwnRun).endUs : this.#asked.atUs;
  }

  #trial(option: QuestionOption): OptionTrial {
    const trial = this.#trials.get(option) ?? runTrial(option, this.#asked);
    this.#trials.set(option, trial);
    return trial;
  }

  #verdict(result: QuizVerdict['result'], mistakes: readonly QuestionOption[]): QuizVerdict {
    const { subject, options } = this.#question;
    const right = options.filter((option) => this.#trial(option).isRight);
    const main = subject.kind === 'outcome' ? right : options.filter(({ paragraph }) => paragraph === 0);
    const [about = '', ...ahead] = [...mistakes, ...main]
      .filter(({ paragraph }, i, all) => all.findIndex((one) => one.paragraph === paragraph) === i)
      .map(({ id }) => id);
    const verdict = { result, right: right.map(({ id }) => id), about, ahead, endUs: this.#asked.atUs };
    return this.turnTo(verdict, about);
  }
}
