// The scenarios as entries of the search.

import type { SearchEntry } from '../../../base/search/entry.ts';
import { KEYWORDS } from '../../../base/search/keywords.ts';
import { BROKEN_GROUPS, type DescribedScenario, GROUPS } from '../../../run/scenario/catalog-descriptions.ts';
import { labelOf } from '../../../run/scenario/rules.ts';
import type { TopicGroup } from '../../../run/scenario/topics.ts';

export const keywordsOf = (name: string): string[] => KEYWORDS[name]?.split(', ') ?? [];

const entriesOf = (topic: TopicGroup<DescribedScenario>) =>
  topic.items.map(({ name, title, about }) => ({
    name,
    url: `?scenario=${name}`,
    title,
    keywords: keywordsOf(name),
    passages: [{ text: about }],
    context: [topic.title],
  }));

export const scenarios: readonly SearchEntry[] = GROUPS.flatMap(entriesOf);

/** For a playground without the website's answers. Each is about a detail, so the lesson or scenario on its subject ranks higher. */
export const brokenRules: readonly SearchEntry[] = BROKEN_GROUPS.flatMap(entriesOf).map((entry) => ({
  ...entry,
  label: `Without the rule “${labelOf(entry.name.replace('broken/', ''))}”`,
  weight: 0.5,
}));
