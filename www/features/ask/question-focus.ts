// When *Ask the logs* closes, the focus goes on to the story that plays an answer or to the lesson, or back to the button that opened the view.

import { screenOf } from '../../stage/scene/screen.ts';
import { playsAnswer, type State } from '../../stage/state/state.ts';

export class QuestionFocus {
  #wasAsking = false;

  /** Call it after each rendering. */
  follow(root: Element, state: State): void {
    const { layout } = screenOf(state);
    const isAsking = layout === 'question';
    if (this.#wasAsking && !isAsking) {
      const find = (selector: string) => root.querySelector<HTMLElement>(selector);
      const canContinue = playsAnswer(state) || layout === 'lesson';
      const next = find(canContinue ? '.stage-controls .primary' : '.opens-tools, .ask-logs');
      // Free play has no *Continue*.
      (next ?? find('.stage-controls button'))?.focus({ preventScroll: true });
    }
    this.#wasAsking = isAsking;
  }
}
