// For every handler of `keydown` that has letters as shortcuts.

/** A letter, a vowel sign or a digit of a script other than Latin. */
const OTHER_SCRIPT = /^(?![\d\p{sc=Latin}])[\p{L}\p{M}\p{Nd}]/u;

const PUNCTUATION: Readonly<Record<string, string>> = {
  BracketLeft: '[',
  BracketRight: ']',
  Comma: ',',
  Period: '.',
};

/**
 * Like `event.key`, but a letter is a capital exactly if Shift is held, whatever Caps Lock or the Command key make of it. A layout without
 * Latin letters, such as the Russian one, gives the key at the same position of a US keyboard. Latin layouts keep their own letters.
 */
export function shortcutKey({ key, code, shiftKey }: KeyboardEvent): string {
  let latin = key;
  if (OTHER_SCRIPT.test(key)) latin = /^(?:Key|Digit)(.)$/.exec(code)?.[1] ?? PUNCTUATION[code] ?? key;
  if (!/^[a-z]$/i.test(latin)) return latin;
  return shiftKey ? latin.toUpperCase() : latin.toLowerCase();
}
