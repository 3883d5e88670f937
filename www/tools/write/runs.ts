// Runs the reader's program: judges it stage by stage in a worker, and fetches what it did in the run on the page.

import { messageOf } from '../../base/browser/errors.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { SolutionPart, Stage } from '../../generated/own.ts';
import { tellRun } from '../storyboard/storyboard.ts';
import { calls, judge } from './exam.ts';
import { programWithout } from './programs.ts';
import { shownRun, verdictOf } from './selectors.ts';
import type { WriteDispatch, WriteState } from './state.ts';

const MOST_PICTURES = 4;

export class Runs {
  readonly #engine: Engine;
  readonly #dispatch: WriteDispatch;
  #judging = new AbortController();
  #removing = new AbortController();
  #calling = new AbortController();
  /** The runs that were fetched last, so that each is fetched once. */
  #drawn = '';
  #called = '';

  constructor(engine: Engine, dispatch: WriteDispatch) {
    this.#engine = engine;
    this.#dispatch = dispatch;
  }

  /** Judges the program in the editor, instead of the one before. */
  async run({ text, course }: WriteState, byHand: boolean): Promise<void> {
    this.#judging.abort();
    this.#judging = new AbortController();
    const { signal } = this.#judging;
    this.#dispatch({ type: 'runBegan', byHand });
    const stages = (course?.stages ?? []).map(({ number }) => number);
    await this.#judge(text, stages, signal, 'reported');
    if (!signal.aborted) this.#dispatch({ type: 'runEnded' });
  }

  /** Looks for a run that breaks the solution of a stage without one of its parts. */
  async remove(stage: Stage, { first, last }: SolutionPart): Promise<void> {
    this.stopRemoval();
    const { signal } = this.#removing;
    this.#dispatch({ type: 'partRemoved', first });
    const stages = Array.from({ length: stage.number }, (_, at) => at + 1);
    const program = programWithout(stage.solution.program, first, last);
    await this.#judge(program, stages, signal, 'removalReported');
  }

  stopRemoval(): void {
    this.#removing.abort();
    this.#removing = new AbortController();
  }

  stop(): void {
    this.#judging.abort();
    this.#removing.abort();
    this.#calling.abort();
  }

  async #judge(
    program: string,
    stages: readonly number[],
    signal: AbortSignal,
    type: 'reported' | 'removalReported',
  ): Promise<void> {
    try {
      await judge(program, stages, (report) => this.#dispatch({ type, report }), signal);
    } catch (thrown) {
      if (signal.aborted) return;
      this.#dispatch({ type: 'refused', message: messageOf(thrown) });
    }
  }

  /** Fetches what the page needs to show the run of this state. */
  follow(state: WriteState): void {
    const verdict = verdictOf(state);
    const { run: broken = null, wrongStep = null } = verdict.type === 'broken' ? verdict.report : {};
    if (broken !== null && broken.text !== state.board?.text && broken.text !== this.#drawn) {
      this.#drawn = broken.text;
      // The page shows the sentence first.
      setTimeout(() =>
        this.#dispatch({
          type: 'storyboardMade',
          board: tellRun(this.#engine, broken, MOST_PICTURES, wrongStep),
        }),
      );
    }
    const run = shownRun(state);
    if (run !== null && run !== this.#called) {
      this.#called = run;
      void this.#call(run);
    }
  }

  async #call(text: string): Promise<void> {
    this.#calling.abort();
    this.#calling = new AbortController();
    // If this fails, the page works without marks in the program.
    const list = await calls(text, this.#calling.signal).catch(() => null);
    if (list !== null) this.#dispatch({ type: 'called', calls: { text, list } });
  }
}
