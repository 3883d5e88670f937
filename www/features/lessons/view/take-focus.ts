// Moves the focus when the lesson asks for it.

import { Directive, directive, type ElementPart } from 'lit-html/directive.js';

/** Focuses an element when the number of requests has grown. With `isDefault`, also when nothing else has the focus. */
class TakeFocus extends Directive {
  #requests = 0;

  render(_requests: number, _isDefault: boolean): void {}

  override update({ element }: ElementPart, [requests, isDefault]: [number, boolean]): void {
    const isRequested = requests > this.#requests;
    this.#requests = requests;
    // A new element is not in the document yet.
    queueMicrotask(() => {
      if (isRequested || (isDefault && document.activeElement === document.body))
        (element as HTMLElement).focus({ preventScroll: true });
    });
  }
}

export const takeFocus = directive(TakeFocus);
