// What a table of logs shows, and what the reader can do in it.

import type { Candidacy, Cell, Fate } from '../../../generated/outlook.ts';
import { type AskedLogs, logOf } from '../explain/table.ts';
import { MOST_ENTRIES, MOST_SERVERS } from '../logs/read.ts';

/** In a `Cell`, the index 0 stands for the server itself. The cell after a log adds an entry, and the row after the last adds a server. */
export interface LogTable {
  readonly asked: AskedLogs;
  /** The answers to show. */
  readonly candidacies?: readonly Candidacy[];
  readonly fates?: readonly (readonly Fate[])[];
  /** What the reader chooses in answer to a question. */
  readonly choosing?: 'servers' | 'entries' | undefined;
  /** What stands out. An entry does so on all servers that have it. */
  readonly chosen?: readonly Cell[];
  /** What breaks a rule, or was answered wrongly. */
  readonly wrong?: readonly Cell[];
  /** Where the keys act. */
  readonly cursor?: Cell | null;
  readonly isEditable?: boolean;
}

export type TableAction =
  /** By a click, Enter or Space. */
  | { readonly type: 'chosen'; readonly cell: Cell }
  /** By an arrow key. */
  | { readonly type: 'moved'; readonly cell: Cell }
  | { readonly type: 'digitTyped'; readonly digit: number }
  | { readonly type: 'termEnded' }
  /** Marks the server at the cursor as down, or as up again. */
  | { readonly type: 'downToggled' }
  | { readonly type: 'removed' };

export const canAddServer = ({ asked, isEditable }: LogTable): boolean =>
  isEditable === true && asked.logs.length < MOST_SERVERS;

export const canAddEntry = ({ asked, isEditable }: LogTable, server: number): boolean =>
  isEditable === true && logOf(asked, server).length < MOST_ENTRIES;
