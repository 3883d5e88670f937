// Computes how much of the logs fits, before they are drawn.

import type { Frame } from '../../generated/engine.ts';
import { clamp, round } from '../geometry.ts';
import type { LogColumns, Size } from '../types.ts';
import { STACKED_CELL } from './grid.ts';

export const HEADER_HEIGHT = 34;
export const LEGEND_HEIGHT = 24;
export const MIN_ROW_HEIGHT = 22;
/** The most columns that the stage shows: those of Figure 7 in the paper. */
export const STAGE_COLUMNS = 12;

/** The least width of a row head with a note below the name. */
export const HEAD_WIDTH = 58;
/** The size of all texts in the logs that scroll, and what it adds to their row heads. */
export const DETAILS_FONT = { size: 12, widerHead: 6 };
/** A column has room for a term and seven letters. */
const MIN_COLUMN_WIDTH = 72;

/** The same with the term above the letters. */
const MIN_STACKED_WIDTH = 58;

const columnsOf = (width: number, column: number): number =>
  Math.max(3, Math.floor((width - HEAD_WIDTH - DETAILS_FONT.widerHead - 6) / column));

export const logColumns: LogColumns = (width) => columnsOf(width, MIN_COLUMN_WIDTH);

/** How many columns the drawer shows. High rows allow more of them. */
export const detailedColumns = ({ width, height }: Size, servers: number): number =>
  columnsOf(width, rowsIn(height, servers).cellHeight >= STACKED_CELL ? MIN_STACKED_WIDTH : MIN_COLUMN_WIDTH);

/** The rows of the logs that scroll. If space is short, readable rows matter more than the legend. */
export function rowsIn(height: number, servers: number) {
  const hasLegend = height >= minLogsHeight(servers) + LEGEND_HEIGHT;
  const available = height - HEADER_HEIGHT - (hasLegend ? LEGEND_HEIGHT : 2);
  const row = clamp(available / Math.max(1, servers), MIN_ROW_HEIGHT, 76);
  // The marks above and below a cell would like 14 px, and need 8.
  const stacked = STACKED_CELL + 3;
  const cellHeight = round(
    row - 8 >= stacked ? clamp(row - 14, stacked, 46) : Math.min(row - 8, STACKED_CELL - 1),
  );
  return { row, cellHeight, hasLegend };
}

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
