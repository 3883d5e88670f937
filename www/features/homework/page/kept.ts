// A lecturer's work in localStorage. Each change reads the record first, so two tabs keep each other's changes. If the browser refuses to
// store it, the work lasts as long as the page.

import { html, nothing, type TemplateResult } from 'lit-html';
import { type StorageFailure, Stored } from '../../../base/browser/storage.ts';
import { t, translatable } from '../../../base/translations/t.ts';

const NOT_KEPT: Readonly<Record<StorageFailure, string>> = {
  full: translatable(
    'The browser has no space to store your work here. It is lost when you leave this page.',
  ),
  blocked: translatable(
    'The browser does not let this page store your work. It is lost when you leave this page.',
  ),
};

export class Kept<Value> {
  value: Value;
  #failure: StorageFailure | null = null;
  readonly #stored: Stored;
  readonly #read: (json: unknown) => Value;

  /** `read` makes a value of any JSON, and of `null`. `changedElsewhere` is called after another tab's change, until `signal` aborts. */
  constructor(
    key: string,
    read: (json: unknown) => Value,
    changedElsewhere: () => void,
    signal: AbortSignal,
  ) {
    this.#stored = new Stored(key);
    this.#read = read;
    this.value = read(this.#stored.readJson());
    const follow = (event: StorageEvent): void => {
      if (event.key !== key) return;
      this.#refresh();
      changedElsewhere();
    };
    window.addEventListener('storage', follow, { signal });
  }

  change(changes: (value: Value) => Partial<Value>): void {
    this.#refresh();
    this.value = { ...this.value, ...changes(this.value) };
    this.#failure = this.#stored.write(JSON.stringify(this.value));
  }

  /** After a failure, the stored record is older than `value`. */
  #refresh(): void {
    const json = this.#failure === null ? this.#stored.readJson() : null;
    if (json !== null) this.value = this.#read(json);
  }

  warning(): TemplateResult | typeof nothing {
    return this.#failure ? html`<p role="alert" class="is-bad">${t(NOT_KEPT[this.#failure])}</p>` : nothing;
  }
}
