// Figure 2 word for word, up to stage 8. Unlike the solution, it sends entries only with heartbeats. Tests remove the lines with a comment.
function newer(me, m) {
  if (m.term > me.currentTerm) { me.currentTerm = m.term; me.votedFor = null; me.role = "follower"; }
}

function ElectionTimeout(me) {
  me.currentTerm++;
  me.role = "candidate";
  me.votedFor = me.id;
  me.votes = [me.id];
  resetElectionTimer();
  for (const p of me.peers)
    send(p, "RequestVote", { term: me.currentTerm, candidateId: me.id, lastLogIndex: me.log.length - 1, lastLogTerm: me.log.at(-1).term });
}

function RequestVote(me, request) {
  newer(me, request);
  if (request.term < me.currentTerm) return { term: me.currentTerm, voteGranted: false };
  const last = me.log.at(-1).term;
  const ok = request.lastLogTerm > last || (request.lastLogTerm == last && request.lastLogIndex >= me.log.length - 1);
  if (ok && (me.votedFor == null || me.votedFor == request.candidateId)) {
    me.votedFor = request.candidateId;
    resetElectionTimer();
    return { term: me.currentTerm, voteGranted: true };
  }
  return { term: me.currentTerm, voteGranted: false };
}

function RequestVoteReply(me, reply) {
  newer(me, reply);
  if (me.role != "candidate" || !reply.voteGranted) return;
  if (reply.term != me.currentTerm) return; // old votes
  if (me.votes.includes(reply.from)) return;
  me.votes.push(reply.from);
  if (me.votes.length > (me.peers.length + 1) / 2) {
    me.role = "leader";
    for (const p of me.peers) { me.nextIndex[p] = me.log.length; me.matchIndex[p] = 0; }
  }
}

function Heartbeat(me) {
  for (const p of me.peers) {
    const i = me.nextIndex[p] - 1;
    send(p, "AppendEntries", { term: me.currentTerm, leaderId: me.id, prevLogIndex: i, prevLogTerm: me.log[i].term, entries: me.log.slice(i + 1), leaderCommit: me.commitIndex });
  }
}

function Command(me, command) {
  if (me.role == "leader") me.log.push({ term: me.currentTerm, command });
}

function AppendEntries(me, request) {
  newer(me, request);
  if (request.term < me.currentTerm) return { term: me.currentTerm, success: false };
  me.role = "follower";
  resetElectionTimer();
  if (me.log[request.prevLogIndex]?.term != request.prevLogTerm) return { term: me.currentTerm, success: false };
  let i = request.prevLogIndex;
  for (const e of request.entries) {
    i++;
    if (me.log[i] && me.log[i].term != e.term) me.log.splice(i);
    if (!me.log[i]) me.log.push(e);
  }
  if (request.leaderCommit > me.commitIndex) me.commitIndex = Math.min(request.leaderCommit, i);
  return { term: me.currentTerm, success: true };
}

function AppendEntriesReply(me, reply, request) {
  newer(me, reply);
  if (me.role != "leader" || reply.term != me.currentTerm) return;
  if (!reply.success) {
    me.nextIndex[reply.from] = Math.max(1, request.prevLogIndex); // backing up
    return;
  }
  me.matchIndex[reply.from] = request.prevLogIndex + request.entries.length;
  me.nextIndex[reply.from] = me.matchIndex[reply.from] + 1;
  for (let N = me.commitIndex + 1; N < me.log.length; N++)
    if (me.peers.filter((p) => me.matchIndex[p] >= N).length + 1 > (me.peers.length + 1) / 2 && me.log[N].term == me.currentTerm) me.commitIndex = N;
}
