// A phone has room for the text or for the picture, and for one row of buttons. These are the switches between them.

import { html, type TemplateResult } from 'lit-html';
import { classes } from '../../diagrams/selectable.ts';
import { toggle } from '../../features/share/inputs.ts';
import type { TextPane } from './text-pane.ts';

export class PhoneBar {
  readonly #pane: TextPane;
  readonly #render: () => void;
  #showsText = false;
  #showsMore = false;

  constructor(pane: TextPane, render: () => void) {
    this.#pane = pane;
    this.#render = render;
  }

  /** Those of the page. Wider screens ignore them. */
  get classes(): string {
    return classes(this.#showsText && 'with-text', this.#showsMore && 'with-more');
  }

  show(part: 'text' | 'figure'): void {
    this.#showsText = part === 'text';
    this.#showsMore = false;
    this.#render();
    // While the text was hidden, it could not scroll to its cursor.
    if (this.#showsText) this.#pane.mark(this.#pane.line);
  }

  switchView(): TemplateResult {
    return html`<div class="phone-switch" role="group" aria-label="Show">
      ${toggle('Text', this.#showsText, () => this.show('text'))}${toggle('Figure', !this.#showsText, () => this.show('figure'))}
    </div>`;
  }

  moreView(): TemplateResult {
    const press = () => {
      this.#showsMore = !this.#showsMore;
      this.#render();
    };
    return html`<button type="button" class="share-button phone-more" aria-label="More buttons" aria-expanded=${this.#showsMore} @click=${press}>More</button>`;
  }
}
