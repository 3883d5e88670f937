// Estimates the size of a text before it is drawn. A diagram does not know the system's font, so it assumes a wide one, such as Verdana.

import type { Box, Point } from './geometry.ts';
import { inDirectionOf } from './text-direction.ts';

/** The widths of letters, in em. All others, such as Chinese characters, take 1 em. */
const WIDTHS: readonly (readonly [letters: RegExp, width: number])[] = [
  [/[\p{Mn}\p{Cf}]/u, 0],
  [/[ijlI.,:;'’!|/· \u00a0\u202f]/, 0.32],
  [/[frt()-]/, 0.4],
  [/[csz?]/, 0.55],
  [/[kvxy]/, 0.59],
  [/[a-ln-u\d_µ–]/, 0.64],
  [/[DGOQ]/, 0.79],
  [/[A-LN-VX-Z]/, 0.74],
  [/[w=+−→×≤✓✗]/, 0.84],
  [/[ЖШЩЮЉЊŒœ]/, 1.16],
  [/(?![mæжмфшщыюљњω])\p{Ll}/u, 0.7],
  [/\p{Emoji_Presentation}/u, 1.35],
];
/** The width of a letter in a monospace font, and the scripts and symbols that such a font has. */
const MONO = { width: 0.605, letters: /[ -\u052f\u2000-\u22ff✓✗]/ };
const BOLD = 1.14;

const known = new Map<string, number>();

function letterWidth(letter: string): number {
  const width = known.get(letter) ?? WIDTHS.find(([letters]) => letters.test(letter))?.[1] ?? 1;
  known.set(letter, width);
  return width;
}

export function textWidth(text: string, size = 11, isBold = false): number {
  let width = 0;
  for (const letter of text) width += letterWidth(letter);
  return width * size * (isBold ? BOLD : 1);
}

export function monospaceWidth(text: string, size = 11): number {
  let width = 0;
  for (const letter of text) width += MONO.letters.test(letter) ? MONO.width : letterWidth(letter);
  return width * size;
}

/** The box of a centred line of text, with a little space around it. `y` is its baseline. */
export const lineBox = ({ x, y }: Point, width: number): Box => ({
  x: x - width / 2 - 2,
  y: y - 11,
  width: width + 4,
  height: 15,
});

type TextMeasure = (text: string) => number;

/** The longest prefix that fits, and at least one letter. */
function fittingPrefix(text: string, room: number, measure: TextMeasure): string {
  let [prefix, width] = ['', 0];
  for (const letter of text) {
    width += measure(letter);
    if (width > room && prefix !== '') break;
    prefix += letter;
  }
  return prefix;
}

/** The first text that is at most this wide, or else the last one with an ellipsis for what does not fit. */
export const fittedBy = (measure: TextMeasure, texts: readonly string[], room: number): string =>
  texts.find((text) => measure(text) <= room) ??
  `${fittingPrefix(texts.at(-1) ?? '', room - measure('…'), measure)}…`;

export const fitted = (texts: readonly string[], room: number, size = 11, isBold = false): string =>
  fittedBy((text) => textWidth(text, size, isBold), texts, room);

/** A space, or a Japanese or Chinese letter. Their punctuation must not start a line. */
export const CAN_START_LINE = /[ \u3041-\u30fa\u3400-\u9fff]/;

/** Breaks a text into lines, which all keep its direction. A word that is longer than a line is broken anywhere. */
export function wrapped(text: string, room: number, size: number, widthOf = textWidth): string[] {
  const lines: string[] = [];
  let rest = text.trim().replace(/[ \t\r\n]+/g, ' ');
  while (rest !== '') {
    const { length } = fittingPrefix(rest, room, (letter) => widthOf(letter, size));
    let end = length;
    while (end > 0 && end < rest.length && !CAN_START_LINE.test(rest.charAt(end))) end -= 1;
    if (end === 0) end = length;
    lines.push(inDirectionOf(text, rest.slice(0, end).trimEnd()));
    rest = rest.slice(end).trimStart();
  }
  return lines;
}

/** These words stay on the line of their number. */
const NUMBERED = /\b(term|entry|index) (?=\d)/gi;

/** Like {@link wrapped}, with lines of about equal length, as `text-wrap: balance` makes them. */
export function balanced(text: string, room: number, size: number): string[] {
  const glued = text.replace(NUMBERED, '$1\u00a0');
  let lines = wrapped(glued, room, size);
  const words = lines.flatMap((line) => line.split(CAN_START_LINE));
  const least = Math.max(room / 2, ...words.map((word) => textWidth(word, size)));
  for (let less = room; lines.length > 1 && less > least; less -= size) {
    const narrower = wrapped(glued, less, size);
    if (narrower.length > lines.length) break;
    lines = narrower;
  }
  return glued === text ? lines : lines.map((line) => line.replaceAll('\u00a0', ' '));
}
