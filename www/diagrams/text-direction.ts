// The direction of an author's text. As with HTML's `dir="auto"`, its first letter decides.

const MARKS = { leftToRight: '\u200e', rightToLeft: '\u200f' };
const STRONG = /[\p{L}\u200e\u200f]/u;
/** The right-to-left mark, and the blocks that Unicode reserves for Hebrew, Arabic and other such scripts. */
const RIGHT_TO_LEFT =
  /[\u200f\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

export const isRightToLeft = (text: string): boolean => RIGHT_TO_LEFT.test(STRONG.exec(text)?.[0] ?? '');

/** Gives `text` the direction of `model`, with an invisible mark if its own first letter has the other one. */
export function inDirectionOf(model: string, text: string): string {
  const isReversed = isRightToLeft(model);
  if (isReversed === isRightToLeft(text)) return text;
  return (isReversed ? MARKS.rightToLeft : MARKS.leftToRight) + text;
}

export const withoutDirectionMark = (text: string): string => text.replace(/^[\u200e\u200f]/, '');
