// This is no Raft. It repeats what a program in another language has answered in this run, and ends a server at any other event.
// To test that program again: raft own --program COMMAND --scenario FILE
const ElectionTimeout = (me) => play(me, "ElectionTimeout");
const Heartbeat = (me) => play(me, "Heartbeat");
const Command = (me, command) => play(me, "Command", { command });
const RequestVote = (me, request) => play(me, "RequestVote", request);
const RequestVoteReply = (me, reply, request) => play(me, "RequestVoteReply", { ...reply, request });
const AppendEntries = (me, request) => play(me, "AppendEntries", request);
const AppendEntriesReply = (me, reply, request) =>
  play(me, "AppendEntriesReply", { ...reply, request: { ...request, entryCount: request.entries.length } });
const Snapshot = (me, snapshot) => snapshot.lastIncludedIndex > 0 && play(me, "Snapshot", snapshot);
const InstallSnapshot = (me, request) => play(me, "InstallSnapshot", request);
const InstallSnapshotReply = (me, reply, request) => play(me, "InstallSnapshotReply", { ...reply, request });
const Read = (me, read) => play(me, "Read", { read });
const ChangeServers = (me, servers) => play(me, "ChangeServers", { servers });

const first = (me) => (me.snapshot?.lastIncludedIndex ?? 0) + 1;
const entriesOf = (list) => (list ?? []).map((entry) => ({ ...entry }));

function fits(recorded, got) {
  if (typeof recorded !== "object" || recorded === null) return recorded === (got ?? null);
  if (Array.isArray(recorded) && recorded.length !== got?.length) return false;
  return Object.keys(recorded).every((name) => fits(recorded[name], got?.[name]));
}

// A life is the steps of a server from a start on. Keeps those that go on with this event, and returns its answer.
function follow(me, event) {
  me.step = (me.step ?? -1) + 1;
  me.lives = (me.lives ?? [...lives.keys()]).filter((life) => fits(steps[lives[life][me.step]]?.[0], event));
  if (me.lives.length === 0) throw new Error(`the recording has no answer to this event${isCut ? ". It ends at 56 kB, before the run" : ""}`);
  return steps[lives[me.lives[0]][me.step]][1];
}

function play(me, event, fields) {
  if (!me.lives) follow(me, { ...me, event: "Start", server: me.id, log: me.log.slice(first(me)) });
  const did = follow(me, { ...fields, event });
  for (const name of ["role", "currentTerm", "votedFor", "commitIndex"]) if (name in did) me[name] = did[name];
  if (did.snapshot?.lastIncludedIndex) {
    const { lastIncludedIndex: index, lastIncludedTerm: term } = (me.snapshot = did.snapshot);
    me.log = [...Array(index).fill(null), ...(me.log[index]?.term === term ? me.log.slice(index) : [{ term }])];
  }
  if ("log" in did) me.log = [...me.log.slice(0, did.logFrom > 0 ? did.logFrom : first(me)), ...entriesOf(did.log)];
  if ("votes" in did) me.votes = did.votes ?? [];
  for (const [peer, index] of Object.entries(Array.isArray(did.nextIndex) ? {} : (did.nextIndex ?? {})))
    if (Number.isInteger(index) && index < 2 ** 31) me.nextIndex[peer] = Math.max(index, 1);
  Object.assign(me.matchIndex, did.matchIndex);
  if (did.save) save();
  for (const { to, kind, ...message } of did.send ?? [])
    send(to, kind, kind === "AppendEntries" ? { ...message, entries: entriesOf(message.entries) } : message);
  if (did.resetElectionTimer) resetElectionTimer();
  for (const read of did.answer ?? []) answer(read);
  return did.reply ?? null;
}
