// The eight scenarios with which the gallery begins.

import { translatable } from '../../../base/translations/t.ts';

export interface Featured {
  readonly name: string;
  /** What a learner would ask. */
  readonly question: string;
  /** The moment of its picture. */
  readonly atMs: number;
  /** The servers, with or without their messages; or the logs, with the stored values, or with only their terms. */
  readonly shows: 'servers' | 'messages' | 'logs' | 'values' | 'terms';
}

export const FEATURED: readonly Featured[] = [
  { name: 'first-value', question: translatable('How is a leader elected?'), atMs: 217, shows: 'messages' },
  { name: 'three-commands', question: translatable('How is a write stored?'), atMs: 945, shows: 'logs' },
  {
    name: 'leader-crash',
    question: translatable('What if the leader crashes?'),
    atMs: 995,
    shows: 'servers',
  },
  {
    name: 'minority-partition',
    question: translatable('What if the network splits?'),
    atMs: 940,
    shows: 'servers',
  },
  { name: 'split-vote', question: translatable('What if the votes are tied?'), atMs: 140, shows: 'servers' },
  { name: 'figure-7', question: translatable('How are logs repaired?'), atMs: 0, shows: 'terms' },
  { name: 'leader-local-read', question: translatable('Can a read be stale?'), atMs: 1650, shows: 'values' },
  {
    name: 'figure-8-moves',
    question: translatable('Figure 8: is a majority enough?'),
    atMs: 514,
    shows: 'terms',
  },
];
