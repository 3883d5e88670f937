// Full-text search in the sections of the manual. scripts/lib/docs-pages.mjs writes them to `docs/search.json`.

import MiniSearch, { type Query } from 'minisearch';
import { stemmer } from 'stemmer';

export interface ManualSection {
  /** Relative to the website. */
  readonly url: string;
  readonly page: string;
  readonly heading: string;
  readonly text: string;
  /** Multiplies the section's score. */
  readonly weight: number;
}

/** Returns the best sections first. In an excerpt, plain text and matching words alternate. */
export type ManualSearch = (query: string) => (ManualSection & { excerpt: string[] })[];

const MAX_RESULTS = 12;
/** Two lines of the list, in characters. */
const EXCERPT_LENGTH = 150;
const WORD = /[\p{L}\p{N}]+/gu;
const HYPHENATED = /[\p{L}\p{N}]+(?:[-_][\p{L}\p{N}]+)+/gu;
const CAMEL_CASE = /\b[A-Za-z][a-z]+(?:[A-Z][a-z]+)+\b/g;

/** A compound is indexed both whole and in parts, so that `pre-vote`, `PreVote` and `prevote` find each other. */
function indexedWords(text: string): string[] {
  const joined = (text.match(HYPHENATED) ?? []).map((word) => word.replace(/[-_]/g, ''));
  const parts = (text.match(CAMEL_CASE) ?? []).flatMap((word) => word.split(/(?=[A-Z])/));
  return [...(text.match(WORD) ?? []), ...joined, ...parts];
}

/** The word itself is kept too, because its stem need not be a prefix of it: that of `key` is `kei`. */
const formsOf = (word: string): string[] => [...new Set([stemmer(word), word.toLowerCase()])];

export function searchOf(sections: readonly ManualSection[]): ManualSearch {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    tokenize: indexedWords,
    processTerm: formsOf,
    searchOptions: { boost: { heading: 3 }, prefix: true, processTerm: (form) => form },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (query) => {
    const phrase = query.trim().toLowerCase();
    // The index has no punctuation, so this is what ranks `--timeout` above `timeout`.
    const boosts = sections.map(({ heading, text, weight }) =>
      `${heading} ${text}`.toLowerCase().includes(phrase) ? 5 * weight : weight,
    );
    const boostDocument = (id: number) => boosts[id] ?? 1;
    const queries = (query.match(WORD) ?? []).map(
      (word): Query => ({ combineWith: 'OR', queries: formsOf(word) }),
    );
    let results = index.search({ combineWith: 'AND', queries }, { boostDocument });
    if (results.length === 0)
      results = index.search({ combineWith: 'OR', queries }, { boostDocument, fuzzy: 0.2 });
    return results.slice(0, MAX_RESULTS).map(({ id, terms }) => {
      const section = sections[id] as ManualSection;
      return { ...section, excerpt: excerptOf(section.text, phrase, terms) };
    });
  };
}

function excerptOf(text: string, phrase: string, terms: readonly string[]): string[] {
  const patterns = terms.map((term) => [...term].join('[-_]?')); // terms have only letters and digits
  const matching = new RegExp(`\\b((?:${patterns.join('|')})\\w*)`, 'i');
  let at = text.toLowerCase().indexOf(phrase);
  if (at < 0) at = text.search(matching);
  const start = text.lastIndexOf(' ', at - EXCERPT_LENGTH / 4) + 1;
  const end = text.indexOf(' ', start + EXCERPT_LENGTH);
  const shown = end < 0 ? text.slice(start) : `${text.slice(start, end)} …`;
  return (start > 0 ? `… ${shown}` : shown).split(matching);
}
