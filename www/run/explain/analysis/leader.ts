// The line *Next leader*: who can win the next election while the current faults last, and why the others cannot.

import type { Label } from '../../../base/translations/labels.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type { Analysis, Exclusion, ExclusionReason, NextLeaderLine } from '../../../generated/analysis.ts';
import { durationOf, IN_LINE, type LinePhrases, phrase, server, serverList } from './phrases.ts';

/** The values are the excluded servers, and those that stand in their way. */
const EXCLUSIONS: Readonly<Record<ExclusionReason, Label>> = {
  Down: '# cannot win while down.',
  Paused: '# cannot win while paused.',
  Stalled: '# cannot win with a stalled disk.',
  DiskFull: '# cannot win with a full disk.',
  NotVoter: '# cannot win: only voters can.',
  NoMajority: '# would reach too few voters.',
  LogBehind: '# cannot win: # would not vote for a log that is behind.',
  HearsLeader: '# cannot take over while heartbeats from # prevent an election.',
  LateVotes: '# would time out before hearing from #.',
  CannotCommit: '# could win, but could not replicate to a majority.',
  Outvoted: '# cannot win this election: a majority has already voted for #.',
};

export const DOUBTS: Readonly<Record<NonNullable<NextLeaderLine['unsure']>, Label>> = {
  RuleOff: 'one of Raft’s rules is switched off',
  ChangingMembers: 'not all servers know of the membership change',
  OldLeader: 'a leader that cannot commit is still changing the logs',
  Trial: 'a test elected a leader that the state did not suggest',
};

export const TEST = phrase(
  'The test sent writes to each leader in a copy of this run, in which the current faults last.',
);

const RULE = 'A winner needs votes from # of # voters, including itself.';

export function leaderLine({ cluster, nextLeader }: Analysis): LinePhrases {
  const { candidates, excluded, isWell, unsure, noCommitUs } = nextLeader;
  const rule = [phrase(RULE, cluster.needed, cluster.voters)];
  if (unsure !== null) {
    const sentences = [phrase('*Uncertain,* because #.', phrase(DOUBTS[unsure]))];
    return {
      sentences,
      reasons: [rule],
      tone: 'neutral',
      servers: [],
      isQuiet: isWell,
      isUnsure: true,
    };
  }
  const reasons = withMinoritiesJoined(excluded).map(({ servers, reason, by }) => [
    phrase(EXCLUSIONS[reason], serverList(servers, 'and'), serverList(by, 'and')),
  ]);
  if (noCommitUs > 0) reasons.unshift([TEST]);
  return {
    sentences: [headline(nextLeader)],
    clauses: nextLeader.suspects,
    reasons: [...reasons, rule],
    tone: (candidates.length === 0 || noCommitUs > 0) && !isWell ? 'warning' : 'neutral',
    servers: candidates,
    isQuiet: isWell,
  };
}

/** Each side of a partition lacks other voters, but one sentence is enough for all sides. */
function withMinoritiesJoined(excluded: readonly Exclusion[]): Exclusion[] {
  const joined = excluded.filter(({ reason }) => reason !== 'NoMajority');
  const servers = excluded
    .flatMap((one) => (one.reason === 'NoMajority' ? one.servers : []))
    .sort((a, b) => a - b);
  if (servers.length > 0) joined.push({ servers, reason: 'NoMajority', by: [] });
  return joined;
}

function headline(line: NextLeaderLine): Phrase {
  const { ifCrashes, candidates, excluded, hasOnlyVotes } = line;
  const who = serverList(candidates, 'or', IN_LINE);
  const isAnybody = excluded.length === 0 && candidates.length > 2;
  if (hasOnlyVotes) return votesOnly(line, isAnybody ? null : who);
  if (ifCrashes !== null) {
    const leader = server(ifCrashes);
    if (candidates.length === 0) return phrase('If # crashes, *nobody can take over.*', leader);
    if (isAnybody) return phrase('If # crashes, *any other server can take over.*', leader);
    return phrase('If # crashes, *# can take over.*', leader, who);
  }
  if (candidates.length === 0) return phrase('*Nobody can take over* while the current faults last.');
  if (isAnybody) return phrase('*Any server can win.*');
  if (excluded.some(({ reason }) => reason === 'CannotCommit'))
    return phrase('*Only # can win and then commit.*', who);
  return phrase(candidates.length === 1 ? '*Only # can win.*' : '*# can win.*', who);
}

/** Promises no win, because the timing may prevent it. `who` is `null` if every server has the votes. */
function votesOnly({ ifCrashes, noCommitUs }: NextLeaderLine, who: Phrase | null): Phrase {
  // Without a leader, the line above reports the same test.
  if (ifCrashes === null)
    return who ? phrase('*# has the votes to win.*', who) : phrase('*Any server has the votes to win.*');
  const values = [server(ifCrashes), who ?? phrase('any other server')];
  if (noCommitUs === 0) return phrase('If # crashes, *# has the votes to take over.*', ...values);
  return phrase(
    'If # crashes, # has the votes to win, but *a test committed no write in #.*',
    ...values,
    durationOf(noCommitUs),
  );
}
