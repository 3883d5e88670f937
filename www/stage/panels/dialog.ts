// The dialog of all pages. stage/style/overlays.css has its looks.

import { html, type TemplateResult } from 'lit-html';
import { directive } from 'lit-html/directive.js';
import { belongsToInputMethod } from '../../base/browser/input-method.ts';
import { t } from '../../base/translations/t.ts';
import { repeat } from '../../diagrams/repeat.ts';
import { icons } from './icons.ts';
import { Popup, type PopupOptions } from './popup.ts';

/** What a dialog blocks: the whole window, the page below the website's bar, or only an element within another page. */
export type DialogScope = 'window' | 'page' | 'embed';

interface Options extends PopupOptions {
  readonly scope: DialogScope;
  readonly close: () => void;
}

/** A dialog, which is open as long as it is rendered. Its button, Escape and a click outside call `close`. */
export function dialog(
  title: string,
  body: TemplateResult,
  close: () => void,
  look = '',
  scope: DialogScope = 'window',
): TemplateResult {
  const options = { scope, close, isEmbedded: scope === 'embed', field: 'input[type=search]' };
  const draw = () => html`<div class="veil" @mousedown=${focusDialog} @click=${close}></div>
    <dialog class="sheet ${look}" open aria-label=${title} tabindex="-1" @close=${close} ${behaviour(options)}>
      <div class="titled"><h2>${title}</h2>
        <button type="button" class="tool small" aria-label=${t('Close')} title=${t('Close (Esc)')} @click=${close}>${icons.close}</button></div>
      <div class="sheet-body" tabindex="0">${body}</div>
    </dialog>`;
  // Another title is another dialog. Unlike `keyed`, `repeat` tells the directive of the old one that it is gone.
  return html`${repeat([title], (key) => key, draw)}`;
}

/** A press on the veil leaves the focus in the dialog, so that closing it restores the focus. */
function focusDialog(event: Event): void {
  event.preventDefault();
  ((event.target as Element).nextElementSibling as HTMLElement).focus({ preventScroll: true });
}

class Dialog extends Popup<Options> {
  readonly #covered = new Set<HTMLElement>();
  #isListening = false;

  protected override rendered(element: HTMLDialogElement, { scope, close }: Options): void {
    if (scope !== 'window' || !this.tookFocus) this.#coverSiblings(element);
    else if (element.open && !element.matches(':modal')) {
      // This also happens after *Back* from another page: a dialog stops being modal when it leaves the document.
      element.open = false;
      element.showModal();
    }
    if (this.#isListening) return;
    this.#isListening = true;
    closeOnEscapeAndBackdrop(element, close);
  }

  /** `showModal` can only block the whole document. */
  #coverSiblings(element: HTMLElement): void {
    for (const sibling of element.parentElement?.children ?? []) {
      if (!(sibling instanceof HTMLElement) || sibling.matches('dialog, .veil, [inert]')) continue;
      sibling.inert = true;
      this.#covered.add(sibling);
    }
  }

  protected override disconnected(): void {
    for (const sibling of this.#covered) sibling.inert = false;
    super.disconnected();
  }
}

const behaviour = directive(Dialog);

function closeOnEscapeAndBackdrop(element: HTMLElement, close: () => void): void {
  element.addEventListener('keydown', (event) => {
    if (event.key !== 'Escape' || event.defaultPrevented || belongsToInputMethod(event)) return;
    event.preventDefault();
    close();
  });
  // The dialog is also the target of a click on its padding, and of a text selection that ends outside.
  let beganOutside = false;
  element.addEventListener('pointerdown', ({ clientX: x, clientY: y }) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    beganOutside = x < left || x > right || y < top || y > bottom;
  });
  element.addEventListener('click', ({ target }) => {
    if (beganOutside && target === element) close();
  });
}
