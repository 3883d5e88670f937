// A line of the analysis has a fixed height. If its text is too long, it shows only the sentences that fit whole. Screen readers still
// get all of them, and so does a reader who opens the line.

import { nothing } from 'lit-html';
import { AsyncDirective, directive, type ElementPart } from 'lit-html/async-directive.js';

class FitsSentences extends AsyncDirective {
  // An observer measures after the browser's own layout and before it paints, so nothing flickers.
  readonly #observer = new ResizeObserver((entries) => {
    for (const { target } of entries) target.querySelectorAll('.analysis-text').forEach(fit);
  });

  render(): typeof nothing {
    return nothing;
  }

  override update({ element }: ElementPart): typeof nothing {
    // The box keeps its size when its text changes, but a new observation always reports once.
    this.#observer.disconnect();
    this.#observer.observe(element);
    return nothing;
  }

  protected override disconnected(): void {
    this.#observer.disconnect();
  }
}

/** For the box around the lines. */
export const fitsSentences = directive(FitsSentences);

function fit(text: Element): void {
  // Tall glyphs overflow by a pixel or two without being cut.
  const isCut = () => text.scrollHeight > text.clientHeight + 4;
  const [, ...later] = text.querySelectorAll('.analysis-sentence');
  text.classList.remove('cramped');
  for (const sentence of later) sentence.classList.remove('visually-hidden');
  for (const sentence of later.reverse()) if (isCut()) sentence.classList.add('visually-hidden');
  if (isCut()) text.classList.add('cramped');
}
