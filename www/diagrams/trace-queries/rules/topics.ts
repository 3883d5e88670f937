// What a sentence is about, so that its rule is one that it speaks of. The labels of a step's result are its keys.

import { type Phrase, valuesOf } from '../../../base/translations/phrase.ts';
import type { RESULT_LABELS } from '../../../base/translations/results.ts';
import type { Refusal } from '../../../generated/engine.ts';

export type Subject =
  /** A vote that is refused for this reason. */
  | Exclude<Refusal['type'], 'LogTooShort' | 'TermMismatch'>
  /** A vote that one of the named servers has asked for in vain. */
  | 'election'
  /** A vote that one of the named servers has refused, for any reason. */
  | 'vote-refused'
  | 'win'
  | 'timeout'
  | 'split-vote'
  | 'transfer'
  | 'lost-forward'
  | 'append-refused'
  | 'step-down'
  | 'overwritten'
  | 'snapshot'
  | 'commit'
  | 'open-entry'
  | 'waiting-read'
  | 'stale-read';

export interface RuleTopic {
  readonly about: Subject;
  /** The servers that the sentence names. An event of one of them comes first. */
  readonly servers?: readonly string[];
  /** The entries that it names. */
  readonly entries?: { readonly first: number; readonly last: number; readonly term?: number } | undefined;
  /** The client that it names, and that client's operation. */
  readonly client?: string | undefined;
  readonly op?: number;
  /** The write that it names, such as `x=1`. A client can have several open at once. */
  readonly write?: string | undefined;
}

type Results = typeof RESULT_LABELS;
type ResultLabel = keyof (Results['Headlines'] & Results['Details'] & Results['Parts']);

// biome-ignore format: lists of labels
const LABELS: Readonly<Record<Subject, readonly ResultLabel[]>> = {
  LogBehind: [
    '# has a longer log', '# have longer logs', '#’s log ends in a later term', 'the logs of # end in a later term',
    '# has a more up-to-date log', '# have more up-to-date logs', '# could not win, because its log was behind',
    '# could not win, because their logs were behind',
  ],
  AlreadyVoted: ['# has voted for itself', '# has voted for #', '# have voted for #'],
  StaleTerm: ['# is already in term #', '# are already in term #'],
  NoVote: ['# has no vote', '# have no vote'],
  HearsLeader: [
    '# still acts as the leader and refuses', '# still regards # as the leader', '# still regard # as the leader',
    '# may have heard from a leader recently', '# refuses to vote until it times out too (its own requests are lost)',
    '# refuse to vote until they time out too (their own requests are lost)',
  ],
  election: ['# is refused'],
  'vote-refused': [],
  win: [
    '# wins term #', '# win term #', '# hears no heartbeats, times out and wins term #', '# hands over to #, which wins term #',
    'After #, # leads term #',
  ],
  timeout: ['# starts an election in term #', '# start elections in term #', '# asks for pre-votes', '# ask for pre-votes'],
  'split-vote': [
    'the vote is split', '#’s attempt in term # fails', '#, at its second attempt',
    '# times out, and elections continue up to term # without a winner',
  ],
  transfer: [
    '# begins to hand over to #', 'The transfer to # does not finish', '# gives up the transfer to #',
    '# sends no TimeoutNow, because # has not acknowledged its whole log',
  ],
  'lost-forward': [
    '# is paused, and the request that # forwards is lost', '#’s write # is lost', '# has no answer yet', '# still has no answer',
    '# still has no answer for #', '# gives up', '# ends with an unknown outcome',
  ],
  'append-refused': [
    '# is refused', '# is already in term #', '# are already in term #', '# has no entry #', '# have no entry #',
    '# has a different entry #', '# have a different entry #',
  ],
  'step-down': [
    '# steps down', '# learns of term # and steps down', '# steps down, because no majority has answered it (CheckQuorum)',
    '# is no longer the leader', '# has stepped down', 'it is no longer the leader', '#’s reply carries its newer term #',
    '# wins first, but steps down again', '# win first, but step down again', 'at first, # and # depose each other',
  ],
  overwritten: [
    'the old # is replaced on #', 'the old # are replaced on #', '# discards its conflicting #',
    '# discard their conflicting #', 'the new leader overwrites # on #', '# survives, and replaces # on #', '# is discarded',
    '# fails',
  ],
  snapshot: ['# installs a snapshot through entry #', '# install a snapshot through entry #'],
  commit: [
    '# is on # of # # and is committed', 'the writes # are on # of # # and are committed',
    '# is committed', '# are committed', '# is committed too', '# are committed too',
    '#’s write succeeds', '# succeeds', '# survives', 'the membership change completes',
    'the log has this write more than once, but it takes effect only once',
    '# has no effect, because a later request from # was committed first',
  ],
  'open-entry': [
    '# is on # of # # but is not committed', '# is on # of # #, too few to commit it', 'the writes # are on # of # #, too few to commit them',
    '# is not committed',
    '# can commit # only together with a new entry of its own term', '# has no answer yet', '# still has no answer',
    '# still has no answer for #', '# can no longer be committed',
  ],
  'waiting-read': [
    '# has no answer yet', '# still has no answer', '# still has no answer for #', '# gives up',
    'no majority confirms that # still leads', '# has not committed an entry of its own term',
  ],
  'stale-read': ['#, which is stale'],
};

/** In the order in which these clauses of a step's result mention them. */
export function topicsOf(clauses: readonly Phrase[]): RuleTopic[] {
  const topics: RuleTopic[] = [];
  for (const phrase of clauses) {
    if (typeof phrase === 'string') continue;
    if ('type' in phrase) {
      topics.push(...topicsOf([phrase.words]));
      continue;
    }
    const [label, parts] = phrase;
    const values = valuesOf(phrase);
    const servers = values.flatMap((value) => (value.type === 'server' ? value.words : []));
    const entries = values.find((value) => 'first' in value);
    const client = values.find((value) => value.type === 'client')?.words as string | undefined;
    const write = values.find((value) => value.type === 'command')?.words as string | undefined;
    for (const [about, labels] of Object.entries(LABELS) as [Subject, readonly string[]][])
      if (labels.includes(label)) topics.push({ about, servers, entries, client, write });
    topics.push(...topicsOf(parts));
  }
  return topics;
}
