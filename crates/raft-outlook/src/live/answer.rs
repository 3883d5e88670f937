//! The fate of an entry or a write in a running cluster, with its reason.

use raft_core::NodeId;
use raft_trace::{ClientId, Fate, WordedOperation};
use serde::Serialize;

/// What becomes of an entry in every continuation of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EntryFate {
    /// `None` if there is no verdict.
    pub fate: Option<Fate>,
    /// Why the entry has this fate, or no verdict.
    pub reason: FateReason,
    /// The servers that the reason is about.
    pub servers: Vec<NodeId>,
    /// For an entry that can be lost: the servers that have it, and can win the next election.
    pub keepers: Vec<NodeId>,
    /// The name of the rule that is or was off.
    pub rule: Option<&'static str>,
}

/// What becomes of a client's write in every continuation of a run, unless the client sends it again.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct WriteFate {
    /// The client.
    pub client: ClientId,
    /// The write.
    pub operation: WordedOperation,
    /// Whether the client was told that the write succeeded.
    pub is_acknowledged: bool,
    /// Whether the run has lost the write after acknowledging it, as captions and pictures report. This is no prediction.
    pub is_lost: bool,
    /// The fate and its reason.
    pub verdict: EntryFate,
}

/// Why an entry has its fate, or no verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum FateReason {
    /// A server has committed the entry.
    Committed,
    /// Every server that can still win has the entry.
    AllWinnersHaveIt,
    /// The `servers` can win the next election without the entry.
    Rivals,
    /// A server without the entry can win, but only after another leader has truncated logs.
    SeveralElections,
    /// The possible leaders have different entries of the write. A server that gets only a prefix of such a log can win without any.
    PartialReplication,
    /// The entry is safe once the disks have synced. After a power loss, the `servers` can win without it.
    NotSynced,
    /// No server that has the entry can ever win.
    NoWinnerHasIt,
    /// The entry is gone from all logs.
    InNoLog,
    /// The write follows a later operation of its client in the log, so the state machine skips it.
    Overtaken,
    /// No leader has accepted the write.
    NeverAppended,
    /// The client's request may still reach a leader.
    RequestInFlight,
    /// A power loss may leave a log half overwritten.
    UnsyncedWrites,
    /// Entries from the server are still in flight.
    EntriesInFlight,
    /// The server still leads an earlier term.
    OldLeader,
    /// Delayed votes may still elect the server in an earlier term.
    OldCandidate,
    /// The servers may disagree on who votes.
    ChangingMembers,
    /// A safety rule is off, or was.
    RuleOff,
    /// A server relies on what its disk has not synced, or did so.
    LyingDisk,
    /// A disk was emptied or replaced.
    ReplacedDisk,
    /// The run began with logs that Raft cannot produce.
    ImpossibleLogs,
    /// The servers do not run the built-in Raft.
    OtherProtocol,
}

impl EntryFate {
    /// The fate that follows from this reason.
    #[must_use]
    pub fn new(reason: FateReason) -> EntryFate {
        use FateReason::*;
        let fate = match reason {
            Committed | AllWinnersHaveIt => Some(Fate::Safe),
            Rivals | SeveralElections | PartialReplication | NotSynced => Some(Fate::CanBeLost),
            NoWinnerHasIt | InNoLog | Overtaken | NeverAppended => Some(Fate::WillBeLost),
            RequestInFlight | UnsyncedWrites | EntriesInFlight | OldLeader | OldCandidate
            | ChangingMembers | RuleOff | LyingDisk | ReplacedDisk | ImpossibleLogs | OtherProtocol => None,
        };
        EntryFate {
            fate,
            reason,
            servers: Vec::new(),
            keepers: Vec::new(),
            rule: None,
        }
    }
}
