// Full-text search in the sections of the manual. scripts/lib/docs-pages.mjs writes them to `docs/search.json`.

import MiniSearch from 'minisearch';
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

export function searchOf(sections: readonly ManualSection[]): ManualSearch {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    tokenize: (text) => text.match(WORD) ?? [],
    // The whole word is kept too, because a half-typed word can be longer than its stem.
    processTerm: (word) => [...new Set([stemmer(word), word.toLowerCase()])],
    searchOptions: {
      boost: { heading: 3 },
      prefix: true,
      combineWith: 'AND',
      processTerm: (word) => stemmer(word),
    },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (query) => {
    const phrase = query.trim().toLowerCase();
    // The index has no punctuation, so this is what ranks `--timeout` above `timeout`.
    const boosts = sections.map(({ heading, text, weight }) =>
      `${heading} ${text}`.toLowerCase().includes(phrase) ? 5 * weight : weight,
    );
    const boostDocument = (id: number) => boosts[id] ?? 1;
    let results = index.search(query, { boostDocument });
    if (results.length === 0) results = index.search(query, { boostDocument, fuzzy: 0.2, combineWith: 'OR' });
    return results.slice(0, MAX_RESULTS).map(({ id, terms }) => {
      const section = sections[id] as ManualSection;
      return { ...section, excerpt: excerptOf(section.text, phrase, terms) };
    });
  };
}

function excerptOf(text: string, phrase: string, terms: readonly string[]): string[] {
  const matching = new RegExp(`\\b((?:${terms.join('|')})\\w*)`, 'i'); // terms have only letters and digits
  let at = text.toLowerCase().indexOf(phrase);
  if (at < 0) at = text.search(matching);
  const start = text.lastIndexOf(' ', at - EXCERPT_LENGTH / 4) + 1;
  const end = text.indexOf(' ', start + EXCERPT_LENGTH);
  const shown = end < 0 ? text.slice(start) : `${text.slice(start, end)} …`;
  return (start > 0 ? `… ${shown}` : shown).split(matching);
}
