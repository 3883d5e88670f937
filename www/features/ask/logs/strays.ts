// Lines that get copied along with a table of logs: headings, page numbers, footers and variables.

import type { Readings } from './readings.ts';
import type { Row } from './rows.ts';
import { isVariable } from './variables.ts';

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

const wordsOf = ({ cells }: Row): string[] => cells.filter((cell) => /[\p{L}\d]/u.test(cell));

/** The rows without those that are not logs. A row that `isHeader` accepts stays, unless it is a variable. */
export function withoutStrays(
  rows: readonly Row[],
  isHeader: (row: Row) => boolean,
  readings: Readings,
): readonly Row[] {
  const shapes = rows.filter(({ name }) => name !== '' && !CAPTION.test(name)).map(shapeOf);
  const common = shapes.filter((shape, i) => shapes.indexOf(shape) < i);
  const isKnown = (row: Row): boolean => isHeader(row) || ROLE.test(row.name) || NUMBERED_NAME.test(row.name);
  const isStray = (row: Row): boolean => {
    const words = wordsOf(row);
    const namesakes = rows.filter(({ name }) => name === row.name);
    const isOnlyLog = rows.every((other) => other === row || isHeader(other));
    if (!isOnlyLog && namesakes.every((other) => isVariable(other.name, wordsOf(other).length))) return true;
    if (ROLE.test(row.name) && NUMBERED_NAME.test(words.join(' '))) return true; // `Leader: S1`
    const isProse = words.some((word) => /^(?!empty|none|nil|null)\p{L}{2}/iu.test(word));
    if (isKnown(row)) return false;
    if (CAPTION.test(row.name)) return isProse || words.length <= 1;
    // Otherwise a row stands out only among servers with similar names.
    if (common.length === 0 || common.includes(shapeOf(row))) return false;
    if (row.name === '') return isProse || words.length === 1;
    return isProse || row.cells.join('') === '';
  };
  // A row with an unusual name may be a log, or a variable that is not known here.
  const isDoubtful = (row: Row): boolean =>
    common.length > 0 && !common.includes(shapeOf(row)) && row.name !== '' && !isKnown(row);
  const certain = rows.filter(isStray);
  const strays = certain.length > 0 ? certain : rows.filter(isDoubtful);
  const [first] = strays;
  if (first === undefined || strays.length === rows.length) return rows;
  const quoted = `“${[first.name, ...first.cells].filter(Boolean).join(' ').slice(0, 24)}”`;
  const [subject, logs] =
    strays.length === 1 ? [`${quoted} is`, 'a log'] : [`${quoted} and ${strays.length - 1} more are`, 'logs'];
  const skips = readings.choose(
    'strays',
    certain.length > 0,
    [`${subject} skipped.`, 'Skip'],
    [`${subject} read as ${logs}.`, `Read as ${logs}`],
  );
  return skips ? rows.filter((row) => !strays.includes(row)) : rows;
}
