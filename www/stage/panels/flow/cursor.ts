// The keyboard's cursor in the list of moves.

import { placedMarks } from '../../../diagrams/flow/layout.ts';
import type { FlowView } from '../../../diagrams/flow/round.ts';
import { clamp } from '../../../diagrams/geometry.ts';
import { isSameRow, type RowKey } from './cells.ts';
import { actionsOf } from './move-cells.ts';
import { type Arrangement, type ColumnRow, indexOf } from './rows.ts';

/** Cell 0 is the whole row, and the others are its marks or buttons. */
export interface Cursor<Row extends RowKey = RowKey> {
  readonly row: Row;
  readonly cell: number;
}

type CursorStep = readonly [rows: number, cells: number];

export const KEY_STEPS: Readonly<Record<string, CursorStep>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [-Infinity, 0],
  End: [Infinity, 0],
};

/** `null` if the cursor is not in this row. */
export const cellIn = (row: RowKey, cursor: Cursor | null): number | null =>
  cursor && isSameRow(cursor.row, row) ? cursor.cell : null;

export function stepped(
  cursor: Cursor,
  [down, right]: CursorStep,
  arranged: Arrangement,
  view: FlowView,
): Cursor<ColumnRow> | null {
  const row = arranged.rows[clamp(indexOf(cursor.row, arranged) + down, 0, arranged.rows.length - 1)];
  if (!row) return null;
  // Another row begins with its sentence.
  return { row, cell: down === 0 ? clamp(cursor.cell + right, 0, lastCellOf(row, view)) : 0 };
}

function lastCellOf(row: ColumnRow, { layout, seenSeq }: FlowView): number {
  if (row.type === 'move') return Math.max(0, actionsOf(row).length - 1);
  if (row.type === 'alternative') return 1;
  return row.type === 'round' ? placedMarks(row, layout, seenSeq).length : 0;
}

/**
 * After *Leave out*, the cursor is on the heading that has taken the move's place, so a second Enter removes nothing. After a switch, it is
 * on the way back: the variation `leftId`, or else the move `current`.
 */
export function inOtherRun(
  cursor: Cursor | null,
  arranged: Arrangement,
  current: number,
  leftId: number,
): Cursor | null {
  const { moves } = arranged;
  const left = { type: 'alternative', id: leftId } as const;
  let row: RowKey | undefined;
  if (cursor?.row.type === 'alternative') row = indexOf(left, arranged) >= 0 ? left : moves[current];
  else if (cursor?.row.type === 'move') row = moves[cursor.row.id] ?? moves.at(-1);
  return row ? { row, cell: 0 } : null;
}
