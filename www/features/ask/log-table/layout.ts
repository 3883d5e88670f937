// The sizes of a table of logs. The cells shrink until the table fits its area, but not below what a finger can hit: then the area scrolls.

import { clamp, round } from '../../../diagrams/geometry.ts';
import { type LogGrid, nameEnd } from '../../../diagrams/logs/grid.ts';
import { textWidth } from '../../../diagrams/text-size.ts';
import type { Size } from '../../../diagrams/types.ts';

/** Where a server's chances stand: beside its log on one line or on two, or below it. `brief` is only a yes or no beside it. */
export type VerdictPlace = 'beside' | 'stacked' | 'below' | 'brief' | 'none';

export interface TableShape {
  readonly rows: number;
  readonly columns: number;
  readonly widestName: string;
  readonly highestTerm: number;
  readonly highestIndex: number;
  /** What follows each log. */
  readonly side: 'verdicts' | 'boxes' | 'none';
  /** Whether a line below the logs has the legend, or adds a server. */
  readonly hasFoot: boolean;
}

export interface TableLayout extends Size, LogGrid {
  /** How much larger than its own units the table is drawn. */
  readonly zoom: number;
  /** The distance between rows, which may hold a verdict below their cells. */
  readonly pitch: number;
  readonly top: number;
  /** Where the verdicts begin. */
  readonly right: number;
  readonly verdicts: VerdictPlace;
  /** The distance from one dot of a vote to the next. */
  readonly dot: number;
}

const CELL: Size = { width: 58, height: 52 };
const SMALLEST: Size = { width: 21, height: 26 };
const LARGEST_ZOOM = 1.4;
/** A narrower or lower area gets smaller type. */
const ROOMY: Size = { width: 600, height: 300 };
/** Words on two lines need a row of this height. */
const TWO_LINES = 32;
/** The width of the line with the legend, in sizes of the type. */
export const FOOT_WIDTH = 23.4;
export const LONGEST_VERDICT = 'cannot win';
export const VOTES_HEADING = 'who would vote for it';

export function layOutTable(shape: TableShape, area: Size): TableLayout {
  const isSmall = area.width < ROOMY.width || area.height < ROOMY.height;
  const places: VerdictPlace[] =
    shape.side === 'verdicts'
      ? ['beside', 'stacked', 'below']
      : [shape.side === 'boxes' ? 'stacked' : 'none'];
  const layouts = places.map((place) => layOut(shape, area, place, isSmall));
  // A later place must be clearly better, because it reads less well. Scrolling sideways hides the verdicts.
  const worth = ({ width, height, column, row, verdicts }: TableLayout) =>
    Math.min(column, row, 48) *
    Math.min(1, area.width / width) ** 4 *
    Math.min(1, area.height / height) *
    0.88 ** places.indexOf(verdicts);
  let best = layouts.reduce((a, b) => (worth(b) > worth(a) ? b : a));
  // Seeing every log matters more than seeing the votes.
  if (best.verdicts === 'below' && hidesRows(best, shape.rows, area)) {
    const brief = layOut(shape, area, 'brief', isSmall);
    if (brief.width <= area.width) best = brief;
  }
  return {
    ...best,
    zoom: clamp(Math.min(area.width / best.width, area.height / best.height), 1, LARGEST_ZOOM),
  };
}

/** Whether the last row is cut off until the area is scrolled. */
export const hidesRows = ({ top, pitch }: TableLayout, rows: number, area: Size): boolean =>
  top + rows * pitch > area.height;

function layOut(shape: TableShape, area: Size, verdicts: VerdictPlace, isSmall: boolean): TableLayout {
  const { rows, columns, widestName, highestTerm, highestIndex } = shape;
  const type = isSmall ? 13 : 17;
  const dot = verdicts === 'beside' ? type + 6 : isSmall ? 13 : 16;
  const left = Math.max(2.3 * type, nameEnd(widestName, type));
  const [top, foot] = [1.7 * type, shape.hasFoot ? 2.4 * type : 2];
  const words = textWidth(LONGEST_VERDICT, type) + 2;
  const votes = rows * dot;
  const side = {
    beside: Math.max(words + type + votes, textWidth(VOTES_HEADING, type - 2)),
    stacked:
      shape.side === 'boxes'
        ? textWidth(`✓ ${widestName} can win`, type, true) + type
        : Math.max(words, votes),
    brief: textWidth('yes', type, true),
    below: 0,
    none: 0,
  }[verdicts];
  const gap = side > 0 ? (isSmall ? 6 : 18) : 0;
  const below = verdicts === 'below' ? Math.round(1.7 * type) : 0;
  const least = {
    width: Math.max(
      SMALLEST.width,
      11 + textWidth(String(highestTerm), 11, true),
      6 + textWidth(String(highestIndex)),
    ),
    height:
      verdicts === 'stacked' && shape.side === 'verdicts' ? Math.max(TWO_LINES, 2.4 * type) : SMALLEST.height,
  };
  const widest = Math.max(least.width, Math.min(CELL.width, (area.width - left - gap - side - 2) / columns));
  const height = Math.floor(
    clamp(Math.min((area.height - top - foot) / rows - below, 1.6 * widest), least.height, CELL.height),
  );
  const width = Math.floor(Math.max(least.width, Math.min(widest, 1.3 * height)));
  const right = left + columns * width + gap;
  const legend = shape.hasFoot ? FOOT_WIDTH * type : 0;
  return {
    width: Math.floor(Math.max(right + side + 2, legend, below > 0 ? left + words + type + votes : 0)),
    height: Math.floor(top + rows * (height + below) + foot),
    zoom: 1,
    ...termGrid(left, columns, { width, height }, type),
    pitch: height + below,
    top,
    right,
    verdicts,
    dot,
  };
}

/** A grid that begins at index 1, and has a place of this size for each term. */
export function termGrid(left: number, count: number, { width, height }: Size, fontSize: number): LogGrid {
  const gap = Math.max(3, Math.min(width, height) / 5);
  const cell = { width: round(width - gap), height: round(height - gap) };
  return { left, from: 1, count, column: width, row: height, cell, fontSize };
}
