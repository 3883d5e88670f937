// The built-in puzzles as entries of the website's search. Their hints, points and twins would give answers away.

import { readFigureText } from '../scene/figure-text.ts';
import type { SearchEntry } from '../search/entry.ts';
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
