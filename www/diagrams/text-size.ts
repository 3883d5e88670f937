// Estimates the size of a text before it is drawn. A diagram does not know the system's font, so it assumes a wide one, such as Verdana.

import type { Box, Point } from './geometry.ts';

/** The widths of letters, as shares of the font size. */
const WIDTHS: readonly (readonly [letters: RegExp, width: number])[] = [
  [/[ijlI.,:;'!|/· ]/, 0.32],
  [/[frt()-]/, 0.4],
  [/[cksvxyz?]/, 0.56],
  [/[a-ln-v\d]/, 0.64],
  [/[A-LN-VX-Z]/, 0.74],
  [/[w=+−→×≤✓✗]/, 0.84],
];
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

/** The letters of common monospace fonts are at most 0.61 em wide. */
export const monospaceWidth = (text: string, size: number): number => text.length * size * 0.61;

/** The box of a centred line of text, with a little space around it. `y` is its baseline. */
export const lineBox = ({ x, y }: Point, width: number): Box => ({
  x: x - width / 2 - 2,
  y: y - 11,
  width: width + 4,
  height: 15,
});

/** The first text that is at most this wide, or else the last one with an ellipsis for what does not fit. */
export function fitted(texts: readonly string[], room: number, size = 11, isBold = false): string {
  const fits = (text: string) => textWidth(text, size, isBold) <= room;
  const letters = [...(texts.at(-1) ?? '')];
  const whole = texts.find(fits);
  if (whole !== undefined) return whole;
  while (letters.length > 1 && !fits(`${letters.join('')}…`)) letters.pop();
  return `${letters.join('')}…`;
}
