// The chapters of the course, and the short path through it.

import type { Picture } from '../diagrams/show.ts';
import { LESSONS, type LessonSummary } from './lesson.ts';
import type { LessonProgress } from './progress.ts';

export interface CourseChapter {
  readonly title: string;
  /** Its first lesson. It lasts until the next chapter begins. */
  readonly first: string;
  /** A moment in the run of one of its lessons. */
  readonly picture: readonly [lesson: string, atMs: number, show: Picture];
}

export const CHAPTERS: readonly CourseChapter[] = [
  { title: 'Leaders and elections', first: '01-consensus', picture: ['01-consensus', 10, 'cluster'] },
  { title: 'The replicated log', first: '04-commitment', picture: ['19-figure-7', 0, 'terms'] },
  { title: 'Surviving failures', first: '07-partitions', picture: ['07-partitions', 900, 'cluster'] },
  { title: 'Reads', first: '11-reading', picture: ['12-leases', 450, 'leases'] },
  { title: 'Operating a cluster', first: '13-transfer', picture: ['17-membership', 605, 'voters'] },
  { title: 'Costs and alternatives', first: '15-cost', picture: ['18-two-phase-commit', 338, 'cluster'] },
];

const indexOf = (lessons: readonly LessonSummary[], wanted: string | null): number =>
  lessons.findIndex(({ name }) => name === wanted);

export function lessonsOf(chapter: CourseChapter): readonly LessonSummary[] {
  const next = CHAPTERS[CHAPTERS.indexOf(chapter) + 1];
  return LESSONS.slice(indexOf(LESSONS, chapter.first), next && indexOf(LESSONS, next.first));
}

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
