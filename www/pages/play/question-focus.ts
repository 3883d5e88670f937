// When *Ask the logs* closes, the focus goes on to the story that plays an answer, or back to the button that opened the view.

import { screenOf } from '../../scene/screen.ts';
import { playsAnswer, type State } from '../../state/state.ts';

export class QuestionFocus {
  #wasAsking = false;

  /** Call it after each rendering. */
  follow(root: Element, state: State): void {
    const isAsking = screenOf(state).layout === 'question';
    const next = playsAnswer(state) ? '.stage-controls .primary' : '.ask-logs';
    if (this.#wasAsking && !isAsking) root.querySelector<HTMLElement>(next)?.focus({ preventScroll: true });
    this.#wasAsking = isAsking;
  }
}
