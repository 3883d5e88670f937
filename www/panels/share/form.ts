// The content of the dialog *Share*, on every page: its tabs, the text to copy, and the options of what is shared.

import { html, type TemplateResult } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { copyBox } from './copy-box.ts';
import { isEmbedding, type ShareFormat, type Snippet } from './snippets.ts';

export const SHARE_TITLE = 'Share';

const TABS = { link: 'Link', embed: 'Embed' };
type ShareTab = keyof typeof TABS;

const TAB_FORMATS: Readonly<Record<ShareTab, readonly ShareFormat[]>> = {
  link: ['link', 'markdown'],
  embed: ['tag', 'frame'],
};

/** What the sender has chosen. An option that they have not touched is missing, because its default can depend on the others. */
export type Chosen<Options> = Partial<Options> & { readonly format: ShareFormat };

export interface Shareable<Options> {
  /** The default is all of them. */
  readonly formats?: readonly ShareFormat[];
  /** The default is this page. */
  readonly playgroundUrl?: string | null;
  /** What the link opens. */
  readonly about: string;
  /** What to do if there is no link. */
  readonly ifTooLong: string;
  /** All formats of a tab use the snippet of the first one. */
  snippet(chosen: Chosen<Options>, withFingerprint: boolean): Promise<Snippet>;
  /** What follows the text to copy. */
  options?(
    chosen: Chosen<Options>,
    choose: (change: Partial<Options>) => void,
    snippet: Snippet | null,
  ): unknown;
  /** What stands beside the tabs. */
  readonly besideTabs?: unknown;
}

/** Keeps the sender's choices for as long as the dialog is open. */
class ShareForm<Options> extends AsyncDirective {
  #shared: Shareable<Options> | null = null;
  #tab: ShareTab = 'link';
  #chosen = { format: 'link' } as Chosen<Options>;

  render(shared: Shareable<Options>): TemplateResult {
    this.#shared = shared;
    const tab = this.#tab;
    const formatsOf = (one: ShareTab) =>
      TAB_FORMATS[one].filter((format) => shared.formats?.includes(format) ?? true);
    const tabs = (Object.keys(TABS) as ShareTab[]).filter((one) => formatsOf(one).length > 0);
    const open = (one: ShareTab) => {
      this.#tab = one;
      this.#choose({ format: formatsOf(one)[0] ?? 'link' });
    };
    return html`<div class="share-tabs share-buttons" role="group" aria-label="Share as">${tabs.map((one) => toggle(TABS[one], one === tab, () => open(one)))}${shared.besideTabs}</div>
      ${this.#plainForm(shared, formatsOf(tab))}`;
  }

  #plainForm(shared: Shareable<Options>, formats: readonly ShareFormat[]): TemplateResult {
    const chosen = this.#chosen;
    return html`<p class="soft">${isEmbedding(chosen.format) ? 'For a blog or a course: a live playground inside your page.' : shared.about}</p>
      ${copyBox({
        key: chosen,
        formats,
        playgroundUrl: shared.playgroundUrl ?? null,
        ifTooLong: shared.ifTooLong,
        snippet: (withFingerprint) => shared.snippet(chosen, withFingerprint),
        after: (snippet) => shared.options?.(chosen, this.#choose, snippet),
      })}`;
  }

  readonly #choose = (change: Partial<Options> | { format: ShareFormat }): void => {
    this.#chosen = { ...this.#chosen, ...change };
    if (this.isConnected && this.#shared) this.setValue(this.render(this.#shared));
  };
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

export const toggle = (label: string, isOn: boolean, press: () => void): TemplateResult =>
  html`<button type="button" class="share-button" aria-pressed=${isOn} @click=${press}>${label}</button>`;
