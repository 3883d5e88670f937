// The labels of the switches that turn off a rule.

/** By chapter. */
export const SWITCH_LABELS = {
  Elections: {
    'up-to-date-vote': 'Vote only for an up-to-date log',
    'term-before-index': 'A later term beats a longer log',
    'one-vote': 'One vote per term',
    'election-majority': 'A leader needs a majority of votes',
    'count-voters-once': 'Count each voter once',
    'votes-of-this-term': 'Count only votes of this term',
    'timer-only-when-heard': 'Only a leader or a vote resets the timer',
    'timer-on-vote': 'Granting a vote resets the timer',
    'pre-vote': 'Ask before starting an election',
    'pre-vote-answered': 'Answer pre-votes of earlier terms',
    'pre-vote-stickiness': 'No pre-vote while a leader is heard',
    'leader-stickiness': 'No vote while a leader is heard',
    'check-quorum': 'A leader without replies steps down',
  },
  'Stable storage': {
    'durable-vote': 'Write votes to disk',
    'synced-vote': 'Sync a vote before sending it',
    'synced-ack': 'Sync before acknowledging',
    'synced-own-copy': 'Count own copy only once synced',
    'synced-as-stands': 'A sync does not cover replaced entries',
  },
  Replication: {
    'log-check': 'Check the previous entry',
    'truncate-on-conflict': 'Remove only conflicting entries',
    'ack-what-was-sent': 'Acknowledge only what was checked',
    'stale-append': 'Refuse leaders of earlier terms',
    'stale-ack': 'Ignore replies of earlier terms',
    'ask-for-all': 'Heartbeats check all sent entries',
  },
  Snapshots: {
    'keep-what-follows': 'Keep the entries after a snapshot',
    'drop-what-conflicts': 'Drop a log that a snapshot contradicts',
  },
  Membership: {
    'effective-when-appended': 'Use a configuration once appended',
    'one-change-at-a-time': 'One change at a time',
    'own-term-change': 'Commit in this term before a change',
    'both-majorities': 'Joint consensus needs both majorities',
    'roll-back-configuration': 'Undo a removed configuration',
    'configuration-from-disk': 'Restart with the latest configuration',
    'removed-does-not-count': 'A removed leader does not count itself',
    'leave-joint': 'Complete joint consensus',
    'learners-vote': 'Learners grant votes too',
    'promote-caught-up': 'Promote only learners that caught up',
    'serve-strangers': 'Accept requests from unknown servers',
  },
  Commitment: {
    'own-term-commit': 'Commit only current-term entries',
    'commit-majority': 'A commit needs a majority',
    'commit-what-was-sent': 'Commit no further than was sent',
    'commit-after-check': 'Commit only after the log check',
  },
  Reads: {
    'own-term-read': 'Commit in this term before reads',
    'read-round': 'Confirm leadership before a read',
    'read-majority': 'A majority confirms reads',
    'read-round-after': 'Confirm after the read began',
    'fresh-rounds': 'Number each round of heartbeats',
    'lease-drift': 'Leases allow for clock drift',
    'lease-from-sending': 'A lease starts when heartbeats are sent',
    'lease-after-restart': 'Assume a leader after a restart',
    'lease-lost-by-transfer': 'A transfer ends the lease',
  },
  'Leadership transfer': {
    'transfer-caught-up': 'Transfer only to a complete log',
    'transfer-refuses-proposals': 'Accept no commands during a transfer',
    'transfer-aborts': 'Cancel a slow transfer',
  },
  Clients: { 'client-session': 'Apply a repeated command once' },
} as const;

const LABELS: Readonly<Record<string, string>> = Object.assign({}, ...Object.values(SWITCH_LABELS));

export const switchLabel = (rule: string): string => LABELS[rule] ?? rule;
