// Builds phrases with typed values, for the narrator, the analysis and the list of moves.

import type { Phrase } from '../../base/translations/phrase.ts';
import type { WordedOperation } from '../../generated/engine.ts';
import { operationLabel } from './operation.ts';

/** `Known` are the labels that have a translation where the phrase is rendered. */
export const phraseOf = <Known extends string>(label: Known, ...values: (Phrase | number)[]): Phrase => [
  label,
  values.map((value) => (typeof value === 'number' ? String(value) : value)),
];

/** A key, a value or an author's words. No name or emphasis applies inside them. */
export const verbatim = (words: string): Phrase => ({ type: 'command', words });

/** A server or a client, by its id. */
export const named = (id: string): Phrase => ({ type: id.startsWith('S') ? 'server' : 'client', words: id });

/** The number of a term. */
export const termOf = (term: number): Phrase => ({ type: 'term', words: String(term), term });

export function writeName(operation: WordedOperation): Phrase {
  const deletes = !('value' in operation) || operation.value === null;
  if (deletes && !operation.words) return phraseOf('del #', verbatim(operation.key));
  return verbatim(operationLabel(operation));
}

export type Conjunction = 'and' | 'or';

/** `A, B or C` */
export function listOf(items: readonly Phrase[], last: Conjunction = 'and'): Phrase {
  let list: Phrase = items[0] ?? '';
  for (const [i, item] of items.entries())
    if (i > 0) list = [i === items.length - 1 ? `# ${last} #` : '#, #', [list, item]];
  return list;
}
