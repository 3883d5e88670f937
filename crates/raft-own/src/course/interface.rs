//! The parts of the interface that each stage needs for the first time. `docs/OWN.md` has all of them.

use serde::Serialize;

/// A function or a field.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Need {
    /// As it stands in a program.
    pub code: &'static str,
    /// What it is for.
    pub meaning: &'static str,
}

#[rustfmt::skip] // a table: one row, one need
const NEEDS: &[(usize, &str, &str)] = &[
    (1, r#"send(peer, "RequestVote", { term, lastLogIndex, lastLogTerm })"#, "Asks one of me.peers for its vote."),
    (1, "return { term, voteGranted }", "The reply to RequestVote. It is passed to RequestVoteReply."),
    (2, r#"send(peer, "AppendEntries", { term, prevLogIndex, prevLogTerm, entries, leaderCommit })"#, "Without entries, this is a heartbeat."),
    (2, "resetElectionTimer()", "Call it after hearing from the leader, and after voting for another server."),
    (3, "me.votedFor", "The server it voted for in this term, or null."),
    (4, "request.term, reply.term", "The term of the sender. Each message has it."),
    (5, "Command(me, command)", "A leader appends { term, command } to me.log. The first entry has index 1."),
    (5, "me.nextIndex[peer]", "The first entry to send. It has no value until you set it: me.log.length when the leader wins."),
    (5, "{ prevLogIndex, prevLogTerm, entries }", "nextIndex - 1, the term of the entry there, and me.log.slice(nextIndex)."),
    (5, "me.log[prevLogIndex + 1 + i]", "Where a follower puts entries[i]. An entry can arrive twice."),
    (6, "AppendEntriesReply(me, reply, request)", "request is the whole request that was answered, with its term."),
    (6, "me.matchIndex[peer], me.commitIndex", "Raise commitIndex, and the simulator answers the clients."),
    (7, "request.lastLogIndex, request.lastLogTerm", "Where the log of the candidate ends."),
    (8, "me.nextIndex[peer]", "After a refusal it goes back, but not below 1. A reply can arrive twice, or terms later."),
    (9, "save()", "Writes the term, the vote and the log. From now on the simulator does not do that for you."),
    (10, "me.log[index].term", "The term in which an entry was created."),
    (11, "return { term, success: false, conflictIndex, conflictTerm }", "The leader finds both fields in its reply."),
    (12, "Snapshot(me, { lastIncludedIndex, lastIncludedTerm, data })", "Keep it in me.snapshot. Set the entries before its last one to null, and save."),
    (12, r#"send(peer, "InstallSnapshot", { term, ...me.snapshot })"#, "Reaches InstallSnapshot(me, request), which returns { term }."),
    (12, "InstallSnapshotReply(me, reply, request)", "The follower has request.lastIncludedIndex."),
    (13, "Read(me, read)", "A client reads. Call answer(read) when that is safe, in this call or a later one."),
    (13, "round", "A number in AppendEntries. It comes back as request.round, and tells new heartbeats from old ones of the same request.term."),
    (14, "ChangeServers(me, servers)", "A leader appends { term, servers }. me.peers follows the latest such entry at once."),
];

/// What this stage needs for the first time.
pub fn needs(stage: usize) -> impl Iterator<Item = Need> {
    let rows = NEEDS.iter().filter(move |(since, ..)| *since == stage);
    rows.map(|&(_, code, meaning)| Need { code, meaning })
}
