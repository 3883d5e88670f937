// What the sentences about a table of logs have in common.

import type { Cell, LogsQuestion } from '../../../generated/outlook.ts';
import { list, serverName } from '../../../run/explain/format.ts';

/** Logs as the reader sees them. */
export interface AskedLogs extends LogsQuestion {
  /** The index that each column has in a run whose logs were cut. */
  readonly indices?: readonly number[];
  /** Otherwise the columns count from this index, by default from 1. */
  readonly firstIndex?: number;
  /** The servers that stay down during the next election, in order. */
  readonly down?: readonly number[];
  /** The names that the first servers have in their run or in a pasted text. All sentences say S1, and the view replaces that. */
  readonly names?: readonly string[];
}

/** A sentence, and the reason that stands below it in smaller type. */
export interface Words {
  readonly text: string;
  readonly aside: string;
}

export const logOf = ({ logs }: LogsQuestion, server: number): readonly number[] => logs[server - 1] ?? [];

/** `undefined` where a log has no such entry, and 0 for a hole. */
export const termAt = (asked: LogsQuestion, { server, index }: Cell): number | undefined =>
  logOf(asked, server)[index - 1];

/** The index that the reader sees above a column. */
export const shownIndex = ({ indices, firstIndex = 1 }: AskedLogs, index: number): number =>
  indices?.[index - 1] ?? firstIndex + index - 1;

/** Whether the table leaves out some entries. */
export const isCut = (asked: AskedLogs): boolean =>
  cellsOf(asked).some(({ index }) => shownIndex(asked, index) !== index);

export const isSameCell = (a: Cell | null | undefined, b: Cell): boolean =>
  a?.server === b.server && a.index === b.index;

/** Whether two cells hold copies of one entry. */
export const isSameEntry = (asked: LogsQuestion, a: Cell, b: Cell): boolean =>
  a.index === b.index && termAt(asked, a) !== undefined && termAt(asked, a) === termAt(asked, b);

/** All entries, row by row. */
export const cellsOf = ({ logs }: LogsQuestion): Cell[] =>
  logs.flatMap((log, row) => log.map((_, column) => ({ server: row + 1, index: column + 1 })));

export const highestTerm = ({ logs }: LogsQuestion): number => Math.max(0, ...logs.flat());

/** `S1, S2 and S3`. */
export const servers = (ids: readonly number[], last: 'and' | 'or' = 'and'): string =>
  list(ids.map(serverName), last);

/** `entry 2 of S1`. */
export const entryName = (asked: AskedLogs, { server, index }: Cell): string =>
  `entry ${shownIndex(asked, index)} of S${server}`;

export const isDown = ({ down = [] }: AskedLogs, server: number): boolean => down.includes(server);

/** ` while S2 is down`, or nothing. */
export const whileDown = ({ down = [] }: AskedLogs): string =>
  down.length === 0 ? '' : ` while ${servers(down)} ${down.length > 1 ? 'are' : 'is'} down`;
