// The search of a playground without the website's bar, such as the single file. It finds what the playground itself contains.

import { Collection } from '../base/search/collection.ts';
import { parseQuery } from '../base/search/query.ts';
import { Spelling } from '../base/search/spelling.ts';
import { lessons } from '../features/lessons/search-entries.ts';
import { brokenRules, scenarios } from '../stage/panels/gallery/search-entries.ts';
import type { SearchResults } from '../stage/panels/slots.ts';

const collection = new Collection();
const spelling = new Spelling();
for (const entry of [...lessons, ...scenarios, ...brokenRules]) {
  collection.add(entry);
  spelling.add(entry);
}

export function find(text: string): SearchResults {
  const query = parseQuery(text, spelling);
  return { results: query ? collection.find(query) : [], unknown: query?.unknown ?? [] };
}
