// What is said at a moment: an author's text, or phrases, which stay data until they are drawn.

import {
  type Phrase,
  type PhraseValue,
  plainText,
  rendered,
  type Vocabulary,
  valuesOf,
} from '../../base/translations/phrase.ts';

export interface ResultPhrases {
  /** The first is the headline. */
  readonly clauses: readonly Phrase[];
  readonly asides: readonly Phrase[];
  /** The line of a running step is no sentence. */
  readonly isFragment?: boolean;
  /** The narrator's, and not the result of a step. Its asides are shown only while the caption has an `aside`. */
  readonly isNarrated?: boolean;
}

export interface Caption {
  /** What happens. With phrases, this is their English without the author's names, and the reader sees the phrases. */
  readonly text: string;
  /** What follows from it, or why it happens. */
  readonly aside?: string | null;
  readonly phrases?: ResultPhrases | undefined;
}

export interface Worded extends Caption {
  readonly aside: string | null;
  readonly phrases: ResultPhrases;
}

export const NO_CAPTION = { text: '', aside: null, phrases: undefined };

export function resultCaption(phrases: ResultPhrases, vocabulary: Vocabulary = {}): Worded {
  const text = plainText(rendered(phrases.clauses, vocabulary, phrases.isFragment));
  return { text, aside: plainText(rendered(phrases.asides, vocabulary)) || null, phrases };
}

/** A sentence of the narrator, and those that follow from it. Clauses have no capital and no full stop. */
export const narrated = (clause: Phrase, ...asides: (Phrase | null)[]): Worded =>
  resultCaption({ clauses: [clause], asides: asides.filter((one) => one !== null), isNarrated: true });

export const isResult = ({ phrases }: Pick<Caption, 'phrases'>): boolean => !!phrases && !phrases.isNarrated;

export const withAside = ({ text, aside }: Caption): string => (aside ? `${text} ${aside}` : text);

/** Equal for captions that say the same. They do not say an entry's term. */
export const captionKey = ({ text, phrases }: Caption): string =>
  JSON.stringify(phrases ?? text, (key, value) => (key === 'term' ? undefined : value));

/** What a result is about, in the order in which it says so. */
export const valuesIn = ({ phrases }: Caption): PhraseValue[] =>
  phrases ? [...phrases.clauses, ...phrases.asides].flatMap(valuesOf) : [];
