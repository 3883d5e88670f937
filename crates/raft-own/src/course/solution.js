// A complete Raft, as Figure 2 of the paper describes it. It runs as it is.
//
// `solution.rs` makes the program after each stage of it. A comment such as `// 3: …` says in which stage the lines below it are added, and why.
// It holds up to the next such comment, or to the end of its block.

// 1: More than half of all servers. This server is one of them.
const isMajority = (me, count) => count > (me.peers.length + 1) / 2;

// 3: All servers: whoever hears of a later term enters it as a follower, with a new vote to give.
function enterTerm(me, term) {
  if (term <= me.currentTerm) return;
  me.currentTerm = term;
  me.votedFor = null;
  me.role = "follower";
  // 9: A server that comes back must not return to an old term.
  save();
}

// 1: No word from a leader: become a candidate in a new term.
function ElectionTimeout(me) {
  me.role = "candidate";
  me.currentTerm += 1;
  // 1: A candidate votes for itself.
  me.votes = [me.id];
  // 3: That was its vote in this term, so no other candidate gets it.
  me.votedFor = me.id;
  // 9: The new term and the vote must be on disk before anybody hears of them.
  save();
  // 1: Ask all peers for their votes, and say where the log ends.
  const lastLogIndex = me.log.length - 1;
  const lastLogTerm = me.log[lastLogIndex].term;
  for (const peer of me.peers) {
    send(peer, "RequestVote", { term: me.currentTerm, lastLogIndex, lastLogTerm });
  }
}

// 1: Answer a candidate.
function RequestVote(me, request) {
  // 3: A candidate of a later term asks for a vote of that term.
  enterTerm(me, request.term);
  const refusal = { term: me.currentTerm, voteGranted: false };
  // 3: Do not waste the vote of this term on a candidate of an old one.
  if (request.term < me.currentTerm) return refusal;
  // 3: One vote per term. The same candidate may ask again, as its answer can be lost.
  if (me.votedFor !== null && me.votedFor !== request.from) return refusal;
  // 7: Refuse a candidate that may lack a committed entry. Compare last terms first, then log lengths.
  const lastLogIndex = me.log.length - 1;
  const lastLogTerm = me.log[lastLogIndex].term;
  if (request.lastLogTerm < lastLogTerm) return refusal;
  if (request.lastLogTerm === lastLogTerm && request.lastLogIndex < lastLogIndex) return refusal;
  // 3: Remember the vote.
  me.votedFor = request.from;
  // 9: Even a power failure must not free the vote.
  save();
  // 2: Give the candidate time to win, so that fewer elections fail.
  resetElectionTimer();
  // 1: Vote for it.
  return { term: me.currentTerm, voteGranted: true };
}

// 1: Count a vote.
function RequestVoteReply(me, reply) {
  // 4: Catch up with a later term.
  enterTerm(me, reply.term);
  // 3: Votes of an earlier election do not count, and a leader needs no more.
  if (me.role !== "candidate" || reply.term !== me.currentTerm) return;
  // 3: The network can deliver a vote twice.
  if (me.votes.includes(reply.from)) return;
  // 1: With the votes of a majority, this server leads.
  if (!reply.voteGranted) return;
  me.votes.push(reply.from);
  if (!isMajority(me, me.votes.length)) return;
  me.role = "leader";
  // 6: The leader does not know yet what the others have.
  for (const peer of me.peers) {
    me.matchIndex[peer] = 0;
    // 8: It first offers each of them what follows its own last entry.
    me.nextIndex[peer] = me.log.length;
  }
  // 13: Reads from an earlier term of this leader are not answered any more.
  me.reads = [];
  // 2: Tell the others at once. This line only makes it faster.
  Heartbeat(me);
}

// 2: While the leader is alive, all others must hear from it.
function Heartbeat(me) {
  for (const peer of me.peers) replicate(me, peer);
}

// 2: Send the entries that the follower lacks. Without any, this is a heartbeat.
function replicate(me, peer) {
  const prevLogIndex = (me.nextIndex[peer] ?? 1) - 1;
  // 12: The entries that the follower lacks are gone here. It gets the snapshot that has replaced them.
  if (!me.log[prevLogIndex]) {
    send(peer, "InstallSnapshot", { term: me.currentTerm, ...me.snapshot });
    return;
  }
  // 2: Say which entry comes before, and what is committed.
  const prevLogTerm = me.log[prevLogIndex].term;
  const entries = me.log.slice(prevLogIndex + 1);
  const request = { term: me.currentTerm, prevLogIndex, prevLogTerm, entries, leaderCommit: me.commitIndex };
  // 13: The reply will identify its round.
  request.round = me.round;
  // 2: Send it.
  send(peer, "AppendEntries", request);
}

// 5: A client has a command. Only the leader takes it.
function Command(me, command) {
  if (me.role !== "leader") return;
  me.log.push({ term: me.currentTerm, command });
  // 9: The leader counts itself among those who have the entry, so it must be on disk.
  save();
  // 5: Do not wait for the next heartbeat. This line only makes it faster.
  Heartbeat(me);
}

// 2: Answer a leader.
function AppendEntries(me, request) {
  // 4: A new leader has a later term.
  enterTerm(me, request.term);
  // 4: A leader of an old term learns that it was replaced.
  if (request.term < me.currentTerm) return { term: me.currentTerm, success: false };
  // 4: Another server has won the election of this term.
  me.role = "follower";
  // 2: The leader is alive, so reset the election timer.
  resetElectionTimer();
  // 5: Put the entries after the one at prevLogIndex.
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  // 8: If that one is missing or of another term, the logs diverge earlier. The leader has to go back.
  if (me.log[prevLogIndex]?.term !== prevLogTerm) {
    const refusal = { term: me.currentTerm, success: false };
    // 11: Say where the log ends, or where the wrong term begins. Committed entries always match.
    const committed = me.commitIndex + 1;
    refusal.conflictTerm = me.log[prevLogIndex]?.term;
    refusal.conflictIndex = Math.max(committed, Math.min(prevLogIndex, me.log.length));
    while (refusal.conflictIndex > committed && me.log[refusal.conflictIndex - 1].term === refusal.conflictTerm) {
      refusal.conflictIndex--;
    }
    // 8: The leader tries again.
    return refusal;
  }
  // 5: Take each entry.
  entries.forEach((entry, i) => {
    const index = prevLogIndex + 1 + i;
    // 8: Keep an entry that is there already, and all after it: this message may be an old one.
    if (me.log[index]?.term === entry.term) return;
    // 5: Overwrite what another leader left there.
    me.log.length = index;
    me.log.push(entry);
  });
  // 9: The leader counts this answer, so the entries must be on disk.
  save();
  // 6: What the leader has committed is committed here too, as far as this message has shown that the logs are equal.
  me.commitIndex = Math.max(me.commitIndex, Math.min(leaderCommit, prevLogIndex + entries.length));
  // 2: Tell the leader.
  return { term: me.currentTerm, success: true };
}

// 4: Handle a follower's reply.
function AppendEntriesReply(me, reply, request) {
  // 4: A leader that was replaced learns it here, before it hears from the new one.
  enterTerm(me, reply.term);
  // 6: An answer to a request of an earlier term is stale, whatever term the follower has reached since.
  if (me.role !== "leader" || request.term !== me.currentTerm) return;
  const peer = reply.from;
  // 13: A reply to a request of this term confirms all reads that came before its round. Checking only reply.term would also count a refusal of an old request.
  for (const read of me.reads) {
    if (request.round >= read.round && !read.heard.includes(peer)) read.heard.push(peer);
  }
  // 8: The logs diverge earlier: try again one entry before. An answer that came late changes nothing.
  if (!reply.success) {
    if (request.prevLogIndex !== me.nextIndex[peer] - 1) return;
    me.nextIndex[peer] = request.prevLogIndex;
    // 11: The follower says where to resume, so nobody needs to go back one by one. This line only makes it faster.
    if (reply.conflictIndex) me.nextIndex[peer] = reply.conflictIndex;
    // 8: Do not wait for the next heartbeat.
    replicate(me, peer);
    return;
  }
  // 6: The follower has all entries up to the last one of the message.
  me.matchIndex[peer] = Math.max(me.matchIndex[peer], request.prevLogIndex + request.entries.length);
  // 8: Next time, send only what follows. This line only makes it faster.
  me.nextIndex[peer] = me.matchIndex[peer] + 1;
  // 6: Commit the last entry that a majority has, and with it all earlier ones.
  for (let index = me.log.length - 1; index > me.commitIndex; index--) {
    const holders = me.peers.filter((other) => me.matchIndex[other] >= index);
    // 10: An entry of an earlier term can still be replaced, even if a majority has it. It is committed with the first entry of this term.
    if (me.log[index].term !== me.currentTerm) break;
    // 6: This server has the entry too.
    if (isMajority(me, holders.length + 1)) me.commitIndex = index;
  }
  // 13: Answer the reads for which a majority has confirmed this leader, and before which everything is committed.
  me.reads = me.reads.filter((read) => {
    const heard = me.peers.filter((other) => read.heard.includes(other));
    if (!isMajority(me, heard.length + 1) || read.index > me.commitIndex) return true;
    answer(read.id);
    return false;
  });
}

// 12: The simulator has copied the state machine: { lastIncludedIndex, lastIncludedTerm, data }.
function Snapshot(me, snapshot) {
  keepSnapshot(me, snapshot);
}

// 12: A snapshot replaces the entries up to its last one, which stays for its term. Both change on disk together.
function keepSnapshot(me, { lastIncludedIndex, lastIncludedTerm, data }) {
  me.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
  me.log.fill(null, 0, lastIncludedIndex);
  save();
}

// 12: A leader sends a snapshot to a follower that is far behind.
function InstallSnapshot(me, request) {
  enterTerm(me, request.term);
  const reply = { term: me.currentTerm };
  if (request.term < me.currentTerm) return reply;
  me.role = "follower";
  resetElectionTimer();
  // 12: An old snapshot must not replace newer entries.
  const { lastIncludedIndex, lastIncludedTerm } = request;
  if (lastIncludedIndex <= me.commitIndex) return reply;
  // 12: Keep what follows only if the logs are equal up to there.
  if (me.log[lastIncludedIndex]?.term !== lastIncludedTerm) {
    me.log = Array(lastIncludedIndex).fill(null);
    me.log.push({ term: lastIncludedTerm });
  }
  keepSnapshot(me, request);
  me.commitIndex = lastIncludedIndex;
  return reply;
}

// 12: The follower has the snapshot, so it needs what follows.
function InstallSnapshotReply(me, reply, request) {
  enterTerm(me, reply.term);
  if (me.role !== "leader" || request.term !== me.currentTerm) return;
  const peer = reply.from;
  me.matchIndex[peer] = Math.max(me.matchIndex[peer], request.lastIncludedIndex);
  me.nextIndex[peer] = me.matchIndex[peer] + 1;
}

// 13: A client reads. That needs no entry, but this server must be sure that it still leads.
function Read(me, id) {
  if (me.role !== "leader") return;
  // 13: Only after an entry of its own term does a leader know what is committed. An empty one will do.
  if (me.log[me.log.length - 1].term !== me.currentTerm) {
    me.log.push({ term: me.currentTerm });
    save();
  }
  // 13: Begin a new round of heartbeats. Older answers do not count.
  me.round = (me.round ?? 0) + 1;
  me.reads.push({ id, round: me.round, index: me.log.length - 1, heard: [] });
  Heartbeat(me);
}

// 14: The operator wants these members. `me.peers` follows the latest entry that names some.
function ChangeServers(me, servers) {
  // 14: A leader that leaves would have to hand over first.
  if (me.role !== "leader" || !servers.includes(me.id)) return;
  // 14: One change at a time, so that the majorities before and after it have a server in common.
  if (me.log.findLastIndex((entry) => entry?.servers) > me.commitIndex) return;
  // 14: A leader before this one may have begun a change that this one does not know.
  if (me.log[me.commitIndex].term !== me.currentTerm) return;
  // 14: The change takes effect as soon as it is in the log.
  const old = me.peers;
  me.log.push({ term: me.currentTerm, servers });
  save();
  // 14: What this leader once knew about a new member is out of date.
  for (const peer of me.peers) {
    if (old.includes(peer)) continue;
    me.matchIndex[peer] = 0;
    me.nextIndex[peer] = me.log.length;
  }
  // 14: Do not wait for the next heartbeat. This line only makes it faster.
  Heartbeat(me);
}
