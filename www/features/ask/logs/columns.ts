// Tables that have a column for each server, and a row for each index.

import type { Readings, Unreadable } from './readings.ts';
import { isVariable } from './variables.ts';

export interface Line {
  readonly text: string;
  /** Where the text has it: `Line 2`, or `Log 2` if all logs are on one line. */
  readonly place: string;
  /** Whether the text has its rows one below the other. */
  readonly isStacked: boolean;
  /** Whether it is the heading of a Markdown table. */
  readonly isAboveRule: boolean;
}

/** What separates the cells of a table. */
export const BETWEEN_CELLS = /[|\t,;]/;
/** `S1` or `Node 1`. */
const NUMBERED_SERVER = /^(s|server|node) ?\d$/i;
/** What stands above a column of indexes. */
const INDEX_HEAD = /^((log ?)?(index|idx|position|slot|entry)|[#i]|索引)$/i;
/** Headings that are no servers, and entries such as `t1` or `1 x=3`. */
const NO_SERVER =
  /^(terms?|commands?|cmd|values?|logs?|entries|role|state|t\d+|x)$|^\P{L}*$|^\d|[:=]|\d \d/iu;

export const countsUp = (numbers: readonly number[], from = numbers[0] ?? 0): boolean =>
  numbers.every((number, i) => number === from + i);

type Cells = readonly string[];

const isServer = (head: string): boolean => !NO_SERVER.test(head) && !isVariable(head, 1);

/** Turns such a table into one with a row for each server. Any other text stays as it is. */
export function transposed(lines: readonly Line[], readings: Readings): readonly Line[] | Unreadable {
  const heading = lines[0]?.text ?? '';
  const isSpaced = !BETWEEN_CELLS.test(heading);
  const [heads = [], ...rows] = lines.map(({ text }) => cellsOf(text, isSpaced, /^ *\|/.test(heading)));
  const [corner = '', ...others] = heads;
  if (rows.length === 0) return lines;
  const indexes = rows.map(([index = '']) => Number(index || Number.NaN));
  const hasIndexes = (corner === '' || INDEX_HEAD.test(corner)) && countsUp(indexes);
  const byColumns = (columns: readonly number[]) => {
    // Blanks have been merged, so nothing tells under which server a term stands.
    const short = isSpaced ? rows.findIndex(({ length }) => length !== heads.length) : -1;
    if (short >= 0)
      return {
        error: `${lines[short + 1]?.place}: expected a term for each server. Write - where a log has no entry.`,
      };
    const logs = columns.map((at, n) =>
      lineOf(
        `Column ${n + 1} of the logs`,
        heads[at],
        rows.map((cells) => cells[at]),
      ),
    );
    return hasIndexes ? [lineOf('The indexes', 'index', indexes.map(String)), ...logs] : logs;
  };
  const all = [...heads.keys()];

  const servers = all.slice(1).filter((at) => isServer(heads[at] ?? ''));
  if (hasIndexes && servers.length > 1) return byColumns(servers);

  // Both the rows and the columns are numbered.
  const isGrid = rows.length > 1 && rows.every(({ length }) => length === heads.length);
  if (hasIndexes && isGrid && others.length > 1 && countsUp(others.map(Number))) {
    if (areColumnsServers(corner !== '', readings)) return byColumns(all.slice(1));
    const logs = rows.map(([name, ...cells], at) => lineOf(lines[at + 1]?.place ?? '', name, cells));
    return [lineOf('The indexes', 'index', others), ...logs];
  }

  // Without indexes, the words above the terms may also be prose, or the entries' commands.
  const numbered = all.filter((at) => NUMBERED_SERVER.test(heads[at] ?? ''));
  const hasOnlyTerms = rows.every((cells) => cells.length <= heads.length && !cells.some(isServer));
  const areNames = heads.length > 1 && hasOnlyTerms && !INDEX_HEAD.test(corner) && heads.every(isServer);
  if (areNames && numbered.length > 1) return byColumns(all);
  if (areNames && (isGrid || !isSpaced))
    return areColumnsServers(!isSpaced || heads.every((head) => /^\p{Lu}/u.test(head)), readings)
      ? byColumns(all)
      : lines;
  return numbered.length > 1 && !isSpaced ? byColumns(numbered) : lines;
}

const areColumnsServers = (isLikelier: boolean, readings: Readings): boolean =>
  readings.choose(
    'columns',
    isLikelier,
    ['Is each column a server? The table is read that way.', 'No, each column is a server'],
    ['Is each row a server? The table is read that way.', 'No, each row is a server'],
  );

function cellsOf(text: string, isSpaced: boolean, hasFrame: boolean): Cells {
  if (isSpaced) return text.trim().split(' ');
  const inside = hasFrame ? text.replace(/^ *\||\| *$/g, '') : text;
  return inside.split(BETWEEN_CELLS).map((cell) => cell.replace(/^[\s"*`]+|[\s"*`]+$/g, ''));
}

const lineOf = (place: string, name = '', cells: readonly (string | undefined)[] = []): Line => ({
  text: `${name}: ${cells.map((cell) => cell || '-').join('|')}`,
  place,
  isStacked: false,
  isAboveRule: false,
});
