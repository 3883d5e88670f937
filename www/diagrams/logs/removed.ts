// Draws the entries that a server has removed, struck out: in their empty places, or else below or beside the entries that replaced them.

import { svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { ServerFrame } from '../../generated/engine.ts';
import { nameOf, translated, withNames } from '../appearance.ts';
import type { Point } from '../geometry.ts';
import type { RemovedEntry } from '../spotlight.ts';
import { termClass, type Ui } from '../types.ts';
import {
  type CellContent,
  cellAt,
  cellShapes,
  cellWidth,
  isInView,
  type LogGrid,
  label,
  STACKED_CELL,
  sizedFor,
  translate,
} from './grid.ts';
import { FONT_SIZE, GAP, type LogLayer } from './rows.ts';

/** The height of the line below a log for its replaced entries. */
export const REPLACED_LINE = 18;
/** The space between the logs and the entries beside them. */
const DISTANCE = 8;
/** The entries beside the logs take at most this share of the width, except for the two that a sentence can name. */
const [LARGEST_SHARE, NAMED] = [1 / 3, 2];

export const removedFrom = ({ id }: Pick<ServerFrame, 'id'>, { spotlight }: Ui): RemovedEntry[] =>
  spotlight?.removed?.filter(({ server }) => server === id) ?? [];

export const hasReplaced = (s: ServerFrame, ui: Ui): boolean =>
  removedFrom(s, ui).some(({ index }) => index <= s.lastIndex);

export const textOf = ({ text }: RemovedEntry, ui: Ui): string => withNames(ui, translated(ui, text));

/** One cell, which can stand for several entries. */
export function struckOut(
  entries: readonly RemovedEntry[],
  content: CellContent,
  at: Point,
  grid: LogGrid,
  ui: Ui,
): TemplateResult {
  const spoken = entries.map(({ server, index, term, text }) =>
    t('# has removed entry #: #, term #', nameOf(ui, server), index, withNames(ui, text), term),
  );
  const { width, height } = grid.cell;
  const term = entries[0]?.term ?? 0;
  const isHarmless = entries.every((entry) => entry.isHarmless);
  return svg`<g class="removed ${isHarmless ? 'harmless term-none' : termClass(term)}" role="img" aria-label=${spoken.join('. ')} transform=${translate(at)}>${cellShapes(content, grid)}<path class="strike" d="M1 ${height - 1}L${width - 1} 1" /></g>`;
}

/** Each entry stays in its column. */
export const REMOVED: LogLayer = {
  draw(s, { grid, hasOnlyTerms, ui }) {
    const isBelow = hasReplaced(s, ui);
    const cell = isBelow ? { ...grid.cell, height: REPLACED_LINE - 3 } : grid.cell;
    const shown = removedFrom(s, ui).filter(({ index }) => isInView(index, grid));
    return shown.map((entry) => {
      const { x, y } = cellAt(entry.index, grid);
      const content =
        hasOnlyTerms || entry.text === '' ? { term: entry.term } : { texts: [textOf(entry, ui)] };
      return struckOut(
        [entry],
        content,
        { x, y: isBelow ? grid.row + 1.5 : y },
        sizedFor(entry.index, { ...grid, cell }),
        ui,
      );
    });
  },
};

/**
 * Columns to the right of the logs, in the order of the indexes that their entries had. They move no row, and stay in view while the logs
 * grow. If they are too many, the last column stands for the rest. `null` without entries.
 */
export function removedColumns(entries: readonly RemovedEntry[], ui: Ui) {
  if (entries.length === 0) return null;
  const indexes = [...new Set(entries.map(({ index }) => index))].sort((a, b) => a - b);
  const room = LARGEST_SHARE * ui.size.logs.width;
  const texts = ['no-op', ...entries.map((entry) => textOf(entry, ui))];
  const column = Math.min(
    room,
    GAP + Math.max(...texts.map((text) => cellWidth(undefined, { text }, FONT_SIZE))),
  );
  const firsts = indexes.slice(0, Math.max(NAMED, Math.floor(room / column)));
  const width = firsts.length * column;
  const layer = (left: number): LogLayer => ({
    draw({ id }, { grid }) {
      const sized = { ...grid, column, cell: { ...grid.cell, width: column - GAP } };
      return firsts.flatMap((first, i) => {
        const next = firsts[i + 1] ?? Infinity;
        const own = entries.filter(({ server, index }) => server === id && index >= first && index < next);
        const [entry] = own;
        if (!entry) return [];
        const term = grid.cell.height >= STACKED_CELL ? entry.term : undefined;
        const content = own.length > 1 ? { texts: [`+${own.length}`] } : { term, texts: [textOf(entry, ui)] };
        const at = { x: left + DISTANCE + i * column + GAP / 2, y: cellAt(first, grid).y };
        return struckOut(own, content, at, sized, ui);
      });
    },
  });
  return {
    width: DISTANCE + width,
    layer,
    // The word reaches a little beyond a single column.
    heading: (left: number, y: number) =>
      label(t('removed'), { x: left + DISTANCE + width / 2 - 2, y }, FONT_SIZE, 'removed-index'),
  };
}
