// Lines that get copied along with a table of logs: headings, page numbers and footers.

import type { Readings } from './readings.ts';
import type { Row } from './rows.ts';

const CAPTION = /^(page|slide|table|example|problem|part|case|scenario|quiz|exam|answer|solution)s?\b/i;
const ROLE = /^((old|new) )?(leader|follower|candidate|server|node|peer|replica)( \w+)?( ?\(.*\))?$/i;
const NUMBERED_NAME = /^(s|n|server|node) ?\d$/i;

/** What the names of one table have in common: `S1` and `S2` give `s0`, and `(a)` and `(b)` give `(a)`. */
const shapeOf = ({ name }: Row): string =>
  name
    .toLowerCase()
    .replace(/(?<=.) ?\(.*\)$/, '')
    .replace(/\d+/g, '0')
    .replace(/(?<![\p{L}\d])\p{L}(?![\p{L}\d])/gu, 'a');

/** The rows without those that are not logs. A row that `isHeader` accepts always stays. */
export function withoutStrays(
  rows: readonly Row[],
  isHeader: (row: Row) => boolean,
  readings: Readings,
): readonly Row[] {
  const shapes = rows.filter(({ name }) => name !== '' && !CAPTION.test(name)).map(shapeOf);
  const common = shapes.filter((shape, i) => shapes.indexOf(shape) < i);
  const isStray = (row: Row): boolean => {
    const words = row.cells.filter((cell) => /[\p{L}\d]/u.test(cell));
    const isProse = words.some((word) => /^(?!empty|none|nil|null)\p{L}{2}/iu.test(word));
    if (isHeader(row) || ROLE.test(row.name) || NUMBERED_NAME.test(row.name)) return false;
    if (CAPTION.test(row.name)) return isProse || words.length <= 1;
    // Otherwise a row stands out only among servers with similar names.
    if (common.length === 0 || common.includes(shapeOf(row))) return false;
    if (row.name === '') return isProse || words.length === 1;
    return isProse || row.cells.join('') === '';
  };
  const strays = rows.filter(isStray);
  const [first] = strays;
  if (first === undefined || strays.length === rows.length) return rows;
  const quoted = `“${[first.name, ...first.cells].filter(Boolean).join(' ').slice(0, 24)}”`;
  const [subject, logs] =
    strays.length === 1 ? [`${quoted} is`, 'a log'] : [`${quoted} and ${strays.length - 1} more are`, 'logs'];
  const skips = readings.choose(
    'strays',
    true,
    [`${subject} skipped.`, 'Skip'],
    [`${subject} read as ${logs}.`, `Read as ${logs}`],
  );
  return skips ? rows.filter((row) => !strays.includes(row)) : rows;
}
