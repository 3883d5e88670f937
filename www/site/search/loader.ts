// Downloads and indexes the entries of the website: first the answers, then the rest.

import type { SearchEntry } from '../../base/search/entry.ts';
import { type EntryKind, KINDS, SiteSearch } from './site-search.ts';

/** Indexing pauses after this time, so that typing stays smooth. */
const SLICE_MS = 8;
/** Slow 4G needs a tenth of this. Each retry waits longer, so that any connection succeeds in the end. */
const TIMEOUT_MS = 10_000;

/** Sends `change` whenever a kind has been indexed, and at the end. */
export class SearchLoader extends EventTarget {
  readonly search = new SiteSearch();
  /** The URL of the website. */
  readonly site: URL;
  state: 'loading' | 'complete' | 'incomplete' = 'incomplete';
  readonly #missing = new Set(KINDS);
  #attempts = 0;

  constructor(site: URL) {
    super();
    this.site = site;
  }

  /** A later call retries what has failed. */
  async load(): Promise<void> {
    if (this.state !== 'incomplete') return;
    this.state = 'loading';
    this.#attempts += 1;
    if (this.#missing.has('answers')) await this.#add('answers');
    const others = [...this.#missing].filter((kind) => kind !== 'answers');
    await Promise.all(others.map((kind) => this.#add(kind)));
    this.state = this.#missing.size === 0 ? 'complete' : 'incomplete';
    this.dispatchEvent(new Event('change'));
  }

  async #add(kind: EntryKind): Promise<void> {
    const entries = await this.#download(kind).catch(() => null);
    if (!entries) return;
    await this.#index(kind, entries);
    this.#missing.delete(kind);
    this.dispatchEvent(new Event('change'));
  }

  async #download(kind: EntryKind): Promise<SearchEntry[] | null> {
    const signal = AbortSignal.timeout(this.#attempts * TIMEOUT_MS);
    const response = await fetch(new URL(`search/${kind}.json`, this.site), { signal });
    return response.ok ? response.json() : null;
  }

  async #index(kind: EntryKind, entries: readonly SearchEntry[]): Promise<void> {
    let start = performance.now();
    for (const entry of entries) {
      this.search.add(kind, entry);
      // In a hidden tab nobody types, and each timer would take a second.
      if (performance.now() - start < SLICE_MS || document.hidden) continue;
      await new Promise((resolve) => setTimeout(resolve));
      start = performance.now();
    }
  }
}
