// The grid on which all logs are drawn: one row per server, one column per index. Each sign has one meaning in all views:
//
//   colour, and the bold number                 the term
//   filled (class `committed`)                  the server knows that the entry is committed
//   pale (`settled`)                            all running servers have known that for a while
//   dashed (`open`)                             it does not know that
//   solid border                                the picture says nothing about commitment
//   outline around it (`marked`, `selected`)    the text is about this entry, or the user has selected it
//   struck out (`removed`)                      the server no longer has it
//   plate behind it                             it has changed since a figure's previous stop
//   red outline with an exclamation mark        something is wrong with it

import { nothing, svg, type TemplateResult } from 'lit-html';
import { clamp, type Point, round, type Size } from '../geometry.ts';
import { EXCLAMATION_MARK } from '../signs.ts';
import { monospaceWidth, textWidth } from '../text-size.ts';
import { CELL_LINE, type CellText, cellLines, wrappedWidth } from './cell-text.ts';

export interface LogGrid {
  /** The x coordinate of the first column, right of the row heads. */
  readonly left: number;
  /** The first index shown. It has a fraction if its column is partly out of sight. */
  readonly from: number;
  readonly count: number;
  /** The width of a column and the height of a row. A cell is centred in both. */
  readonly column: number;
  readonly row: number;
  readonly cell: Size;
  readonly fontSize: number;
  /** The additional width of some columns, by index. */
  readonly widened?: ReadonlyMap<number, number>;
  /** The indexes whose columns are too narrow for more than a term. */
  readonly onlyTerms?: ReadonlySet<number>;
  /** Whether columns can be partly out of sight, and so must be clipped. */
  readonly scrolls?: boolean;
}

/** The additional width of the columns from `from` up to `to`, without `to`. */
export function extraWidth(widened: LogGrid['widened'], from: number, to: number): number {
  let sum = 0;
  for (const [index, extra] of widened ?? []) if (index >= from && index < to) sum += extra;
  return sum;
}

export const columnAt = (index: number, { left, from, column, widened }: LogGrid): number =>
  round(left + (index - from) * column + extraWidth(widened, from, index));

export const columnCentre = (index: number, grid: LogGrid): number =>
  columnAt(index, grid) + sizedFor(index, grid).column / 2;

/** The grid with the widths of this index's column and cell. */
export function sizedFor(index: number, grid: LogGrid): LogGrid {
  const extra = grid.widened?.get(index);
  if (!extra) return grid;
  return {
    ...grid,
    column: grid.column + extra,
    cell: { ...grid.cell, width: round(grid.cell.width + extra) },
  };
}

/** The corner of a cell within its row. */
export const cellAt = (index: number, grid: LogGrid): Point => ({
  x: round(columnAt(index, grid) + (grid.column - grid.cell.width) / 2),
  y: round((grid.row - grid.cell.height) / 2),
});

export const isInView = (index: number, { from, count }: LogGrid): boolean =>
  index > from - 1 && index < from + count;

/** The visible indexes. */
export function columns({ from, count }: LogGrid): number[] {
  const first = Math.floor(from);
  return Array.from({ length: count + (first === from ? 0 : 1) }, (_, i) => first + i);
}

export const translate = ({ x, y }: Point): string => `translate(${round(x)} ${round(y)})`;

/** A text whose middle is at the height of the point. */
export const label = (text: string, { x, y }: Point, size: number, look: string): TemplateResult =>
  svg`<text class=${look} x=${round(x)} y=${round(y + 0.36 * size)} font-size=${size}>${text}</text>`;

/** How far marks may extend beyond the columns. */
const OVERHANG = 3;

export function clipped(
  content: unknown,
  height: number,
  { scrolls, left, count, column }: LogGrid,
): unknown {
  if (!scrolls) return content;
  return svg`<svg x=${left - OVERHANG} width=${round(count * column + 2 * OVERHANG)} height=${round(height)}><g transform="translate(${OVERHANG - left} 0)">${content}</g></svg>`;
}

/** The indexes above the columns. A table that skips entries numbers its columns with `numberOf`. */
export function indexHeader(grid: LogGrid, y: number, numberOf = (index: number) => index): TemplateResult {
  const indexes = columns(grid);
  const widest = textWidth(String(numberOf(indexes.at(-1) ?? 1)), 1);
  const size = Math.min(grid.fontSize, Math.floor((grid.column - 4) / widest));
  const labels = indexes.map((index) =>
    label(String(numberOf(index)), { x: columnCentre(index, grid), y }, size, 'log-index'),
  );
  return svg`<g aria-hidden="true">${clipped(labels, y + size, grid)}</g>`;
}

const NAME_INSET = 5;
/** A lower row has no room for a note below its name. */
const TWO_LINES = 30;
const nameSize = (fontSize: number): number => Math.max(12, fontSize);

/** The x coordinate at which a name ends. */
export const nameEnd = (name: string, fontSize: number): number =>
  Math.ceil(NAME_INSET + textWidth(name, nameSize(fontSize), true));

/** The name of a row, a note below it, and a badge of about 16 px beside it. */
export function rowHead(
  name: string,
  { row, fontSize }: LogGrid,
  note = '',
  badge?: TemplateResult,
): TemplateResult {
  const hasNote = note !== '' && row >= TWO_LINES;
  const y = row / 2 - (hasNote ? 5.5 : 0);
  return svg`${label(name, { x: NAME_INSET, y }, nameSize(fontSize), 'name start')}
    ${badge ? svg`<g transform=${translate({ x: nameEnd(name, fontSize) + 8, y })}>${badge}</g>` : nothing}
    ${hasNote ? label(note, { x: NAME_INSET, y: y + 13.5 }, fontSize, 'in-term start') : nothing}`;
}

/** The term stands above the text, as in the paper's Figure 6. In a low cell it stands before it. */
export interface CellContent {
  readonly term?: number | undefined;
  /** The ways to write the text, the longest first. */
  readonly texts?: readonly string[] | undefined;
  /** Whether the text is in the words of the author. */
  readonly isProse?: boolean;
  readonly isRound?: boolean;
  readonly isWrong?: boolean;
}

const TEXT_PADDING = 3;
/** The least height of a cell with its term above its text. */
export const STACKED_CELL = 24;
const dividerAt = (term: number | undefined, fontSize: number): number =>
  term === undefined ? 0 : Math.round(textWidth(String(term), fontSize, true) + 5);

/** The width that a cell needs for a text in at most this many lines, and for a term before it. */
export const cellWidth = (term: number | undefined, text: CellText, fontSize: number, lines = 1): number =>
  Math.ceil(dividerAt(term, fontSize) + wrappedWidth(text, lines, fontSize) + TEXT_PADDING);

/** The lines of a cell, and whether its term has a line above them. If the text needs that line too, the term stands before it. */
function linesOf({ term, texts = [], isProse, isRound }: CellContent, { cell, fontSize }: LogGrid) {
  const available = Math.floor(cell.height / CELL_LINE);
  const within = (room: number, most: number): string[] => {
    const text = texts.find((one) => monospaceWidth(one, fontSize) <= room) ?? texts.at(-1);
    return text ? cellLines({ text, isProse }, room, isRound ? 1 : most, fontSize) : [];
  };
  const room = cell.width - TEXT_PADDING;
  const beside = () => ({ lines: within(room - dividerAt(term, fontSize), available), isStacked: false });
  if (term === undefined || texts.length === 0 || cell.height < STACKED_CELL) return beside();
  const lines = within(room, available);
  return lines.length < available ? { lines, isStacked: true } : beside();
}

/** The font size of a term that has the cell to itself. */
export const termSize = (term: number, { cell, fontSize }: LogGrid): number =>
  Math.floor(
    clamp(
      Math.min(0.58 * cell.height, (0.6 * cell.width) / textWidth(String(term), 1, true)),
      fontSize,
      fontSize + 3,
    ),
  );

/** The shapes of a cell, with its corner at the origin. The classes of the group around them choose the signs. */
export function cellShapes(content: CellContent, grid: LogGrid): TemplateResult {
  const { term, texts, isProse, isRound, isWrong } = content;
  const {
    cell: { width, height },
    fontSize,
  } = grid;
  const y = height / 2;
  const radius = round(isRound ? Math.min(9, y) : Math.min(fontSize / 2.75, height / 4));
  const margin = round(clamp((grid.column - width) / 2, 2, 3.5));
  const outer = { width: round(width + 2 * margin), height: round(height + 2 * margin) };
  const { lines, isStacked } = linesOf(content, grid);
  const divider = isStacked ? 0 : texts ? dividerAt(term, fontSize) : width;
  // Lines are a little closer than their height, which leaves a margin above and below them.
  const pitch = CELL_LINE - 0.5;
  const rise = (Math.max(0, lines.length - 1) * pitch) / 2;
  const spread = isStacked ? Math.min(0.2 * (height - 2 * rise), 7) : 0;
  const termAt = { x: (isStacked ? width : divider) / 2, y: isStacked ? y - rise - 1.1 * spread : y };
  const look = isProse ? 'content prose' : 'content';
  const drawn = lines.map((line, i) =>
    label(line, { x: (divider + width) / 2, y: y - rise + 0.85 * spread + i * pitch }, fontSize, look),
  );
  return svg`<rect class="body" width=${width} height=${height} rx=${radius} />
    ${term === undefined ? nothing : label(String(term), termAt, texts ? fontSize : termSize(term, grid), 'of-term')}
    ${texts && divider > 0 ? svg`<path class="term-divider" d="M${divider} ${round(0.15 * height)}V${round(0.85 * height)}" />` : nothing}
    ${drawn}
    <rect class="focus" x=${-margin} y=${-margin} width=${outer.width} height=${outer.height} rx=${round(radius + margin)} />
    ${isWrong ? svg`<path class="violation-mark" d="M${-margin} ${-margin}h${outer.width}v${outer.height}h${-outer.width}z" /><g class="violation-badge" transform="translate(${-margin + 1} ${-margin + 1}) scale(0.75)"><circle r="7" /><path d="M0 0${EXCLAMATION_MARK}" /></g>` : nothing}`;
}
