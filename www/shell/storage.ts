// What the pages keep in the browser. Only this file uses its storage, and each function tells when that fails.
// Keys and contents never change, because every later release must read what readers have stored.

/** `full`: there is no room. `blocked`: the browser stores nothing for this page. */
export type StorageFailure = 'full' | 'blocked';

/** What to tell the reader. `what` is not stored, such as `your program`. */
export const notStored = (failure: StorageFailure, what: string): string =>
  failure === 'full'
    ? `The browser has no room to store ${what}.`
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

/** Records that are too large for a text, such as files. Each gets a number as its `id`. All methods reject if the browser refuses. */
export class StoredRecords<Record extends { readonly id: number }> {
  readonly #name: string;

  constructor(name: string) {
    this.#name = name;
  }

  all(): Promise<Record[]> {
    return this.#request('readonly', (store) => store.getAll());
  }

  /** Stores a record, and returns its id. */
  async add(record: Omit<Record, 'id'>): Promise<number> {
    return Number(await this.#request('readwrite', (store) => store.add(record)));
  }

  remove(id: number): Promise<undefined> {
    return this.#request('readwrite', (store) => store.delete(id));
  }

  async #request<T>(mode: IDBTransactionMode, ask: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    const database = await new Promise<IDBDatabase>((resolve, reject) => {
      const opening = indexedDB.open(`raft-playground.${this.#name}`);
      opening.onupgradeneeded = () =>
        opening.result.createObjectStore(this.#name, { keyPath: 'id', autoIncrement: true });
      opening.onsuccess = () => resolve(opening.result);
      opening.onerror = () => reject(opening.error);
    });
    return new Promise<T>((resolve, reject) => {
      const transaction = database.transaction(this.#name, mode);
      const request = ask(transaction.objectStore(this.#name));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    }).finally(() => database.close());
  }
}
