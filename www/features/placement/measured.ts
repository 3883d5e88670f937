// Runs work in slices for as long as a part of the page shows its result, and draws that part again as it proceeds.

import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { timeSlices } from '../../base/browser/time-slices.ts';
import { isRefusal } from '../../base/engine/engine.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import { currentLabels, withLabels } from '../../base/translations/t.ts';
import { keyOf, measure, type Placement, type Question, unanswered } from './placement.ts';

export interface Work<Result> {
  /** Work with the same key has the same result. */
  readonly key: string;
  /** `steps` fills `result`. */
  begin(): { result: Result; steps: Sliced<unknown> };
}

export interface Progress<Result> {
  readonly result: Result;
  /** 1 when the work has ended. */
  share: number;
  /** Why the engine has refused a copy. */
  refusal?: string;
}

export const placementWork = (question: Question): Work<Placement> => ({
  key: keyOf(question),
  begin() {
    const result = unanswered(question);
    return { result, steps: measure(result) };
  },
});

const MOST_KEPT = 12;
const finished = new Map<string, Progress<unknown>>();

class Measured extends AsyncDirective {
  #key: string | undefined;
  #progress: Progress<unknown> | undefined;
  #redraw = (): void => {};

  render<Result>(work: Work<Result>, draw: (progress: Progress<Result>) => unknown): unknown {
    if (work.key !== this.#key) {
      this.#key = work.key;
      this.#progress = finished.get(work.key) ?? this.#begin(work);
    }
    const [progress, labels] = [this.#progress as Progress<Result>, currentLabels()];
    this.#redraw = () => withLabels(labels, () => this.setValue(draw(progress)));
    return draw(progress);
  }

  protected override disconnected(): void {
    this.#key = this.#progress = undefined;
  }

  #begin(work: Work<unknown>): Progress<unknown> {
    const { result, steps } = work.begin();
    const progress = { result, share: 0 };
    setTimeout(() => this.#run(work.key, progress, steps));
    return progress;
  }

  async #run(key: string, progress: Progress<unknown>, steps: Sliced<unknown>): Promise<void> {
    const pauseIfDue = timeSlices();
    try {
      while (this.#progress === progress) {
        const step = steps.next();
        if (step.done) break;
        if (step.value > progress.share) {
          progress.share = Math.min(step.value, 0.99);
          this.#redraw();
        }
        await pauseIfDue();
      }
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      progress.refusal = thrown.message;
    } finally {
      steps.return(undefined);
    }
    if (this.#progress !== progress) return;
    progress.share = 1;
    if (finished.size >= MOST_KEPT) finished.clear();
    finished.set(key, progress);
    this.#redraw();
  }
}

export const measured = directive(Measured) as <Result>(
  work: Work<Result>,
  draw: (progress: Progress<Result>) => unknown,
) => unknown;
