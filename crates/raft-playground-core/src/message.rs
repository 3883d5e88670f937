//! The messages between servers (Figure 2).

use crate::{Entries, Index, NodeId, ReadId, Round, Snapshot, Term};
use alloc::sync::Arc;

/// A message between two servers. An RPC is two messages, because the network may lose, delay or repeat each of them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Message {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's current term (§5.1).
    pub term: Term,
    /// The content of the message.
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(tag = "type", rename_all_fields = "camelCase")
)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Body {
    /// A candidate asks for a vote (§5.2, §5.4.1).
    RequestVote {
        /// The index of the candidate's last log entry.
        last_log_index: Index,
        /// The term of the candidate's last log entry.
        last_log_term: Term,
        /// Whether the leader told the candidate to start the election (thesis 3.10). Then the receiver votes even if it hears from a
        /// leader (thesis 4.2.3).
        transfer: bool,
    },
    /// The reply to `RequestVote`.
    RequestVoteReply {
        /// Whether the sender votes for the candidate.
        granted: bool,
    },
    /// A server asks whether it would get a vote in the term after its own (thesis 9.6). The receiver does not adopt the term of this
    /// message.
    PreVote {
        /// The index of the sender's last log entry.
        last_log_index: Index,
        /// The term of the sender's last log entry.
        last_log_term: Term,
    },
    /// The reply to `PreVote`. It does not commit the sender to anything.
    PreVoteReply {
        /// Whether the sender would vote for the candidate.
        granted: bool,
        /// The term of the request.
        asked_in: Term,
    },
    /// The leader tells a server to start an election immediately (thesis 3.10).
    TimeoutNow,
    /// A leader replicates entries (§5.3). Without entries this is a heartbeat (§5.2).
    AppendEntries {
        /// The index of the entry just before the new ones.
        prev_log_index: Index,
        /// The term of that entry.
        prev_log_term: Term,
        /// The entries to append.
        #[cfg_attr(feature = "ts", ts(type = "Array<Entry>"))]
        entries: Entries,
        /// The leader's commit index.
        leader_commit: Index,
        /// The latest round of heartbeats that the leader started (thesis 6.4).
        round: Round,
    },
    /// The reply to `AppendEntries`.
    AppendEntriesReply {
        /// Whether the logs match at `prev_log_index`.
        success: bool,
        /// After a success, the last index up to which the follower's log is known to match the leader's: `prev_log_index` plus the number
        /// of entries. After a refusal, the refused `prev_log_index`, so that the leader recognises a late refusal. 0 if the request
        /// was of an earlier term, and its sender may also lead the current one.
        index: Index,
        /// After a refusal with [`crate::Repair::ConflictHint`]: where the logs may match.
        conflict: Option<Conflict>,
        /// The round of the request. Like `index`, it can be 0 in the refusal of an earlier term.
        round: Round,
    },
    /// A leader sends its snapshot, in one piece, to a follower that needs entries which the leader has removed (§7, Figure 13).
    InstallSnapshot {
        /// The snapshot.
        snapshot: Arc<Snapshot>,
    },
    /// The reply to `InstallSnapshot`.
    InstallSnapshotReply {
        /// The last index up to which the follower's log is known to match the leader's: the end of the snapshot. 0 if the follower refused
        /// the snapshot because its term is later.
        index: Index,
    },
    /// A follower asks the leader for a client: up to which index must the log be applied before the read is answered (thesis 6.4)?
    ReadIndex {
        /// The follower's id for the read.
        id: ReadId,
    },
    /// The reply to `ReadIndex`.
    ReadIndexReply {
        /// The follower's id for the read.
        id: ReadId,
        /// The index. `None` if the server does not lead, or lost its leadership before it could confirm it.
        index: Option<Index>,
    },
}

impl Body {
    /// Whether this is the reply to a request.
    #[must_use]
    pub fn is_reply(&self) -> bool {
        match self {
            Body::RequestVoteReply { .. }
            | Body::PreVoteReply { .. }
            | Body::AppendEntriesReply { .. }
            | Body::InstallSnapshotReply { .. }
            | Body::ReadIndexReply { .. } => true,
            Body::RequestVote { .. }
            | Body::PreVote { .. }
            | Body::TimeoutNow
            | Body::AppendEntries { .. }
            | Body::InstallSnapshot { .. }
            | Body::ReadIndex { .. } => false,
        }
    }
}

/// A hint for the leader after a refusal (§5.3, "the term of the conflicting entry"). It is the follower's last entry that may match the
/// leader's log: the last one at or before the refused index whose term is at most the term of the leader's entry there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Conflict {
    /// The index of the entry. 0 if there is none.
    pub index: Index,
    /// The term of the entry.
    pub term: Term,
}
