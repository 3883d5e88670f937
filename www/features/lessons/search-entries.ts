// The lessons as entries of the search.

import type { SearchEntry } from '../../base/search/entry.ts';
import { keywordsOf } from '../../stage/panels/gallery/search-entries.ts';
import { LESSONS, parseLesson } from './lesson.ts';
import { withoutMarkup } from './markup.ts';

const LESSON_TEXTS: Readonly<Record<string, string>> = import.meta.glob('../../../lessons/*/lesson.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export const lessons = LESSONS.map(({ name, title }, i): SearchEntry => {
  const { steps } = parseLesson(LESSON_TEXTS[`../../../lessons/${name}/lesson.md`] ?? '');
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
