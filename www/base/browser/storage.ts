// Web Storage, with failures as values. STORAGE.md lists the stored formats. A published format never changes, because all
// releases share one origin.

/** `full`: there is no room. `blocked`: the browser stores nothing for this page. */
export type StorageFailure = 'full' | 'blocked';

/** What to tell the reader. `what` is not stored, such as `your program`. */
export const notStored = (failure: StorageFailure, what: string): string =>
  failure === 'full'
    ? `The browser has no space to store ${what}.`
    : `The browser does not let this page store ${what}.`;

export const failureOf = (thrown: unknown): StorageFailure =>
  (thrown as Error | null)?.name === 'QuotaExceededError' ? 'full' : 'blocked';

let hasRequestedPersistence = false;

/** Asks the browser not to evict this site's data. Firefox prompts the reader, so call it only once there is work to lose. */
export function requestPersistence(): void {
  if (hasRequestedPersistence) return;
  hasRequestedPersistence = true;
  globalThis.navigator?.storage?.persist?.().catch(() => false);
}

/** A text under one key. It lasts across visits and is shared by all tabs, or lasts as long as its tab. */
export class Stored {
  readonly key: string;
  readonly #lasts: 'always' | 'tab';

  constructor(key: string, lasts: 'always' | 'tab' = 'always') {
    this.key = key;
    this.#lasts = lasts;
  }

  /** Throws if storage is blocked. */
  get #area(): Storage {
    return this.#lasts === 'always' ? localStorage : sessionStorage;
  }

  /** The text; `null` if there is none, or if storage is blocked. */
  read(): string | null {
    try {
      return this.#area.getItem(this.key);
    } catch {
      return null;
    }
  }

  /** The text as JSON; `null` if it is none. The caller checks its form. */
  readJson(): unknown {
    try {
      return JSON.parse(this.read() ?? 'null');
    } catch {
      return null;
    }
  }

  /** Stores a text, or removes it. Returns why that failed. */
  write(text: string | null): StorageFailure | null {
    try {
      if (text === null) this.#area.removeItem(this.key);
      else this.#area.setItem(this.key, text);
      return null;
    } catch (thrown) {
      return failureOf(thrown);
    }
  }
}

/** Everything whose key begins with `prefix`. */
export function storedWithPrefix(prefix: string, lasts: 'always' | 'tab' = 'always'): Stored[] {
  try {
    return Object.keys(lasts === 'always' ? localStorage : sessionStorage)
      .filter((key) => key.startsWith(prefix))
      .map((key) => new Stored(key, lasts));
  } catch {
    return [];
  }
}
