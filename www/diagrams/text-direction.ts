// The direction of an author's text.

const MARKS = { leftToRight: '\u200e', rightToLeft: '\u200f' };
const STRONG = /[\p{L}\u200e\u200f]/u;
/** The right-to-left mark, and the blocks that Unicode reserves for Hebrew, Arabic and other such scripts. */
const RIGHT_TO_LEFT =
  /[\u200f\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Unlike a name such as `A` or `Ann`, or a value such as `x=1`, such a word tells the language of its sentence. */
const ORDINARY_WORD = /^\p{P}*[\p{Ll}\p{Lo}][^\d=]*$/u;

/** The rule of browsers, for `dir="auto"` and in pictures. */
export const beginsRightToLeft = (text: string): boolean => RIGHT_TO_LEFT.test(STRONG.exec(text)?.[0] ?? '');

/** An Arabic or Hebrew caption often begins with a server's Latin name, so most of its words can overrule its first letter. */
function isRightToLeft(text: string): boolean {
  if (!RIGHT_TO_LEFT.test(text) || text.startsWith(MARKS.leftToRight)) return false;
  const words = text.split(/\s+/).filter((word) => ORDINARY_WORD.test(word));
  return beginsRightToLeft(text) || words.filter(beginsRightToLeft).length > words.length / 2;
}

/** The attribute `dir` for an author's text. */
export const dirOf = (text: unknown): 'rtl' | 'auto' =>
  typeof text === 'string' && isRightToLeft(text) ? 'rtl' : 'auto';

/** Gives `text` the direction of `model`, with an invisible mark if its own first letter has the other one. */
export function inDirectionOf(model: string, text: string): string {
  const isReversed = isRightToLeft(model);
  if (isReversed === beginsRightToLeft(text)) return text;
  return (isReversed ? MARKS.rightToLeft : MARKS.leftToRight) + text;
}

export const withoutDirectionMark = (text: string): string => text.replace(/^[\u200e\u200f]/, '');
