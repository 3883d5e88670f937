// The names from a line such as `servers A B C`, in what the engine does not parse: the fields of a figure, and its conditions.

/** In the order of the servers, as in `Scenario.names`. */
export type ServerNames = readonly string[];

const folded = (name: string): string => name.normalize('NFKC').toLowerCase();

/** `S3` for the third name, in any case. Any other word stays as it is. */
export function serverId(word: string, names: ServerNames): string {
  const place = names.includes(word) ? names.indexOf(word) : names.map(folded).indexOf(folded(word));
  return place < 0 ? word : `S${place + 1}`;
}

/** A word that can be a name, also in `A->B` or `A..C`. Keys and values cannot. */
const NAME = /(?<![\p{L}\p{M}\p{N}_=]|\b(?:get|del) )\p{L}(?:[\p{L}\p{M}\p{N}_=]|-(?!>))*/gu;

/** `crash S1 S3` for `crash A C`. */
export const withServerIds = (text: string, names: ServerNames): string =>
  text.replace(NAME, (word) => serverId(word, names));

const SERVERS_LINE = /(?:^|[;；])([^;；#\n]*?)servers\b([^;；#\n]*)/gim;

/**
 * A list marker such as `a)` or `Step 1:` can come first. Its letters are replaced, because with `\p{L}` in this pattern, Chromium needs
 * seconds for the first text that has a character beyond Latin-1.
 */
const isListMarker = (text: string): boolean => /^[^a]*(a{1,4}[^a]+)?$/.test(text.replace(/\p{L}/gu, 'a'));

/** For a text that is read before the engine has loaded. Only the engine can tell which server has which name. */
export function likelyNames(text: string): ServerNames {
  let lines = '';
  for (const [, before = '', rest] of text.matchAll(SERVERS_LINE))
    if (isListMarker(before)) lines += ` ${rest}`;
  return lines.match(/\p{L}[\p{L}\p{M}\p{N}_-]*/gu) ?? [];
}
