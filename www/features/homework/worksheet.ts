// Reads a table with a line for each student: Moodle's grading worksheet, the answers to a form, or cells copied from a spreadsheet.

import { dsvFormat } from 'd3-dsv';

export interface WorksheetLine {
  /** From 1, as a spreadsheet counts. */
  readonly line: number;
  readonly sender: string | null;
  readonly text: string;
}

const NAME_HEADING = /\b(name|surname|student|nom|nombre|nome|naam|namn|navn)\b|姓名|全名|氏名/i;
const ID_HEADING = /\b(e-?mail|identifier|username|id)\b/i;
const MAX_SENDER_LENGTH = 100;

/**
 * The lines that are not empty, without the headings. `isKnown` says that the text is a table, as in a `.csv` file. Any other text is
 * one only if it has tabs or headings, and equally many cells in each line. Otherwise the result is `null`.
 */
export function worksheetLines(text: string, isKnown: boolean): WorksheetLine[] | null {
  const delimiter = delimiterOf(text);
  const rows = dsvFormat(delimiter)
    .parseRows(text)
    .map((cells, i) => ({ line: i + 1, cells: cells.map((cell) => cell.trim()) }))
    .filter(({ cells }) => cells.some(Boolean));
  const first = rows[0]?.cells ?? [];
  const columns = senderColumns(first);
  const isRegular =
    first.filter(Boolean).length > 1 && rows.every(({ cells }) => cells.length === first.length);
  if (!isKnown && !(isRegular && rows.length > 1 && (delimiter === '\t' || columns))) return null;
  const lines = rows.slice(columns ? 1 : 0).map(({ line, cells }) => {
    const sender = (columns ?? [0]).flatMap((i) => cells[i] || []).join(' ');
    const isName = sender !== '' && sender.length <= MAX_SENDER_LENGTH;
    return { line, sender: isName ? sender : null, text: cells.join(' ') };
  });
  return lines.length > 0 ? lines : null;
}

/** Excel separates with semicolons in many languages. */
function delimiterOf(text: string): string {
  const firstLine = /\S.*/.exec(text)?.[0].replace(/"[^"]*"/g, '') ?? '';
  if (firstLine.includes('\t')) return '\t';
  return firstLine.split(';').length > firstLine.split(',').length ? ';' : ',';
}

/** The columns that say who has submitted a line. `null` unless these cells are headings, so that no student's line is skipped. */
function senderColumns(cells: readonly string[]): number[] | null {
  if (cells.some((cell) => /https?:|\/is=|@/.test(cell))) return null;
  const matching = (heading: RegExp): number[] =>
    cells.flatMap((cell, i) => (heading.test(cell) && !/\d/.test(cell) ? i : []));
  const names = matching(NAME_HEADING);
  const columns = names.length > 0 ? names : matching(ID_HEADING).slice(0, 1);
  return columns.length > 0 ? columns : null;
}
