// Your own Raft. Keep Figure 2 of the Raft paper to hand.
//
// Each server has its own state, `me`. Keep everything in it: top-level values are shared by all servers.
//   me.id, me.peers              the number of this server, and those of all others
//   me.role                      "follower", "candidate" or "leader": set it yourself
//   me.currentTerm, me.votedFor, me.log   what survives a restart, as of your last save()
//   me.commitIndex               raise it, and the simulator applies the entries up to there and answers the clients
//   me.votes                     the numbers of the servers that voted for this candidate, such as [1, 3]
//   me.nextIndex, me.matchIndex  what a leader knows of each peer: me.nextIndex[peer]
// The log holds { term, command }. Its first entry has index 1: me.log[0] is there only for its term 0.
// A majority is more than half of all servers, and this server is one of them: me.peers.length + 1.
//
// You may call:
//   send(peer, "RequestVote", { term, lastLogIndex, lastLogTerm })
//   send(peer, "AppendEntries", { term, prevLogIndex, prevLogTerm, entries, leaderCommit })
//   save()                       writes the term, the vote and the log to disk. Messages wait for that.
//   resetElectionTimer()         restarts the timer: call it after voting for another server or hearing from the current leader
//   console.log(...)             prints a message, which you see if a stage fails
//
// The simulator calls the functions below. `from` in a message is its sender.

// This server has not heard from a leader for a while.
function ElectionTimeout(me) {
  // Stage 1: become a candidate in a new term, vote for yourself, and ask each peer for its vote.
}

// A candidate asks for this server's vote.
function RequestVote(me, request) {
  // Stage 1: vote for the candidate. Stage 3 will allow one vote per term.
  return { term: me.currentTerm, voteGranted: false };
}

// A server has answered RequestVote with reply.voteGranted.
function RequestVoteReply(me, reply) {
  // Stage 1: with the votes of a majority, become the leader.
}

// Called periodically on the leader, at an interval shorter than any election timeout.
function Heartbeat(me) {
  // Stage 2: tell every peer that this leader is alive.
}

// A client has a command for this server. It is accepted if you append { term, command } to me.log.
function Command(me, command) {
  // Stage 5: only the leader accepts commands.
}

// A leader sends entries, or none to show that it is alive.
function AppendEntries(me, request) {
  // Stage 2: the leader is alive, so reset the election timer.
  return { term: me.currentTerm, success: false };
}

// A server has answered AppendEntries with reply.success. `request` is what it answers, with its term.
function AppendEntriesReply(me, reply, request) {
  // Stage 6: an entry that a majority has is committed.
}

// From stage 12 on, the simulator also calls Snapshot, InstallSnapshot, InstallSnapshotReply, Read and ChangeServers, if you write them.
// docs/OWN.md describes their arguments.
