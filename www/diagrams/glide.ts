// Lets the parts of a diagram glide to their new places. The diagram draws only the end of the movement, and the browser animates the way
// there. So gliding renders no frames, and a picture that is measured or exported is always the final one.

import { noChange } from 'lit-html';
import { Directive, directive, type PropertyPart } from 'lit-html/directive.js';

export const GLIDE_MS = 500;
/** What glides. */
const MOVING = '.server, .client, .log-row';
/** What connects them. It is drawn at their new places, so it appears as they arrive. */
const FOLLOWING = '.link, .message, .cut-mark, .bridge, .in-violation';

const placeOf = (element: Element): number[] =>
  (element.getAttribute('transform')?.match(/-?[\d.]+/g) ?? []).map(Number);

class Glide extends Directive {
  #arrangement: string | null = null;
  #wasDragged = false;
  #running: Animation[] = [];
  /** Whether the last glide followed a change of the arrangement, and not only a drag. */
  #wasRearranged = false;

  /** `arrangement` changes when parts go elsewhere; it is `null` if they should jump. A part that was dragged glides from the pointer. */
  render(_arrangement: string | null, _isDragged = false): unknown {
    return noChange;
  }

  override update({ element }: PropertyPart, [arrangement, isDragged = false]: Parameters<Glide['render']>) {
    const hasChanged = arrangement !== this.#arrangement;
    if (
      arrangement !== null &&
      this.#arrangement !== null &&
      (hasChanged || (this.#wasDragged && !isDragged))
    ) {
      const before = [...element.querySelectorAll(MOVING)].map((part) => [part, placeOf(part)] as const);
      queueMicrotask(() => this.#start(element, before, hasChanged)); // the parts are drawn after this
    }
    [this.#arrangement, this.#wasDragged] = [arrangement, isDragged];
    return noChange;
  }

  #start(diagram: Element, before: readonly (readonly [Element, number[]])[], hasChanged: boolean): void {
    // If the network changes faster than they glide, the parts would never be where they belong.
    const isHurried = this.#wasRearranged && this.#running.some(({ playState }) => playState === 'running');
    this.#wasRearranged = hasChanged;
    for (const animation of this.#running) animation.cancel();
    if (isHurried) return;
    const timing = { duration: GLIDE_MS, easing: 'ease-in-out' };
    const fade = (selector: string, opacity: number[]) =>
      [...(hasChanged ? diagram.querySelectorAll(selector) : [])].map((part) =>
        part.animate({ opacity }, timing),
      );
    this.#running = [
      ...before.map(([part, [x = 0, y = 0]]) => {
        const [toX = 0, toY = 0] = placeOf(part);
        return part.animate({ translate: [`${x - toX}px ${y - toY}px`, '0 0'] }, timing);
      }),
      ...fade('.island', [0, 1]),
      ...fade(FOLLOWING, [0, 0, 0, 1]),
    ];
  }
}

/** To be bound to any property of the diagram's element. */
export const glide = directive(Glide);
