// What the page says about the five answers to one question.

import type { Phrase } from '../../base/translations/phrase.ts';
import { t } from '../../base/translations/t.ts';
import type { Command, Scenario, TriedRead } from '../../generated/engine.ts';
import { type Caption, narrated, resultCaption } from './caption.ts';
import type { Statement } from './claims.ts';
import { duration } from './format.ts';
import { writtenValue } from './operation.ts';
import { shortened } from './operation-result.ts';
import { phraseOf, verbatim } from './phrases.ts';
import { type ReadQuestion, type Reason, reachText, reasonText } from './read-reasons.ts';
import type { StaleAnswer } from './stale-answer.ts';
import { staleSentence } from './stale-sentence.ts';
import { WAYS, WAYS_TO_READ, type Way, wayName } from './ways-to-read.ts';
import { numberOf, printed } from './wording.ts';

/** What became of a question that was asked in one way. */
export interface ReadRow {
  readonly way: Way;
  /** The commands that ask it. */
  readonly commands: readonly Command[];
  readonly read: TriedRead;
  readonly reason: Reason;
}

/** What the five answers show, and why. */
export interface Comparison extends Caption {
  readonly aside: string | null;
}

export type Freshness = 'fresh' | 'stale' | 'unanswered';

export const verdictOf = ({ outcome, missed }: TriedRead): Freshness =>
  outcome?.type !== 'Ok' ? 'unanswered' : missed === null ? 'fresh' : 'stale';

const having = (verdict: Freshness, rows: readonly ReadRow[]): readonly ReadRow[] =>
  rows.filter(({ read }) => verdictOf(read) === verdict);

const isRefused = ({ read }: ReadRow): boolean => read.outcome?.type === 'Failed';

export const hasStale = (rows: readonly ReadRow[]): boolean => having('stale', rows).length > 0;

/** Whether a way deserves a tick. A right answer proves nothing if the way cannot know it, or if every way is right. */
export const isProven = ({ way, read }: ReadRow, rows: readonly ReadRow[]): boolean =>
  verdictOf(read) === 'fresh' && WAYS_TO_READ[way].isSafe && hasStale(rows);

/** How long the client waited. */
export const tookUs = ({ beganUs, endedUs }: TriedRead): number => endedUs - (beganUs ?? endedUs);

/** The same for the reader. Tenths of a millisecond matter only in fast networks. */
export const roughly = (us: number): string => duration(us < 10_000 ? us : Math.round(us / 1000) * 1000);

const valueIn = ({ outcome }: TriedRead): string | null => (outcome?.type === 'Ok' ? outcome.value : null);

/** A row has room for this many characters of a key and its value. */
const LONGEST_STATE = 10;

/** What the client got: `x is 10, after 27 ms`. A figure translates the labels, in which `#` stands for a value. */
export function answerText(
  { way, read }: ReadRow,
  { key }: ReadQuestion,
  translate = (label: string) => label,
): string {
  const text = (label: string, ...values: string[]) =>
    translate(label).replace(/#/g, () => values.shift() ?? '');
  if (read.beganUs === null) return text('not asked');
  if (read.outcome?.type === 'Failed') return text('refused');
  if (verdictOf(read) === 'unanswered')
    return text(way === 'read-index' || way === 'log' ? 'waits, never stale' : 'waits');
  return text('#, after #', readValue(read, key, text), roughly(tookUs(read)));
}

/** The value that a read has returned, such as `x=1`. */
export function readValue(
  read: TriedRead,
  key: string,
  text: (label: string, ...values: string[]) => string,
): string {
  const value = valueIn(read);
  const state = value === null ? text('no #', key) : text('#=#', key, value);
  return state.length <= LONGEST_STATE ? state : shortened(value ?? text('no value'), LONGEST_STATE);
}

/** The different answers that are not stale. There are several only while the key is being written. */
const freshValues = (rows: readonly ReadRow[]): (string | null)[] => [
  ...new Set(having('fresh', rows).map(({ read }) => valueIn(read))),
];

/** `two modes`, or only `two` in a later part of a sentence. */
export function someModes(count: number, isFirst = true): Phrase {
  if (count === WAYS.length) return phraseOf('all five modes');
  if (isFirst) return count === 1 ? phraseOf('one mode') : phraseOf('# modes', numberOf(count));
  return phraseOf('#|modes', numberOf(count));
}

/** What some ways got: `two modes answer 10`, `one gets no answer`. */
function resultOf(rows: readonly ReadRow[], key: string, isFirst: boolean): Phrase {
  const [modes, isOne] = [someModes(rows.length, isFirst), rows.length === 1];
  const [value, ...others] = freshValues(rows);
  if (rows.every(isRefused)) return phraseOf(isOne ? '# is refused' : '# are refused', modes);
  if (value === undefined) return phraseOf(isOne ? '# gets no answer' : '# get no answer', modes);
  if (others.length > 0) return phraseOf('# give a correct answer', modes);
  if (value === null) return phraseOf(isOne ? '# finds no #' : '# find no #', modes, verbatim(key));
  return phraseOf(isOne ? '# answers #' : '# answer #', modes, verbatim(value));
}

/** What the ways without a stale answer got: `two modes answer 10, and three get no answer`. */
function tally(rows: readonly ReadRow[], key: string): Phrase {
  const waiting = having('unanswered', rows).filter((row) => !isRefused(row));
  const [first = '', second, third] = [having('fresh', rows), rows.filter(isRefused), waiting]
    .filter(({ length }) => length > 0)
    .map((some, i) => resultOf(some, key, i === 0));
  if (second && third) return phraseOf('#, #, and #|clauses', first, second, third);
  return second ? phraseOf('#, and #|modes', first, second) : first;
}

/** The stale answer of the way that promises most. */
export function worstAnswer(rows: readonly ReadRow[], { client, key }: ReadQuestion): StaleAnswer | null {
  const { way, read, reason } = having('stale', rows).at(-1) ?? {};
  if (!way || !read?.missed || reason?.kind !== 'stale') return null;
  const { server, cause } = reason;
  return { client, server, key, way, value: valueIn(read), current: writtenValue(read.missed), cause };
}

/** `newest` is the key's committed value, if the leader knows it. It can be newer than the acknowledged write that a read has missed. */
export function comparisonOf(
  rows: readonly ReadRow[],
  question: ReadQuestion,
  newest: string | null | undefined,
): Comparison {
  let worst = worstAnswer(rows, question);
  // Without a cause, the sentence says what a client was told.
  if (worst?.cause && newest !== undefined && newest !== worst.value) worst = { ...worst, current: newest };
  if (worst === null) return narrated(tally(rows, question.key), ...whyNoneIsStale(rows, question));
  const { phrases } = staleSentence(worst);
  const others = rows.filter(({ read }) => verdictOf(read) !== 'stale');
  if (others.length === 0) return resultCaption(phrases);
  const wait = others.every((row) => row.reason.kind === 'no-majority' && !isRefused(row));
  const rest = wait
    ? phraseOf(
        others.length > 1 ? '# wait for a majority' : '# waits for a majority',
        someModes(others.length),
      )
    : tally(others, question.key);
  return resultCaption({ ...phrases, asides: [...phrases.asides, rest] });
}

function whyNoneIsStale(rows: readonly ReadRow[], question: ReadQuestion): Phrase[] {
  const key = verbatim(question.key);
  if (freshValues(rows).length > 1)
    return [
      phraseOf('# is being written, and a read during a write may return the old or the new value', key),
    ];
  const has = (kind: Reason['kind']) => rows.some(({ reason }) => reason.kind === kind);
  const unanswered = having('unanswered', rows);
  const waiting = unanswered.findLast(({ reason }) => reason.kind === 'no-majority') ?? unanswered.at(-1);
  if (waiting?.reason.kind === 'no-majority') {
    const { server, reached } = waiting.reason;
    const reach = phraseOf('#, so it has no majority', printed(reachText(server, reached)));
    // The rows already say which answers are lucky, and there is no room for both.
    if (rows.some(({ reason }) => reason.kind === 'no-majority' && reason.lack === 'leases off'))
      return [
        reach,
        phraseOf('this run had leases off'),
        phraseOf('a leaseholder would answer until its lease expired'),
      ];
    return has('lucky')
      ? [reach, phraseOf('its answer is right only because # has not changed yet', key)]
      : [reach];
  }
  if (waiting) return [printed(reasonText(waiting.reason, waiting.way, question))];
  if (has('election')) return [phraseOf('there is no leader, so four of them must wait for an election')];
  if (has('overtaken')) return [phraseOf('the write to # commits before the read arrives', key)];
  const times = rows.map(({ read }) => tookUs(read));
  const [fastest, slowest] = [roughly(Math.min(...times)), roughly(Math.max(...times))];
  if (fastest === slowest) return [phraseOf('each takes #', fastest)];
  return [phraseOf('so far they differ only in latency: from # to #', fastest, slowest)];
}

/** Why a scenario has no ways to compare; `null` if its servers run the built-in Raft. */
export function whyNoWays({ protocol, program }: Scenario): string | null {
  if (protocol !== 'raft')
    return t('Two-phase commit has only one read mode, so there is nothing to compare.');
  return program !== null
    ? t(
        'These servers run a program, which decides for itself how it reads. The five read modes belong to the built-in Raft.',
      )
    : null;
}

/** The result of a read names its mode, unless that is the one that is played. */
export function withOtherMode<Said extends Statement>(said: Said, played: Way): Said {
  if (!said.way || !said.phrases || said.way === played) return said;
  const [result = ''] = said.phrases.clauses;
  const clause = phraseOf('Another read used the mode “#”: #', phraseOf(wayName(said.way)), result);
  return { ...said, phrases: { ...said.phrases, clauses: [clause] } };
}
