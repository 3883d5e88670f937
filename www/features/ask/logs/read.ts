// Reads logs as people type and paste them: `S1: 1 1 2`, `[1,1,2]`, `112 / 11 / 13`, a Markdown table, or the cells of a spreadsheet.

import { countsUp } from './columns.ts';
import { namesOf } from './names.ts';
import { withoutPairs } from './pairs.ts';
import { type Ambiguity, type Reading, Readings, type Unreadable } from './readings.ts';
import { type Row, rowsOf } from './rows.ts';
import { withoutStrays } from './strays.ts';

export const MOST_SERVERS = 9;
export const MOST_ENTRIES = 64;
export const HIGHEST_TERM = 1_000_000_000;
/** Nine full logs need much less. */
export const LONGEST_LOGS_TEXT = 20_000;

export interface ReadLogs {
  /** The terms of each server's entries. A hole is 0. */
  readonly logs: number[][];
  /** What the text calls each server. Empty for S1, S2 and so on. */
  readonly names: readonly string[];
  /** The index of the first column. It is above 1 if a header begins later, as in `10 11 12`. */
  readonly firstIndex: number;
}

/** The logs or the error, with the readings that have led to it. */
export type ReadResult = (ReadLogs | Unreadable) & { readonly readings: readonly Reading[] };

const EXAMPLE = 'Write one log per line, such as “S1: 1 1 2”.';
const TERM = /^t?(\d+)$/i;
/** What stands for a missing entry. */
const GAP = /^([-_.?*x∅]*|0|empty|none|nil|null)$/i;
/** Before every log, this is a bullet, an empty column or the entry 0 with which many programs begin. */
const PADDING = /^[-*0]?$/;
const NAMES_INDEXES = /\b(index(es)?|indices|idx|position|slot)\b|^[#i]$/i;
const NAMES_SERVERS = /^(server|node|peer|replica)s?$/i;

/** The logs in a text, or a sentence that says where it is wrong and what was expected there. `switched` asks for the less likely readings. */
export function readLogs(text: string, switched: readonly Ambiguity[] = []): ReadResult {
  const readings = new Readings(switched);
  return { ...logsIn(text, readings), readings: readings.taken };
}

function logsIn(text: string, readings: Readings): ReadLogs | Unreadable {
  if (text.length > LONGEST_LOGS_TEXT)
    return { error: `This text is too long for ${MOST_SERVERS} logs of ${MOST_ENTRIES} entries.` };
  if (/^\s*raft \d\s*$/m.test(text))
    return { error: 'This is a scenario. Close this view, paste it there, then choose Ask the logs.' };
  const isHeader = (row: Row): boolean =>
    row.isAboveRule || (NAMES_INDEXES.test(row.name) && termsIn(row).length > 0);
  const written = rowsOf(text, readings);
  if ('error' in written) return written;
  const all = withoutBlocks(withoutStrays(written, isHeader, readings));
  const hasHeader = takesHeader(all, readings);
  const { rows, firstIndex: ofPairs } = withoutPairs(
    inOrder(withoutPadding(hasHeader ? belowHeader(all) : all)),
    readings,
  );
  if (rows.length === 0) return { error: `There is no log yet. ${EXAMPLE}` };
  const highest = Math.max(0, ...rows.filter((row) => !isRunTogether(row)).flatMap(termsIn));
  const areDigits = splitsDigits(rows, highest, readings);
  const logs: number[][] = [];
  for (const row of rows) {
    const log = logOf(row, highest, areDigits);
    if (typeof log === 'string') return { error: `${row.place}: ${log}` };
    if (logs.push(log) > MOST_SERVERS)
      return { error: `${row.place}: this is the tenth log. The limit is nine servers.` };
  }
  const indexes = hasHeader && all[0] ? termsIn(all[0]) : [];
  const firstIndex = countsUp(indexes) ? Math.min(indexes[0] || ofPairs || 1, HIGHEST_TERM) : 1;
  return { logs, firstIndex, names: namesOf(rows.map(({ name }) => name)) };
}

const termsIn = ({ cells }: Row): number[] =>
  cells.flatMap((cell) => TERM.exec(cell)?.slice(1).map(Number) ?? []);

/** The numbers 1 2 3 are also a log. They are indexes if their name says so, or if the row differs in kind from the others. */
function beginsWithHeader([first, ...others]: readonly Row[]): boolean {
  if (first === undefined || others.length === 0) return false;
  if (first.isAboveRule || NAMES_INDEXES.test(first.name)) return !/^s\d$/i.test(first.name);
  const indexes = termsIn(first);
  if (indexes.length === 0 || !countsUp(indexes) || !first.isStacked) return false;
  if (first.name !== '') return NAMES_SERVERS.test(first.name) || /^(logs?|entry|entries)$/i.test(first.name);
  if (others.every(({ name }) => name !== '')) return true;
  return indexes.length > 5 && !others.some((row) => termsIn(row).slice(0, 3).join() === '1,2,3');
}

/** Below the heading “Server”, the numbers 1, 2, 3 are names. */
function belowHeader([header, ...rows]: readonly Row[]): readonly Row[] {
  const isNumbered =
    NAMES_SERVERS.test(header?.name ?? '') &&
    rows.every(({ name }) => name === '') &&
    countsUp(rows.map(({ cells }) => Number(cells[0])));
  return isNumbered
    ? rows.map((row) => ({ ...row, name: row.cells[0] ?? '', cells: row.cells.slice(1) }))
    : rows;
}

/** Joins a line `S1:` and the line `log: 1 1` below it. */
function withoutBlocks(rows: readonly Row[]): readonly Row[] {
  const isLogField = ({ name }: Row): boolean => /^(log|entries)$/i.test(name);
  const joined: Row[] = [];
  for (const row of rows) {
    const above = joined.at(-1);
    if (isLogField(row) && above?.cells.join('') === '' && !isLogField(above))
      joined[joined.length - 1] = { ...row, name: above.name };
    else joined.push(row);
  }
  return joined;
}

function withoutPadding(rows: readonly Row[]): readonly Row[] {
  const trimmed = rows.map(({ cells }) => cells.slice(0, cells.findLastIndex((cell) => !GAP.test(cell)) + 1));
  const filled = trimmed.filter(({ length }) => length > 0);
  const padding = Math.min(...filled.map((cells) => cells.findIndex((cell) => !PADDING.test(cell))));
  return rows.map((row, i) => ({ ...row, cells: trimmed[i]?.slice(padding) ?? [] }));
}

/** Servers that are numbered from 1 keep their numbers, in whatever order the text has them. */
function inOrder(rows: readonly Row[]): readonly Row[] {
  const numberOf = ({ name }: Row) => Number(/^\p{L}* ?(\d)\b/u.exec(name)?.[1]);
  const sorted = rows.toSorted((a, b) => numberOf(a) - numberOf(b));
  return countsUp(sorted.map(numberOf), 1) ? sorted : rows;
}

/** A first row without a name may be a log after all. */
function takesHeader(rows: readonly Row[], readings: Readings): boolean {
  const [first] = rows;
  const hasHeader = beginsWithHeader(rows);
  if (!hasHeader || first?.name !== '' || first.isAboveRule) return hasHeader;
  return readings.choose(
    'header',
    true,
    ['The first row is read as indexes.', 'Read it as indexes'],
    ['The first row is read as a log.', 'Read it as a log'],
  );
}

/** Whether a row such as `12` has a term in each digit. Longer numbers leave no doubt. */
function splitsDigits(rows: readonly Row[], highest: number, readings: Readings): boolean {
  const numbers = rows.filter(isRunTogether).flatMap(({ cells }) => cells);
  const [first] = numbers;
  if (first === undefined || !numbers.every((number) => /^\d\d$/.test(number))) return highest <= 9;
  return readings.choose(
    'digits',
    highest <= 9,
    [`“${first}” is read as two entries.`, 'Read it as two entries'],
    [`“${first}” is read as one term.`, 'Read it as one term'],
  );
}

/** Whether a row is one number whose digits may be its terms, such as `112`. */
const isRunTogether = ({ cells }: Row): boolean =>
  cells.length === 1 && /^[\d_]{2,}$/.test(cells[0] ?? '') && !/^\d0$/.test(cells[0] ?? '');

/** The terms of a row, or what is wrong with it. `highest` is the highest term that other rows have without doubt. */
function logOf(row: Row, highest: number, areDigits: boolean): number[] | string {
  const [first = ''] = row.cells;
  const isDigits = isRunTogether(row) && areDigits;
  if (isRunTogether(row) && !isDigits && first.length > Math.max(2, String(highest).length))
    return `“${first}” can be one term or several, because another log has term ${highest}. Put spaces between the terms.`;
  const cells = isDigits ? [...first] : row.cells;
  const wrong = cells.find((cell) => !GAP.test(cell) && !(Number(TERM.exec(cell)?.[1]) <= HIGHEST_TERM));
  if (wrong !== undefined && TERM.test(wrong)) return `${wrong.slice(0, 20)} is too high for a term.`;
  if (wrong !== undefined) return `expected a term, such as 2, but found “${wrong.slice(0, 20)}”.`;
  if (cells.length > MOST_ENTRIES)
    return `this log has ${cells.length} entries. The limit is ${MOST_ENTRIES}.`;
  return cells.map((cell) => Number(TERM.exec(cell)?.[1] ?? 0));
}
