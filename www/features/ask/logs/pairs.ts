// Entries that are written as two numbers, of which one is the term: `3.2`, `3:2`, `3@2` or `3:t2`.

import type { Readings } from './readings.ts';
import type { Row } from './rows.ts';

const PAIR = /^t?(\d+)[.:@]t?(\d+)$/i;

type Pair = readonly [number, number];

/** Replaces each pair by its term, in the same way in all rows. If the other numbers are indexes, also returns the first one. */
export function withoutPairs(
  rows: readonly Row[],
  readings: Readings,
): { rows: readonly Row[]; firstIndex: number | null } {
  const paired = rows.filter(({ cells }) => cells.length > 0 && cells.every((cell) => PAIR.test(cell)));
  const logs = paired.map(({ cells }) => cells.map(pairIn));
  const cells = paired.flatMap(({ cells }) => cells);
  const marked = cells.find((cell) => /t/i.test(cell));
  const example = cells.find((cell) => pairIn(cell)[0] !== pairIn(cell)[1]);
  let isTermFirst = /^t/i.test(marked ?? '');
  if (marked === undefined && example !== undefined) {
    const [first, second] = pairIn(example);
    isTermFirst = readings.choose(
      'pairs',
      looksTermFirst(logs),
      [`“${example}” is read as an entry of term ${first}.`, 'Use the first number as the term'],
      [`“${example}” is read as an entry of term ${second}.`, 'Use the second number as the term'],
    );
  }
  const termOf = (cell: string): string => `t${pairIn(cell)[isTermFirst ? 0 : 1]}`;
  return {
    rows: rows.map((row) => (paired.includes(row) ? { ...row, cells: row.cells.map(termOf) } : row)),
    firstIndex: firstIndexIn(logs, isTermFirst ? 1 : 0),
  };
}

function pairIn(cell: string): Pair {
  const [, first, second] = PAIR.exec(cell) ?? [];
  return [Number(first), Number(second)];
}

/** Where this half of the pairs starts, if it counts up from the same number in every log. */
function firstIndexIn(logs: readonly Pair[][], half: 0 | 1): number | null {
  const start = logs[0]?.[0]?.[half];
  if (start === undefined) return null;
  return logs.every((log) => log.every((pair, i) => pair[half] === start + i)) ? start : null;
}

function looksTermFirst(logs: readonly Pair[][]): boolean {
  const start = firstIndexIn(logs, 0);
  if (start === null) return true;
  if (start <= 1) return false;
  // `2.1 3.1` is the first entry of terms 2 and 3, but `10.3 11.3` is the end of a longer log.
  return firstIndexIn(logs, 1) === 1 || logs.flat().every(([, second]) => second === 1);
}
