// Arranges the fates of a story's writes in rows, with the words of the analysis. Only a story to which a reader has added moves loads this.

import { type Phrase, plainText, rendered } from '../../../base/translations/phrase.ts';
import { type Styled, vocabularyOf } from '../../../diagrams/appearance.ts';
import type { Frame } from '../../../generated/engine.ts';
import type { EntryFate, WriteFate } from '../../../generated/outlook.ts';
import { listOf, phrase, writeName } from '../../../run/explain/analysis/phrases.ts';
import {
  ASSUMPTION,
  type FateContext,
  fateHeadline,
  fateReasons,
  groupOf,
  SUMMARIES,
  withoutRepeated,
} from '../../../run/explain/analysis/write-fate.ts';
import { serverNumber } from '../../../run/explain/format.ts';
import { isDeposed, leaderOf } from '../../../run/explain/quorum.ts';
import type { Still } from './storyboard.ts';

export interface VerdictRow extends Pick<EntryFate, 'fate' | 'reason'> {
  /** The write's position in `Session.writeFates`. Later moves do not change it. */
  readonly write: number;
  readonly headline: string;
  readonly explanation: string;
}

export interface WritesVerdict {
  readonly rows: readonly VerdictRow[];
  /** The writes that have no row. It can be empty, and so can `assumption`. */
  readonly summary: string;
  readonly assumption: string;
}

/** A story with a load has hundreds of writes. */
const MOST_ROWS = 5;
const MOST_LISTED = 4;

/** Leaves the playhead of the still's session where it is. */
export function verdictAt({ session, frame }: Still, ui: Styled): WritesVerdict | null {
  const playheadUs = session.atUs();
  session.seek(frame.atUs);
  const writes = session.writeFates();
  session.seek(playheadUs);
  return verdictOn(writes, frame, ui);
}

/** `frame` is the moment of these fates. `null` if there is no write to judge. */
export function verdictOn(all: readonly WriteFate[], frame: Frame, ui: Styled): WritesVerdict | null {
  const writes = withoutRepeated(all);
  if (writes.length === 0 || frame.protocol !== 'raft') return null;
  const rows: VerdictRow[] = [];
  const summaries: Phrase[] = [];
  const textOf = (...sentences: Phrase[]) =>
    sentences.map((one) => plainText(rendered([one], vocabularyOf(ui), true))).join(' ');
  for (const [group, [ofOne, ofSeveral]] of SUMMARIES) {
    const fate = group === 'AlreadyLost' ? 'WillBeLost' : group;
    const others: Phrase[] = [];
    for (const write of writes.filter((one) => groupOf(one) === group).reverse()) {
      const { reason } = write.verdict;
      const isOld = write !== writes.at(-1) && reason === 'Committed' && write.isAcknowledged;
      const isRepetition = fate !== 'CanBeLost' && rows.some((row) => row.reason === reason);
      if (isOld || isRepetition || rows.length === MOST_ROWS) others.push(writeName(write.operation));
      else
        rows.push({
          write: all.indexOf(write),
          fate,
          reason,
          headline: textOf(fateHeadline(write)),
          explanation: textOf(...fateReasons(write.verdict, contextOf(frame))),
        });
    }
    if (others.length > MOST_LISTED + 1)
      others.splice(MOST_LISTED, Infinity, phrase('# earlier writes', others.length - MOST_LISTED));
    if (others.length > 0)
      summaries.push(phrase(others.length === 1 ? ofOne : ofSeveral, listOf(others.reverse())));
  }
  const hasFate = writes.some(({ verdict }) => verdict.fate !== null);
  return { rows, summary: textOf(...summaries), assumption: hasFate ? textOf(ASSUMPTION) : '' };
}

function contextOf(frame: Frame): FateContext {
  const leader = leaderOf(frame);
  return {
    leader: leader && !isDeposed(leader, frame) ? serverNumber(leader.id) : null,
    isAnyDown: frame.servers.some(({ up }) => !up),
  };
}
