// The answers (questions/order) to which sentences and read modes link.

export const ANSWER_SLUGS = [
  'check-quorum',
  'heartbeats',
  'how-reads-work',
  'leader-dies-mid-write',
  'leader-stickiness',
  'lease-drift',
  'log-repair',
  'no-op',
  'one-vote',
  'pre-vote',
  'read-round',
  'stale-read',
  'terms',
  'up-to-date-vote',
] as const;

export type AnswerSlug = (typeof ANSWER_SLUGS)[number];
