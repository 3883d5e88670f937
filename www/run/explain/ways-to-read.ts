// The five ways to read, with the names that they have everywhere on the page.

import { t } from '../../base/translations/t.ts';
import type { ReadMode } from '../../generated/engine.ts';
import type { AnswerSlug } from './answer-slugs.ts';

/** A way to read, as the scenario language spells it. */
export type Way = ReadMode | 'log';

export interface WayToRead {
  readonly name: string;
  /** What the asked server does. */
  readonly how: string;
  /** Whether it is meant to be linearizable. */
  readonly isSafe: boolean;
  readonly explainedIn: AnswerSlug;
}

export const WAYS_TO_READ: Readonly<Record<Way, WayToRead>> = {
  stale: { name: 'Any server', how: 'answers at once', isSafe: false, explainedIn: 'stale-read' },
  'leader-local': {
    name: 'Leader alone',
    how: 'thinks it is leader',
    isSafe: false,
    explainedIn: 'read-round',
  },
  lease: { name: 'Lease', how: 'trusts its clock', isSafe: true, explainedIn: 'lease-drift' },
  'read-index': {
    name: 'ReadIndex',
    how: 'asks a majority first',
    isSafe: true,
    explainedIn: 'how-reads-work',
  },
  log: { name: 'Through the log', how: 'commits the read', isSafe: true, explainedIn: 'how-reads-work' },
};

/** The ways, those with the weakest guarantee first. */
export const WAYS = Object.keys(WAYS_TO_READ) as readonly Way[];

/** The name of a way that the engine gives as a word. Any other word stays as it is. */
export const wayName = (word: string): string => WAYS_TO_READ[word as Way]?.name ?? word;

/** For a list in which the user chooses a keyword: the name, followed by the keyword. */
export const wayOption = (word: string): string => `${t(wayName(word))} (${word})`;
