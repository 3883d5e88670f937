// The traces that the reader keeps in this browser. They are stored as they came, so that every later release can read them.

export interface Kept {
  readonly id: number;
  readonly name: string;
  /** When it was stored, in ms since 1970. */
  readonly since: number;
  readonly content: Blob;
}

const STORE = 'traces';

export const keptTraces = (): Promise<Kept[]> => inStore('readonly', (store) => store.getAll());

export const forget = (id: number): Promise<undefined> => inStore('readwrite', (store) => store.delete(id));

/** Stores a trace, and returns its id. */
export const keep = async (file: File): Promise<number> =>
  Number(
    await inStore('readwrite', (store) => store.add({ name: file.name, since: Date.now(), content: file })),
  );

/** Carries out one request. Rejects if the browser stores nothing or has no room. */
async function inStore<T>(
  mode: IDBTransactionMode,
  ask: (store: IDBObjectStore) => IDBRequest<T>,
): Promise<T> {
  const database = await new Promise<IDBDatabase>((resolve, reject) => {
    const opening = indexedDB.open('raft-playground.traces');
    opening.onupgradeneeded = () =>
      opening.result.createObjectStore(STORE, { keyPath: 'id', autoIncrement: true });
    opening.onsuccess = () => resolve(opening.result);
    opening.onerror = () => reject(opening.error);
  });
  return new Promise<T>((resolve, reject) => {
    const transaction = database.transaction(STORE, mode);
    const request = ask(transaction.objectStore(STORE));
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  }).finally(() => database.close());
}
