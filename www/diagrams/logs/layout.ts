// Computes how much of the logs fits, before they are drawn.

import type { Frame } from '../../generated/engine.ts';
import type { LogColumns } from '../types.ts';

export const HEADER_HEIGHT = 34;
export const MIN_ROW_HEIGHT = 20;
/** The most columns that the stage shows: those of Figure 7 in the paper. */
export const STAGE_COLUMNS = 12;

/** The least width of a row head with a note below the name. */
export const HEAD_WIDTH = 58;
/** A column has room for a term and seven letters. */
const MIN_COLUMN_WIDTH = 68;

export const logColumns: LogColumns = (width) =>
  Math.max(3, Math.floor((width - HEAD_WIDTH - 6) / MIN_COLUMN_WIDTH));

/** The last index of the longest log. */
export const lastIndexOf = ({ servers }: Frame): number => Math.max(0, ...servers.map((s) => s.lastIndex));

/** The first index to show so that the end of the logs is visible, followed by one empty column. */
export const firstIndexAtEnd = (frame: Frame, count: number): number =>
  Math.max(1, lastIndexOf(frame) + 2 - count);

/** The least height at which the logs are readable. */
export const minLogsHeight = (servers: number): number => HEADER_HEIGHT + servers * MIN_ROW_HEIGHT + 2;

/**
 * The state of scrolling: the first index shown, the largest possible first index, the number of visible columns and
 * their width.
 */
export interface LogRange {
  readonly from: number;
  readonly maxFrom: number;
  readonly count: number;
  readonly columnWidth: number;
}
