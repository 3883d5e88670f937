// Ranks entries of one kind with MiniSearch's BM25. Each kind has its own index, so that answers keep their order while the rest loads.

import MiniSearch from 'minisearch';
import type { Passage, SearchEntry } from './entry.ts';
import { asOneTerm, isChinese, termsOfText, wordsOf } from './words.ts';

export interface ParsedQuery {
  /** As typed, in lower case. */
  readonly text: string;
  readonly terms: readonly string[];
  /** Those of its terms that only set the scene, as in “5 nodes, and …”, or that it has in English too. */
  readonly incidental: readonly string[];
  /** The words that no text has, not even nearly. */
  readonly unknown: readonly string[];
  /** The terms of a longer word that the last one may become. */
  readonly completion: readonly string[];
}

export interface Match {
  readonly entry: SearchEntry;
  readonly passage: Passage;
  /** The terms of the query that the entry has. */
  readonly terms: readonly string[];
  /** The share of the query's words that the entry is about, from 0 to 1. Rare words count more. */
  readonly coverage: number;
  /** Whether a reference has the query as it was typed. */
  readonly isVerbatim: boolean;
}

interface Indexed {
  readonly entry: SearchEntry;
  readonly passageTerms: readonly string[][];
  /** The title and the passages in lower case, one on each line. */
  readonly text: string;
}

/** How much a term counts in each part of an entry. `phrases` are its title and each of its keywords as a whole. */
const WEIGHTS = { phrases: 3, title: 2.5, keywords: 2, name: 1, context: 0.7, text: 1 };
/** The parameters of BM25. Its usual `b` of 0.7 would punish an entry too much for having many keywords. */
const BM25 = { k: 1.2, b: 0.3, d: 0.5 };
/** Every pair of words is rare, so at full weight a chance pair would beat the subject of a question. */
const PAIR_WEIGHT = 0.6;
/** A completion is a guess, so it ranks below the word as typed. */
const COMPLETION_WEIGHT = 0.2;
/** Enough to decide between two answers on the same subject. */
const INCIDENTAL_WEIGHT = 0.25;
/** A word that is in neither the title nor the keywords may be mentioned only in passing. */
const MENTION_COVERAGE = 0.5;
/** Terms have no punctuation, so this is what ranks `--timeout` above `timeout`. */
const VERBATIM_WEIGHT = 5;
/** Results with less than this share of the best score have only a common word of the query. */
const LEAST_SHARE = 0.08;
const MOST_RESULTS = 12;

export class Collection {
  readonly #entries: Indexed[] = [];
  /** Its fields and queries have one term on each line. */
  readonly #index = new MiniSearch({
    fields: Object.keys(WEIGHTS),
    tokenize: (terms) => terms.split('\n'),
    searchOptions: { boost: WEIGHTS, bm25: BM25 },
  });
  readonly #prefersVerbatim: boolean;
  readonly #leastShare: number;

  /** `prefersVerbatim` suits a reference, where people look up flags and fields. Some of those are stop words, such as `show`. */
  constructor({ prefersVerbatim = false, leastShare = LEAST_SHARE } = {}) {
    this.#leastShare = leastShare;
    this.#prefersVerbatim = prefersVerbatim;
  }

  add(entry: SearchEntry): void {
    const { name = '', title, label = '', keywords = [], context = [], passages } = entry;
    const texts = passages.map(({ text }) => text);
    const passageTerms = texts.map(termsOfText);
    const field = (lines: readonly string[]) => lines.flatMap(termsOfText).join('\n');
    this.#index.add({
      id: this.#entries.length,
      phrases: [title, ...keywords].map((phrase) => asOneTerm(wordsOf(phrase))).join('\n'),
      title: field([title, label]),
      keywords: field(keywords),
      name: field([name.replace(/^(\d+|broken)/, '')]),
      context: field(context),
      text: passageTerms.flat().join('\n'),
    });
    this.#entries.push({ entry, passageTerms, text: [title, ...texts].join('\n').toLowerCase() });
  }

  /** The best first. */
  find(query: ParsedQuery): Match[] {
    const all = this.#entries.map((indexed) => ({
      indexed,
      score: 0,
      tier: 0,
      covered: 0,
      terms: [] as string[],
    }));
    // MiniSearch judges this in each field by itself. There “leader” is rare among the keywords, although nearly every entry has it.
    const rarityOf = (hits: number) => Math.log(1 + all.length / (1 + hits));
    let toCover = query.unknown.length * rarityOf(0);
    for (const term of new Set([...query.terms, ...query.completion])) {
      const hits = this.#index.search(term);
      const rarity = rarityOf(hits.length);
      const isPair = term.includes(' ');
      const importance = importanceOf(term, query);
      const weight = Math.sqrt(rarity) * (isPair ? PAIR_WEIGHT : 1) * importance;
      // Two Chinese characters that no entry has are usually halves of two words.
      const share = isPair || (isChinese(term) && hits.length === 0) ? 0 : rarity * importance;
      toCover += share;
      for (const { id, score, match } of hits) {
        const found = all[id] as (typeof all)[number];
        const isSubject = match[term]?.some((field) => field === 'title' || field === 'keywords');
        found.score += score * weight;
        found.covered += share * (isSubject ? 1 : MENTION_COVERAGE);
        if (importance === 1) found.terms.push(term);
      }
    }
    for (const found of all) {
      const { entry, text } = found.indexed;
      const { title, weight = 1 } = entry;
      if (this.#prefersVerbatim && text.includes(query.text)) {
        found.score = (found.score || 1) * VERBATIM_WEIGHT;
        found.tier = verbatimTier(text, query.text) * weight;
      }
      found.score *= Math.max(1, found.terms.length) * weight;
      // Each edition of the article matches queries in both languages.
      if (isChinese(title)) found.score *= isChinese(query.text) ? 2 : 0;
    }
    all.sort((a, b) => b.tier - a.tier || b.score - a.score);
    const least = this.#leastShare * (all[0]?.score ?? 0);
    return all
      .slice(0, MOST_RESULTS)
      .filter(({ score, tier }) => score > least || tier > 0)
      .map(({ indexed, terms, covered, tier }) => ({
        entry: indexed.entry,
        passage: bestPassage(indexed, query),
        terms,
        coverage: covered / toCover,
        isVerbatim: tier > 0,
      }));
  }
}

function importanceOf(term: string, { terms, incidental }: ParsedQuery): number {
  if (!terms.includes(term)) return COMPLETION_WEIGHT;
  return incidental.includes(term) ? INCIDENTAL_WEIGHT : 1;
}

/** How surely a section defines a name: 3 if its heading has it, 2 if it is a row's first cell, 1 for any other mention. */
function verbatimTier(text: string, name: string): number {
  let tier = 0;
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1)) {
    const before = text.charAt(at - 1);
    if (/[\w-]/.test(before + text.charAt(at + name.length))) continue;
    if (text.lastIndexOf('\n', at) < 0) return 3;
    if (before === '\n' && text.startsWith(' · ', at + name.length)) return 2;
    tier = 1;
  }
  return tier;
}

/** The first of the passages with the most terms. The query as typed counts as one more. */
function bestPassage({ entry, passageTerms }: Indexed, query: ParsedQuery): Passage {
  const counts = entry.passages.map(({ text }, at) => {
    const shared = query.terms.filter((term) => passageTerms[at]?.includes(term));
    return shared.length + (text.toLowerCase().includes(query.text) ? 1 : 0);
  });
  return entry.passages[counts.indexOf(Math.max(...counts))] ?? { text: '' };
}
