// A puzzle in a post speaks its author's language, whatever the page around it speaks.

import { Lazy } from '../../engine/lazy.ts';
import { isChinese } from '../../translations/language.ts';
import type { Vocabulary } from '../../translations/phrase.ts';

const CHINESE = new Lazy(async () => {
  const files = await Promise.all([
    import('../../translations/zh/task-card.ts'),
    import('../../translations/zh/built-in-puzzles.ts'),
    import('../../translations/zh/scenarios.ts'), // the titles of the topics
    import('../../translations/zh/rule-sentences.ts'),
  ]);
  const tables = files.flatMap((file) => Object.values<Record<string, string>>(file));
  return new Map(tables.flatMap((table) => Object.entries(table)));
});

export const puzzleLabels = (lang: string | null): Vocabulary['labels'] =>
  (isChinese(lang ?? '') && CHINESE.request()) || undefined;
