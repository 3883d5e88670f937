// The value of a field that applies its text on `change`.

import { noChange } from 'lit-html';
import { Directive, directive, type PropertyPart } from 'lit-html/directive.js';

class UnlessTyping extends Directive {
  #field: HTMLInputElement | null = null;
  #isTyping = false;

  render(_value: string): typeof noChange {
    return noChange;
  }

  override update({ element }: PropertyPart, [value]: [string]): typeof noChange {
    const field = this.#field ?? this.#watch(element as HTMLInputElement);
    if (!this.#isTyping && field.value !== value) field.value = value;
    return noChange;
  }

  #watch(field: HTMLInputElement): HTMLInputElement {
    const note = ({ type }: Event) => {
      this.#isTyping = type === 'input';
    };
    // While capturing, because the field's own listener may render at once.
    for (const type of ['input', 'change', 'blur']) field.addEventListener(type, note, true);
    this.#field = field;
    return field;
  }
}

/** Like `live` for `.value`, but a render between two keystrokes does not discard what the user has typed. */
export const unlessTyping = directive(UnlessTyping);
