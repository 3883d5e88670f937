// A puzzle in a post speaks its author's language, whatever the page around it speaks.

import { Lazy } from '../../../base/engine/lazy.ts';
import { isChinese } from '../../../base/translations/language.ts';
import type { Vocabulary } from '../../../base/translations/phrase.ts';

const CHINESE = new Lazy(async () => {
  const files = await Promise.all([
    import('../../../base/translations/zh/task-card.ts'),
    import('../../../base/translations/zh/built-in-puzzles.ts'),
    import('../../../base/translations/zh/scenarios.ts'), // the titles of the topics
    import('../../../base/translations/zh/rule-sentences.ts'),
  ]);
  const tables = files.flatMap((file) => Object.values<Record<string, string>>(file));
  return new Map(tables.flatMap((table) => Object.entries(table)));
});

export const puzzleLabels = (lang: string | null): Vocabulary['labels'] =>
  (isChinese(lang ?? '') && CHINESE.request()) || undefined;
