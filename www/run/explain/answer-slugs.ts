// The answers (in `questions/`) to which sentences and read modes link.

import type { Refusal } from '../../generated/engine.ts';

export const ANSWER_SLUGS = [
  'both-majorities',
  'check-quorum',
  'client-finds-leader',
  'client-session',
  'commit-majority',
  'election-majority',
  'heartbeats',
  'how-reads-work',
  'install-snapshot',
  'leader-dies-mid-write',
  'leader-steps-down',
  'leader-stickiness',
  'learners-vote',
  'lease-drift',
  'log-check',
  'log-repair',
  'no-op',
  'one-vote',
  'own-term-commit',
  'own-term-read',
  'pre-vote',
  'promote-caught-up',
  'read-round',
  'split-vote',
  'stale-append',
  'stale-read',
  'terms',
  'transfer-caught-up',
  'up-to-date-vote',
] as const;

export type AnswerSlug = (typeof ANSWER_SLUGS)[number];

export const REFUSAL_ANSWERS: Readonly<Record<Refusal['type'], AnswerSlug>> = {
  StaleTerm: 'terms',
  AlreadyVoted: 'one-vote',
  LogBehind: 'up-to-date-vote',
  HearsLeader: 'leader-stickiness',
  NoVote: 'learners-vote',
  LogTooShort: 'log-check',
  TermMismatch: 'log-check',
};
