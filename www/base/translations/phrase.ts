// Renders the phrases of a step's result, with a figure's labels and names. `raft-session/src/step_wording/phrase.rs` makes them.

import type { Phrase, PhraseValue } from '../../generated/engine.ts';

export type { Phrase, PhraseValue };

export interface Vocabulary {
  /** Those that differ from the English ones. */
  readonly labels?: ReadonlyMap<string, string> | undefined;
  /** The author's names for servers and clients, by their ids. */
  readonly names?: ReadonlyMap<string, string> | undefined;
}

/** A part of a rendered text, and the value that it stands for. */
export interface TextRun {
  text: string;
  value?: PhraseValue;
}

/** The narrator renders the same few labels again and again. */
const splitLabels = new Map<string, string[]>();

/** The parts of a label, with a value in place of each `#`. `#2` stands for the second value. */
export function partsOf<Value>(label: string, values: readonly Value[]): (string | Value)[] {
  let next = 0;
  const parts = splitLabels.get(label) ?? label.split(/(#[1-9]?)/);
  splitLabels.set(label, parts);
  // The odd parts are the placeholders.
  return parts.map((part, i) => {
    if (i % 2 === 0) return part;
    return values[part === '#' ? next++ : Number(part[1]) - 1] ?? part;
  });
}

/** A label can end in a context that tells two meanings apart, as in `open|link`. English leaves it out. */
export const labelIn = (labels: Vocabulary['labels'], label: string): string =>
  labels?.get(label) ?? label.replace(/\|\w+$/, '');

export const filledIn = (label: string, ...values: (string | number)[]): string =>
  values.length === 0 ? label : partsOf(label, values).join('');

/** Quotations, keys and values are matched so that they are skipped. After "write", a help text quotes a line of the scenario. */
const ID = /(?<![Ww]rite )“.*?”|\bas "(?:\\.|[^"\\])*"|=?\b[SC]\d+\b=?/g;

/** For a text without typed values, such as a line of a scenario. The author's words, as in `x=S1`, stay. */
export const withIdsReplaced = (text: string, names: Vocabulary['names']): string =>
  names ? text.replace(ID, (id) => names.get(id) ?? id) : text;

/** In the order of the English. */
export function valuesOf(phrase: Phrase): PhraseValue[] {
  if (typeof phrase === 'string') return [];
  return 'type' in phrase ? [phrase, ...valuesOf(phrase.words)] : phrase[1].flatMap(valuesOf);
}

export const plainText = (runs: readonly TextRun[]): string => runs.map(({ text }) => text).join('');

/** Makes a sentence of each clause, unless it is only a fragment. */
export function rendered(
  clauses: readonly Phrase[],
  { labels, names }: Vocabulary,
  isFragment = false,
): TextRun[] {
  const runs: TextRun[] = [];
  for (const clause of clauses) {
    const hasOwnEnd = /[.!?。！？]$/.test(labels?.get(outerLabel(clause)) ?? '');
    const sentence = runsOf(hasOwnEnd || isFragment ? clause : ['#.', [clause]], labels);
    const [first, last] = [sentence[0], runs.at(-1)];
    if (first && !isFragment && first.value?.type !== 'command')
      first.text = first.text.charAt(0).toUpperCase() + first.text.slice(1);
    if (last && !/[。！？]$/.test(last.text)) runs.push({ text: ' ' });
    runs.push(...sentence);
  }
  // Names come last, so that they keep their spelling and the spaces around them.
  for (const run of runs) {
    const type = run.value?.type;
    if (type === 'server' || type === 'client') run.text = names?.get(run.text) ?? run.text;
    if (type === 'printed') run.text = withIdsReplaced(run.text, names);
  }
  return runs;
}

function outerLabel(phrase: Phrase): string {
  if (typeof phrase === 'string') return '';
  return 'type' in phrase ? outerLabel(phrase.words) : phrase[0];
}

function runsOf(phrase: Phrase, labels: Vocabulary['labels']): TextRun[] {
  if (typeof phrase === 'string') return phrase === '' ? [] : [{ text: phrase }];
  if ('type' in phrase) {
    const words = runsOf(phrase.words, labels);
    // These two are the topic of a whole clause, which has values of its own.
    if (phrase.type === 'log' || phrase.type === 'heartbeats') return words;
    return [{ text: plainText(words), value: phrase }];
  }
  const [label, values] = phrase;
  const runs: TextRun[] = [];
  for (const part of partsOf(labelIn(labels, label), values)) {
    const next = runsOf(part, labels);
    if (labels?.size) closeUp(runs, next);
    runs.push(...next);
  }
  return runs;
}

/** A label has spaces around a value, because most are names or numbers. Between Chinese words there is none. */
function closeUp(left: readonly TextRun[], right: readonly TextRun[]): void {
  const [last, first] = [left.at(-1), right[0]];
  const isTight = /[\p{sc=Han}）”] ?$/u.test(plainText(left)) && /^ ?[\p{sc=Han}（]/u.test(plainText(right));
  if (!last || !first || !isTight) return;
  last.text = last.text.trimEnd();
  first.text = first.text.trimStart();
}
