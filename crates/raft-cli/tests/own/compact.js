// A Raft for stages 1 to 11 that is not built like the solution. `departures.json` changes it in a few lines each.
const last = (me) => me.log.length - 1;
const most = (me, n) => n * 2 > me.peers.length + 1;
function see(me, term) {
  if (term <= me.currentTerm) return;
  me.currentTerm = term; me.votedFor = null; me.role = "follower"; save();
}
function ElectionTimeout(me) {
  me.role = "candidate"; me.currentTerm++; me.votedFor = me.id; me.votes = new Set([me.id]); save();
  for (const p of me.peers) send(p, "RequestVote", { term: me.currentTerm, lastLogIndex: last(me), lastLogTerm: me.log[last(me)].term });
}
function RequestVote(me, q) {
  see(me, q.term);
  const t = me.log[last(me)].term;
  if (q.term < me.currentTerm || (me.votedFor ?? q.from) !== q.from || q.lastLogTerm < t || (q.lastLogTerm === t && q.lastLogIndex < last(me)))
    return { term: me.currentTerm, voteGranted: false };
  me.votedFor = q.from; save(); resetElectionTimer();
  return { term: me.currentTerm, voteGranted: true };
}
function RequestVoteReply(me, r) {
  see(me, r.term);
  if (me.role !== "candidate" || r.term !== me.currentTerm || !r.voteGranted || !most(me, me.votes.add(r.from).size)) return;
  me.role = "leader";
  for (const p of me.peers) { me.nextIndex[p] = me.log.length; me.matchIndex[p] = 0; }
  Heartbeat(me);
}
function Heartbeat(me) {
  for (const p of me.peers) {
    const n = me.nextIndex[p];
    send(p, "AppendEntries", { term: me.currentTerm, prevLogIndex: n - 1, prevLogTerm: me.log[n - 1].term, entries: me.log.slice(n), leaderCommit: me.commitIndex });
  }
}
function Command(me, command) {
  if (me.role === "leader") { me.log.push({ term: me.currentTerm, command }); save(); }
}
function AppendEntries(me, q) {
  see(me, q.term);
  if (q.term < me.currentTerm) return { term: me.currentTerm, success: false };
  me.role = "follower"; resetElectionTimer();
  if (me.log[q.prevLogIndex]?.term !== q.prevLogTerm) {
    let i = Math.min(q.prevLogIndex, me.log.length);
    while (i > 1 && me.log[i - 1].term === me.log[i]?.term) i--;
    return { term: me.currentTerm, success: false, conflictIndex: i };
  }
  q.entries.forEach((e, k) => { const i = q.prevLogIndex + 1 + k; if (me.log[i]?.term !== e.term) { me.log.length = i; me.log.push(e); } });
  save();
  me.commitIndex = Math.max(me.commitIndex, Math.min(q.leaderCommit, q.prevLogIndex + q.entries.length));
  return { term: me.currentTerm, success: true };
}
function AppendEntriesReply(me, r, q) {
  see(me, r.term);
  if (me.role !== "leader" || q.term !== me.currentTerm) return;
  if (!r.success) { me.nextIndex[r.from] = r.conflictIndex; return; }
  me.matchIndex[r.from] = Math.max(me.matchIndex[r.from], q.prevLogIndex + q.entries.length);
  me.nextIndex[r.from] = me.matchIndex[r.from] + 1;
  for (let i = last(me); i > me.commitIndex; i--)
    if (me.log[i].term === me.currentTerm && most(me, 1 + me.peers.filter((p) => me.matchIndex[p] >= i).length)) me.commitIndex = i;
}
