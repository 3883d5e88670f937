// The traces that the reader keeps in this browser. They are stored as they came, so that every later release can read them.

import { StoredRecords } from '../../shell/storage.ts';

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

export const keptTraces = new StoredRecords<Kept>('traces');
