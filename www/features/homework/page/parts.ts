// What the views of homework share.

import { html, nothing, type TemplateResult } from 'lit-html';
import { messageOf } from '../../../base/browser/errors.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { t, tIfLabel } from '../../../base/translations/t.ts';
import { COPIED, copyField } from '../../../stage/panels/clipboard.ts';
import { type HomeworkLink, type SetPuzzle, writeFragment } from '../links.ts';
import { homeworkUrl } from '../student/address.ts';

export interface ViewHost {
  readonly engine: Engine;
  /** Draws the view again. */
  readonly changed: () => void;
  /** Aborts when another view replaces this one. */
  readonly signal: AbortSignal;
}

export interface HomeworkView {
  readonly title: string;
  draw(): TemplateResult;
}

export const typedText = ({ target }: Event): string => (target as HTMLInputElement).value;

/** A link that follows a form, and the button that copies it. */
export class LinkBox {
  readonly #changed: () => void;
  readonly #copied: (() => void) | undefined;
  #content = 'null';
  #url = '';
  /** A label: whether the link was copied, or why there is none. */
  #status = '';
  #written: Promise<void> = Promise.resolve();

  /** `copied` is called when the link is copied, with the button or from its field. */
  constructor(changed: () => void, copied?: () => void) {
    this.#changed = changed;
    this.#copied = copied;
  }

  /** `link` is `null` while the form is incomplete. */
  draw(link: HomeworkLink | null, name: string, button: string, look = ''): TemplateResult {
    this.#follow(link);
    const isCopied = this.#status === COPIED;
    return html`<div class="homework-link">
      <input class="field" readonly aria-label=${name} .value=${this.#url} @focus=${selectAll} @copy=${this.#copied}>
      <button type="button" class="button ${look}" ?disabled=${link === null} @click=${this.#copy}>${button}</button>
      <p role="status" class=${isCopied ? 'is-good' : 'is-bad'}>${this.#status ? t(this.#status) : nothing}</p>
    </div>`;
  }

  #follow(link: HomeworkLink | null): void {
    const content = JSON.stringify(link);
    if (content === this.#content) return;
    [this.#content, this.#url, this.#status] = [content, '', ''];
    if (link === null) return;
    const show = (url: string, status: string): void => {
      if (content === this.#content) [this.#url, this.#status] = [url, status];
      this.#changed();
    };
    this.#written = writeFragment(link).then(
      (fragment) => show(homeworkUrl(fragment), ''),
      (thrown) => show('', messageOf(thrown)),
    );
  }

  readonly #copy = async ({ currentTarget }: Event): Promise<void> => {
    const field = (currentTarget as Element).previousElementSibling as HTMLInputElement;
    if (this.#url === '') await this.#written;
    if (this.#url === '') return;
    field.value = this.#url;
    this.#status = await copyField(field);
    if (this.#status === COPIED) this.#copied?.();
    this.#changed();
  };
}

const selectAll = ({ target }: Event): void => (target as HTMLInputElement).select();

/** An author's puzzle without a title has its task as one. */
export const taskLine = ({ title, task }: SetPuzzle): TemplateResult | typeof nothing =>
  task === null || task === title ? nothing : html`<span class="soft">${tIfLabel(task)}</span>`;
