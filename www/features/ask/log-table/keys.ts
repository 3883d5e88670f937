// What the keys do in a table of logs.

import { clamp } from '../../../diagrams/geometry.ts';
import type { Cell } from '../../../generated/outlook.ts';
import { logOf } from '../explain/table.ts';
import { canAddEntry, canAddServer, type LogTable, type TableAction } from './types.ts';

const STEPS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, -Infinity],
  End: [0, Infinity],
};

/** `null` for a key that the table leaves to the page. */
export function keyAction(key: string, table: LogTable): TableAction | null {
  const { asked, cursor, choosing, isEditable } = table;
  const step = STEPS[key];
  if (step) return { type: 'moved', cell: cursor ? moved(cursor, step, table) : { server: 1, index: 0 } };
  if (!cursor) return null;
  if (isEditable && /^\d$/.test(key)) return { type: 'digitTyped', digit: Number(key) };
  if (isEditable && (key === ' ' || key === ',')) return { type: 'termEnded' };
  if (isEditable && (key === 'Backspace' || key === 'Delete')) return { type: 'removed' };
  if (isEditable && key.toLowerCase() === 'd') return { type: 'downToggled' };
  if (key !== 'Enter' && key !== ' ') return null;
  // What is at the cursor is explained already. A click would let go of it.
  const isNew = cursor.server > asked.logs.length || cursor.index > logOf(asked, cursor.server).length;
  return { type: choosing || isNew ? 'chosen' : 'moved', cell: cursor };
}

function moved({ server, index }: Cell, [rows, columns]: readonly [number, number], table: LogTable): Cell {
  const { asked } = table;
  const row = clamp(server + rows, 1, asked.logs.length + Number(canAddServer(table)));
  const last = row > asked.logs.length ? 0 : logOf(asked, row).length + Number(canAddEntry(table, row));
  return { server: row, index: clamp(index + columns, 0, last) };
}
