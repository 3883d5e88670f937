//! Why a command had no effect. The simulation finds that out, and warnings and the results of steps report it.

use crate::Procedure;
use raft_core::NodeId;
use raft_trace::{LostBecause, Plan};

/// Why a command had no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoEffect {
    /// Its servers were up.
    Up,
    /// Its servers were down.
    Down,
    /// Its servers had no power.
    Unpowered,
    /// Its servers were paused or down.
    NotRunning,
    /// Its servers were not paused.
    NotPaused,
    /// Its server was a leader, and so had no election timer.
    Leader,
    /// Its server started no election, because it was not a voter. It still draws its next timeout.
    NotVoter,
    /// Its server had no applied entry in its log.
    NothingToCompact,
    /// The disk of this server wrote nothing after it was stalled.
    IdleDisk(NodeId),
    /// The same partition, cut or number of servers or clients was in force.
    InForce,
    /// The setting had this value. The servers are still reconfigured, which ends a lease.
    SameValue,
    /// There was no partition and no cut.
    NothingToHeal,
    /// There was no cut of this link.
    NotCut,
    /// The message was not on its way.
    NotInFlight,
    /// The message that it delivered or duplicated was lost all the same.
    Lost(LostBecause),
    /// The client was busy, and never began the operation or the load.
    NeverStarted,
    /// No message matched this plan.
    Unmatched(Plan),
    /// No message matched this `hold all` or `drop all`.
    NeverMatched(Plan),
    /// `deliver all` found no such message held, and no `hold all` or `drop all` to end.
    NothingHeld,
    /// Too many plans were waiting.
    TooManyPlans,
    /// The procedure was still waiting for the cluster.
    Incomplete(Procedure),
    /// There was no such procedure to cancel.
    NothingToCancel,
    /// The client had no open operation, or there was no leader to ask.
    NothingToRetry,
    /// The client had no load.
    NoLoad,
    /// Its duration was zero.
    Zero,
}
