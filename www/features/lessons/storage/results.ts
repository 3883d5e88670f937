// Stores which lessons the reader has completed, and their best scores. Results are only ever merged, so no tab undoes another's.

import { notStored, Stored } from '../../../base/browser/storage.ts';
import type { LessonProgress, LessonResults, LessonScore } from '../progress.ts';

export const LESSON_RESULTS = new Stored('raft-playground.lesson-results');
// Releases up to 0.4.0 wrote these two. They are only read.
const legacyCompleted = new Stored('raft-playground.lessons-done');
const legacyScores = new Stored('raft-playground.lessons-scores');

type SavedResults = Pick<LessonProgress, 'completed' | 'scores' | 'unsaved'>;

/** Merges these results with those that any tab or release has stored, stores them all, and returns them. */
export function syncResults(...added: readonly Partial<LessonResults>[]): SavedResults {
  const legacy = validResults({ completed: legacyCompleted.readJson(), scores: legacyScores.readJson() });
  const current = validResults(LESSON_RESULTS.readJson());
  const all = merge(legacy, current, ...added);
  const text = JSON.stringify(all);
  const failure = text === JSON.stringify(current) ? null : LESSON_RESULTS.write(text);
  // If only the copy of the legacy keys has failed, nothing is at risk.
  const isUnsaved = failure !== null && text !== JSON.stringify(merge(legacy, current));
  return { ...all, unsaved: isUnsaved ? notStored(failure, 'your results') : null };
}

/** Adds the results of another browser. If its release has more or fewer questions in a lesson, the larger number keeps both scores. */
export function addResults({ completed, scores }: LessonResults): SavedResults {
  const known = syncResults().scores;
  const added = Object.entries(scores).map(([name, { unaided, questions }]) => [
    name,
    { unaided, questions: Math.max(questions, known[name]?.questions ?? 0) },
  ]);
  return syncResults({ completed, scores: Object.fromEntries(added) });
}

/** The best score of each lesson wins. The last source decides how many questions the lesson has. */
function merge(...sources: readonly Partial<LessonResults>[]): LessonResults {
  const scores = new Map<string, LessonScore>();
  for (const source of sources) {
    for (const [name, { unaided, questions }] of Object.entries(source.scores ?? {})) {
      const best = Math.max(unaided, scores.get(name)?.unaided ?? 0);
      scores.set(name, { unaided: Math.min(best, questions), questions });
    }
  }
  const completed = new Set(sources.flatMap((source) => source.completed ?? []));
  return { completed: [...completed], scores: Object.fromEntries(scores) };
}

/** The well-formed parts of a value from storage or a file. */
export function validResults(value: unknown): LessonResults {
  const { completed, scores } = (value ?? {}) as Partial<LessonResults>;
  return {
    completed: Array.isArray(completed) ? completed.filter((name) => typeof name === 'string') : [],
    scores: Object.fromEntries(Object.entries(scores ?? {}).filter(([, score]) => isScore(score))),
  };
}

const isScore = (score: Partial<LessonScore> | null): boolean =>
  Number.isInteger(score?.unaided) && Number.isInteger(score?.questions);
