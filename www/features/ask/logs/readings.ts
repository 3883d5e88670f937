// Notations that can be read in two ways. The parser takes the likelier one, and the reader can switch to the other.

export type Ambiguity = 'pairs' | 'boxes' | 'digits' | 'header' | 'strays' | 'columns';

export interface Unreadable {
  readonly error: string;
}

/** The reading that was taken. */
export interface Reading {
  readonly about: Ambiguity;
  readonly sentence: string;
  /** The label of the button that takes the other one. */
  readonly other: string;
}

/** One way to read a notation: the sentence that reports it, and the label that offers it. */
type Way = readonly [sentence: string, label: string];

/** Collects the decisions about one text. */
export class Readings {
  readonly taken: Reading[] = [];
  readonly #switched: readonly Ambiguity[];

  constructor(switched: readonly Ambiguity[]) {
    this.#switched = switched;
  }

  /** Whether to take the first way. */
  choose(about: Ambiguity, isFirstLikelier: boolean, first: Way, second: Way): boolean {
    const isFirst = isFirstLikelier !== this.#switched.includes(about);
    const [[sentence], [, other]] = isFirst ? [first, second] : [second, first];
    this.taken.push({ about, sentence, other });
    return isFirst;
  }
}
