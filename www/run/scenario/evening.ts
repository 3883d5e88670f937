// The path through *Raft in one evening*: each chapter's lesson and then its puzzles, as `topics/order` marks them.

import chapters from 'virtual:topics/evening';
import { type EveningItem, eveningUrl, SUMMARY_URL, type Topic } from './topics.ts';

export interface EveningStop extends EveningItem {
  readonly topic: Topic;
  /** From 1. */
  readonly chapter: number;
  /** The rules that the evening has taught up to this chapter, the latest chapter's first. */
  readonly taught: readonly string[];
  /** What follows it. After the last puzzle, that is the summary. */
  readonly next: 'puzzle' | 'lesson' | 'summary';
  readonly nextUrl: string;
}

const ITEMS = chapters.flatMap(({ slug, title, items }, i) => {
  const soFar = chapters.slice(0, i + 1).reverse();
  const taught = soFar.flatMap(({ rules }) => rules);
  return items.map((item) => ({ ...item, topic: { slug, title }, chapter: i + 1, taught }));
});

export const EVENING: readonly EveningStop[] = ITEMS.map((item, i) => {
  const next = ITEMS[i + 1];
  return { ...item, next: next?.kind ?? 'summary', nextUrl: next ? eveningUrl(next) : SUMMARY_URL };
});

export const eveningStop = (kind: EveningItem['kind'], name: string | null): EveningStop | undefined =>
  EVENING.find((stop) => stop.kind === kind && stop.name === name);
