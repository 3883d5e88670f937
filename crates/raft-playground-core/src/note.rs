//! Notes: what happens inside a server and why, as data for diagrams, explanations and checks.

use crate::{Configuration, Index, NodeId, ProgressState, Role, Term};
use alloc::sync::Arc;

/// An event inside the server. Together with the writes and commits, the notes are enough to follow the server's whole state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(tag = "type", rename_all_fields = "camelCase")
)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Note {
    /// The role or the term changed.
    ///
    /// * In a new term, the server has not voted yet.
    /// * A leader keeps the votes it received and is its own leader. For every other member of its configuration, in the order of
    ///   [`Configuration::members`], it starts with `next_index` = its last index + 1 (before its no-op), `match_index` = 0 and state
    ///   `Probe`.
    /// * Any other server forgets the votes it received, the leader, and all progress. A leadership transfer ends.
    Became {
        /// The new role.
        role: Role,
        /// The new term.
        term: Term,
    },
    /// This server voted in the current term, or repeated its vote. A candidate votes for itself.
    VoteGranted {
        /// The server that gets the vote.
        candidate: NodeId,
    },
    /// This server would vote for another one (thesis 9.6). Its state does not change.
    PreVoteGranted {
        /// The server that asked.
        candidate: NodeId,
    },
    /// This server refused a vote or a pre-vote.
    VoteRefused {
        /// The server that asked.
        candidate: NodeId,
        /// The reason.
        because: Refusal,
    },
    /// A candidate counted a vote. It counts its own vote only when that is durable. Or a pre-candidate counted a server that would vote
    /// for it; it counts itself at once.
    VoteCounted {
        /// The server that voted.
        voter: NodeId,
    },
    /// This server learned which server leads its current term.
    LeaderKnown {
        /// The leader.
        leader: NodeId,
    },
    /// This server removed entries that conflict with the leader's (§5.3).
    Truncated {
        /// The index of the first removed entry.
        from: Index,
        /// The index of the last removed entry.
        through: Index,
    },
    /// This server uses another configuration. The cause is a new entry in its log, the truncation of the latest configuration's entry, or
    /// a snapshot.
    ///
    /// * A server starts with [`Configuration::of`] the voters in its settings. If its disk has another configuration, this note comes
    ///   first.
    /// * A leader forgets the progress of servers that are no longer members. A new member starts with `next_index` = the leader's last
    ///   index + 1 (before the entry), `match_index` = 0 and state `Probe`. Progress is kept in the order of [`Configuration::members`].
    ConfigurationChanged {
        /// The index of its entry. 0 for the voters in the settings.
        index: Index,
        /// The new configuration.
        configuration: Arc<Configuration>,
    },
    /// A membership change was refused. [`crate::Output::Refused`] follows.
    ChangeRefused {
        /// The reason.
        because: ChangeRefusal,
    },
    /// This server refused an AppendEntries.
    AppendRefused {
        /// The server that sent it.
        leader: NodeId,
        /// The reason.
        because: Refusal,
    },
    /// What this leader knows about a follower changed.
    Progress {
        /// The follower.
        follower: NodeId,
        /// How the leader sends to it.
        state: ProgressState,
        /// The next entry to send to it.
        next_index: Index,
        /// The last index up to which its log is known to match.
        match_index: Index,
    },
    /// No majority has answered this leader for an election timeout, so it steps down (thesis 6.2). `Became` follower is the next note.
    QuorumLost,
    /// This leader started to transfer its leadership (thesis 3.10), or chose another target. It refuses proposals until the transfer ends.
    TransferStarted {
        /// The target.
        to: NodeId,
    },
    /// This server refused to transfer its leadership.
    TransferRefused {
        /// The requested target.
        to: NodeId,
        /// The reason.
        because: TransferRefusal,
    },
    /// This leader cancelled a leadership transfer after an election timeout, and serves its clients again.
    TransferAborted {
        /// The target.
        to: NodeId,
    },
    /// This server ignored a message.
    Ignored {
        /// The sender.
        from: NodeId,
        /// The reason.
        because: IgnoredBecause,
    },
}

/// Why a request was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(
    feature = "serde",
    derive(serde::Serialize),
    serde(tag = "type", rename_all_fields = "camelCase")
)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Refusal {
    /// The sender's term is earlier than this server's (§5.1).
    StaleTerm {
        /// The sender's term.
        theirs: Term,
        /// This server's term.
        ours: Term,
    },
    /// This server already voted for another candidate in this term (§5.2).
    AlreadyVoted {
        /// The candidate that has the vote.
        candidate: NodeId,
    },
    /// The candidate's log is less up to date than this server's (§5.4.1).
    LogBehind {
        /// The index of the candidate's last entry.
        their_index: Index,
        /// The term of the candidate's last entry.
        their_term: Term,
        /// The index of this server's last entry.
        our_index: Index,
        /// The term of this server's last entry.
        our_term: Term,
    },
    /// This server is not a voter in the configuration that it uses.
    NoVote,
    /// This server hears from a leader, or may have heard from one just before it restarted (thesis 4.2.3, 9.6).
    HearsLeader {
        /// The leader, if this server knows it.
        leader: Option<NodeId>,
    },
    /// This server has no entry at `prev_log_index` (§5.3).
    LogTooShort {
        /// The index that the leader sent.
        prev_log_index: Index,
        /// The index of this server's last entry.
        last_index: Index,
    },
    /// The entry at `prev_log_index` has a different term (§5.3).
    TermMismatch {
        /// The index of the entry.
        prev_log_index: Index,
        /// The term of the leader's entry.
        theirs: Term,
        /// The term of this server's entry.
        ours: Term,
    },
}

/// Why a membership change was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum ChangeRefusal {
    /// This server is not the leader.
    NotLeader,
    /// This leader is transferring its leadership.
    HandingOver,
    /// The previous change is not committed, or its joint consensus is not complete.
    ChangeUnderWay,
    /// This leader has not committed an entry in its own term yet.
    NothingCommitted,
    /// The new configuration would have no voters.
    NoVoters,
    /// The new configuration would be the same as the current one.
    NothingToChange,
    /// The learner to be promoted does not have all committed entries yet.
    NotCaughtUp,
}

/// Why a server refused to transfer its leadership.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum TransferRefusal {
    /// The server is not the leader.
    NotLeader,
    /// The target is the leader itself, or is not a voter.
    NotAnotherVoter,
}

/// Why a message was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum IgnoredBecause {
    /// It is a reply to a request of an earlier term.
    StaleTerm,
    /// This server no longer waits for it. Examples are a vote after the election, or an AppendEntries reply after the leader stepped down.
    NotWaiting,
    /// The message says nothing new: it was repeated or overtaken, or it refuses a request of this leader's earlier term.
    NothingNew,
    /// It comes from a server that is not in this cluster, or is addressed to another server.
    Stranger,
    /// It is impossible if every server follows the rules. Examples are a second leader in this leader's term, or an acknowledgement of
    /// entries that this leader does not have.
    Impossible,
}
