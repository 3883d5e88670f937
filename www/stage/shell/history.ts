// The browser's history. Each place that a reader can return to has an entry, and only this file writes entries.

import { addressedPage, type PageName } from './address.ts';

/** Browsers reload the URL that they knew when the reload began. Until the response arrives, the page can change it a few more times. */
export const RELOAD_LAG = 10;

let earlierUrls: string[] = [];

/** The URLs at which a reload of this page may arrive. */
export const recentUrls = (): string[] => [...earlierUrls, location.href];

/** The entries of one page. `State` is what an entry remembers beyond its address. */
export class PageHistory<State = null> {
  readonly #page: PageName;

  constructor(page: PageName) {
    this.#page = page;
  }

  /** Whether the current entry belongs to this page. */
  get isCurrent(): boolean {
    return addressedPage() === this.#page;
  }

  /** What the current entry remembers; `null` if the reader has typed its address or followed a link. */
  get state(): State | null {
    return this.isCurrent ? history.state : null;
  }

  /** Adds an entry, so that *Back* returns to the current one. */
  push(address: string, state: State | null = null): void {
    write('pushState', address, state);
  }

  /** Changes the current entry, unless the reader has gone to another page meanwhile. */
  replace(address: string, state: State | null = null): void {
    if (this.isCurrent) write('replaceState', address, state);
  }

  /** Calls `arrived` when *Back*, *Forward* or a changed address leads to an entry of this page. */
  listen(arrived: () => void, signal?: AbortSignal): void {
    window.addEventListener('popstate', () => this.isCurrent && arrived(), signal && { signal });
  }
}

/**
 * Some programs encode a link's `#`, so that its run or homework arrives within the query. The parameters that hold a URL have such a `#` on purpose.
 * A `#` in the path is restored by the website's `404.html`.
 */
export function restoreFragment(): void {
  const [, query, run] =
    /^(\?.*?)%23((?:raft(?:\+|%2B)|(?:assignment|key|hand-in)(?:=|%3D)).*)/i.exec(location.search) ?? [];
  if (query && !location.hash && !/[?&](link|src|poster)=/.test(query))
    write('replaceState', `${query}#${run}`, null);
}

/** Browsers throw if a page writes too often, or if a URL is too long. The page goes on, and its next write corrects the URL. */
function write(method: 'pushState' | 'replaceState', address: string, state: unknown): void {
  const before = location.href;
  try {
    history[method](state, '', address);
    if (location.href !== before) earlierUrls = [...earlierUrls, before].slice(-RELOAD_LAG);
  } catch (thrown) {
    console.warn(thrown);
  }
}

/** Whether a click on a link opens it in this tab. */
export const opensHere = ({ button, ctrlKey, metaKey, shiftKey, altKey }: MouseEvent): boolean =>
  button === 0 && !(ctrlKey || metaKey || shiftKey || altKey);
