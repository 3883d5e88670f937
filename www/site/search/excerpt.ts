// The text below a result's title.

import type { ParsedQuery } from '../../base/search/collection.ts';
import { isChinese, termsOfText } from '../../base/search/words.ts';

/** Plain text and matching words alternate. */
export type Excerpt = readonly string[];

/** Two lines of the list, in characters. */
const LENGTH = 150;

/** The part of a long text around its first match. */
export function excerptOf(text: string, query: ParsedQuery): string {
  if (text.length <= LENGTH) return text;
  let at = text.toLowerCase().indexOf(query.text);
  if (at < 0) at = matchesIn(text, query).next().value?.index ?? 0;
  const start = text.lastIndexOf(' ', at - LENGTH / 4) + 1;
  const end = text.indexOf(' ', start + LENGTH);
  const shown = end < 0 ? text.slice(start) : `${text.slice(start, end)} …`;
  return start > 0 ? `… ${shown}` : shown;
}

export function marked(text: string, query: ParsedQuery): Excerpt {
  const parts = [];
  let end = 0;
  for (const { 0: word, index } of matchesIn(text, query)) {
    parts.push(text.slice(end, index), word);
    end = index + word.length;
  }
  return [...parts, text.slice(end)];
}

function* matchesIn(
  text: string,
  { text: typed, terms }: ParsedQuery,
): Generator<RegExpExecArray, undefined> {
  const words = new RegExp([...terms.filter(isChinese), '\\w+'].join('|'), 'g'); // Chinese terms have only letters
  const isMatch = (word: string) => word === typed || termsOfText(word).some((term) => terms.includes(term));
  for (const match of text.matchAll(words)) if (isMatch(match[0])) yield match;
}
