// The search of the whole website. Its results are grouped by kind, in the order of `KINDS`. A kind that hardly matches goes last.

import { Collection, type Match, type ParsedQuery } from '../../base/search/collection.ts';
import type { SearchEntry } from '../../base/search/entry.ts';
import { parseQuery } from '../../base/search/query.ts';
import { Spelling } from '../../base/search/spelling.ts';
import { isChinese } from '../../base/search/words.ts';
import { type Excerpt, excerptOf, marked } from './excerpt.ts';

export const KINDS = [
  'answers',
  'topics',
  'article',
  'figures',
  'lessons',
  'scenarios',
  'puzzles',
  'manual',
] as const;
export type EntryKind = (typeof KINDS)[number];

export interface SearchResult {
  readonly entry: SearchEntry;
  /** Relative to the website. */
  readonly url: string;
  /** Marking words takes longer than ranking, so it is done only for the results that are shown. */
  readonly excerpt: () => Excerpt;
}

export interface SearchResults {
  /** None is empty. */
  readonly groups: readonly { readonly kind: EntryKind; readonly results: readonly SearchResult[] }[];
  /** The words of the query that no text has. */
  readonly unknown: readonly string[];
  /** Whether the first results leave most of the query out. */
  readonly isWeak: boolean;
  /** Whether to offer *Your own case*: first if the query names it, or as well if the query describes a case. */
  readonly ownCase: 'named' | 'described' | null;
}

/** In scripts/test/asked.tsv, most questions without an answer are below this, and a tenth of the others. */
const LEAST_COVERAGE = 0.45;

export class SiteSearch {
  readonly #spelling = new Spelling();
  readonly #collections: Record<EntryKind, Collection> = {
    answers: new Collection(),
    topics: new Collection({ leastShare: 0.5 }),
    article: new Collection(),
    figures: new Collection(),
    lessons: new Collection(),
    scenarios: new Collection(),
    puzzles: new Collection(),
    manual: new Collection({ prefersVerbatim: true }),
  };

  add(kind: EntryKind, entry: SearchEntry): void {
    this.#collections[kind].add(entry);
    this.#spelling.add(entry);
  }

  find(text: string, { isInManual = false } = {}): SearchResults {
    const query = parseQuery(text, this.#spelling);
    if (query === null) return { groups: [], unknown: [], isWeak: false, ownCase: ownCaseFor(text, false) };
    const found = KINDS.map((kind) => ({ kind, matches: this.#collections[kind].find(query) }));
    const bestOf = (wanted: EntryKind) => found.find(({ kind }) => kind === wanted)?.matches[0];
    let askedFor: EntryKind | null = query.isGeneral ? 'article' : null;
    const topics = found.find(({ kind }) => kind === 'topics');
    const named = topics?.matches.find(
      ({ entry }) => entry.title.toLowerCase() === text.trim().toLowerCase(),
    );
    if (topics && named) {
      askedFor = 'topics';
      topics.matches = [named];
    }
    if (/\bpuzzles?\b/i.test(text)) askedFor = 'puzzles';
    if (isLookUp(text, bestOf('manual'), isInManual)) askedFor = 'manual';
    const most = Math.max(...found.map(({ matches }) => wordsMatched(matches.slice(0, 1))));
    function fits({ kind, matches }: (typeof found)[number]): boolean {
      if (askedFor) return kind === askedFor;
      return isChinese(text) || wordsMatched(matches) > most / 2;
    }
    // “Embed a figure” must not begin with the answer about Figure 8.
    const ordered = [...found.filter(fits), ...found.filter((group) => !fits(group))];
    const groups = ordered
      .filter(({ matches }) => matches.length > 0)
      .map(({ kind, matches }) => ({ kind, results: matches.map((match) => resultOf(match, kind, query)) }));
    const first = ordered.flatMap(({ matches }) => matches).slice(0, 3);
    const isOneWord = query.terms.length === 1 && query.unknown.length === 0; // perhaps half typed
    const isWeak =
      askedFor === null && !isOneWord && first.every(({ coverage }) => coverage < LEAST_COVERAGE);
    const ownCase = ownCaseFor(text, isWeak && bestOf('answers') !== undefined);
    return { groups, unknown: query.unknown, isWeak, ownCase };
  }
}

const NAMES_OWN_CASE = /^\s*(what[ -]?if|(your |my )?own case|如果|自定义场景)[\s.…?？]*$/i;
const SUPPOSES = /\b(what (happens )?if|suppose)\b|如果|假如|假设/i;
const COUNTS_SERVERS =
  /\b(\d|two|three|four|five|six|seven|eight|nine)[ -](server|node|follower|replica|member)|[\d两三四五六七八九] ?[个台]?节点/i;

/** A query that the answers hardly cover is usually a case too. */
function ownCaseFor(text: string, hasOnlyWeakAnswers: boolean): SearchResults['ownCase'] {
  if (NAMES_OWN_CASE.test(text)) return 'named';
  return hasOnlyWeakAnswers || SUPPOSES.test(text) || COUNTS_SERVERS.test(text) ? 'described' : null;
}

/** Whether a query is a flag, a field or a command. In the manual, any of its own words is. */
function isLookUp(text: string, best: Match | undefined, isInManual: boolean): boolean {
  if (/(^| )--\w|^#\|/.test(text)) return true;
  if (!best?.isVerbatim) return false;
  return isInManual || (text.startsWith('raft ') && best.entry.title === text.trim());
}

/** How many of the query's words occur in these matches. Unlike scores, that can be compared between collections. */
function wordsMatched(matches: readonly Match[]): number {
  const terms = matches.flatMap((match) => match.terms);
  return new Set(terms.filter((term) => !term.includes(' '))).size;
}

function resultOf(
  { entry, passage: { text, position } }: Match,
  kind: EntryKind,
  query: ParsedQuery,
): SearchResult {
  const url = position ? `${entry.url}&step=${position.step + 1}&screen=${position.screen + 1}` : entry.url;
  // An answer begins with its verdict, so that is never cut off.
  return {
    entry,
    url,
    excerpt: () => marked(kind === 'answers' || kind === 'topics' ? text : excerptOf(text, query), query),
  };
}
