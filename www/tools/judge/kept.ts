// The traces that the reader keeps in this browser. They are stored as they came, so that every later release can read them.

import { transact } from '../../base/browser/database.ts';
import { requestPersistence } from '../../base/browser/storage.ts';

export interface Kept {
  readonly id: number;
  readonly name: string;
  /** When it was stored, in ms since 1970. */
  readonly since: number;
  readonly content: Blob;
  /** The files after the first one. */
  readonly more?: readonly File[];
  readonly answers?: readonly string[];
}

/** Each method rejects if the browser refuses. */
export const keptTraces = {
  all: (): Promise<Kept[]> => transact('traces', 'readonly', (store) => store.getAll()),
  remove: (id: number): Promise<void> => transact('traces', 'readwrite', (store) => store.delete(id)),
  /** Returns the id of the stored trace. */
  async add(trace: Omit<Kept, 'id'>): Promise<number> {
    requestPersistence();
    return Number(await transact('traces', 'readwrite', (store) => store.add(trace)));
  },
};
