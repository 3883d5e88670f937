// Finds controls with the words, the spelling and the ranking of the website's search.

import { Collection } from '../../../base/search/collection.ts';
import type { SearchEntry } from '../../../base/search/entry.ts';
import { parseQuery } from '../../../base/search/query.ts';
import { Spelling } from '../../../base/search/spelling.ts';
import { termsOfText } from '../../../base/search/words.ts';
import { t } from '../../../base/translations/t.ts';
import type { Findable } from './findable.ts';
import { FILLER, REWORDINGS, WORDS } from './words.ts';

/** Papers and libraries write one term as PreVote, pre-vote, pre_vote or “pre vote”. Keyboards lack the labels' curly apostrophe. */
const withoutSpelling = (text: string): string => text.toLowerCase().replace(/[\s_'’…-]/g, '');

/** Nearly every wish is about a server, so that word only decides between equals. */
const INCIDENTAL = termsOfText('server');

/** The key under which a translation lists other words for an item. */
export const searchLabel = (title: string): string => `${title}|search`;

/** The English words stay, because engineers mix both languages. */
function translatedWords(title: string): string[] {
  return [t(title), ...t(searchLabel(title)).split(', ')].filter((word) => !title.includes(word));
}

const MOST_RESULTS = 6;
/** Scores fall steeply among such short entries, and the second guess is often the one that was meant. */
const LEAST_SHARE = 0.02;

export class ControlSearch {
  readonly #collection = new Collection({ leastShare: LEAST_SHARE });
  readonly #spelling = new Spelling();
  readonly #items = new Map<SearchEntry, Findable>();

  constructor(items: readonly Findable[]) {
    for (const item of items) {
      const { title, names = [], words = [], description, weight = 1 } = item;
      const keywords = [...names, ...(WORDS[title]?.split(', ') ?? []), ...words, ...translatedWords(title)];
      const entry = {
        url: '',
        title,
        keywords,
        passages: [...new Set([description, t(description)])].map((text) => ({ text })),
        weight,
      };
      this.#items.set(entry, item);
      this.#collection.add(entry);
      this.#spelling.add(entry);
    }
  }

  /** The best first. */
  find(text: string): Findable[] {
    const typed = withoutSpelling(text);
    const named = [...this.#items.values()].filter(({ title, names = [] }) =>
      [title, t(title), ...names].some((name) => withoutSpelling(name) === typed),
    );
    const wish = REWORDINGS.reduce((reworded, [phrase, words]) => reworded.replace(phrase, words), text);
    const query = parseQuery(wish.replace(FILLER, ' '), this.#spelling) ?? parseQuery(wish, this.#spelling);
    const matches = query === null ? [] : this.#collection.find({ ...query, incidental: INCIDENTAL });
    const ranked = matches.flatMap(({ entry }) => this.#items.get(entry) ?? []);
    return [...new Set([...named, ...ranked])].slice(0, MOST_RESULTS);
  }
}
