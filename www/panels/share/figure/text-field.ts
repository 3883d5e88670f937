// The field in which an author types a figure's text. After a pause in typing, the text becomes an edit.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { isRefusal, openSession } from '../../../engine/engine.ts';
import { prepare } from '../../../engine/prepare.ts';
import { LONGEST_TEXT } from '../../../scenario/link-compression.ts';
import { lineErrorsText, readFigureText } from '../../../scene/figure-text.ts';

const TYPING_PAUSE_MS = 300;

/** Why the engine refuses a text; empty if it runs. */
function refusalOf(text: string): string {
  if (text.length > LONGEST_TEXT) return 'The text is too long: a scenario can be at most 64 KiB.';
  try {
    openSession(text).free();
    return '';
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return thrown.message;
  }
}

export class TextField {
  readonly #typed: (text: string, isValid: boolean) => void;
  #pending: string | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #checked = { text: '', error: '' };

  constructor(typed: (text: string, isValid: boolean) => void) {
    this.#typed = typed;
  }

  render(text: string): TemplateResult {
    if (text !== this.#checked.text)
      this.#checked = { text, error: refusalOf(text) || lineErrorsText(readFigureText(text).errors) };
    const { error } = this.#checked;
    return html`<textarea class="mono share-text figure-text" aria-label="The figure’s text" aria-invalid=${error !== ''} rows="14"
        spellcheck="false" autocapitalize="off" autocomplete="off" .value=${live(this.#pending ?? text)} @input=${this.#input} @blur=${this.flush}></textarea>
      <div role="status">${error ? html`<p class="share-warning">${error}</p>` : nothing}</div>`;
  }

  /** Ends the pause, so that what was typed is an edit. */
  readonly flush = (): void => {
    const text = this.#pending;
    clearTimeout(this.#timer);
    this.#pending = null;
    if (text !== null) this.#typed(text, refusalOf(text) === '');
  };

  readonly #input = ({ target }: Event): void => {
    this.#pending = (target as HTMLTextAreaElement).value;
    clearTimeout(this.#timer);
    // A scenario with a program needs a download. If that fails, the engine refuses the text.
    prepare(this.#pending)?.catch(() => {});
    this.#timer = setTimeout(this.flush, TYPING_PAUSE_MS);
  };
}
