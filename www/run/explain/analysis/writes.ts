// The line *Writes*: what becomes of the clients' writes, whatever happens next. It begins with the write that is most in doubt.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { AnalysedWrite, Analysis, WritesLine } from '../../../generated/analysis.ts';
import type { LineTone } from './line.ts';
import { type LinePhrases, listOf, phrase, strong, writeName } from './phrases.ts';
import {
  ASSUMPTION,
  clientOf,
  fateHeadline,
  fateReasons,
  groupOf,
  SUMMARIES,
  type WriteGroup,
  withoutRepeated,
} from './write-fate.ts';

/** More writes are only counted. */
const MOST_NAMED = 3;

const UNLISTED = {
  AlreadyLost: 'alreadyLost',
  CanBeLost: 'canBeLost',
  WillBeLost: 'willBeLost',
  Safe: 'safe',
} as const;

const MEANING = phrase('A write is safe once no crash, lost message or election can remove it.');
const SCOPES = phrase(
  '“Cluster” and “Next leader” assume that the faults last. A write’s fate also covers restarts and a healed network.',
);

/** The write with which the line begins. */
function firstOf(all: readonly AnalysedWrite[], writes: WritesLine): AnalysedWrite | undefined {
  // A healthy write is undecided for a moment, and must not hide one that is in trouble.
  const troubled = all.find(({ write, isInProgress }) => !isInProgress && groupOf(write) !== 'Safe');
  return (writes.isWell ? all.find(isDoomed) : troubled) ?? all[0];
}

/** A doomed entry that is still in a log deserves attention, even after later writes. */
const isDoomed = ({ write }: AnalysedWrite): boolean => write.verdict.reason === 'NoWinnerHasIt';

/** The write that a brief answer is about, and a sentence for each fate of the others. A write without a confirmation has most to tell. */
export function mainWrite({ writes }: Analysis): { main: AnalysedWrite; others: Phrase[] } | null {
  const all = distinctWrites(writes);
  let main = firstOf(all, writes);
  if (main?.write.isAcknowledged && groupOf(main.write) === 'Safe')
    main = all.find(({ write }) => !write.isAcknowledged) ?? main;
  return main ? { main, others: summariesAfter(main, all, writes) } : null;
}

export function writesLine(analysis: Analysis): LinePhrases {
  const { cluster, writes } = analysis;
  const all = distinctWrites(writes);
  const first = firstOf(all, writes);
  if (first === undefined) {
    const sentences = [phrase('No client has written anything yet.')];
    return { sentences, reasons: [[MEANING]], tone: 'neutral', servers: [], isQuiet: true };
  }
  const group = groupOf(first.write);
  const isQuiet = writes.isWell && !all.some(isDoomed);
  const entries = (group === 'Safe' ? all : [first]).slice(0, MOST_NAMED).flatMap((one) => one.entries);
  return {
    ...wordsFor(first, all, analysis),
    note: group === 'Safe' && cluster.state === 'Stuck' ? safeInOutage(first) : undefined,
    tone: toneOf(group, isQuiet),
    servers: entries.flatMap(({ servers }) => servers),
    entries,
    isQuiet,
    isUnsure: group === null,
  };
}

/** A write can become safe during the outage, without a commit. */
function safeInOutage({ write }: AnalysedWrite): Phrase {
  if (write.verdict.reason === 'Committed')
    return phrase('The outage stops new writes, but cannot undo a safe one.');
  return phrase(
    '# is not committed, but no server can win an election without it.',
    writeName(write.operation),
  );
}

/** The line has room for two sentences. The rest goes into the reasons. */
function wordsFor(
  first: AnalysedWrite,
  all: readonly AnalysedWrite[],
  analysis: Analysis,
): Pick<LinePhrases, 'sentences' | 'reasons'> {
  const { cluster, nextLeader, writes } = analysis;
  const { write } = first;
  const isAnyDown = nextLeader.excluded.some(({ reason }) => reason === 'Down');
  const why = fateReasons(write.verdict, { leader: cluster.leader, isAnyDown });
  const summaries = summariesAfter(first, all, writes);
  if (groupOf(write) === 'AlreadyLost') return { sentences: [headline(first)], reasons: [why, summaries] };
  if (write.verdict.fate === null)
    return { sentences: [headline(first), ...why], reasons: [summaries, [MEANING]] };
  const [summary, ...moreSummaries] = summaries;
  // A line that mentions several writes must say which one the reason is about.
  const namedWhy = why.map((one, i) => (i === 0 ? phrase('#: #', writeName(write.operation), one) : one));
  if (seemsDecided(first, analysis)) {
    const scope = phrase('This includes what can happen after the faults end.');
    // Another undecided write matters more than the scope.
    if (summary && all.some((one) => one !== first && groupOf(one.write) === 'CanBeLost'))
      return { sentences: [headline(first), summary], reasons: [namedWhy, [scope, SCOPES], moreSummaries] };
    return { sentences: [headline(first), scope], reasons: [why, [SCOPES], summaries] };
  }
  if (summary === undefined) return { sentences: [headline(first)], reasons: [why, [ASSUMPTION]] };
  const areAllSafe = write.verdict.fate === 'Safe' && write.isAcknowledged;
  return {
    sentences: areAllSafe ? [strong(allSafe(all, writes))] : [headline(first), summary],
    reasons: [namedWhy, moreSummaries, [ASSUMPTION]],
  };
}

const oldestFirst = (writes: readonly AnalysedWrite[]): AnalysedWrite[] =>
  writes.toSorted((a, b) => a.position - b.position);

const namesOf = (writes: readonly AnalysedWrite[]): Phrase =>
  listOf(oldestFirst(writes).map(({ write }) => writeName(write.operation)));

function distinctWrites({ listed }: WritesLine): AnalysedWrite[] {
  const kept = withoutRepeated(oldestFirst(listed).map(({ write }) => write));
  return listed.filter(({ write }) => kept.includes(write));
}

function toneOf(group: WriteGroup, isQuiet: boolean): LineTone {
  if (group === 'Safe') return 'good';
  if (group === 'AlreadyLost') return 'bad';
  return isQuiet || group === null ? 'neutral' : 'warning';
}

/** Whether no leader has accepted a write so far, and its client is still looking for one. */
export const isOnItsWay = ({ write, isRetried }: AnalysedWrite): boolean =>
  isRetried && write.verdict.reason === 'NeverAppended';

export function headline({ write, isRetried }: AnalysedWrite): Phrase {
  const { fate, reason } = write.verdict;
  if (!isRetried || fate !== 'WillBeLost' || reason === 'Overtaken') return strong(fateHeadline(write));
  const values = [writeName(write.operation), clientOf(write)];
  if (reason === 'NeverAppended') return phrase('*# is not written yet,* and # is still trying.', ...values);
  if (reason === 'InNoLog') return phrase('*# is lost,* unless #’s retry succeeds.', ...values);
  return phrase('*# will be lost,* unless #’s retry succeeds.', ...values);
}

function allSafe(all: readonly AnalysedWrite[], { unlisted }: WritesLine): Phrase {
  const count = all.length + unlisted.safe;
  return count > MOST_NAMED ? phrase('All # writes are safe.', count) : phrase('# are safe.', namesOf(all));
}

/** A sentence for each fate that some of the other writes have. */
function summariesAfter(
  first: AnalysedWrite,
  all: readonly AnalysedWrite[],
  { unlisted }: WritesLine,
): Phrase[] {
  const sentences: Phrase[] = [];
  for (const [group, [ofOne, ofSeveral]] of SUMMARIES) {
    const members = all.filter((one) => one !== first && !isOnItsWay(one) && groupOf(one.write) === group);
    if (members.length === 0) continue;
    const count = members.length + unlisted[group === null ? 'noVerdict' : UNLISTED[group]];
    const names = count > MOST_NAMED ? phrase('# other writes', count) : namesOf(members);
    if (group === 'CanBeLost' && group === groupOf(first.write))
      sentences.push(phrase('# can go either way too.', names));
    else sentences.push(phrase(count === 1 ? ofOne : ofSeveral, names));
  }
  const waiting = all.filter((one) => one !== first && isOnItsWay(one));
  if (waiting.length > 0) {
    const names = waiting.length > MOST_NAMED ? phrase('# other writes', waiting.length) : namesOf(waiting);
    sentences.push(phrase(waiting.length === 1 ? '# is not written yet.' : '# are not written yet.', names));
  }
  return sentences;
}

/** Whether the first two lines name no leader for one of the two endings of an undecided write. */
function seemsDecided(
  { write: { verdict }, isInProgress }: AnalysedWrite,
  { cluster, nextLeader }: Analysis,
): boolean {
  if (verdict.reason !== 'Rivals' || isInProgress || cluster.isWell) return false;
  const canLead = (id: number) => id === cluster.leader || nextLeader.candidates.includes(id);
  return !verdict.servers.some(canLead) || !verdict.keepers.some(canLead);
}
