// Remembers in the browser which lessons the reader has completed, and how many of their questions without help.

import type { LessonProgress, LessonScore } from '../../lessons/progress.ts';
import { Stored } from '../../shell/storage.ts';

const completed = new Stored('raft-playground.lessons-done');
const scores = new Stored('raft-playground.lessons-scores');

type Scores = LessonProgress['scores'];

/** The names of completed lessons; none where storage is blocked or holds something else. */
export function completedLessons(): readonly string[] {
  const done = completed.readJson();
  return Array.isArray(done) ? done.filter((name) => typeof name === 'string') : [];
}

/** Adds lessons to those that this tab or another one has stored. Without storage, they are forgotten when the page closes. */
export function storeCompleted(done: readonly string[]): void {
  completed.write(JSON.stringify([...new Set([...completedLessons(), ...done])]));
}

const isScore = (value: unknown): value is LessonScore => {
  const { unaided, questions } = (value ?? {}) as Partial<LessonScore>;
  return Number.isInteger(unaided) && Number.isInteger(questions);
};

/** The stored scores; none where storage is blocked or holds something else. */
export const storedScores = (): Scores =>
  Object.fromEntries(Object.entries(scores.readJson() ?? {}).filter(([, score]) => isScore(score)));

/** Adds a score to those that this tab knows or another one has stored, and returns all of them. The best score of a lesson stays. */
export function storeScore(known: Scores, name: string, { unaided, questions }: LessonScore): Scores {
  const before = { ...known, ...storedScores() };
  const best = Math.min(questions, Math.max(unaided, before[name]?.unaided ?? 0));
  const all = { ...before, [name]: { unaided: best, questions } };
  scores.write(JSON.stringify(all));
  return all;
}
