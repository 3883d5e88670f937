// Keeps what authors write. Each draft has its own key in localStorage, and the history entry has a copy, which works without storage.

import { PageHistory } from '../../shell/history.ts';
import { type StorageFailure, Stored, storedWithPrefix } from '../../shell/storage.ts';

const PREFIX = 'raft-playground.draft.';
/** Safari refuses more than 100 changes of the history in 30 seconds. */
const ENTRY_PAUSE_MS = 400;

export interface SavedDraft {
  readonly key: string;
  readonly text: string;
  readonly savedAt: number;
  /** Identifies the history entry that saved it last. */
  readonly writer: string;
}

export interface EditorEntry {
  readonly text: string;
  /** The cursor's line. */
  readonly line?: number | undefined;
  /** The key of its draft. An example or a link has none until it is edited. */
  readonly key?: string | undefined;
  readonly writer?: string;
}

export const editorHistory = new PageHistory<EditorEntry>('editor');

const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');

function draftAt(key: string | undefined): SavedDraft | null {
  if (key === undefined) return null;
  const { text, savedAt, writer } = (new Stored(key).readJson() ?? {}) as Record<string, unknown>;
  if (typeof text !== 'string' || typeof savedAt !== 'number') return null;
  return { key, text, savedAt, writer: String(writer) };
}

/** The latest comes first. */
export const savedDrafts = (): SavedDraft[] =>
  storedWithPrefix(PREFIX)
    .flatMap(({ key }) => draftAt(key) ?? [])
    .sort((a, b) => b.savedAt - a.savedAt);

export const deleteDraft = ({ key }: SavedDraft): void => void new Stored(key).write(null);

export const storeDraft = ({ key, ...record }: SavedDraft): StorageFailure | null =>
  new Stored(key).write(JSON.stringify(record));

/** Whether one change has removed most lines, as pasting over everything does. Then the old text stays as a draft. */
function isReplaced(before: string, now: string): boolean {
  const kept = new Set(now.split('\n'));
  const lines = before.split('\n').filter(Boolean);
  const removed = lines.filter((line) => !kept.has(line)).length;
  return removed > 2 && removed > lines.length / 2;
}

/** Saves the text of one history entry. It overwrites a draft only if that is still as this tab has last seen it. */
export class DraftKeeper {
  /** Why the latest text could not be stored. */
  failure: StorageFailure | null = null;
  text: string;
  #line: number | undefined;
  #key: string | undefined;
  #stored: string;
  #savedAt: number;
  #address = location.search + location.hash;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #writer: string;

  constructor({ text, line, key, writer = newId() }: EditorEntry) {
    const draft = draftAt(key);
    // The entry can lag a moment behind its draft.
    this.text = this.#stored = draft?.writer === writer ? draft.text : text;
    this.#savedAt = draft?.savedAt ?? 0;
    this.#line = line;
    this.#key = key;
    this.#writer = writer;
    this.flush();
  }

  save(text: string): void {
    if (text === this.text) return;
    const key = this.#key;
    this.text = text;
    this.#address = '?editor'; // it is no longer the text of the link or the example
    this.#savedAt = Date.now();
    this.#store();
    if (key !== this.#key) this.flush();
    else this.#flushSoon();
  }

  saveLine(line: number): void {
    this.#line = line;
    this.#flushSoon();
  }

  /** If another tab overwrites this draft, the version in this tab becomes a draft of its own. */
  storageChanged({ key, newValue }: StorageEvent): void {
    if (key !== this.#key || newValue === null || draftAt(key)?.text === this.#stored) return;
    this.#store();
    this.flush();
  }

  /** Writes the history entry now. */
  flush(): void {
    this.close();
    // After a failure the draft is the older one, and must not win after a reload.
    const key = this.failure ? undefined : this.#key;
    editorHistory.replace(this.#address, { text: this.text, line: this.#line, key, writer: this.#writer });
  }

  /** Call this when another entry has become the current one. */
  close(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #flushSoon(): void {
    this.#timer ??= setTimeout(() => this.flush(), ENTRY_PAUSE_MS);
  }

  #store(): void {
    const { text } = this;
    const own = draftAt(this.#key);
    // Undo can lead back to the text of another draft. That needs no copy, and must not replace this one.
    if (savedDrafts().some((draft) => draft.text === text)) {
      if (own?.text !== text) this.#key = undefined;
      this.failure = null;
      return;
    }
    const key = own?.text === this.#stored && !isReplaced(own.text, text) ? own.key : PREFIX + newId();
    this.failure = storeDraft({ key, text, savedAt: this.#savedAt, writer: this.#writer });
    if (this.failure === null) [this.#key, this.#stored] = [key, text];
  }
}
