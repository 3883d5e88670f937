// Chooses the columns of the logs on a stage: the end of the logs, unless the spotlight is on earlier entries.

import { recordText } from '../../explain/two-phase-names.ts';
import type { Frame, LogCell } from '../../generated/engine.ts';
import { clamp } from '../geometry.ts';
import { shownName } from '../large-clusters.ts';
import { GAP, LETTER, type LogsLayout, paddingOf } from './entries.ts';
import { lastIndexOf, STAGE_COLUMNS } from './layout.ts';

export interface Columns extends Pick<LogsLayout, 'left' | 'from' | 'count' | 'column' | 'isNarrow'> {
  /** The width on the right for the number of later entries. */
  readonly after: number;
  /** The width that they need. If there is less, the diagram is scaled down. */
  readonly needed: number;
}

export interface Demands {
  readonly width: number;
  /** The height of an entry. */
  readonly cell: number;
  readonly isPlain: boolean;
  readonly hasOnlyTerms: boolean;
  /** The indexes that must be in view. */
  readonly subjects: readonly number[];
}

/** An entry has room for `no-op`, and for longer contents if there are any. */
const FEWEST_LETTERS = 5;
/** The widths of a column that shows only terms. */
const TERM_COLUMN = { least: 19, most: 48 };
/** Entries rather show only their terms than get smaller than this. */
const LEAST_SCALE = 0.75;

export function columnsFor(frame: Frame, demands: Demands): Columns {
  const { width, subjects, hasOnlyTerms } = demands;
  const cells = frame.servers.flatMap(({ log }) => log);
  const last = Math.max(lastIndexOf(frame), ...subjects);
  const span =
    subjects.length > 0 ? Math.min(STAGE_COLUMNS, Math.max(...subjects) - Math.min(...subjects) + 1) : 0;
  const usual = arrange(frame, demands, contentWidth(frame, demands), span);
  const saysNothing = usual.count < last && cells.every(hasNoContent);
  const needsTerms = frame.protocol === 'raft' && (saysNothing || usual.needed * LEAST_SCALE > width);
  if (!hasOnlyTerms && !needsTerms) return usual;
  const digits = String(Math.max(last, ...cells.map(({ term }) => term))).length;
  const narrow = arrange(
    frame,
    demands,
    Math.max(TERM_COLUMN.least, 7.5 * digits + GAP),
    hasOnlyTerms ? STAGE_COLUMNS : Math.min(last, STAGE_COLUMNS),
  );
  return { ...narrow, column: Math.min(narrow.column, TERM_COLUMN.most), isNarrow: true };
}

/** The entries with which a scenario begins a log only repeat their index and term: `k8=6`. */
const hasNoContent = ({ kind, text, index, term }: LogCell): boolean =>
  kind === 'noop' || text === `k${index}=${term}`;

/** The width of a column that has room for the longest entry. */
function contentWidth({ servers }: Frame, { cell }: Demands): number {
  const layout = { cell, isStaged: true };
  const widths = servers.flatMap(({ log, twoPhase }) =>
    log.map((entry) => {
      const { kind, text, term } = entry;
      const { length } = kind === 'configuration' ? '3 voters' : twoPhase ? recordText(entry) : text;
      return length * LETTER + paddingOf(term, layout);
    }),
  );
  return Math.max(FEWEST_LETTERS * LETTER + paddingOf(1, layout), ...widths) + GAP;
}

/** As many columns of at least this width as fit, and `fewest` in any case. */
function arrange(
  frame: Frame,
  { width, isPlain, subjects }: Demands,
  least: number,
  fewest: number,
): Columns {
  const last = Math.max(lastIndexOf(frame), ...subjects);
  const names = isPlain ? 8 + 9 * Math.max(...frame.servers.map((s) => shownName(s).length)) : 54;
  const counter = 9.5 + 7 * String(last).length + GAP;
  const between = (left: number, after: number): Columns => {
    const room = width - left - after - 2;
    const count = clamp(Math.floor(room / least), Math.max(2, fewest), STAGE_COLUMNS);
    const from = Math.max(1, Math.min(last + 1 - count, ...subjects));
    const needed = left + after + 2 + fewest * least;
    return { left, after, count, from, needed, column: Math.max(room / count, fewest > 0 ? least : 0) };
  };
  const hasLater = ({ from, count }: Columns) => from + count <= last;
  const whole = between(names, 0);
  if (whole.from === 1 && !hasLater(whole)) return whole;
  const atEnd = between(names + counter, 0);
  return hasLater(atEnd) ? between(atEnd.from === 1 ? names : names + counter, counter) : atEnd;
}
