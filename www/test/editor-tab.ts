// A browser tab with the text pane and the drafts of the page *Editor*, in happy-dom. It needs fake timers.

import { EditorView } from '@codemirror/view';
import { onTestFinished, vi } from 'vitest';
import { arrival } from '../tools/editor/arrival.ts';
import { DraftKeeper } from '../tools/editor/draft-keeper.ts';
import { type EditorEntry, editorHistory } from '../tools/editor/drafts.ts';
import { TextPane } from '../tools/editor/text-pane.ts';
import { FakeStorage } from './fake-storage.ts';

class FakeHistory {
  readonly entries: { url: URL; state: unknown }[] = [];
  at = -1;

  get state(): unknown {
    return this.entries[this.at]?.state;
  }

  pushState(state: unknown, _: string, address: string): void {
    this.entries.length = ++this.at;
    this.replaceState(state, '', address);
  }

  replaceState(state: unknown, _: string, address: string): void {
    this.entries[this.at] = { url: new URL(address, 'http://localhost'), state: structuredClone(state) };
    this.showAddress();
  }

  showAddress(): void {
    vi.stubGlobal('location', this.entries[this.at]?.url);
  }
}

function createEditor(): { pane: TextPane; keeper: DraftKeeper } {
  const pane = new TextPane(document.createElement('div').attachShadow({ mode: 'open' }), {
    edited: (_, change) => keeper.edited(change),
    lineChosen() {},
    finished() {},
    context: () => ({ servers: 3, clients: 1, atUs: 0 }),
  });
  const keeper = new DraftKeeper(pane);
  return { pane, keeper };
}

export class EditorTab {
  readonly #history = new FakeHistory();
  readonly #session = new FakeStorage();
  #editor = createEditor();

  static async open(address = '?editor', entry: EditorEntry | null = null, session = {}): Promise<EditorTab> {
    const tab = new EditorTab();
    Object.assign(tab.#session, session);
    tab.activate();
    tab.#history.pushState(entry, '', address);
    await tab.#arrive();
    onTestFinished(() => tab.close());
    return tab;
  }

  get pane(): TextPane {
    return this.#editor.pane;
  }

  get keeper(): DraftKeeper {
    return this.#editor.keeper;
  }

  get view(): EditorView {
    return EditorView.findFromDOM(this.pane.element) as EditorView;
  }

  /** Gives the globals to this tab. The timers of the previous one fire first. */
  activate(): void {
    vi.advanceTimersByTime(1000);
    vi.stubGlobal('history', this.#history);
    vi.stubGlobal('sessionStorage', this.#session);
    this.#history.showAddress();
  }

  /** Types at the end of the text, as one step of the undo history. */
  type(text: string): void {
    this.view.dispatch({ selection: { anchor: this.view.state.doc.length } });
    for (const letter of text) this.input(letter, 'input.type');
  }

  selectAll(): void {
    this.view.dispatch({ selection: { anchor: 0, head: this.view.state.doc.length } });
  }

  /** Replaces the selection, as CodeMirror does for this kind of event. */
  input(text: string, userEvent: string): void {
    this.view.dispatch(this.view.state.replaceSelection(text), { userEvent });
  }

  /** Chooses a text under *Examples*. */
  choose(entry: EditorEntry): Promise<void> {
    this.keeper.flush();
    editorHistory.push('?editor', entry);
    return this.#arrive();
  }

  follow(link: string): Promise<void> {
    this.#history.pushState(null, '', link);
    return this.#arrive();
  }

  /** The query and fragment in the address bar. */
  async address(): Promise<string> {
    await this.keeper.link();
    this.keeper.flush();
    return location.search + location.hash;
  }

  /** *Back* or *Forward*. */
  async go(by: -1 | 1): Promise<void> {
    if (!this.#history.entries[this.#history.at + by]) return;
    this.#history.at += by;
    this.#history.showAddress();
    await this.#arrive();
  }

  reload(): Promise<void> {
    this.keeper.leave();
    return this.#load();
  }

  /** A reload for which the browser has an earlier address and state of the entry. */
  reloadAt(address: string, state: unknown): Promise<void> {
    this.keeper.leave();
    this.#history.replaceState(state, '', address);
    const load = { type: 'reload', name: location.href } as PerformanceNavigationTiming;
    vi.spyOn(performance, 'getEntriesByType').mockReturnValueOnce([load]);
    return this.#load();
  }

  /** Goes to another page, and presses *Editor* there. */
  leaveAndReturn(): Promise<void> {
    this.keeper.leave();
    this.#history.pushState(null, '', '?editor');
    return this.#load();
  }

  #load(): Promise<void> {
    this.keeper.storeForTab();
    this.close();
    this.#editor = createEditor();
    return this.#arrive();
  }

  close(): void {
    this.keeper.close();
    this.pane.destroy();
  }

  async #arrive(): Promise<void> {
    this.keeper.close();
    const { notice, ...entry } = await arrival(!this.keeper.isOpen);
    if (notice) throw new Error(notice);
    this.keeper.open(entry);
  }
}
