// Measures the text of a log entry, and breaks a long one into lines.

import { fittedBy, monospaceWidth, textWidth, wrapped } from '../text-size.ts';

/** The height of a line in a cell. */
export const CELL_LINE = 12;

export interface CellText {
  readonly text: string;
  /** Whether these are the author's words. Commands are written in a monospace font. */
  readonly isProse?: boolean | undefined;
}

/** The width of this many characters is never worth a second line. */
const SHORT_LINE = 8;
/** A longer word may be broken anywhere. */
const LONGEST_WORD = 14;

export const lineWidth = ({ text, isProse }: CellText, fontSize: number): number =>
  isProse ? textWidth(text, fontSize) + 3 : monospaceWidth(text, fontSize);

/** A command breaks after its `=`, if it can. */
function allLines({ text, isProse }: CellText, room: number, fontSize: number): string[] {
  if (isProse) return wrapped(text, room - 3, fontSize);
  return wrapped(text.replace('=', '= '), room, fontSize, monospaceWidth).map((line) =>
    line.replace('= ', '='),
  );
}

/** At most `most` lines. The last one ends in an ellipsis if that is too few. */
export function cellLines(content: CellText, room: number, most: number, fontSize: number): string[] {
  if (lineWidth(content, fontSize) <= room) return [content.text];
  const lines = most < 2 ? [content.text] : allLines(content, room, fontSize);
  if (most >= 2 && lines.length <= most) return lines;
  const rest = lines.splice(Math.max(0, most - 1)).join(content.isProse ? ' ' : '');
  const measure = content.isProse ? textWidth : monospaceWidth;
  return [...lines, fittedBy((one) => measure(one, fontSize), [rest], room)];
}

/** The least width at which a text takes at most this many lines, without breaking an ordinary word. */
export function wrappedWidth(content: CellText, lines: number, fontSize: number): number {
  const whole = lineWidth(content, fontSize);
  if (lines < 2) return whole;
  const words = content.text.split(/ |(?<==)|(?=[\u3041-\u9fff])/);
  const longest = Math.max(...words.map((text) => lineWidth({ ...content, text }, fontSize)));
  const letter = monospaceWidth('x', fontSize);
  let width = Math.max(whole / lines, SHORT_LINE * letter, Math.min(longest, LONGEST_WORD * letter)) + 1;
  while (width < whole && allLines(content, width, fontSize).length > lines) width += 3;
  return Math.min(width, whole);
}
