// The room that the author's notes take in the logs.

import type { LogGrid } from '../logs/grid.ts';

/** The sum of the heights is the same at every moment. */
export interface LogAnnotations {
  /** Above the indexes, and below the last row. A part of the latter is before the legend. */
  readonly top: number;
  readonly bottom: number;
  readonly beforeLegend: number;
  above(server: string): number;
  below(server: string): number;
  /** The indexes that must be in view. */
  readonly subjects: readonly number[];
  draw(places: LogPlaces): unknown;
}

/** The origin is the top left corner of the indexes' row. */
export interface LogPlaces {
  readonly grid: LogGrid;
  /** Each row with all its added lines. */
  readonly rows: readonly { readonly id: string; readonly top: number; readonly bottom: number }[];
  /** The left edge of the picture, and the end of the legend. */
  readonly left: number;
  readonly bottom: number;
}
