// Retells the lines of the analysis for somebody who has asked why: with what has led to the position, and in few words.

import type { Label } from '../../../base/translations/labels.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type { RunPast, WritePast } from '../../../diagrams/trace-queries/past.ts';
import type { AnalysedWrite, Analysis } from '../../../generated/analysis.ts';
import type { ReignEnd, ReignEndCause, Uncommitted, UncommittedReason } from '../../../generated/engine.ts';
import type { LineId } from '../../../run/explain/analysis/line.ts';
import {
  type LinePhrases,
  phrase,
  server,
  serverList,
  strong,
  verbatim,
  writeName,
} from '../../../run/explain/analysis/phrases.ts';
import { clientOf, fateReasons, groupOf } from '../../../run/explain/analysis/write-fate.ts';
import { headline, isOnItsWay, mainWrite } from '../../../run/explain/analysis/writes.ts';
import { serverNumber } from '../../../run/explain/format.ts';

export function briefLine(line: LinePhrases, id: LineId, analysis: Analysis, past: RunPast): LinePhrases {
  switch (id) {
    case 'cluster':
      return briefCluster(line, analysis, past);
    case 'leader':
      return line;
    case 'writes':
      return briefWrites(line, analysis, past);
    case 'reads':
      return briefReads(line, past);
  }
}

const named = (id: string): Phrase => server(serverNumber(id));

function briefWrites(line: LinePhrases, analysis: Analysis, past: RunPast): LinePhrases {
  const chosen = mainWrite(analysis);
  if (chosen === null) return line;
  const { main, others } = chosen;
  const { write } = main;
  const group = groupOf(write);
  if (group === 'AlreadyLost') return line;
  if (group === null) return withoutVerdict(line, main);
  const history = past.ofWrite(main);
  const isRoutine = group === 'Safe' && write.isAcknowledged;
  const isCalm = group === 'Safe' || (isOnItsWay(main) && main.isInProgress);
  return {
    ...line,
    sentences: [...historyOf(main, history), ...others.slice(0, 1)],
    // For a write that is not committed, the sentences already say what the note would.
    note: write.verdict.reason === 'Committed' ? line.note : undefined,
    // Green would tell a client without an answer that all is well.
    tone: isRoutine ? 'good' : isCalm ? 'neutral' : 'warning',
    isQuiet: isRoutine,
  };
}

/** Without Raft's guarantees nothing is promised, but a confirmed write that has survived so far is worth saying. */
function withoutVerdict(line: LinePhrases, { write, entries }: AnalysedWrite): LinePhrases {
  const holders = entries.at(-1)?.servers ?? [];
  if (!write.isAcknowledged || holders.length === 0) return line;
  const kept = phrase(
    '*# was acknowledged, and is still on #.*',
    writeName(write.operation),
    serverList(holders, 'and'),
  );
  const why = fateReasons(write.verdict, { leader: null, isAnyDown: false });
  return { ...line, sentences: [kept, phrase('There is no guarantee that it stays.'), ...why] };
}

function historyOf(main: AnalysedWrite, { commit, obstacle, isForgotten }: WritePast): Phrase[] {
  const { write } = main;
  const { fate, reason } = write.verdict;
  const name = writeName(write.operation);
  if (isOnItsWay(main)) return [headline(main)];
  if (fate === 'WillBeLost') return [headline(main), phrase('It was never acknowledged.')];
  if (reason !== 'Committed') {
    const why = obstacle && whyUncommitted(name, obstacle);
    if (!why) return [headline(main)];
    if (fate === 'CanBeLost')
      return [why, write.isAcknowledged ? headline(main) : phrase('It can still be committed or lost.')];
    return [why, phrase('It is safe all the same: no server can win an election without it.')];
  }
  const sentences = [strong(phrase('# is safe.', name))];
  if (commit?.reason === 'majority')
    sentences.push(phrase('# committed it once a majority had it.', named(commit.leader)));
  if (commit?.reason === 'laterEntry')
    sentences.push(
      phrase('# committed it later, together with an entry of its own term.', named(commit.leader)),
    );
  if (write.isAcknowledged) sentences.push(phrase('# got the confirmation.', clientOf(write)));
  else if (isForgotten) sentences.push(phrase('*# gets no answer unless it retries.*', clientOf(write)));
  else sentences.push(phrase('# has no confirmation.', clientOf(write)));
  return sentences;
}

/** Why a majority of copies is not enough. */
const OBSTACLES: Partial<Record<UncommittedReason, Label>> = {
  earlierTerm: 'its term is old, and a leader counts only the copies of its own term’s entries',
  noLeader: 'only a working leader can commit it',
  notSynced: 'too few of them have synced it',
  notAcknowledged: 'the leader has not heard from enough of them',
};

function whyUncommitted(name: Phrase, { reason, copies }: Uncommitted): Phrase | null {
  // Of the two lists of a joint configuration, the one that lacks copies explains more.
  const majority = copies.find(({ counted, needed }) => counted.length < needed) ?? copies[0];
  if (!majority) return null;
  const values = [name, majority.counted.length, majority.voters.length];
  if (reason === 'tooFewCopies')
    return phrase('*# is not committed:* it is on only # of # voters.', ...values);
  const why = OBSTACLES[reason];
  return why
    ? phrase('*# is not committed,* although it is on # of # voters: #.', ...values, phrase(why))
    : null;
}

function briefCluster(line: LinePhrases, { cluster }: Analysis, past: RunPast): LinePhrases {
  const sentences: Phrase[] = [];
  const { lastEnd: end, hasOneReign } = past.leaders;
  // The line of a stuck cluster names its cause.
  if (end && cluster.state !== 'Stuck') sentences.push(reignEnd(end));
  if (line.past) sentences.push(line.past);
  sentences.push(...line.sentences);
  if (cluster.state === 'Commits' && cluster.leader && hasOneReign)
    sentences.push(phrase('# has been the leader all the time.', server(cluster.leader)));

  const { servers, configuration } = past.frame;
  const listed = (ids: readonly string[]) => serverList(ids.map(serverNumber), 'and');
  const { voters, outgoing } = configuration;
  if (outgoing.length > 0)
    sentences.push(phrase('The voters are changing from # to #.', listed(outgoing), listed(voters)));
  else if (voters.length < servers.length) sentences.push(phrase('The voters are #.', listed(voters)));
  // The cause of an outage is no good news.
  return { ...line, sentences, tone: end && line.tone === 'good' ? 'neutral' : line.tone };
}

/** The values are the leader and its successor. */
const REIGN_ENDS: Readonly<Record<Exclude<ReignEndCause, 'LaterTerm' | 'UnnoticedTerm'>, Label>> = {
  Crashed: 'The leader, #, crashed.',
  PoweredOff: 'The leader, #, lost power.',
  Paused: 'The leader, #, was paused.',
  LostMajority: 'The leader, #, lost touch with a majority.',
  BlockedByDisk: 'The leader, #, was blocked by its disk, and stopped sending heartbeats.',
  QuorumLost: 'The leader, #, heard from no majority, so CheckQuorum made it step down.',
  Removed: 'The leader, #, was removed.',
  HandedOver: '# handed over to #.',
};

function reignEnd(end: ReignEnd): Phrase {
  const [leader, other] = [server(end.leader), server(end.server)];
  if (end.cause === 'LaterTerm')
    return phrase('*# had reached term #, so # stepped down.*', other, end.term, leader);
  if (end.cause === 'UnnoticedTerm')
    return phrase('# has reached term #, which # does not know yet.', other, end.term, leader);
  return phrase(REIGN_ENDS[end.cause], leader, other);
}

/** A read that has happened matters more than those that could. */
function briefReads(line: LinePhrases, past: RunPast): LinePhrases {
  const read = past.lastRead();
  if (!read) return line;
  const client: Phrase = { type: 'client', words: read.client };
  const { key } = read.operation;
  const value =
    read.value === null ? phrase('no value for #', verbatim(key)) : verbatim(`${key}=${read.value}`);
  let result = phrase(read.outcome === 'failed' ? '*#’s read failed.*' : '*#’s read has no answer.*', client);
  if (read.outcome === 'ok')
    result = phrase(
      read.stale ? '#’s read returned #, *which is stale.*' : '#’s read returned *#.*',
      client,
      value,
    );
  return {
    ...line,
    label: 'Reads',
    sentences: [result],
    reasons: [line.sentences, ...line.reasons],
    tone: read.outcome === 'ok' && !read.stale ? 'neutral' : 'warning',
    isQuiet: false,
  };
}
