// Turns a text into the terms that the search compares. Queries and entries go the same way, so that “the leader dies”
// and “The leader crashes” end as the same terms.

import { stemmer } from 'stemmer';
import { CHINESE_STOP_WORDS, STOP_WORDS, SYNONYMS } from './synonyms.ts';

/** Names of servers and clients, and values such as `x=1`. They are in every text, and say nothing about its subject. */
const EXAMPLES = /\b[SC]\d+\b|\b\w=\d+/g;
/** A word, a number, or the number of a section. */
const WORD = /\p{L}+|\d+(?:\.\d+)*/gu;

const CHINESE = /\p{Script=Han}+/gu;

export const isChinese = (text: string): boolean => text.search(CHINESE) >= 0;

/** The words of a text in lower case, except Chinese ones. `nextIndex`, `next_index` and `next-index` are two words each. */
export const wordsOf = (text: string): string[] =>
  text
    .replace(CHINESE, ' ')
    .replace(EXAMPLES, ' ')
    .replace(/n['’]t\b/gi, ' not')
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .match(WORD) ?? [];

/** The stems so far. “voted” is its own, because `votedFor` is not the same as “vote for”. */
const stems = new Map([['voted', 'voted']]);

/** What “elect”, “elected” and “elections” have in common. */
export function stemOf(word: string): string {
  const stem = stems.get(word) ?? stemmer(word);
  stems.set(word, stem);
  return stem;
}

const stemsOf = (phrase: string): string[] => wordsOf(phrase).map(stemOf);

/** For the stems of each phrase in the table of synonyms: the stems that replace them. */
const REPLACEMENTS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries(SYNONYMS).flatMap(([usual, others]) =>
    [usual, ...others.split(', ')].map((phrase) => [stemsOf(phrase).join(' '), stemsOf(usual)] as const),
  ),
);
/** For each stem: the length of the longest such phrase that begins with it. */
const LONGEST_PHRASES = new Map<string, number>();
for (const phrase of REPLACEMENTS.keys()) {
  const [first = '', ...rest] = phrase.split(' ');
  LONGEST_PHRASES.set(first, Math.max(1 + rest.length, LONGEST_PHRASES.get(first) ?? 1));
}
const IGNORED: ReadonlySet<string> = new Set(wordsOf(STOP_WORDS));

/** The stems of the words that matter. The longest phrase that has a synonym is replaced first. */
function meaningOf(words: readonly string[]): string[] {
  const all = words.map(stemOf);
  const meaning: string[] = [];
  for (let at = 0; at < all.length;) {
    const replacementOf = (length: number) => REPLACEMENTS.get(all.slice(at, at + length).join(' '));
    let length = Math.min(LONGEST_PHRASES.get(all[at] as string) ?? 1, all.length - at);
    while (length > 1 && !replacementOf(length)) length -= 1;
    const isIgnored = length === 1 && IGNORED.has(words[at] as string);
    if (!isIgnored) meaning.push(...(replacementOf(length) ?? all.slice(at, at + 1)));
    at += length;
  }
  return meaning;
}

/** The terms of a phrase: its stems, and each pair of neighbours. The pairs tell “Figure 8” from “Figure 7, term 8”. */
function termsOfPhrase(words: readonly string[]): string[] {
  const meaning = meaningOf(words);
  return [...meaning, ...meaning.slice(1).map((stem, i) => `${meaning[i]} ${stem}`)];
}

/** A whole phrase as one term. Only a query with all of its words has it. */
export const asOneTerm = (words: readonly string[]): string => meaningOf(words).join(' ');

/** The terms of a text. No pair reaches across a comma or the end of a sentence. */
export const termsOfText = (text: string): string[] => [
  ...text.split(/[.,:;?]\s|\n/).flatMap((phrase) => termsOfPhrase(wordsOf(phrase))),
  ...chineseRuns(text).flatMap((run) => [...run, ...pairsOf(run)]),
];

/** Chinese has no spaces, and `Intl.Segmenter` splits terms such as 脑裂. Pairs of characters match any substring. */
export const chineseTermsOfQuery = (text: string): string[] =>
  chineseRuns(text).flatMap((run) => (run.length === 1 ? run : pairsOf(run)));

export const chineseRuns = (text: string): string[][] =>
  (text.replace(CHINESE_STOP_WORDS, ' ').match(CHINESE) ?? []).map((run) => [...run]);

export const pairsOf = (characters: readonly string[]): string[] =>
  characters.slice(1).map((next, at) => characters[at] + next);

export const termsOfQuery = (words: readonly string[]): string[] =>
  [...new Set([...termsOfPhrase(words), asOneTerm(words)])].filter((term) => term !== '');
