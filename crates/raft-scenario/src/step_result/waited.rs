//! How things stand after a `wait`.

use super::EntryRange;
use raft_core::{Duration, NodeId};

/// The time that the result of a `wait` gives. Beside a new leader, readers take it for the length of the outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitTime {
    /// The length of the wait.
    Whole(Duration),
    /// From its start until a majority follows the leader that the result names, which ends an outage. If none does yet, until its win.
    UntilLeader(Duration),
}

/// Whether the cluster can commit writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Availability {
    /// A leader can.
    Commits,
    /// A leader can, but another server may depose it.
    CommitsForNow,
    /// No leader can, but the next one may.
    NoLeaderYet,
    /// Several servers have won, and no leader would last.
    LeadersChange,
    /// No server can, until a fault ends.
    Stuck,
    /// The state allows a commit, but a trial of this length had none.
    NoCommitInTrial(Duration),
    /// The state lets the leader commit, but in a trial another server took over first.
    ReplacedInTrial,
    /// The state lets the leader commit, but the trial was cut short.
    Untried,
}

/// What has become of a write or a membership change from before the wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It was committed during the wait.
    Committed,
    /// The leader of a later term has it.
    Survives,
    /// The same, and it has replaced this entry on these servers.
    Replaces(EntryRange, Vec<NodeId>),
    /// It is still not committed.
    Pending,
    /// The same, and this leader lacks it.
    MissingOn(NodeId),
    /// Some log still has the entry, but another one is committed at its index.
    Superseded,
    /// A later leader has overwritten the entry's last copies, which were on these servers.
    Overwritten(Vec<NodeId>),
    /// The entry's last copies have gone in some other way.
    Discarded,
}
