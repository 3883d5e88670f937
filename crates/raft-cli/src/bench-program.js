// Measures the time of a program itself. In each call, some copies of it do the same on plain states, for which the world does nothing. So the
// time that a copy adds is the program's own. It also prints a line after every 100 calls of a server, to count them.
const nothing = () => {};
const worlds = [
  { send, save, resetElectionTimer },
  { send: nothing, save: nothing, resetElectionTimer: nothing },
];
const copies = worlds.map(({ send, save, resetElectionTimer }) => {
  PROGRAM;
  return {
    ElectionTimeout,
    Heartbeat,
    Command,
    RequestVote,
    RequestVoteReply,
    AppendEntries,
    AppendEntriesReply,
  };
});
const plain = (me) => ({
  ...me,
  log: [...me.log],
  votes: [...me.votes],
  nextIndex: { ...me.nextIndex },
  matchIndex: { ...me.matchIndex },
});
const call =
  (name) =>
  (me, first, second) => {
    const run = copies[1][name];
    const states = (me.states ??= Array.from({ length: COPIES }, () => plain(me)));
    for (let n = 0; n < COPIES; n++) run(states[n], first, second);
    me.calls = (me.calls ?? 0) + 1;
    if (me.calls % 100 === 0) console.log();
    return copies[0][name](me, first, second);
  };
const ElectionTimeout = call('ElectionTimeout');
const Heartbeat = call('Heartbeat');
const Command = call('Command');
const RequestVote = call('RequestVote');
const RequestVoteReply = call('RequestVoteReply');
const AppendEntries = call('AppendEntries');
const AppendEntriesReply = call('AppendEntriesReply');
