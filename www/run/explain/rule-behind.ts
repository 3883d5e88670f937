// Puts the rule behind an outcome into one sentence, and names the answer that explains it.

import { type Phrase, plainText, rendered, type Vocabulary } from '../../base/translations/phrase.ts';
import type { RuleLabel } from '../../base/translations/rules.ts';
import type { Refusal } from '../../generated/engine.ts';
import { type AnswerSlug, REFUSAL_ANSWERS } from './answer-slugs.ts';
import { serverName } from './format.ts';
import { listOf, named, phraseOf, termOf } from './phrases.ts';
import type { RuleFact, VoterSet } from './rule-fact.ts';

export interface RuleBehind {
  readonly clause: Phrase;
  readonly explainedIn: AnswerSlug;
}

type Of<Kind extends RuleFact['kind']> = Extract<RuleFact, { kind: Kind }>;

/** More servers than this are counted, and not named. */
const MOST_NAMED = 3;

const phrase = phraseOf<RuleLabel>;

export const ruleBehind = (fact: RuleFact): RuleBehind => ({
  clause: clauseOf(fact),
  explainedIn: answerOf(fact),
});

export const ruleSentence = (fact: RuleFact, vocabulary: Vocabulary = {}): string =>
  plainText(rendered([clauseOf(fact)], vocabulary));

function answerOf(fact: RuleFact): AnswerSlug {
  switch (fact.kind) {
    case 'vote-refused':
      if (fact.because.type === 'HearsLeader' && fact.isPreVote) return 'pre-vote';
      return hasVotedForItself(fact) ? 'split-vote' : REFUSAL_ANSWERS[fact.because.type];
    case 'won':
      return fact.sets.length > 1 ? 'both-majorities' : 'election-majority';
    case 'timed-out':
      return 'heartbeats';
    case 'pre-vote':
      return 'pre-vote';
    case 'split-vote':
      return 'split-vote';
    case 'transfer-waits':
      return 'transfer-caught-up';
    case 'lost-forward':
      return 'client-finds-leader';
    case 'read-needs-index':
      return 'how-reads-work';
    case 'append-refused':
      return fact.because.type === 'StaleTerm' ? 'stale-append' : REFUSAL_ANSWERS[fact.because.type];
    case 'committed':
    case 'too-few-copies':
      if (fact.sets.length > 1) return 'both-majorities';
      return fact.learners.length > 0 ? 'promote-caught-up' : 'commit-majority';
    case 'old-term':
      return 'own-term-commit';
    case 'higher-term':
      return 'leader-steps-down';
    case 'check-quorum':
      return 'check-quorum';
    case 'overwritten':
      return 'log-repair';
    case 'skipped-retry':
      return 'client-session';
    case 'snapshot':
      return 'install-snapshot';
    case 'read-needs-commit':
      return 'own-term-read';
    case 'read-needs-majority':
    case 'stale-leader':
      return 'read-round';
    case 'stale-copy':
      return 'stale-read';
    case 'stale-lease':
      return 'lease-drift';
  }
}

export const hasVotedForItself = ({ server, because }: Of<'vote-refused'>): boolean =>
  because.type === 'AlreadyVoted' && serverName(because.candidate) === server;

function clauseOf(fact: RuleFact): Phrase {
  const server = named(fact.server);
  switch (fact.kind) {
    case 'vote-refused':
    case 'append-refused':
      return refusalClause(fact);
    case 'won':
    case 'timed-out':
    case 'pre-vote':
    case 'split-vote':
    case 'transfer-waits':
      return electionClause(fact);
    case 'lost-forward':
      return phrase(
        'Only a leader can add a write to the log, so # forwarded it to # and kept no copy. That message was lost, and only # can send the write again',
        server,
        named(fact.leader),
        named(fact.client),
      );
    case 'committed':
      return commitClause(fact);
    case 'too-few-copies':
      return shortfallClause(fact);
    case 'old-term':
      return oldTermClause(fact);
    case 'higher-term':
      return phrase(
        'A leader steps down as soon as it sees a higher term: # led term #, and a message from # carried term #',
        server,
        termOf(fact.led),
        named(fact.sender),
        termOf(fact.term),
      );
    case 'check-quorum': {
      const isVoter = fact.sets.every(({ voters }) => voters.includes(fact.server));
      return phrase(
        'With CheckQuorum, a leader steps down unless a majority answers it within an election timeout, and a majority here is #',
        isVoter ? phrase('#, including # itself', majority(fact.sets), server) : majority(fact.sets),
      );
    }
    case 'overwritten':
      return phrase(
        fact.isUncommitted
          ? 'Where logs conflict, the leader’s wins: #, so # deletes its own from there on. That entry was not committed, so no server has applied it'
          : 'Where logs conflict, the leader’s wins: #, so # deletes its own from there on',
        conflict(fact.index, fact, server, named(fact.leader)),
        server,
      );
    case 'skipped-retry':
      return skipClause(fact);
    case 'snapshot':
      return phrase(
        'A leader cannot send entries that it has compacted, and # needs some of those, so # sends its snapshot through entry # instead',
        named(fact.follower),
        server,
        fact.through,
      );
    case 'read-needs-majority':
    case 'read-needs-commit':
    case 'read-needs-index':
    case 'stale-copy':
    case 'stale-leader':
    case 'stale-lease':
      return readClause(fact);
  }
}

/** `3 of 5` */
function majority(sets: readonly VoterSet[]): Phrase {
  const counts = sets.flatMap(({ needed, voters }) => [needed, voters.length]);
  return phrase(sets.length > 1 ? '# of # new and # of # old voters' : '# of #', ...counts);
}

const conflict = (index: number, terms: { ours: number; theirs: number }, own: Phrase, leader: Phrase) =>
  phrase(
    'entry # is from term # on #, but from term # on #',
    index,
    termOf(terms.ours),
    own,
    termOf(terms.theirs),
    leader,
  );

function electionClause(
  fact: Of<'won' | 'timed-out' | 'pre-vote' | 'split-vote' | 'transfer-waits'>,
): Phrase {
  const server = named(fact.server);
  switch (fact.kind) {
    case 'won':
      return winClause(fact);
    case 'timed-out':
      return phrase(
        'A server starts an election when its election timer runs out: # moves to term # and votes for itself',
        server,
        termOf(fact.term),
      );
    case 'pre-vote':
      return phrase(
        'With PreVote, a server whose timer runs out first asks the others, so # starts an election only if a majority (#) would vote for it',
        server,
        majority(fact.sets),
      );
    case 'split-vote':
      return splitClause(fact);
    case 'transfer-waits':
      return phrase(
        'A leader hands over only once its successor has acknowledged its whole log, and # had not done so when # began the transfer',
        named(fact.successor),
        server,
      );
  }
}

function winClause({ server, term, sets, voters }: Of<'won'>): Phrase {
  const [winner, now] = [named(server), termOf(term)];
  const others = voters.filter((name) => name !== server);
  let votes = phrase('# got # votes in term #', winner, voters.length, now);
  if (others.length === 0) votes = phrase('# is the only voter', winner);
  else if (others.length < voters.length && others.length <= MOST_NAMED)
    votes = phrase(
      'in term #, # got its own vote and #',
      now,
      winner,
      phrase(others.length > 1 ? 'those of #' : 'that of #', listOf(others.map(named))),
    );
  return phrase('A candidate needs votes from a majority (#) to become the leader: #', majority(sets), votes);
}

function splitClause({ term, sets, candidates }: Of<'split-vote'>): Phrase {
  let tally = listOf(candidates.map(({ name, votes }) => phrase('# got #', named(name), votes)));
  if (candidates.length > MOST_NAMED)
    tally = phrase(
      'the best of # candidates got #',
      candidates.length,
      Math.max(...candidates.map(({ votes }) => votes)),
    );
  return phrase(
    'A server votes only once per term, so candidates can split the votes and none gets a majority (#): in term #, #',
    majority(sets),
    termOf(term),
    tally,
  );
}

function refusalClause(fact: Of<'vote-refused' | 'append-refused'>): Phrase {
  const { because } = fact;
  const isVote = fact.kind === 'vote-refused';
  const [server, asker] = [named(fact.server), named(isVote ? fact.candidate : fact.leader)];
  const mustMatch = 'A follower accepts entries only if its log matches the leader’s up to that point: #';
  switch (because.type) {
    case 'StaleTerm':
      return phrase(
        'A server rejects any request from an earlier term: #’s is from term #, and # is already in term #',
        asker,
        termOf(because.theirs),
        server,
        termOf(because.ours),
      );
    case 'AlreadyVoted': {
      const term = termOf(isVote ? fact.term : 0);
      if (isVote && hasVotedForItself(fact))
        return phrase(
          'A server votes only once per term, and a candidate votes for itself, so # has no vote left for # in term #',
          server,
          asker,
          term,
        );
      return phrase(
        'A server votes only once per term, and # has already voted for # in term #',
        server,
        named(serverName(because.candidate)),
        term,
      );
    }
    case 'LogBehind':
      return phrase(
        'A server votes only for a candidate whose log is at least as up to date as its own: #',
        comparedLogs(because, server, asker),
      );
    case 'HearsLeader':
      return phrase(
        'With #, a server supports no candidate while it believes that a leader is alive, and #',
        phrase(isVote && fact.isPreVote ? 'PreVote' : 'leader stickiness'),
        knownLeader(fact.server, because.leader),
      );
    case 'NoVote':
      return phrase(
        'In this run only voters may vote, and # is not a voter in its own configuration',
        server,
      );
    case 'LogTooShort':
      return phrase(
        mustMatch,
        phrase('# checks for entry #, which # does not have', asker, because.prevLogIndex, server),
      );
    case 'TermMismatch':
      return phrase(mustMatch, conflict(because.prevLogIndex, because, server, asker));
  }
}

function comparedLogs(
  { ourIndex, ourTerm, theirIndex, theirTerm }: Extract<Refusal, { type: 'LogBehind' }>,
  voter: Phrase,
  candidate: Phrase,
): Phrase {
  if (theirIndex === 0) return phrase('# has entries, and # has none', voter, candidate);
  const [ours, theirs] = [termOf(ourTerm), termOf(theirTerm)];
  if (ourTerm !== theirTerm)
    return phrase('#’s log ends in term #, but #’s only in term #', voter, ours, candidate, theirs);
  const label = 'both logs end in term #, but #’s reaches entry # and #’s only entry #';
  return phrase(label, ours, voter, ourIndex, candidate, theirIndex);
}

function knownLeader(server: string, leader: number | null): Phrase {
  if (leader === null) return phrase('# may have heard from one recently', named(server));
  if (serverName(leader) === server) return phrase('# is the leader itself', named(server));
  return phrase('# still regards # as the leader', named(server), named(serverName(leader)));
}

function commitClause({ sets, learners }: Of<'committed'>): Phrase {
  if (sets.length > 1)
    return phrase('While the voters change, an entry needs a majority of both groups: #', majority(sets));
  const [first = '', second] = sets[0]?.voters ?? [];
  return phrase(
    learners.length > 0
      ? 'Learners do not count: an entry is committed once a majority of the voters has stored it, and #'
      : 'An entry is committed once a majority has stored it, and #',
    second ? phrase('# is a majority', majority(sets)) : phrase('# is the only voter', named(first)),
  );
}

function shortfallClause({ entry, sets, learners, holders }: Of<'too-few-copies'>): Phrase {
  if (sets.length > 1)
    return phrase('While the voters change, an entry needs a majority of both groups: #', majority(sets));
  const voters = holders.filter((name) => sets[0]?.voters.includes(name));
  const [first] = voters;
  let copies = phrase('only # voters have #', voters.length, entry.name);
  if (first === undefined) copies = phrase('no voter has #', entry.name);
  else if (voters.length === holders.length && holders.length <= MOST_NAMED)
    copies = phrase('# is only on #', entry.name, listOf(holders.map(named)));
  else if (voters.length === 1) copies = phrase('the only voter that has # is #', entry.name, named(first));
  return phrase(
    learners.length > 0
      ? 'Learners do not count: an entry needs a majority of the voters (#), and #'
      : 'An entry is committed only once a majority (#) has stored it, and #',
    majority(sets),
    copies,
  );
}

function oldTermClause({ server, entry, leaderTerm, committedWith }: Of<'old-term'>): Phrase {
  return phrase(
    committedWith === null
      ? 'A leader does not commit an entry of an earlier term by counting copies: # is from term #, so # must first get an entry of term # onto a majority. Until then, it is not committed on any server'
      : 'A leader commits an entry of an earlier term only together with one of its own: # is from term #, and is committed with entry # of term #',
    entry.name,
    termOf(entry.term),
    committedWith ?? named(server),
    termOf(leaderTerm),
  );
}

function skipClause({ client, entry, appliedAt, isSameRequest }: Of<'skipped-retry'>): Phrase {
  if (isSameRequest)
    return phrase(
      'Servers remember each client’s latest request and skip repeats: # was already applied as entry #, so entry # changes nothing',
      entry.name,
      appliedAt,
      entry.index,
    );
  return phrase(
    'Servers remember each client’s latest request and skip older ones: entry # has a later request from #, so # changes nothing',
    appliedAt,
    named(client),
    entry.name,
  );
}

function readClause(
  fact: Of<
    | 'read-needs-majority'
    | 'read-needs-commit'
    | 'read-needs-index'
    | 'stale-copy'
    | 'stale-leader'
    | 'stale-lease'
  >,
): Phrase {
  const server = named(fact.server);
  switch (fact.kind) {
    case 'read-needs-majority':
      return phrase(
        fact.hasNoLease
          ? 'Without a valid lease, # answers a read only after a majority (#) confirms that it still leads'
          : 'A leader may have been replaced without knowing it, so # answers a read only after a majority (#) confirms that it still leads',
        server,
        majority(fact.sets),
      );
    case 'read-needs-commit':
      return phrase(
        'A new leader does not know what is committed until it commits an entry of its own term, so # holds reads until it has committed one in term #',
        server,
        termOf(fact.term),
      );
    case 'read-needs-index':
      return phrase(
        'A follower answers a read only after it has applied its log up to the index that the leader has given it, and # has not applied entry # yet',
        server,
        fact.index,
      );
    case 'stale-copy':
      return phrase(
        'In this read mode, # answers from its own copy without asking any other server, so it can miss newer writes. Raft as in the paper does not read like this: only a leader answers, once a majority confirms that it still leads',
        server,
      );
    case 'stale-leader':
    case 'stale-lease':
      return phrase(
        fact.kind === 'stale-lease'
          ? 'A lease is safe only if it ends before another leader is elected, but # still trusts its lease after #'
          : 'In this read mode, # answers without checking that it still leads, so it does not notice that #',
        server,
        fact.successor
          ? phrase('# has replaced it', named(fact.successor))
          : phrase('a later term has begun'),
      );
  }
}
