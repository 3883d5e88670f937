// Builds the phrases of the list of moves. The compiler checks that each label has a translation.

import type { ListLabel } from '../../../base/translations/list-label.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import { lengthText } from '../../../run/explain/format.ts';
import { listOf, phraseOf } from '../../../run/explain/phrases.ts';

/** A longer list ends with the number of the rest. */
const MOST_LISTED = 5;

export const phrase = phraseOf<ListLabel>;

/** A server or a client. A command can also name `leader`. */
export function named(id: string): Phrase {
  if (id === 'leader') return phrase('the leader');
  return { type: id.startsWith('C') ? 'client' : 'server', words: id };
}

/** Rounded as on the timeline. */
export const length = (us: number): Phrase => ({ type: 'duration', words: lengthText(us) });

export const joined = (label: ListLabel, [first = '', ...rest]: readonly Phrase[]): Phrase =>
  rest.reduce((left, right) => phrase(label, left, right), first);

/** `S1`, `S1 and S2`, `S1, S2 and S3`. */
export function listed(items: readonly Phrase[], most = MOST_LISTED): Phrase {
  if (items.length <= most) return listOf(items);
  return listOf([...items.slice(0, most - 1), phrase('# more', items.length - most + 1)]);
}
