// What the page says about the table of *Compare reads*.

import { t, translatable } from '../../base/translations/t.ts';
import type { Phrase } from '../../generated/engine.ts';
import { narrated } from '../../run/explain/caption.ts';
import { type Comparison, type ReadRow, someModes, verdictOf } from '../../run/explain/five-reads.ts';
import { tList } from '../../run/explain/in-language.ts';
import { named, phraseOf, verbatim } from '../../run/explain/phrases.ts';
import { reasonText } from '../../run/explain/read-reasons.ts';
import { WAYS, WAYS_TO_READ } from '../../run/explain/ways-to-read.ts';
import { printed } from '../../run/explain/wording.ts';
import { CASE_NAMES } from './cases.ts';
import { columnOf } from './shown-reads.ts';
import type { CaseName, CaseObstacle, FiveReads, ReadCase, ReadColumn } from './state.ts';

export const HEADINGS: Readonly<Record<CaseName, string>> = {
  follower: translatable('Follower cut off'),
  replaced: translatable('Leader replaced'),
  frozen: translatable('Leader frozen'),
};

export const DESCRIPTIONS: Readonly<Record<CaseName, string>> = {
  follower: translatable('A follower misses a new write, and a client asks that follower.'),
  replaced: translatable('A new leader commits a write, and a client asks the old one.'),
  frozen: translatable(
    'The leader and its clock stand still while it is replaced, and a client then asks it.',
  ),
};

export const OBSTACLES: Readonly<Record<CaseObstacle, string>> = {
  size: translatable('This needs three to nine voters.'),
  noLeader: translatable('These servers elect no leader in time.'),
  notReplaced: translatable('The others elect no new leader in time.'),
  noWrite: translatable('No write is committed in time.'),
  limit: translatable('This run is too long to continue.'),
};

const isStale = ({ read }: ReadRow): boolean => verdictOf(read) === 'stale';

/** Why a cell has its result. */
export function reasonIn({ question, hasNewClient }: ReadColumn, { reason, way }: ReadRow): string {
  return reasonText(reason, way, hasNewClient ? { ...question, client: t('the new client') } : question);
}

/** The stage's sentence, which is about the chosen column. */
export function tableSentence(reads: FiveReads, chosen: CaseName | null): Comparison {
  const played = chosen && reads.cases[chosen];
  if (chosen && typeof played === 'object' && played !== null) return caseSentence(chosen, played);
  const columns = CASE_NAMES.flatMap((name) => columnOf(reads, name) ?? []);
  const isWell = reads.rows.every(({ read }) => verdictOf(read) === 'fresh');
  const [now] = reads.comparison.phrases?.clauses ?? [];
  if (!isWell || !now || columns.length < CASE_NAMES.length) return reads.comparison;
  return narrated(phraseOf('right now, #', now), safeModes(columns));
}

function safeModes(columns: readonly ReadColumn[]): Phrase {
  const cells = columns.flatMap(({ rows }) => rows);
  const safe = WAYS.filter((way) => !cells.some((row) => row.way === way && isStale(row)));
  if (safe.length === 0) return phraseOf('after a fault, each of them can be stale');
  if (safe.length === WAYS.length) return phraseOf('none is stale after these three faults');
  const names = printed(tList(safe.map((way) => t('“#”', t(WAYS_TO_READ[way].name)))));
  return phraseOf(
    safe.length === 1
      ? 'after a fault and a new write, only # stays safe'
      : 'after a fault and a new write, only # stay safe',
    names,
  );
}

function caseSentence(name: CaseName, played: ReadCase): Comparison {
  const stale = played.rows.filter(isStale);
  const [asked, writer, written] = [
    named(played.question.server),
    named(played.writer),
    verbatim(played.written),
  ];
  let result = phraseOf(stale.length === 1 ? '# is stale' : '# are stale', someModes(stale.length));
  if (stale.length === 0) result = phraseOf('no mode is stale');
  const clauses = {
    follower: phraseOf('if # is cut off while # commits #, #', asked, writer, written, result),
    replaced: phraseOf('if # is cut off while # takes over and commits #, #', asked, writer, written, result),
    frozen: phraseOf('if # is frozen while # takes over and commits #, #', asked, writer, written, result),
  };
  const strongest = stale.at(-1);
  return strongest ? narrated(clauses[name], printed(reasonIn(played, strongest))) : narrated(clauses[name]);
}
