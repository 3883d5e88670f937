// A browser tab that goes between the pages of the website, in happy-dom. It needs fake timers.

import { vi } from 'vitest';
import { openingOf } from '../app/opening.ts';
import { Places } from '../app/places.ts';
import { actionOf, isPossible, mainActions } from '../stage/panels/selection-actions.ts';
import { addressedPage } from '../stage/shell/address.ts';
import type { Pick } from './sample.ts';
import { unrenderedPage } from './unrendered-page.ts';

/** A tab with its history. Each load of the playground gets a new store, and only storage and the history outlast it. */
export class Tab {
  page: (ReturnType<typeof unrenderedPage> & { places: Places }) | null = null;
  readonly #entries: { url: string; state: unknown; load: number }[] = [];
  #listeners: [type: string, listener: () => void][] = [];
  #load = 0;

  constructor() {
    const entries = this.#entries;
    vi.stubGlobal('history', {
      get state() {
        return entries.at(-1)?.state;
      },
      pushState: (state: unknown, _: string, url: string) => this.#add(url, state),
      replaceState: (state: unknown, _: string, url: string) => {
        entries.pop();
        this.#add(url, state);
      },
    });
    vi.spyOn(window, 'addEventListener').mockImplementation((type, listener) => {
      this.#listeners.push([type, listener as () => void]);
    });
  }

  #add(url: string, state: unknown): void {
    this.#entries.push({ url, state: structuredClone(state), load: this.#load });
    vi.stubGlobal('location', new URL(url, 'https://example.org'));
  }

  #send(type: string): void {
    for (const [own, listener] of this.#listeners) if (own === type) listener();
  }

  async settle(): Promise<void> {
    await vi.waitUntil(
      async () => {
        await vi.dynamicImportSettled();
        return this.page === null || this.page.effects.link() !== null;
      },
      { timeout: 60_000, interval: 1 },
    );
  }

  #unload(how: 'navigate' | 'reload'): void {
    this.#send('pagehide');
    vi.clearAllTimers();
    this.#listeners = [];
    this.page = null;
    this.#load += 1;
    vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type: how } as PerformanceNavigationTiming]);
  }

  /** Starts the playground as its element does, if the address is its own. */
  async #start(): Promise<void> {
    if (location.pathname !== '/' || addressedPage() !== 'play') return;
    const element = document.createElement('div');
    for (const name of ['linked', 'playing']) element.setAttribute(name, '');
    const page = unrenderedPage();
    const places = new Places(page.store, page.effects);
    this.page = { ...page, places };
    await places.open(openingOf(element, places.beforeReload));
    places.follow();
    await this.settle();
  }

  /** Follows a link of the bar. */
  async go(url: string): Promise<void> {
    await this.page?.places.leave();
    this.#unload('navigate');
    this.#add(url, null);
    await this.#start();
  }

  /** Opens a link that differs only in its fragment. The page stays, and learns of it when its entry is no longer the current one. */
  async paste(fragment: string): Promise<void> {
    this.#add(`/#${fragment}`, null);
    this.#send('popstate');
    await this.settle();
  }

  async reload(): Promise<void> {
    this.#unload('reload');
    await this.#start();
  }

  /** Returns false at the first entry. */
  async back(): Promise<boolean> {
    await this.page?.places.leave(); // the visitor takes longer than the address bar
    const previous = this.#entries.at(-2);
    if (!previous) return false;
    const isLoaded = previous.load === this.#load;
    if (!isLoaded) this.#unload('navigate');
    this.#entries.length -= 2;
    this.#add(previous.url, previous.state);
    if (isLoaded) this.#send('popstate');
    else await this.#start();
    await this.settle();
    return true;
  }

  /** Presses *Play* in the bar. */
  async play(): Promise<void> {
    const { page } = this;
    if (page === null) return this.go('/');
    if (!page.places.returnToOwnRun())
      page.dispatch({ type: page.scene().mode.type === 'play' ? 'overlayClosed' : 'modeLeft' });
    await this.settle();
  }
}

/** Gives a random command, and lets some time pass. */
export function playOn({ page }: Tab, pick: Pick): string {
  if (page === null) throw new Error('The playground is not shown.');
  const { write, crash, restart, split } = mainActions(page.frame());
  const item = pick([write, crash, restart, split].filter(isPossible));
  page.dispatch(actionOf(item));
  page.dispatch({ type: 'scrubbed', atUs: page.scene().atUs + pick([700, 90_000, 400_000]) });
  return item.label;
}
