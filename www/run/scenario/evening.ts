// The path through *Raft in one evening*: each chapter's lesson and then its puzzles, as `topics/order` marks them.

import chapters from 'virtual:topics/evening';
import { type EveningItem, eveningUrl, SUMMARY_URL, type Topic } from './topics.ts';

export interface EveningStop extends EveningItem {
  readonly topic: Topic;
  /** From 1. */
  readonly chapter: number;
  /** What follows it. After the last puzzle, that is the summary. */
  readonly next: 'puzzle' | 'lesson' | 'summary';
  readonly nextUrl: string;
}

const ITEMS = chapters.flatMap(({ items, ...topic }, i) =>
  items.map((item) => ({ ...item, topic, chapter: i + 1 })),
);

export const EVENING: readonly EveningStop[] = ITEMS.map((item, i) => {
  const next = ITEMS[i + 1];
  return { ...item, next: next?.kind ?? 'summary', nextUrl: next ? eveningUrl(next) : SUMMARY_URL };
});

export const eveningStop = (kind: EveningItem['kind'], name: string | null): EveningStop | undefined =>
  EVENING.find((stop) => stop.kind === kind && stop.name === name);
