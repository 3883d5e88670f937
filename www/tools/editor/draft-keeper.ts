// Decides which draft a change of the text goes to. Each state of the undo history belongs to one draft:
//
// * An edit continues the draft of the state before it.
// * Opening a text, or typing or pasting over all of it, leaves that draft as it is, and continues with another one.
// * Undo and redo go to the draft of the state that they reach. So they change a draft only by taking back or repeating its own edits.

import { type StorageFailure, Stored } from '../../base/browser/storage.ts';
import { query } from '../../stage/shell/address.ts';
import { RELOAD_LAG } from '../../stage/shell/history.ts';
import { addressOf } from './address.ts';
import { type EditorEntry, editorHistory, OpenDraft, upToDate } from './drafts.ts';
import { keepTabEntry } from './tab-entry.ts';
import type { TextChange, TextPane } from './text-pane.ts';

/** Safari refuses more than 100 changes of the history in 30 seconds. */
const ENTRY_PAUSE_MS = 400;

const undoHistory = new Stored('raft-playground.editor-history', 'tab');

interface StoredHistory {
  readonly state: unknown;
  readonly drafts: readonly EditorEntry[];
  /** The index in `drafts` for each undo depth, or -1 if it is unknown. */
  readonly owners: readonly number[];
}

export class DraftKeeper {
  readonly #pane: TextPane;
  /** The draft of the text in the pane; `null` until the first text is open. */
  #draft: OpenDraft | null = null;
  /** The draft of each state, by its undo depth. A state without one is treated like a link: editing it starts a new draft. */
  #owners: (OpenDraft | undefined)[] = [];
  #depth = 0;
  /** `null` while the current history entry is not that of the text. */
  #address: string | null = null;
  /** Those that the current history entry has had. */
  #recentAddresses: string[] = [];
  /** The text that the address leads to, or soon will. */
  #linked: string | null = null;
  /** From `beforeunload` until the next edit, which shows that the page has stayed. */
  #isLeaving = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(pane: TextPane) {
    this.#pane = pane;
  }

  get isOpen(): boolean {
    return this.#draft !== null;
  }

  get entry(): EditorEntry | undefined {
    return this.#draft?.entry;
  }

  /** Why the text in the pane is not stored. */
  get failure(): StorageFailure | null {
    return this.#draft?.failure ?? null;
  }

  /** Puts the text of the current history entry into the pane. */
  open(entry: EditorEntry): void {
    let draft = new OpenDraft(upToDate(entry));
    if (!this.#draft) this.#restoreUndoHistory(draft);
    else if (this.#pane.switchTo(draft.text)) this.#addState(draft);
    else draft = this.#draft;
    draft.save(draft.text);
    this.#draft = draft;
    this.#address = location.search + location.hash;
    // The address of an entry that was left in a hurry can lag behind its draft.
    const { key, isUnsaved } = draft.entry;
    const isLinked = key === undefined && !isUnsaved && (location.hash !== '' || query().get('editor'));
    this.#linked = isLinked ? draft.text : null;
    this.#writeEntry(entry.line);
  }

  edited(change: TextChange): void {
    const before = this.#draft;
    this.#isLeaving = false;
    if (!before || change === 'opened') return;
    const { text, undoDepth } = this.#pane;
    if (change === 'undoOrRedo') this.#depth = undoDepth;
    else this.#addState(change === 'replaced' ? new OpenDraft({ text: '' }) : before);
    const draft = this.#owners[this.#depth] ?? new OpenDraft({ text });
    this.#draft = this.#owners[this.#depth] = draft;
    const { key, isUnsaved } = before.entry;
    draft.save(text);
    // A browser takes a visit to the current address for a reload, so that of an example would open this draft.
    if (this.#address?.startsWith('?editor=')) this.#address = '?editor';
    const isSameRecord = draft === before && draft.entry.key === key && draft.entry.isUnsaved === isUnsaved;
    if (isSameRecord) this.flushSoon();
    else this.flush();
  }

  /** Makes the address a link to the text in the pane. Call this while that is valid. */
  async link(): Promise<void> {
    const { text } = this.#pane;
    if (text === this.#linked) return;
    this.#linked = text;
    const address = await addressOf(text);
    if (text !== this.#linked) return;
    this.#address &&= address;
    this.flushSoon();
  }

  storageChanged(event: StorageEvent): void {
    const key = this.#draft?.entry.key;
    this.#draft?.storageChanged(event);
    if (this.#draft?.entry.key !== key) this.flush();
  }

  /** Writes the history entry now. */
  flush(): void {
    this.#writeEntry(this.#pane.line);
  }

  /**
   * Like `flush`, but keeps the address. If that changes during a reload, Chromium loads the old one without its entry. Returns false if
   * the link *Editor* would not lead back to all texts that the author has written.
   */
  leave(): boolean {
    this.#isLeaving = true;
    this.flush();
    const kept = this.#keepEntry() ? this.#draft : null;
    return !this.#owners.some((draft) => draft !== kept && draft?.entry.isUnsaved);
  }

  flushSoon(): void {
    this.#timer ??= setTimeout(() => this.flush(), ENTRY_PAUSE_MS);
  }

  /** Call this when another entry has become the current one. */
  close(): void {
    clearTimeout(this.#timer);
    this.#address = null;
    this.#recentAddresses = [];
  }

  /** Stores the text and its undo history for the tab's next visit. */
  storeForTab(): void {
    this.#keepEntry();
    if (!this.#pane.canUndo && !this.#pane.canRedo) return;
    const drafts = [...new Set(this.#owners)].filter((draft) => draft !== undefined);
    const stored: StoredHistory = {
      state: this.#pane.toJSON(),
      drafts: drafts.map(({ entry }) => entry),
      owners: Array.from(this.#owners, (draft) => (draft ? drafts.indexOf(draft) : -1)),
    };
    undoHistory.write(JSON.stringify(stored));
  }

  #keepEntry(): boolean {
    if (!this.#draft) return false;
    return keepTabEntry({
      entry: { ...this.#draft.entry, line: this.#pane.line },
      addresses: this.#recentAddresses,
    });
  }

  #writeEntry(line: number | undefined): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (!this.#draft || !this.#address) return;
    const address = this.#isLeaving ? location.search + location.hash : this.#address;
    editorHistory.replace(address, { ...this.#draft.entry, line });
    if (address !== this.#recentAddresses.at(-1))
      this.#recentAddresses = [...this.#recentAddresses, address].slice(-RELOAD_LAG);
  }

  /** Follows CodeMirror, which joins quick edits into one state, and forgets the oldest states of a long history. */
  #addState(draft: OpenDraft): void {
    const depth = this.#pane.undoDepth;
    const forgotten = depth < this.#depth ? this.#depth + 1 - depth : 0;
    this.#owners = this.#owners.slice(forgotten, forgotten + depth);
    this.#owners[depth] = draft;
    this.#depth = depth;
  }

  #restoreUndoHistory(draft: OpenDraft): void {
    const stored = undoHistory.readJson() as Partial<StoredHistory> | null;
    const isRestored = this.#pane.open(draft.text, stored?.state);
    this.#depth = this.#pane.undoDepth;
    const { drafts = [], owners = [] } = stored ?? {};
    const left = drafts[owners[this.#depth] ?? -1];
    // The tab may have been left with an equal text of another draft.
    if (isRestored && left && left.key === draft.entry.key) {
      const reopened = drafts.map((entry) => (entry === left ? draft : new OpenDraft(entry)));
      this.#owners = owners.map((at) => reopened[at]);
    }
    this.#owners[this.#depth] = draft;
  }
}
