// Puts the facts of an outcome into a few short sentences.

import type { ListLabel } from '../../../base/translations/list-label.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type { ListSentence } from '../../../diagrams/moves/types.ts';
import type { Name } from '../../../diagrams/types.ts';
import { ONE_BY_ONE } from '../../../generated/engine.ts';
import { isRead } from '../../../run/explain/operation.ts';
import { verbatim, writeName } from '../../../run/explain/phrases.ts';
import type { RuleOption, RuleSet } from '../rule-sets.ts';
import type { OutcomeDifference } from './difference.ts';
import {
  type CountedStatus,
  type MoveOutcome,
  mainFacts,
  type OperationFact,
  type OutcomeFact,
} from './outcome.ts';
import { length, listed, named, phrase } from './phrases.ts';

export function outcomeSentences(outcome: MoveOutcome, isAboutOperations: boolean): ListSentence[] {
  let told = mainFacts(outcome).map(
    (fact): OutcomeFact => ('hasWonEarlier' in fact ? { kind: 'stays', server: fact.server } : fact),
  );
  const [first] = told;
  // The reason of a failure says all that the move's own request or candidate has met with.
  if (first?.kind === 'fails')
    told = told.filter(({ kind }) => kind === 'steps-down' || kind === 'violation');
  // The winner may have given up an earlier term in order to run. “S1 is elected. S1 steps down.” would say that it no longer leads.
  if (first?.kind === 'wins' || first?.kind === 'has-won')
    told = told.filter((fact) => {
      if (fact.kind === 'stale-leader' || fact.kind === 'steps-down') return fact.server !== first.server;
      return fact.kind !== 'no-leader';
    });
  // Nobody expects such a move to change the leader.
  if (told.some(({ kind }) => kind === 'no-effect' || (isAboutOperations && kind === 'operation')))
    told = told.filter(({ kind }) => kind !== 'stays' && kind !== 'has-won');
  if (isAboutOperations)
    told = told.toSorted((a, b) => Number(b.kind === 'operation') - Number(a.kind === 'operation'));
  const sentences: ListSentence[] = [];
  if (first?.kind === 'fails')
    for (const [i, clause] of first.why.entries())
      sentences.push({ clause, tone: i === 0 ? 'warning' : 'plain' });
  // Once servers apply different entries at one index, a write can be committed on one of them and lost on the others.
  const isDisputed = told.some((fact) => fact.kind === 'violation' && fact.property === 'StateMachineSafety');
  for (const fact of told) {
    if (isDisputed && fact.kind === 'operation' && fact.status.is === 'committed') {
      sentences.push({ clause: phrase('a server treats # as committed', subjectOf(fact)), tone: 'plain' });
      continue;
    }
    const plural = pluralOf(fact);
    const alike = told.filter(
      (other): other is OperationFact => plural !== undefined && pluralOf(other) === plural,
    );
    if (!plural || alike.length === 1) sentences.push({ clause: clauseOf(fact, named), tone: toneOf(fact) });
    else if (fact === alike[0])
      sentences.push({ clause: phrase(plural, listed(alike.map(subjectOf), Infinity)), tone: toneOf(fact) });
  }
  return sentences;
}

/** Writes that have ended alike share a sentence. */
const PLURALS: Partial<Record<OperationFact['status']['is'], ListLabel>> = {
  committed: '# are committed',
  overwritten: '# are overwritten',
  refused: '# are refused',
};

const pluralOf = (fact: OutcomeFact): ListLabel | undefined =>
  fact.kind === 'operation' ? PLURALS[fact.status.is] : undefined;

/** “Without PreVote: S3 steps down.” `servers` gives each server the name of the one that has its role in the present run. */
export function earlierSentences(
  { facts, isAll }: OutcomeDifference,
  rules: Phrase,
  servers: ReadonlyMap<Name, Name>,
  leaderBefore: Name | null,
): ListSentence[] {
  return facts.map((fact, i) => {
    // The earlier winner has no counterpart.
    const isElection = fact.kind === 'takes-over' || fact.kind === 'first-leader';
    function name(id: Name): Phrase {
      const present = servers.get(id) ?? id;
      // Once the runs have different leaders, the names in the earlier outcomes would tell no coherent story.
      const isLeader = fact.kind === 'steps-down' || fact.kind === 'stale-leader';
      if (present === id || !isLeader) return named(present);
      return phrase(id === leaderBefore && fact.kind !== 'stale-leader' ? 'the leader' : 'the old leader');
    }
    const clause = isElection ? phrase('a leader is elected') : clauseOf(fact, name);
    return {
      clause: i === 0 ? phrase(isAll ? '#, only this: #' : '#: #', rules, clause) : clause,
      tone: 'plain',
    };
  });
}

const RULE_NAMES: Readonly<Record<RuleOption, Phrase>> = {
  'pre-vote': 'PreVote',
  'check-quorum': 'CheckQuorum',
  leases: phrase('leases'),
};

/** How one set of rules differs from another: “with PreVote and without leases”. */
export function rulesPhrase(rules: RuleSet, other: RuleSet): Phrase {
  function only(label: ListLabel, these: RuleSet, those: RuleSet): Phrase[] {
    const names = these.filter((rule) => !those.includes(rule)).map((rule) => RULE_NAMES[rule]);
    return names.length > 0 ? [phrase(label, listed(names))] : [];
  }
  return listed([...only('with #', rules, other), ...only('without #', other, rules)]);
}

const OF_SERVER = {
  wins: '# is elected',
  'has-won': '# stays the leader',
  refuses: '# refuses the request',
  crashes: '# crashes',
  'steps-down': '# steps down',
  'stale-leader': '# still acts as a leader',
  stays: '# stays the leader',
  'first-leader': '# is elected',
  'takes-over': '# takes over',
  're-elected': '# is re-elected',
  'leads-again': '# has a majority again',
} as const;

const OF_SERVERS = {
  campaigns: ['# campaigns, and its term rises', '# campaign, and their terms rise'],
  'pre-votes': ['# only asks for pre-votes', '# only ask for pre-votes'],
  rejoins: ['# rejoins', '# rejoin'],
  'catches-up': ['# catches up', '# catch up'],
  'learns-commit': ['# learns of the commit', '# learn of the commit'],
} as const;

const NO_LEADER = {
  start: 'no leader yet',
  election: 'no working leader yet',
  earlier: 'still no working leader',
  now: 'no working leader',
} as const;

const COUNTS: Readonly<Record<CountedStatus, ListLabel>> = {
  committed: 'writes committed: #',
  overwritten: 'writes overwritten: #',
  erased: 'writes lost: #',
  lost: 'acknowledged writes lost: #',
  read: 'fresh reads: #',
  stale: 'stale reads: #',
  refused: 'requests refused: #',
};

function clauseOf(fact: OutcomeFact, name: (id: Name) => Phrase): Phrase {
  if ('server' in fact) return phrase(OF_SERVER[fact.kind], name(fact.server));
  if ('servers' in fact)
    return phrase(OF_SERVERS[fact.kind][fact.servers.length > 1 ? 1 : 0], listed(fact.servers.map(name)));
  switch (fact.kind) {
    case 'fails':
      return phrase('this move fails');
    case 'no-effect':
      return phrase('this has no effect');
    case 'no-leader':
      if (fact.prospect === 'no-majority') return phrase('#, and no majority', phrase(NO_LEADER[fact.since]));
      return phrase(
        fact.prospect === 'electing' && fact.since !== 'start'
          ? 'no working leader yet'
          : NO_LEADER[fact.since],
      );
    case 'leaders-change':
      return fact.count > 1 ? phrase('# leaders in a row', fact.count) : phrase('a new leader does not last');
    case 'outage':
      return phrase(
        fact.isTotal ? 'no working leader for # in total' : 'no working leader for #',
        length(fact.us),
      );
    case 'members': {
      const voters = phrase('Voters: #', listed(fact.voters.map(name), ONE_BY_ONE));
      return fact.learners.length > 0
        ? phrase('#. Learners: #', voters, listed(fact.learners.map(name)))
        : voters;
    }
    case 'operation':
      return operationClause(fact, name);
    case 'count':
      return phrase(COUNTS[fact.of], fact.count);
    case 'violation':
      return phrase('# is violated', [fact.property.replace(/\B[A-Z]/g, ' $&'), []]);
  }
}

const subjectOf = ({ operation }: OperationFact): Phrase =>
  isRead(operation) ? phrase('the read of #', verbatim(operation.key)) : writeName(operation);

function operationClause(fact: OperationFact, name: (id: Name) => Phrase): Phrase {
  const { operation, status, clusterSize } = fact;
  const subject = subjectOf(fact);
  switch (status.is) {
    case 'unanswered':
      return phrase(isRead(operation) ? '# is unanswered' : '# is unanswered, and in no log', subject);
    case 'refused':
      return phrase('# is refused', subject);
    case 'stored':
      if (2 * status.copies > clusterSize)
        return phrase('# is on # of # servers, not committed yet', subject, status.copies, clusterSize);
      if (status.onlyOn.length > 0)
        return phrase('# is only on #, uncommitted', subject, listed(status.onlyOn.map(name)));
      return phrase('# is on # of # servers, uncommitted', subject, status.copies, clusterSize);
    case 'committed':
      return phrase('# is committed', subject);
    case 'overwritten':
      return phrase('# is overwritten', subject);
    case 'erased':
      return phrase('# is lost', subject);
    case 'lost':
      return phrase('# was acknowledged, but a later leader lacks it', subject);
    case 'read':
    case 'stale': {
      const answer =
        status.value === null
          ? phrase('the read finds no #', verbatim(operation.key))
          : phrase('the read returns #', verbatim(`${operation.key}=${status.value}`));
      return status.is === 'stale' ? phrase('#, which is stale', answer) : answer;
    }
  }
}

const TONES: Partial<Record<OperationFact['status']['is'] | OutcomeFact['kind'], ListSentence['tone']>> = {
  committed: 'good',
  overwritten: 'warning',
  erased: 'warning',
  refused: 'warning',
  refuses: 'warning',
  'no-leader': 'warning',
  lost: 'bad',
  stale: 'bad',
  violation: 'bad',
};

function toneOf(fact: OutcomeFact): ListSentence['tone'] {
  if (fact.kind === 'operation') return TONES[fact.status.is] ?? 'plain';
  if (fact.kind === 'no-leader' && fact.since === 'start') return 'plain';
  return TONES[fact.kind === 'count' ? fact.of : fact.kind] ?? 'plain';
}
