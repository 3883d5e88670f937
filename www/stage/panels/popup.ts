// What dialogs and menus share: they take the focus when they appear, and give it back when they disappear.

import { AsyncDirective, Directive, directive, type ElementPart } from 'lit-html/async-directive.js';

export interface PopupOptions {
  /** Within another page, a popup takes the focus only from its own playground. */
  readonly isEmbedded: boolean;
  /** The selector of a field that gets the focus, if the popup has it. */
  readonly field?: string;
}

/** A directive for the popup's element, which needs a `tabindex`. */
export class Popup<Options extends PopupOptions = PopupOptions> extends AsyncDirective {
  /** Where the focus returns to, the best first. `null` until the popup is in the document. */
  #returnTo: (Element | null)[] | null = null;
  #element: HTMLElement | null = null;
  #focusedBefore: Element | null = null;
  protected tookFocus = false;

  render(_options: Options): void {}

  override update(part: ElementPart, [options]: [Options]): void {
    const element = part.element as HTMLElement;
    const hadFocus = element.contains(focusedBeside(element));
    // The rendering that adds the popup may yet remove what has the focus.
    if (this.#element === null)
      this.#focusedBefore = document.activeElement?.shadowRoot?.activeElement ?? null;
    this.#element = element;
    // After one microtask the element is in the document. After two, a popup that it replaces has given the focus back.
    queueMicrotask(() =>
      queueMicrotask(() => {
        if (!element.isConnected) return;
        if (this.#returnTo === null) this.#open(element, options);
        else this.rendered(element, options);
        // The rendering may have removed the control that had the focus.
        if (hadFocus && isFocusLost()) focus(element);
      }),
    );
  }

  /** Called after each rendering. */
  protected rendered(_element: HTMLElement, _options: Options): void {}

  #open(element: HTMLElement, options: Options): void {
    const { isEmbedded, field } = options;
    const opener = focusedBeside(element);
    const isPreview = (element.getRootNode() as ShadowRoot).host?.hasAttribute('inert');
    this.tookFocus = !isPreview && (!isEmbedded || (opener !== null && document.hasFocus()));
    // An embed hears keys only while it has the focus, so it keeps the focus even if the opener is gone.
    this.#returnTo = isEmbedded
      ? [opener, element.closest('.root')]
      : [opener ?? document.activeElement, this.#focusedBefore];
    this.rendered(element, options);
    if (!this.tookFocus) return;
    // On a touch screen, the focus in a field would open the keyboard, which covers the popup.
    const first = field && matchMedia('(hover: hover)').matches ? element.querySelector(field) : null;
    focus(first ?? element);
  }

  protected override disconnected(): void {
    if (!this.#element?.contains(focusedBeside(this.#element))) return;
    const root = this.#element.getRootNode() as ParentNode;
    queueMicrotask(() => {
      for (const target of this.#returnTo ?? [])
        if (isFocusLost()) focus(target && successorOf(target, root));
    });
  }
}

export const popup = directive(Popup<PopupOptions>);

class KeepsFocus extends Directive {
  render(): void {}

  override update({ element }: ElementPart): void {
    if (!element.contains(focusedBeside(element))) return;
    queueMicrotask(() => isFocusLost() && focus(element));
  }
}

/** A directive for a panel that is not a popup. Like a popup, it takes the focus when a rendering removes its focused control. */
export const keepsFocus = directive(KeepsFocus);

/** For a popover and its button. The browser closes it on Escape, and the page would close a card or panel too. */
export function keepEscape(event: KeyboardEvent): void {
  const row = (event.currentTarget as Element).parentElement;
  if (event.key === 'Escape' && row?.querySelector(':popover-open')) event.stopPropagation();
}

/** What has the focus in the same shadow tree. */
const focusedBeside = (element: Element): Element | null =>
  (element.getRootNode() as ShadowRoot).activeElement ?? null;

/** A card can take the place of the part that had the focus, such as the list of moves, which is then drawn anew. */
function successorOf(element: Element, root: ParentNode): Element | null {
  if (element.isConnected) return element;
  return (
    [...root.querySelectorAll('[aria-label]')].find((one) => one.ariaLabel === element.ariaLabel) ?? null
  );
}

const isFocusLost = (): boolean => document.activeElement === document.body;

const focus = (element: Element | null): void =>
  (element as HTMLElement | null)?.focus({ preventScroll: true });
