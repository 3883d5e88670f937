// The search of a playground without the website's bar, such as the single file. It finds what the playground itself contains.

import { Collection, type Match } from '../../../base/search/collection.ts';
import { parseQuery } from '../../../base/search/query.ts';
import { Spelling } from '../../../base/search/spelling.ts';
import { brokenRules, lessons, scenarios } from './playground-entries.ts';

export interface Results {
  readonly results: readonly Match[];
  /** The words of the query that no text has. */
  readonly unknown: readonly string[];
}

const collection = new Collection();
const spelling = new Spelling();
for (const entry of [...lessons, ...scenarios, ...brokenRules]) {
  collection.add(entry);
  spelling.add(entry);
}

export function find(text: string): Results {
  const query = parseQuery(text, spelling);
  return { results: query ? collection.find(query) : [], unknown: query?.unknown ?? [] };
}
