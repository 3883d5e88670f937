// The results of a class for a spreadsheet: as a CSV file, and with tabs for the clipboard.

import { dsvFormat } from 'd3-dsv';
import { t, tIfLabel } from '../../base/translations/t.ts';
import { type ClassRow, totalOf } from './class-rows.ts';
import type { Assignment } from './links.ts';
import { isRight } from './marking.ts';
import { sourceOf } from './submissions.ts';

/**
 * A spreadsheet runs a cell that begins like a formula, even within quotes. An apostrophe keeps it text. A spreadsheet that splits at
 * semicolons ignores the quotes of all cells but the first, so a cell can also begin after a semicolon or a line break.
 */
const asText = (text: string): string =>
  text.replace(/[\t\r\n]/g, ' ').replace(/(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'");

/** In the lecturer's time zone, as in `2026-10-09 14:05`. Spreadsheets read this form in any language. */
export function timeText(at: number): string {
  const local = new Date(at - new Date(at).getTimezoneOffset() * 60_000);
  return local.toJSON()?.replace(/T(\d\d:\d\d).*/, ' $1') ?? '';
}

/** A puzzle counts 1 or 0. A mark that is not known is no number, so that it does not pass for a score. */
function scoresOf(row: ClassRow, puzzles: number): string[] {
  if (row.answers.length === 0) return Array<string>(puzzles + 1).fill('');
  const { least, most } = totalOf(row);
  const scores = row.answers.map((one) =>
    one.outcome === 'undecided' ? t('Undecided') : String(Number(isRight(one))),
  );
  return [...scores, least === most ? String(least) : t('# to #|points', least, most)];
}

function cellsOf({ puzzles }: Assignment, rows: readonly ClassRow[]): string[][] {
  const titles = puzzles.map(({ title }) => tIfLabel(title));
  const about = [t('Note|row'), t('Submitted by'), t('Source|row'), t('Last change')];
  const lines = [[t('Name|student'), ...titles, t('Total'), ...about]];
  for (const row of rows) {
    const at = row.handIn?.at ?? null;
    lines.push([
      row.name ?? t('(no name)'),
      ...scoresOf(row, puzzles.length),
      row.notes.map((note) => t(note)).join(' '),
      row.origin.sender ?? '',
      t(sourceOf(row.origin)),
      at === null ? '' : timeText(at),
    ]);
  }
  return lines.map((line) => line.map(asText));
}

export function resultsCsv(assignment: Assignment, rows: readonly ClassRow[]): string {
  const [commas, semicolons] = [dsvFormat(','), dsvFormat(';')];
  const quoted = (cell: string): string => (cell.includes(';') ? semicolons : commas).formatValue(cell);
  const lines = cellsOf(assignment, rows).map((cells) => cells.map(quoted).join(','));
  // Without the byte order mark, Excel does not read the file as UTF-8.
  return `\ufeff${lines.join('\n')}\n`;
}

/** Each spreadsheet splits pasted text at tabs, whatever its separator for CSV. */
export const resultsWithTabs = (assignment: Assignment, rows: readonly ClassRow[]): string =>
  `${dsvFormat('\t').formatRows(cellsOf(assignment, rows))}\n`;
