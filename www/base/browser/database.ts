// IndexedDB, for what is too large for `storage.ts`. Each database has one object store of the same name.

import { type IDBPObjectStore, openDB } from 'idb';

/** Runs `work` in one transaction, and resolves once that is on disk. Rejects if the browser refuses or has no room. */
export async function transact<Mode extends 'readonly' | 'readwrite', Result>(
  name: 'programs' | 'traces',
  mode: Mode,
  work: (store: IDBPObjectStore<unknown, [string], string, Mode>) => Promise<Result>,
): Promise<Result> {
  // No version and no lasting connection: tabs of other releases open the same databases.
  const database = await openDB(`raft-playground.${name}`, undefined, {
    upgrade: (created) => created.createObjectStore(name, { keyPath: 'id', autoIncrement: true }),
  });
  try {
    const transaction = database.transaction<string, Mode>(name, mode, { durability: 'strict' });
    const [result] = await Promise.all([work(transaction.store), transaction.done]).catch((thrown) => {
      throw transaction.error ?? thrown; // a request only knows that it was aborted, not why
    });
    return result;
  } finally {
    database.close();
  }
}
