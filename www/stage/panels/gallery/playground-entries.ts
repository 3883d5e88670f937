// The lessons and scenarios as entries of the search.

import type { SearchEntry } from '../../../base/search/entry.ts';
import { KEYWORDS } from '../../../base/search/keywords.ts';
import { LESSONS, parseLesson } from '../../../features/lessons/lesson.ts';
import { withoutMarkup } from '../../../features/lessons/markup.ts';
import { BROKEN_GROUPS, type DescribedScenario, GROUPS } from '../../../run/scenario/catalog-descriptions.ts';
import { labelOf } from '../../../run/scenario/rules.ts';
import type { TopicGroup } from '../../../run/scenario/topics.ts';

const LESSON_TEXTS: Readonly<Record<string, string>> = import.meta.glob('../../../../lessons/*/lesson.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const keywordsOf = (name: string): string[] => KEYWORDS[name]?.split(', ') ?? [];

export const lessons = LESSONS.map(({ name, title }, i): SearchEntry => {
  const { steps } = parseLesson(LESSON_TEXTS[`../../../../lessons/${name}/lesson.md`] ?? '');
  const passages = steps.flatMap(({ screens }, step) =>
    screens.map(({ text }, screen) => ({ text: withoutMarkup(text), position: { step, screen } })),
  );
  // As passages, these would give a question's answer away.
  const explanations = steps.flatMap(
    ({ question }) => question?.options.map(({ explanation }) => explanation.text) ?? [],
  );
  return {
    name,
    url: `?lesson=${name}`,
    title,
    label: `Lesson ${i + 1}`,
    keywords: keywordsOf(name),
    passages,
    context: [...steps.map((step) => step.title), ...new Set(explanations)],
  };
});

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
