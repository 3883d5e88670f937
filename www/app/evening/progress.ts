// How far the visitor has got in *Raft in one evening*. It has no record of its own, so results from any page or release count.

import { lessonPlaces } from '../../features/lessons/storage/places.ts';
import { syncResults } from '../../features/lessons/storage/results.ts';
import { puzzlePlaces } from '../../features/puzzles/storage/places.ts';
import { solvedPuzzles } from '../../features/puzzles/storage/solved.ts';
import { EVENING, type EveningStop } from '../../run/scenario/evening.ts';
import { eveningUrl } from '../../run/scenario/topics.ts';

export interface EveningProgress {
  readonly done: readonly EveningStop[];
  readonly hasBegun: boolean;
  /** The stop that the visitor worked on last, or the next unfinished one. The skipped ones follow the last. `undefined` if all are done. */
  readonly current: EveningStop | undefined;
}

export function eveningProgress(): EveningProgress {
  const finished = { lesson: new Set(syncResults().completed), puzzle: solvedPuzzles() };
  const places = { lesson: lessonPlaces(), puzzle: puzzlePlaces() };
  const done = EVENING.filter(({ kind, name }) => finished[kind].has(name));
  const times = EVENING.map(({ kind, name }) => places[kind][name]?.at ?? 0);
  const latest = Math.max(...times);
  const fromLatest = [...EVENING.slice(times.indexOf(latest)), ...EVENING];
  const current = fromLatest.find((stop) => !done.includes(stop));
  return { done, hasBegun: latest > 0 || done.length > 0, current };
}

/** `null` before the evening has begun, and after its end. */
export function eveningPlace(): { url: string; title: string } | null {
  const { hasBegun, current } = eveningProgress();
  return hasBegun && current ? { url: eveningUrl(current), title: current.topic.title } : null;
}
