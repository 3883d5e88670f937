// The stored records of programs. IndexedDB is asynchronous, and a closing tab does not wait for it. So each write first goes to a
// journal in localStorage, which the next tab replays. No record is ever deleted.

import { transact } from '../../base/browser/database.ts';
import { failureOf, type StorageFailure, Stored, storedWithPrefix } from '../../base/browser/storage.ts';
import { hashOf } from '../../run/scenario/hash.ts';
import type { Version } from './state.ts';

export interface ProgramRecord extends Version {
  readonly id: string;
  /** Orders all writes. Unlike `at`, it never goes back with the clock. */
  readonly order: number;
  /** Whether it was the reader's own program in an editor. A new tab opens the newest draft. */
  readonly isDraft: boolean;
  /** The last stage that the reader had worked on. */
  readonly worked: number;
}

export type NewRecord = Omit<ProgramRecord, 'order'>;

const JOURNAL = 'raft-playground.program-journal.';
/** Each write has its own key, so a tab that clears one cannot remove a later write of another tab. */
const journalEntry = ({ id, order }: ProgramRecord): Stored => new Stored(`${JOURNAL}${id}.${order}`);

export class ProgramRecords {
  /** Why the database refused the last read or write. */
  failure: StorageFailure | null = null;
  readonly #records = new Map<string, ProgramRecord>();
  /** The records that the database does not have yet. Each flush tries all of them. */
  readonly #pending = new Map<string, ProgramRecord>();
  /** The journal entries to clear once the database has their records. */
  readonly #journaled = new Set<ProgramRecord>();
  readonly #otherTabs = openChannel();
  readonly #changed: () => void;
  #lastOrder = 0;
  #flushed = Promise.resolve();

  /** Calls `changed` after a load, and when a write has ended in any tab. */
  constructor(changed: () => void) {
    this.#changed = changed;
    this.#otherTabs?.addEventListener('message', ({ data }: MessageEvent<ProgramRecord[]>) => {
      for (const record of data) this.#merge(record);
      changed();
    });
  }

  /** Newest first. */
  get all(): ProgramRecord[] {
    return [...this.#records.values()].sort((a, b) => b.order - a.order);
  }

  get(id: string): ProgramRecord | undefined {
    return this.#records.get(id);
  }

  /** Reads the database, replays the journal, and adds those of the `legacy` records that are new, oldest first. */
  async load(legacy: readonly NewRecord[]): Promise<void> {
    // The journal comes first, because another tab may move an entry to the database meanwhile.
    const journal = storedWithPrefix(JOURNAL).map((entry) => entry.readJson());
    try {
      const stored: unknown[] = await transact('programs', 'readonly', (store) => store.getAll());
      for (const record of stored.filter(isRecord)) this.#merge(record);
      if (this.#pending.size === 0) this.failure = null;
    } catch (thrown) {
      this.failure = failureOf(thrown);
    }
    for (const record of legacy) {
      const known = this.get(record.id);
      if (!known) this.#enqueue({ ...record, order: this.#lastOrder + 1 });
      else if (record.passed > known.passed)
        this.#enqueue({ ...known, passed: record.passed, order: known.order + 1 });
    }
    for (const record of journal.filter(isRecord)) {
      this.#journaled.add(record);
      this.#enqueue(record);
    }
    this.#changed();
    void this.flush();
  }

  /** Adds a record, or replaces the one with its id. */
  put(content: NewRecord): void {
    const record = { ...content, order: Math.max(Date.now(), this.#lastOrder + 1) };
    const replaced = this.#pending.get(record.id);
    if (journalEntry(record).write(JSON.stringify(record)) === null) {
      this.#journaled.add(record);
      if (replaced) this.#clearJournal(replaced);
    }
    this.#enqueue(record);
    void this.flush();
  }

  /** Whether this record would be lost if the tab closed now. */
  isOnlyInMemory(id: string): boolean {
    const record = this.#pending.get(id);
    return record !== undefined && !this.#journaled.has(record);
  }

  /** Resolves when all writes so far have succeeded or failed. */
  flush(): Promise<void> {
    this.#flushed = this.#flushed.then(() => this.#writePending());
    return this.#flushed;
  }

  async close(): Promise<void> {
    await this.flush();
    this.#otherTabs?.close();
  }

  async #writePending(): Promise<void> {
    const [records, journaled] = [[...this.#pending.values()], [...this.#journaled]];
    if (records.length === 0) return;
    try {
      await transact('programs', 'readwrite', async (store) => {
        for (const record of records)
          if (isNewer(record, await store.get(record.id))) await store.put(record);
      });
      for (const record of records)
        if (this.#pending.get(record.id) === record) this.#pending.delete(record.id);
      for (const record of journaled) this.#clearJournal(record);
      this.failure = null;
      this.#otherTabs?.postMessage(records);
    } catch (thrown) {
      this.failure = failureOf(thrown);
    }
    this.#changed();
  }

  #enqueue(record: ProgramRecord): void {
    this.#merge(record);
    if (isNewer(record, this.#pending.get(record.id))) this.#pending.set(record.id, record);
  }

  #merge(record: ProgramRecord): void {
    if (isNewer(record, this.get(record.id))) this.#records.set(record.id, record);
    this.#lastOrder = Math.max(this.#lastOrder, record.order);
  }

  #clearJournal(record: ProgramRecord): void {
    journalEntry(record).write(null);
    this.#journaled.delete(record);
  }
}

function openChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel('raft-playground.programs');
  } catch {
    return null; // Firefox throws where storage is blocked
  }
}

const isNewer = (record: ProgramRecord, other: ProgramRecord | undefined): boolean =>
  other === undefined || record.order > other.order;

export function isVersion(value: unknown): value is Version {
  const { text, at, passed } = (value ?? {}) as Partial<Version>;
  return typeof text === 'string' && Number.isFinite(at) && Number.isFinite(passed);
}

function isRecord(value: unknown): value is ProgramRecord {
  const { id, order, worked } = (value ?? {}) as Partial<ProgramRecord>;
  return isVersion(value) && typeof id === 'string' && Number.isFinite(order) && Number.isFinite(worked);
}

/** The id of a record whose text never changes: its length and hash. Tabs that store the same text share one record. */
export const contentId = (text: string): string => `text-${text.length}-${hashOf(text)}`;
