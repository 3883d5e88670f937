// The built-in puzzles as entries of the website's search. Their hints, points and twins would give answers away.

import type { SearchEntry } from '../../base/search/entry.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { PUZZLE_GROUPS } from './catalog.ts';

export const puzzles: readonly SearchEntry[] = PUZZLE_GROUPS.flatMap(({ items }) => items).map(
  ({ name, title, text, topic }) => ({
    name,
    url: `?puzzle=${name}`,
    title,
    label: topic.title,
    keywords: ['puzzle', 'exercise'],
    passages: [{ text: readFigureText(text).fields.get('task') ?? '' }],
  }),
);
