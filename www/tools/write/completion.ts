// Completes what the world knows: the fields of `me`, the calls, and the fields of messages.

import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';

const options = (entries: Readonly<Record<string, string>>): readonly Completion[] =>
  Object.entries(entries).map(([label, detail]) => ({ label, detail }));

/** What can follow a name and a dot. */
const FIELDS: Readonly<Record<string, readonly Completion[]>> = {
  me: options({
    id: 'this server',
    peers: 'all other servers',
    role: '"follower", "candidate" or "leader"',
    currentTerm: 'saved',
    votedFor: 'saved: a server or null',
    log: 'saved: the first entry has index 1',
    commitIndex: 'raise it to commit',
    votes: 'who voted for this candidate',
    nextIndex: 'of each peer',
    matchIndex: 'of each peer',
  }),
  request: options({
    from: 'the sender',
    term: 'its term',
    lastLogIndex: 'RequestVote',
    lastLogTerm: 'RequestVote',
    prevLogIndex: 'AppendEntries',
    prevLogTerm: 'AppendEntries',
    entries: 'AppendEntries',
    leaderCommit: 'AppendEntries',
  }),
  reply: options({
    from: 'the sender',
    term: 'its term',
    voteGranted: 'RequestVoteReply',
    success: 'AppendEntriesReply',
  }),
};

const CALLS: readonly Completion[] = [
  ...options({
    me: 'the state of this server',
    'save()': 'writes the term, the vote and the log',
    'resetElectionTimer()': 'restarts the election timer',
  }),
  {
    label: 'send RequestVote',
    detail: 'asks for a vote',
    apply: 'send(peer, "RequestVote", { term: me.currentTerm, lastLogIndex, lastLogTerm })',
  },
  {
    label: 'send AppendEntries',
    detail: 'a heartbeat, or entries',
    apply:
      'send(peer, "AppendEntries", { term: me.currentTerm, prevLogIndex, prevLogTerm, entries, leaderCommit: me.commitIndex })',
  },
];

/** The completions at the cursor. They open by themselves only after a dot or within a word. */
export function completeProgram(context: CompletionContext): CompletionResult | null {
  if (context.matchBefore(/\/\/.*/)) return null;
  const field = context.matchBefore(/\b(?:me|request|reply)\.\w*/);
  if (field) {
    const [name = ''] = field.text.split('.');
    return { from: field.from + name.length + 1, options: FIELDS[name] ?? [], validFor: /^\w*$/ };
  }
  const word = context.matchBefore(/(?<![.\w])\w+/);
  if (!word && !context.explicit) return null;
  return { from: word?.from ?? context.pos, options: CALLS, validFor: /^\w*$/ };
}
