// What the list of moves shows. `moves/list/` makes it from a run.

import type { Phrase } from '../../base/translations/phrase.ts';

export interface ListSentence {
  readonly clause: Phrase;
  readonly tone: 'plain' | 'good' | 'warning' | 'bad';
}

export interface ListedMove {
  /** 0 for the start. */
  readonly number: number;
  /** `Infinity` for a move that is struck out, because a replay could not play it. */
  readonly atUs: number;
  readonly heading: Phrase;
  /** Empty until the visitor has seen the move. */
  readonly outcome: readonly ListSentence[];
  /** The outcome under the earlier rules, if that was different. */
  readonly earlier: readonly ListSentence[];
}

/** Another variation, which is listed below a move of the current one. */
export interface ListedAlternative {
  /** The variation's id. */
  readonly id: number;
  /** The number of that move. */
  readonly below: number;
  /** Whether it continues the current variation after its last move. */
  readonly goesOn: boolean;
  readonly heading: Phrase;
  /** How many moves follow. */
  readonly more: Phrase | null;
}

export const isStruckOut = ({ atUs }: ListedMove): boolean => atUs === Infinity;
