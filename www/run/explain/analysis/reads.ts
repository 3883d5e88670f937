// The line *Reads from any server*: what each server would answer from its own state, compared with the acknowledged writes.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Analysis, ReadAnswer, ReadsLine } from '../../../generated/analysis.ts';
import { canCommit } from './cluster.ts';
import { IN_LINE, type LinePhrases, phrase, serverList, verbatim, writeName } from './phrases.ts';

export function readsLine({ cluster, reads }: Analysis): LinePhrases {
  const { state, answers, write, isWell } = reads;
  const differs = state === 'Stale' || state === 'Differ';
  const reasons: Phrase[][] = [];
  if (answers.length > 2 || answers.filter(({ isStale }) => isStale).length > 1)
    reasons.push(answers.map((answer) => wouldReturn(answer, reads)));
  if (write && state === 'Stale')
    reasons.push([phrase('# has been acknowledged, so any older value is stale.', writeName(write))]);
  else if (write && !reads.isAcknowledged)
    reasons.push([phrase('# has not been acknowledged, so the older value is not stale.', writeName(write))]);
  if (differs && isWell)
    reasons.push([phrase('This lag is normal: followers learn of a commit from the leader’s next message.')]);
  else reasons.push([phrase('This line is about local reads, which ask no other server.')]);
  if (reads.hasSpareServer) reasons.push([phrase('It leaves out spare servers, which have no data.')]);
  return {
    sentences: headline(reads),
    reasons,
    note: differs || state === 'Pending' ? aboutReadIndex(reads, canCommit(cluster)) : undefined,
    tone: isWell || state === 'Pending' ? 'neutral' : 'warning',
    servers: state === 'Stale' ? staleServers(reads) : answers.flatMap(({ servers }) => servers),
    isQuiet: isWell,
  };
}

function aboutReadIndex({ isReadIndexSafe }: ReadsLine, hasLeader: boolean): Phrase | undefined {
  if (!isReadIndexSafe) return undefined;
  if (hasLeader) return phrase('ReadIndex reads are not affected.');
  return phrase('ReadIndex reads are never stale, but they wait for a leader that a majority confirms.');
}

const staleServers = ({ answers }: ReadsLine): number[] =>
  answers.flatMap(({ servers, isStale }) => (isStale ? servers : [])).sort((a, b) => a - b);

const named = (servers: readonly number[]): Phrase => serverList(servers, 'and', IN_LINE);

function returned({ value, write }: ReadAnswer, { key }: ReadsLine): Phrase {
  if (value === null) return phrase('no value for #', verbatim(key ?? ''));
  return write ? writeName(write) : verbatim(`${key}=${value}`);
}

const wouldReturn = (answer: ReadAnswer, reads: ReadsLine): Phrase =>
  phrase('# would return #.', named(answer.servers), returned(answer, reads));

function headline(reads: ReadsLine): Phrase[] {
  const { state, answers, write, key } = reads;
  const [oldest, newest] = [answers[0], answers.at(-1)];
  if (state === 'NothingWritten') return [phrase('There is nothing to read yet.')];
  if (!oldest || !newest) return [phrase('*No server can answer.*')];
  const old = returned(oldest, reads);
  if (state === 'Pending' && write && reads.isCommitted)
    return [
      phrase(
        '*# is committed, but no running server has applied it.* All would return #.',
        writeName(write),
        old,
      ),
    ];
  if (state === 'Pending' && write)
    return [phrase('All would return # now, but *reads can differ if # commits.*', old, writeName(write))];
  if (state === 'Differ') {
    const values = [returned(newest, reads), named(newest.servers), old, named(oldest.servers)];
    return [phrase('*Two clients can read different values:* # from #, but # from #.', ...values)];
  }
  const [stale, alsoStale] = answers.filter(({ isStale }) => isStale);
  if (!stale && reads.hasSpareServer) return [phrase('Every running member would return *#.*', old)];
  if (!stale) return [phrase('Every running server would return *#.*', old)];
  const who = named(staleServers(reads));
  const warning = alsoStale
    ? phrase('# would return *stale values of #.*', who, verbatim(key ?? ''))
    : phrase('# would return #, *which is stale.*', who, returned(stale, reads));
  if (newest.isStale) return [warning];
  if (newest.servers.length <= 2) return [warning, wouldReturn(newest, reads)];
  return [warning, phrase('Others would return #.', returned(newest, reads))];
}
