//! What the page shows of a server.

use super::quorum::Needed;
use super::timer::TimerFrame;
use super::two_phase::TwoPhaseFrame;
use raft_core::{Index, ProgressState, Role, Term};
use raft_trace::WordedOperation;
use serde::Serialize;
use std::sync::Arc;
#[cfg(test)]
use ts_rs::TS;

/// One server at one moment. Most servers have the same members, state and log. They share these values, which would otherwise be most of
/// the frame of a large cluster.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct ServerFrame {
    /// The name: `S1`…
    pub id: String,
    /// Whether the server is running. Of a server that is down, the frame shows the state in which it would restart.
    pub up: bool,
    /// True once its removal from the cluster is committed. Otherwise missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub removed: Option<bool>,
    /// Whether its machine has no power. Then the server is down.
    pub unpowered: bool,
    /// Whether the power failure tore the last record on its disk. The server will drop that record when it restarts.
    pub torn: bool,
    /// Whether its process is paused.
    pub paused: bool,
    /// Whether its disk is stalled.
    pub stalled: bool,
    /// Its role in its term.
    pub role: Role,
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor` in this term.
    pub voted_for: Option<String>,
    /// The durable term and vote, only while they differ from those in memory.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub on_disk: Option<VoteFrame>,
    /// The servers whose votes it has counted in this term, including its own.
    pub votes: Vec<String>,
    /// The leader of its term, as far as the server knows.
    pub leader: Option<String>,
    /// `commitIndex`.
    pub commit_index: Index,
    /// Only while it is down: the last entry of its log that it knew to be committed when it stopped.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub committed_at_stop: Option<Index>,
    /// `lastApplied`.
    pub last_applied: Index,
    /// The index of the last entry in its log; 0 for an empty log.
    pub last_index: Index,
    /// The term of that entry.
    pub last_term: Term,
    /// The last entry that is durable.
    pub synced_index: Index,
    /// The last entry that was written to disk, synced or not.
    pub written_index: Index,
    /// The last entry that it relies on as if it were durable, if that is a later one.
    pub claimed_index: Option<Index>,
    /// The election timer.
    pub election_timer: Option<TimerFrame>,
    /// The heartbeat timer.
    pub heartbeat_timer: Option<TimerFrame>,
    /// What a leader knows about the other servers. Empty for other roles.
    pub progress: Vec<ProgressFrame>,
    /// Only for a leader: for each set of voters, the last entry that it counts as stored on each of them. If it counts its own copy without
    /// being a voter, that comes last.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub confirmed: Option<Vec<Vec<Index>>>,
    /// The members of the cluster, as far as the server knows. Empty while it is down.
    #[serde(skip_serializing_if = "is_taken")]
    pub configuration: Arc<ConfigurationFrame>,
    /// The server to which a leader is transferring leadership.
    pub transfer: Option<String>,
    /// Only for a leader that holds a lease: how many percent of it are left by its own clock, from 1 to 100.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub lease_left: Option<u32>,
    /// The snapshot that has replaced the start of its log.
    pub snapshot: Option<SnapshotFrame>,
    /// The number of writes that are not durable. A write contains entries, or a term and a vote.
    pub unsynced: u32,
    /// How far drift and jumps have moved its clock ahead of simulated time. Negative if the clock is behind.
    #[cfg_attr(test, ts(type = "number"))]
    pub clock_ahead_us: i64,
    /// The content of its state machine, by key.
    pub state: Arc<Vec<PairFrame>>,
    /// The requested part of its log.
    pub log: Arc<Vec<LogCell>>,
    /// The state of two-phase commit; `null` in Raft.
    pub two_phase: Option<TwoPhaseFrame>,
}

/// A term, and the vote in it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct VoteFrame {
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`.
    pub voted_for: Option<String>,
}

/// What a leader knows about one follower.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct ProgressFrame {
    /// The follower.
    pub server: String,
    /// `nextIndex`: the next entry to send.
    pub next_index: Index,
    /// `matchIndex`: the last entry up to which both logs are known to match.
    pub match_index: Index,
    /// How the leader sends entries to the follower.
    pub state: ProgressState,
    /// The number of messages with entries or a snapshot that are in flight to the follower.
    pub flying: u32,
}

/// The members of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ConfigurationFrame {
    /// The servers that vote.
    pub voters: Vec<String>,
    /// During a change, the previous voters. A majority of them must agree as well. Otherwise empty.
    pub outgoing: Vec<String>,
    /// The servers that receive the log but do not vote.
    pub learners: Vec<String>,
    /// How many voters are enough. A server's configuration always has this, and one in an entry or a message never.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub needed: Option<Needed>,
}

/// Whether a server's configuration was taken out of the frame, to be converted once for all servers that share it.
fn is_taken(configuration: &ConfigurationFrame) -> bool {
    configuration.needed.is_none()
}

/// A snapshot.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct SnapshotFrame {
    /// The last entry that the snapshot replaces.
    pub last_index: Index,
    /// The term of that entry.
    pub last_term: Term,
}

/// One key of the state machine with its value.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct PairFrame {
    /// The key.
    pub key: String,
    /// The value.
    pub value: String,
}

/// One entry of a log. It is committed up to the server's `commitIndex` and durable up to its `syncedIndex`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct LogCell {
    /// The index.
    pub index: Index,
    /// The term in which a leader created the entry.
    pub term: Term,
    /// The kind of entry.
    pub kind: EntryKind,
    /// The author's words, or else a short form of the content: `x=1`, `del x`, `get x`, `no-op`, `S1 S2 S3 → S1 S2 S4`.
    pub text: String,
    /// The client's operation. For a `prepared` record, the change that the transaction makes.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub operation: Option<WordedOperation>,
    /// The members, if the entry is a configuration.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub configuration: Option<ConfigurationFrame>,
    /// True for a configuration in a server's log whose learners were all learners before it. Otherwise missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub inherits_learners: Option<bool>,
    /// The kind of record, in two-phase commit.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional, type = "'prepared' | 'committed' | 'aborted' | 'ended'"))]
    pub record: Option<&'static str>,
}

/// The kinds of log entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum EntryKind {
    /// A command from a client, or a record of two-phase commit.
    Command,
    /// The empty entry with which a leader starts its term.
    Noop,
    /// A configuration of the cluster.
    Configuration,
}
