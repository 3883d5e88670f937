// Reads the words of a query as words that the search knows: completes them, splits them, and corrects typos.

import SearchableMap from 'minisearch/SearchableMap';
import type { SearchEntry } from './entry.ts';
import { STOP_WORDS, SYNONYMS } from './synonyms.ts';
import { chineseRuns, pairsOf, stemOf, wordsOf } from './words.ts';

/** A word of this many letters may have one wrong letter, or two. A shorter one would too often become another word. */
const [ONE_TYPO, TWO_TYPOS] = [5, 9];
/** No known word is longer. */
const LONGEST_WORD = 30;
/** The fewest letters in each half of a compound word. */
const SHORTEST_PART = 3;

export class Spelling {
  /** How often each word occurs. */
  readonly #counts = new Map<string, number>(); // much faster than counting in the tree
  readonly #tree = new SearchableMap<true>();
  readonly #stems = new Set<string>();
  readonly #chinesePairs = new Set<string>();

  constructor() {
    this.#learn([STOP_WORDS, ...Object.entries(SYNONYMS).flat()]);
  }

  add({ name = '', title, label = '', keywords = [], context = [], passages }: SearchEntry): void {
    this.#learn([name, title, label, ...keywords, ...context, ...passages.map(({ text }) => text)]);
  }

  #learn(texts: readonly string[]): void {
    for (const pair of texts.flatMap(chineseRuns).flatMap(pairsOf)) this.#chinesePairs.add(pair);
    for (const word of texts.flatMap(wordsOf)) {
      const count = this.#counts.get(word) ?? 0;
      this.#counts.set(word, count + 1);
      if (count > 0) continue;
      this.#tree.set(word, true);
      this.#stems.add(stemOf(word));
    }
  }

  /** The commonest other word that begins with this one: “snapshot” for “snap”. */
  longerWord(start: string): string | undefined {
    return this.#commonest(
      [...this.#tree.atPrefix(start).keys()].filter((word) => stemOf(word) !== stemOf(start)),
    );
  }

  /** The known words that the reader most likely means by this one; none if no word is near. `isUnfinished`: the reader may still be typing it. */
  read(word: string, isUnfinished: boolean): readonly string[] {
    if (word.length > LONGEST_WORD) return [];
    if (this.#knows(word)) return [word];
    const meant =
      (isUnfinished ? this.longerWord(word) : undefined) ??
      this.#commonest(swapsOf(word)) ??
      this.#nearest(word);
    return meant === undefined ? this.#split(word) : [meant];
  }

  /** The known word that these two spell together: “deadlock” for “dead lock”. Short words would join by chance, as in “be long”. */
  compound(first: string, second: string): string | undefined {
    if (first.length < SHORTEST_PART || second.length < SHORTEST_PART) return undefined;
    return this.#knows(first + second) ? first + second : undefined;
  }

  /** The stretches of Chinese of which no text has a pair. Those of fewer than four characters are mostly fragments of words. */
  unknownChinese(text: string): string[] {
    return chineseRuns(text).flatMap((run) => {
      const known = pairsOf(run).map((pair) => this.#chinesePairs.has(pair));
      const rest = run.map((character, at) => (known[at - 1] || known[at] ? ' ' : character));
      return rest.join('').match(/\S{4,}/gu) ?? [];
    });
  }

  #knows(word: string): boolean {
    return this.#stems.has(stemOf(word));
  }

  #commonest(words: Iterable<string>): string | undefined {
    const countOf = (word: string) => this.#counts.get(word) ?? 0;
    return [...words].filter(countOf).sort((a, b) => countOf(b) - countOf(a))[0];
  }

  /** People seldom get the first letter wrong. */
  #nearest(word: string): string | undefined {
    if (word.length < ONE_TYPO) return undefined;
    const within = (typos: number) =>
      [...this.#tree.fuzzyGet(word, typos).keys()].filter((near) => near[0] === word[0]);
    // A long word is still recognisable without two of its letters.
    const isLong = (near: string) =>
      word.length >= TWO_TYPOS || (near.length >= TWO_TYPOS && near.length === word.length + 2);
    return this.#commonest(within(1)) ?? this.#commonest(within(2).filter(isLong));
  }

  /** Reads `nextindex` as “next index”. */
  #split(word: string): readonly string[] {
    for (let at = 2; at <= word.length - 2; at += 1) {
      const parts = [word.slice(0, at), word.slice(at)];
      if (parts.every((part) => this.#knows(part))) return parts;
    }
    return [];
  }
}

/** The word with each two neighbouring letters swapped. */
const swapsOf = (word: string): string[] =>
  Array.from(word.slice(1), (next, at) => word.slice(0, at) + next + word[at] + word.slice(at + 2));
