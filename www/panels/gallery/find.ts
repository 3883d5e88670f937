// Finds the lessons, scenarios and rules that answer a query, the best first. MiniSearch ranks them by BM25.

import MiniSearch from 'minisearch';
import { ANSWERS, type Answer } from './answers.ts';
import { Spelling } from './spelling.ts';
import { STOP_WORDS, SYNONYMS } from './synonyms.ts';
import { TOPICS } from './topics.ts';
import { termsOfLines, termsOfQuery, termsOfText, wordsOf } from './words.ts';

/** An answer, with its paragraph that fits the query best. */
export interface Result extends Answer {
  readonly text: string;
}

export interface Results {
  readonly results: readonly Result[];
  /** The words of the query that no text has, not even nearly. */
  readonly unknown: readonly string[];
}

/** How much a term counts in each part of an answer. `phrases` are its title and each of its topics as a whole. */
const WEIGHTS = { phrases: 3, title: 2.5, topics: 1.5, name: 1, headings: 0.7, text: 1 };
/** The parameters of BM25. Its usual `b` of 0.7 would punish a lesson too much for its many topics. */
const BM25 = { k: 1.2, b: 0.3, d: 0.5 };
/** There are many rules, and each is about a detail. A learner is better served by the lesson or scenario on the same subject. */
const RULE_WEIGHT = 0.5;
/** Results with less than this share of the best score have only a common word of the query. */
const LEAST_SHARE = 0.08;
const MOST_RESULTS = 12;
/** Later words of a query are ignored, so that a pasted page does not block the browser. */
const MOST_WORDS = 30;

const documents = ANSWERS.map(({ name, title, label, headings, paragraphs }, id) => ({
  id,
  phrases: [title, ...(TOPICS[name]?.split(', ') ?? [])].join('\n'),
  title: `${title}\n${label}`,
  topics: TOPICS[name] ?? '',
  name: name.replace(/^(\d+|broken)/, ''),
  headings: headings.join('\n'),
  text: paragraphs.join('\n'),
}));

const index = new MiniSearch({
  fields: Object.keys(WEIGHTS),
  tokenize: (text, field) => (field === 'phrases' ? termsOfLines(text) : termsOfText(text)),
});
index.addAll(documents);

const spelling = new Spelling(
  wordsOf(
    [
      STOP_WORDS,
      ...Object.entries(SYNONYMS),
      ...documents.map(({ id: _, ...texts }) => Object.values(texts)),
    ].join(' '),
  ),
);

export function find(query: string): Results {
  const typed = wordsOf(query).slice(0, MOST_WORDS);
  const endsInWord = /\p{L}$/u.test(query);
  const read = typed.map((word, at) => spelling.read(word, endsInWord && at === typed.length - 1));
  const unknown = typed.filter((_, at) => read[at]?.length === 0);
  const terms = termsOfQuery(read.flat());
  // “What is Raft?” has only words that the search ignores.
  const isGeneral = terms.length === 0 && unknown.length === 0 && typed.length > 0;
  return { results: resultsFor(isGeneral ? termsOfQuery(['introduction']) : terms), unknown };
}

function resultsFor(terms: string[]): Result[] {
  const found = index.search('', {
    tokenize: () => terms,
    boost: WEIGHTS,
    bm25: BM25,
    boostTerm: rarityOf,
    boostDocument: (id: number) => (ANSWERS[id]?.kind === 'rule' ? RULE_WEIGHT : 1),
  });
  const least = LEAST_SHARE * (found[0]?.score ?? 0);
  return found
    .filter(({ score }) => score >= least)
    .slice(0, MOST_RESULTS)
    .map(({ id }) => ANSWERS[id] as Answer)
    .map((answer) => ({ ...answer, text: bestOf(answer.paragraphs, terms) }));
}

/** MiniSearch judges this in each part by itself. There “leader” is rare among the topics, although nearly every answer has it. */
const rarityOf = (term: string): number =>
  Math.log(1 + ANSWERS.length / (1 + index.search('', { tokenize: () => [term] }).length));

/** The first of the paragraphs with the most terms. */
function bestOf(paragraphs: readonly string[], terms: readonly string[]): string {
  const counts = paragraphs.map(termsOfText).map((own) => terms.filter((term) => own.includes(term)).length);
  return paragraphs[counts.indexOf(Math.max(...counts))] ?? '';
}
