// Writes the steps that clicks add: an author's in the editor, and a reader's under *What if…?*. An empty argument leaves its clause out.

export const clause = (word: string, who: string): string => (who === '' ? '' : ` ${word} ${who}`);

export const putLine = (write: string, via = ''): string => `put ${write}${clause('via', via)}`;

export const getLine = (key: string, mode = '', via = ''): string =>
  `get ${key}${mode && ` ${mode}`}${clause('via', via)}`;

export const replicateLine = (via = ''): string => `replicate${clause('via', via)}`;

export const allMessagesLine = (verb: string, from: string, to: string): string =>
  `${verb} all ${from}->${to}`;

/** The first number that the text does not write yet. */
export function freeValue(text: string, least = 1): number {
  const taken = new Set(text.match(/(?<==)\d+/g));
  let value = least;
  while (taken.has(String(value))) value += 1;
  return value;
}
