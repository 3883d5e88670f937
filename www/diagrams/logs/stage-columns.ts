// Chooses the columns of the logs on a stage: the end of the logs, unless the spotlight is on earlier entries.

import type { Frame } from '../../generated/engine.ts';
import { isInitialEntry } from '../../run/explain/operation.ts';
import { clamp } from '../geometry.ts';
import { summarizeBySide } from '../large-clusters.ts';
import { textWidth } from '../text-size.ts';
import type { Ui } from '../types.ts';
import { configurationTexts, entryText, hasWords } from './entries.ts';
import { cellWidth, extraWidth, type LogGrid } from './grid.ts';
import { lastIndexOf, STAGE_COLUMNS } from './layout.ts';
import { removedFrom, textOf } from './removed.ts';
import { FONT_SIZE, GAP, headWidth } from './rows.ts';

export interface Columns
  extends Pick<LogGrid, 'left' | 'from' | 'count' | 'column' | 'widened' | 'onlyTerms'> {
  readonly isNarrow?: boolean;
  /** Whether a column is widened for a long command. */
  readonly hasLongText?: boolean;
  /** The width on the right for the number of later entries, or for a leader's count. */
  readonly after: number;
  /** What the widened columns in view add to the width. */
  readonly extra: number;
  /** The width that they need. If there is less, the diagram is scaled down. */
  readonly needed: number;
}

export interface Demands {
  readonly ui: Ui;
  readonly width: number;
  readonly isPlain: boolean;
  readonly hasOnlyTerms: boolean;
  readonly hasIndexes?: boolean | undefined;
  /** Whether the rows are high enough for a term above its text. */
  readonly isStacked: boolean;
  /** How many lines of text fit into a cell, if its term stands before them. */
  readonly cellLines: number;
  /** Into how many lines a long text is broken. Without it, only very long ones get a second line. */
  readonly lines?: number | undefined;
  /** The width that must stay free after the last entry. */
  readonly margin: number;
  /** The width of the removed entries beside the logs. They share the margin, but not the room of a counter. */
  readonly removedWidth: number;
  /** Whether the user can scroll away from these columns. */
  readonly scrolls?: boolean | undefined;
  /** The last index that needs a column. */
  readonly lastIndex: number;
  /** Columns share spare room up to this width. */
  readonly widestColumn: number;
  readonly mostColumns?: number;
  /** The indexes that must be in view. */
  readonly subjects: readonly number[];
  /** Those of them that differ from the previous panel. They stay in view even if the text has to shrink. */
  readonly changed?: readonly number[] | undefined;
  /** Fits more columns than usual. */
  readonly narrowed?: ((frame: Frame, demands: Demands, usual: Columns) => Columns) | undefined;
}

/** Columns have room for this from the start, so that the first writes do not move them. */
export const USUAL_TEXT = { text: 'no-op' };
/** Texts of up to this width share the width of their columns, so that `x=9` and `x=10` do not make them uneven. */
const SHORT_TEXT = { text: 'x=12345' };
/** Logs that scroll break a wider text into two lines. */
const LONG_TEXT = { text: 'colour=magenta' };
/** A longer list of voters would push the other entries out of view. */
const WIDEST_CONFIGURATION = 180;
/** The widths of a column that shows only terms. */
export const TERM_COLUMN = { least: 19, most: 48 };
/** Entries rather show only their terms than get smaller than this. */
const LEAST_SCALE = 0.75;

/** Two columns show little of a run, so the logs in an article get slightly smaller to fit a third. */
const FEW_COLUMNS = { count: 3, scale: 0.85 };

/** The columns of a still are no wider than this, unless their texts need more. */
const STILL_COLUMN = 76;

export function columnsFor(frame: Frame, demands: Demands): Columns {
  const { ui } = demands;
  if (ui.series) {
    const others = ui.series.flatMap((one) => summarizeBySide(one, ui).servers);
    const all = { ...frame, servers: [...frame.servers, ...others] };
    const shared = usedColumns(all, { ...demands, lastIndex: lastIndexOf(all) });
    // Of logs that are too long for that, each moment shows its own end.
    if (shared.from === 1 || !ui.logFollows) return shared;
  }
  if (ui.isStill) return usedColumns(frame, demands);
  const usual = fittingColumns(frame, demands);
  return demands.narrowed?.(frame, demands, usual) ?? usual;
}

/** Leaves out the empty columns, and widens the others. */
function usedColumns(frame: Frame, demands: Demands): Columns {
  const columns = fittingColumns(frame, demands);
  const marked = demands.hasIndexes ? frame.servers.flatMap(({ progress }) => progress) : [];
  const last = Math.max(lastIndexOf(frame), ...demands.subjects, ...marked.map((one) => one.nextIndex));
  const count = clamp(last + 1 - columns.from, 1, columns.count);
  if (count === columns.count) return columns;
  if (columns.hasLongText) return { ...columns, count };
  const wide = Math.min(
    (columns.column * columns.count) / count,
    columns.isNarrow ? TERM_COLUMN.most : STILL_COLUMN,
  );
  return { ...columns, count, column: Math.max(columns.column, wide) };
}

function fittingColumns(frame: Frame, demands: Demands): Columns {
  const { width, subjects, hasOnlyTerms } = demands;
  const cells = frame.servers.flatMap(({ log }) => log);
  const last = Math.max(lastIndexOf(frame), ...subjects);
  // Long names must not squeeze the columns of a figure.
  const fewest = demands.ui.appearance ? 2 : 0;
  // Nor may its text shrink: long entries are shortened instead.
  const keepsSize = demands.ui.appearance !== undefined;
  const span =
    subjects.length > 0 ? Math.min(STAGE_COLUMNS, Math.max(...subjects) - Math.min(...subjects) + 1) : 0;
  const margins = arrange(frame, demands, width, 0);
  const halfRoom = Math.floor((width - margins.left - margins.after - 2) / 2);
  const within = (widest: number): Columns => {
    const { column, widened, hasLongText } = widthsOf(
      frame,
      demands,
      widest,
      keepsSize ? halfRoom : Infinity,
    );
    const roomy = arrange(frame, demands, column, Math.max(span, FEW_COLUMNS.count), widened);
    const isRoomy = roomy.needed * (keepsSize ? 1 : FEW_COLUMNS.scale) <= width;
    const chosen = isRoomy ? roomy : arrange(frame, demands, column, Math.max(span, fewest), widened);
    return { ...chosen, hasLongText };
  };
  const fits = ({ needed }: Columns) => needed * (keepsSize ? 1 : LEAST_SCALE) <= width;
  // One column can have all but a short neighbour. If the subjects need more, long texts are shortened before any entry loses its text.
  let widest = 2 * halfRoom - cellWidth(1, SHORT_TEXT, FONT_SIZE) - GAP;
  let usual = within(widest);
  while (usual.hasLongText && (!fits(usual) || usual.column < narrowestColumn(demands))) {
    widest = Math.floor(0.9 * widest);
    usual = within(widest);
  }
  const saysNothing =
    (usual.count < last || cells.some(isInitialEntry)) &&
    cells.every((cell) => cell.kind === 'noop' || isInitialEntry(cell));
  const needsTerms = frame.protocol === 'raft' && (saysNothing || !fits(usual));
  if (!hasOnlyTerms && !needsTerms) return usual;
  const highest = String(Math.max(last, ...cells.map(({ term }) => term)));
  const narrow = arrange(
    frame,
    demands,
    Math.max(TERM_COLUMN.least, textWidth(highest, FONT_SIZE, true) + GAP),
    keepsSize
      ? Math.max(fewest, demands.changed?.length ? span : 0)
      : hasOnlyTerms
        ? STAGE_COLUMNS
        : clamp(last, fewest, STAGE_COLUMNS),
  );
  return { ...narrow, column: Math.min(narrow.column, TERM_COLUMN.most), isNarrow: true };
}

const narrowestColumn = ({ isStacked }: Demands): number =>
  cellWidth(isStacked ? undefined : 1, USUAL_TEXT, FONT_SIZE) + GAP;

/**
 * The width that all columns have, and what some need besides. A long command widens only its own column, up to `widestText`. So does a
 * configuration, which otherwise only counts its voters, up to `widestOther`.
 */
function widthsOf({ servers }: Frame, demands: Demands, widestText: number, widestOther: number) {
  const { ui, isStacked, cellLines } = demands;
  let column = narrowestColumn(demands);
  const own: [index: number, width: number][] = [];
  const long: typeof own = [];
  const short = cellWidth(undefined, SHORT_TEXT, FONT_SIZE);
  const veryLong = cellWidth(undefined, LONG_TEXT, FONT_SIZE);
  for (const cell of servers.flatMap(({ log }) => log)) {
    const text = { text: entryText(cell, ui), isProse: hasWords(cell) };
    const term = cell.record ? undefined : cell.term;
    const widthIn = (lines: number, content = text) =>
      cellWidth(isStacked && lines < cellLines ? undefined : term, content, FONT_SIZE, lines) + GAP;
    const plain = cellWidth(undefined, text, FONT_SIZE);
    if (cell.configuration) {
      const [full = 0, brief = full] = configurationTexts(cell.configuration, ui, cell.inheritsLearners).map(
        (one) => widthIn(1, { text: one, isProse: false }) + GAP,
      );
      if (brief < full && full <= Math.min(widestText, WIDEST_CONFIGURATION)) long.push([cell.index, full]);
      else own.push([cell.index, Math.min(widestOther, brief)]);
    } else if (cell.record || plain <= short) column = Math.max(column, Math.min(widestOther, widthIn(1)));
    else {
      const lines = Math.min(cellLines, demands.lines ?? (plain > veryLong ? 2 : 1));
      long.push([cell.index, Math.min(widestText, widthIn(1), widthIn(lines))]);
    }
  }
  // A removed entry stays in its column, unless the logs have columns for those.
  for (const entry of demands.removedWidth > 0 ? [] : servers.flatMap((s) => removedFrom(s, ui))) {
    const plain = cellWidth(undefined, { text: textOf(entry, ui) }, FONT_SIZE);
    if (plain > short) long.push([entry.index, Math.min(widestText, plain + GAP)]);
  }
  const widened = new Map<number, number>();
  for (const [index, width] of [...own, ...long])
    if (width - column > (widened.get(index) ?? 0)) widened.set(index, width - column);
  return { column, widened, hasLongText: long.some(([, width]) => width > column) };
}

/** As many columns of at least this width as fit, and `fewest` in any case. */
export function arrange(
  frame: Frame,
  demands: Demands,
  least: number,
  fewest: number,
  widened: ReadonlyMap<number, number> = new Map(),
): Columns {
  const { width, isPlain, subjects, margin, scrolls, ui, widestColumn, removedWidth, lastIndex } = demands;
  const last = Math.max(lastIndex, ...subjects);
  // What follows the last entry can use an empty last column.
  const free = Math.max(0, margin - (lastIndex > lastIndexOf(frame) ? least : 0));
  const names = headWidth(frame, !isPlain, ui);
  const counter = textWidth(`+${last}`, FONT_SIZE) + GAP;
  // Logs that cannot scroll begin where their author says.
  const fixedFrom = scrolls || ui.logFollows ? null : Math.round(ui.logFrom);
  const between = (left: number, after: number): Columns => {
    const room = width - left - after - 2;
    const fromFor = (count: number) => Math.max(1, fixedFrom ?? Math.min(last + 1 - count, ...subjects));
    const extraFor = (count: number) => {
      const latest = Math.max(fromFor(count), last + 1 - count);
      const shown = scrolls && !ui.logFollows ? clamp(Math.round(ui.logFrom), 1, latest) : fromFor(count);
      return extraWidth(widened, shown, shown + count);
    };
    const widthFor = (count: number) => count * least + extraFor(count);
    const leastCount = Math.max(2, fewest);
    let count = Math.max(demands.mostColumns ?? STAGE_COLUMNS, Math.min(last, STAGE_COLUMNS));
    while (count > leastCount && widthFor(count) > room) count -= 1;
    const narrowest = fewest > 0 ? least : TERM_COLUMN.least;
    const needed = left + after + 2 + (fewest > 0 ? widthFor(leastCount) : leastCount * narrowest);
    const column = clamp((room - extraFor(count)) / count, narrowest, Math.max(least, widestColumn));
    return { left, after, count, from: fromFor(count), needed, column, widened, extra: extraFor(count) };
  };
  const hasLater = ({ from, count }: Columns) => from + count <= last;
  const whole = between(names, Math.max(free, removedWidth));
  if (whole.from === 1 && !hasLater(whole)) return whole;
  const atEnd = between(names + counter, whole.after);
  if (!hasLater(atEnd) && (!scrolls || (removedWidth > 0 && ui.logFollows))) return atEnd;
  // Columns that scroll keep their places, so both counters have room from the start.
  return between(
    atEnd.from === 1 && !scrolls ? names : names + counter,
    Math.max(counter + removedWidth, free),
  );
}
