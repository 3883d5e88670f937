// The names of the interface, and which of them a wrong name means.

/** In the order of `Function` in `host/call.rs`. */
export const FUNCTIONS = [
  'ElectionTimeout',
  'Heartbeat',
  'Command',
  'RequestVote',
  'RequestVoteReply',
  'AppendEntries',
  'AppendEntriesReply',
  'Snapshot',
  'InstallSnapshot',
  'InstallSnapshotReply',
  'Read',
  'ChangeServers',
];

/** The fields of `me` that the world knows. */
export const FIELDS = [
  'id',
  'peers',
  'role',
  'currentTerm',
  'votedFor',
  'log',
  'commitIndex',
  'votes',
  'nextIndex',
  'matchIndex',
  'snapshot',
];

/** The fields of each message that the world carries or sets itself. */
export const FIELDS_OF = {
  AppendEntries: [
    'from',
    'term',
    'prevLogIndex',
    'prevLogTerm',
    'entries',
    'leaderCommit',
    'round',
    'leaderId',
  ],
  AppendEntriesReply: ['from', 'term', 'success', 'conflictIndex'],
  RequestVote: ['from', 'term', 'lastLogIndex', 'lastLogTerm', 'candidateId'],
  RequestVoteReply: ['from', 'term', 'voteGranted'],
  InstallSnapshot: ['from', 'term', 'lastIncludedIndex', 'lastIncludedTerm', 'data', 'leaderId'],
  InstallSnapshotReply: ['from', 'term'],
};

/** What other implementations call these fields. A program may also use such a name for something else. */
export const OTHER_NAMES = { __proto__: null, state: 'role', status: 'role', term: 'currentTerm' };

/** Whether two names differ only in capitals, and in one letter or the order of two neighbouring letters. */
export function similar(one, other) {
  const [a, b] = [one.toLowerCase(), other.toLowerCase()];
  let from = 0;
  while (from < a.length && a[from] === b[from]) from++;
  const [x, y] = [a.slice(from), b.slice(from)];
  return (
    x === y ||
    x.slice(1) === y ||
    x === y.slice(1) ||
    x.slice(1) === y.slice(1) ||
    (x[0] === y[1] && x[1] === y[0] && x.slice(2) === y.slice(2))
  );
}

/** The field of which this name is a misspelling, if there is one. Short names are similar by chance. */
export const misspeltField = (name) =>
  name.length >= 6 && !FIELDS.includes(name) ? FIELDS.find((field) => similar(name, field)) : undefined;

export const sharedSentence = (name) =>
  `"${name}" would be shared by all servers. Keep it in the state: me.${name}`;
