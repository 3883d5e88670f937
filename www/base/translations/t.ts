// The route from an English text to the reader's language. The text is its own key, so English needs no table. zh/ has the Chinese.

import { labelIn, type Phrase, partsOf, plainText, rendered, type Vocabulary } from './phrase.ts';

type Labels = Vocabulary['labels'];

/** Those of the element that is being rendered, and between renderings those of the visitor. */
let labels: Labels;

export function setLabels(chosen: Labels): void {
  labels = chosen;
}

/** Lets `t` use other labels while `draw` runs. Without labels, that is English. */
export function withLabels<Result>(chosen: Labels, draw: () => Result): Result {
  const before = labels;
  labels = chosen;
  try {
    return draw();
  } finally {
    labels = before;
  }
}

/** For a part that draws itself again later, and must keep the language of its element. */
export const currentLabels = (): Labels => labels;

/** Translates a phrase, or a label with a value in place of each `#`: `t('Link # – #', a, b)`. */
export function t(label: Phrase, ...values: (Phrase | number)[]): string {
  const phrases = values.map((value) => (typeof value === 'number' ? String(value) : value));
  return plainText(rendered([typeof label === 'string' ? [label, phrases] : label], { labels }, true));
}

/** For a text that can be a label or somebody's own words, such as a title. It gives `#` and `|` no meaning. */
export const tIfLabel = (text: string): string => labels?.get(text) ?? text;

/** Like `t`, for a template. The values can be markup, such as a link. */
export const tParts = (label: string, ...values: unknown[]): unknown[] =>
  partsOf(labelIn(labels, label), values);

/** Marks a label in a constant, which is evaluated before the language is known. Pass it to `t` where it is shown. */
export const translatable = <Label extends string>(label: Label): Label => label;
