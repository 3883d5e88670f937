// Keeps what authors write. Each draft has its own key in localStorage, and the history entry has a copy, which works without storage.

import {
  requestPersistence,
  type StorageFailure,
  Stored,
  storedWithPrefix,
} from '../../base/browser/storage.ts';
import { PageHistory } from '../../stage/shell/history.ts';
import type { PlayedRun } from './retell.ts';

const PREFIX = 'raft-playground.draft.';
/** The tab keeps what localStorage refuses, by its writer. */
const UNSAVED_PREFIX = 'raft-playground.unsaved-draft.';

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
  /** Whether the text is yet to be stored, because it is new or the browser has refused. */
  readonly isUnsaved?: boolean;
  readonly source?: RunSource | undefined;
  /** The text that was on the stage, if this is a copy of it with the visitor's commands. */
  readonly original?: EditorEntry | undefined;
}

/** The run that a text was made from. */
export interface RunSource {
  /** A `pending` text has times, and waits for its steps. */
  readonly form: 'pending' | 'steps' | 'times';
  readonly played: PlayedRun;
  /** The `#|` lines that its steps get. */
  readonly fields?: readonly (readonly [name: string, value: string])[];
  /** Why it has no steps. */
  readonly reason?: string;
  /** Whether the author has chosen *Use steps*. */
  readonly wantsSteps?: boolean;
  /** Whether it has timed captions or notes, which its steps have only as comments. */
  readonly hasCaptions?: boolean;
  /** How its steps differ from it. */
  readonly caveats?: string;
  /** Its other form, as the author left it. */
  readonly other?: EditorEntry;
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

/** The texts that only this tab has. */
export const unsavedDrafts = (): EditorEntry[] =>
  storedWithPrefix(UNSAVED_PREFIX, 'tab').map((stored) => ({
    text: stored.read() ?? '',
    writer: stored.key.slice(UNSAVED_PREFIX.length),
    isUnsaved: true,
  }));

/** Returns what it has deleted. That is newer than `listed` if another tab has edited the draft since. */
export function deleteDraft(listed: SavedDraft): SavedDraft {
  const deleted = draftAt(listed.key) ?? listed;
  new Stored(listed.key).write(null);
  return deleted;
}

export const storeDraft = ({ key, ...record }: SavedDraft): StorageFailure | null =>
  new Stored(key).write(JSON.stringify(record));

/** Makes a text a draft as soon as it opens, unless there is one with this very text. */
export function asDraft<Entry extends EditorEntry>(entry: Entry): Entry {
  const key = entry.key ?? savedDrafts().find(({ text }) => text === entry.text)?.key;
  return { ...entry, key, isUnsaved: key === undefined };
}

/** An entry that was left earlier, with the text that its draft has now. */
export function reopened(entry: EditorEntry): EditorEntry {
  return { ...entry, text: draftAt(entry.key)?.text ?? entry.text };
}

/** A history entry can lag a moment behind its draft. */
export function upToDate(entry: EditorEntry): EditorEntry {
  const draft = entry.isUnsaved
    ? unsavedDrafts().find(({ writer }) => writer === entry.writer)
    : draftAt(entry.key);
  return draft && draft.writer === entry.writer ? { ...entry, text: draft.text } : entry;
}

/** A text that this tab has opened. It overwrites its draft only if that is still as it has last seen it, and otherwise starts a new one. */
export class OpenDraft {
  /** Why the latest text could not be stored. */
  failure: StorageFailure | null = null;
  text: string;
  #key: string | undefined;
  #stored: string;
  #savedAt: number;
  #isUnsaved: boolean;
  readonly #writer: string;
  readonly #madeFrom: Pick<EditorEntry, 'source' | 'original'>;

  constructor({ text, key, writer = newId(), isUnsaved = false, source, original }: EditorEntry) {
    this.#madeFrom = { source, original };
    this.text = this.#stored = text;
    this.#key = key;
    this.#savedAt = draftAt(key)?.savedAt ?? 0;
    this.#isUnsaved = isUnsaved;
    this.#writer = writer;
  }

  get entry(): EditorEntry {
    const entry = { text: this.text, writer: this.#writer, ...this.#madeFrom };
    // After a failure the stored draft is the older one, and must not win after a reload.
    return this.#isUnsaved ? { ...entry, isUnsaved: true } : { ...entry, key: this.#key };
  }

  /** Stores the text if it has changed, or if the last attempt failed. */
  save(text: string): void {
    if (text === this.text && !this.#isUnsaved) return;
    this.text = text;
    this.#savedAt = Date.now();
    this.#store();
    requestPersistence();
  }

  /** If another tab overwrites this draft, the version in this tab becomes a draft of its own. */
  storageChanged({ key, newValue }: StorageEvent): void {
    if (key === this.#key && newValue !== null && draftAt(key)?.text !== this.#stored) this.#store();
  }

  #store(): void {
    const { text } = this;
    const own = draftAt(this.#key);
    const key = own?.text === this.#stored ? own.key : PREFIX + newId();
    this.failure = storeDraft({ key, text, savedAt: this.#savedAt, writer: this.#writer });
    this.#isUnsaved = this.failure !== null;
    const inTab = new Stored(UNSAVED_PREFIX + this.#writer, 'tab');
    inTab.write(null); // an older text must not outlast a failure
    if (this.failure === null) [this.#key, this.#stored] = [key, text];
    else inTab.write(text);
  }
}
