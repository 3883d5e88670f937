// The content of the dialog *Share or embed*, on every page: the formats, the text to copy, and the options of what is shared.

import { html, nothing, type TemplateResult } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { copyField } from '../clipboard.ts';
import { type ShareFormat, type Snippet, snippetText } from './snippets.ts';

export const SHARE_TITLE = 'Share or embed';

const FORMATS: Readonly<Record<ShareFormat, readonly [name: string, help: string]>> = {
  link: ['Link', ''],
  markdown: ['Markdown', 'For a README, an issue or a wiki.'],
  frame: ['Embed: frame', 'For a blog or a course: a live playground inside your page.'],
  tag: [
    'Embed: tag',
    'For your own page, without a frame. If that page is on another host, this one must send the header Access-Control-Allow-Origin (CORS). GitHub Pages does. A frame needs no header.',
  ],
};

/** What the sender has chosen. An option that they have not touched is missing, because its default can depend on the others. */
export type Chosen<Options> = Partial<Options> & { readonly format: ShareFormat };

export interface Shareable<Options> {
  /** The default is all of them. */
  readonly formats?: readonly ShareFormat[];
  /** What the link opens. */
  readonly about: string;
  /** What to do if there is no link. */
  readonly ifTooLong: string;
  /** A fingerprint takes time, so the snippet is first made without one. */
  snippet(chosen: Chosen<Options>, withFingerprint: boolean): Promise<Snippet>;
  /** What follows the text to copy. */
  options?(
    chosen: Chosen<Options>,
    choose: (change: Partial<Options>) => void,
    snippet: Snippet | null,
  ): unknown;
}

/** Keeps the sender's choices for as long as the dialog is open. */
class ShareForm<Options> extends AsyncDirective {
  #shared: Shareable<Options> | null = null;
  #chosen = { format: 'link' } as Chosen<Options>;
  #made: { readonly for: Chosen<Options>; readonly snippet: Snippet } | null = null;
  #copied = { text: '', status: '' };

  render(shared: Shareable<Options>): TemplateResult {
    if (this.#shared === null) void this.#make(shared);
    this.#shared = shared;
    const { formats = Object.keys(FORMATS) as ShareFormat[], about, ifTooLong } = shared;
    const { format } = this.#chosen;
    const page = location.href.replace(/[?#].*$/s, '');
    const text = this.#made?.for === this.#chosen ? snippetText(format, this.#made.snippet, page) : '';
    const choose = (change: Partial<Options> | { format: ShareFormat }) => {
      this.#chosen = { ...this.#chosen, ...change };
      this.#redraw();
      void this.#make(shared);
    };
    return html`<div class="row wrap share-ways segments" role="group" aria-label="Share as">${formats.map(
      (one) =>
        html`<button type="button" aria-pressed=${one === format} @click=${() => choose({ format: one })}>${FORMATS[one][0]}</button>`,
    )}</div>
      ${text === null ? html`<p role="status">${ifTooLong}</p>` : this.#copyable(text, FORMATS[format][1] || about)}
      ${shared.options?.(this.#chosen, choose, this.#made?.snippet ?? null) ?? nothing}`;
  }

  #copyable(text: string, help: string): TemplateResult {
    const copy = async ({ currentTarget }: Event) => {
      const field = (currentTarget as Element).parentElement?.previousElementSibling as HTMLTextAreaElement;
      this.#copied = { text, status: await copyField(field) };
      this.#redraw();
    };
    const status = this.#copied.text === text ? this.#copied.status : `${text.length} characters`;
    return html`<p class="soft">${help}</p>
      <textarea class="field mono share-text" aria-label="Text to copy" readonly rows="4" .value=${text} @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}></textarea>
      <div class="row wrap"><button type="button" class="button primary" ?disabled=${text === ''} @click=${copy}>Copy</button>
        <span class="soft" role="status">${text === '' ? 'Creating the link…' : status}</span></div>`;
  }

  async #make(shared: Shareable<Options>): Promise<void> {
    const chosen = this.#chosen;
    for (const withFingerprint of [false, true]) {
      const snippet = await shared.snippet(chosen, withFingerprint);
      if (chosen !== this.#chosen) return;
      this.#made = { for: chosen, snippet };
      this.#redraw();
    }
  }

  #redraw(): void {
    if (this.isConnected && this.#shared) this.setValue(this.render(this.#shared));
  }
}

export const shareForm = directive(ShareForm) as <Options>(shared: Shareable<Options>) => unknown;

export function selectOption<Value>(
  label: string,
  chosen: Value,
  options: readonly (readonly [value: Value, label: string])[],
  choose: (value: Value) => void,
): TemplateResult {
  const changed = ({ target }: Event) => {
    const option = options[(target as HTMLSelectElement).selectedIndex];
    if (option) choose(option[0]);
  };
  return html`<label class="share-choice">${label} <select class="field" @change=${changed}>${options.map(
    ([value, text]) => html`<option value=${value ?? ''} .selected=${value === chosen}>${text}</option>`,
  )}</select></label>`;
}

export const checkbox = (label: string, isOn: boolean, choose: (isOn: boolean) => void): TemplateResult =>
  html`<label class="share-check"><input type="checkbox" .checked=${isOn} @change=${(event: Event) => choose((event.target as HTMLInputElement).checked)} /> ${label}</label>`;
