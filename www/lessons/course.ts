// The short path through the lessons.

import { LESSONS, type LessonSummary } from './lesson.ts';
import type { LessonProgress } from './progress.ts';

const indexOf = (lessons: readonly LessonSummary[], wanted: string | null): number =>
  lessons.findIndex(({ name }) => name === wanted);

/** These lessons must make sense without the ones between them. */
export const SHORT_PATH: readonly LessonSummary[] = LESSONS.filter(({ name }) =>
  ['01-consensus', '02-elections', '04-commitment', '09-quorums', '07-partitions'].includes(name),
);

export function nextLesson({
  name,
  isOnShortPath,
}: Pick<LessonProgress, 'name' | 'isOnShortPath'>): LessonSummary | undefined {
  const path = isOnShortPath && indexOf(SHORT_PATH, name) >= 0 ? SHORT_PATH : LESSONS;
  return path[indexOf(path, name) + 1];
}
