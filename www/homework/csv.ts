// The results of a class for a spreadsheet.

import { csvFormatRows } from 'd3-dsv';
import { t, tIfLabel } from '../translations/t.ts';
import type { Assignment } from './links.ts';
import { isRight, type MarkedRow } from './marking.ts';

/** A spreadsheet runs a cell that begins like a formula, even within quotes. An apostrophe keeps it text. */
const asText = (text: string): string => (/^\s*[=+\-@＝＋－＠]/.test(text) ? `'${text}` : text);

/** A puzzle counts 1 or 0. A link that cannot be marked has empty cells, so that it does not pass for a score of 0. */
export function resultsCsv({ puzzles }: Assignment, rows: readonly MarkedRow[]): string {
  const lines = [
    [t('Name|student'), ...puzzles.map(({ title }) => tIfLabel(title)), t('Total'), t('Note|row')],
  ];
  for (const { name, answers, note } of rows) {
    const scores = [...answers.map((one) => Number(isRight(one))), answers.filter(isRight).length].map(
      String,
    );
    const cells = answers.length > 0 ? scores : Array<string>(puzzles.length + 1).fill('');
    lines.push([name, ...cells, note === null ? '' : t(note)]);
  }
  // Without the byte order mark, Excel does not read the file as UTF-8.
  return `\ufeff${csvFormatRows(lines.map((line) => line.map(asText)))}\n`;
}
