//! Why a step ended as it did, and what its author can do about it.

use super::VoteCount;
use raft_core::{Configuration, NodeId, Refusal};
use raft_trace::ClientId;
use std::sync::Arc;

/// A reason for a [`Headline`](super::Headline), or a detail of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// These servers have refused a request.
    Refused(Vec<NodeId>, Refusal),
    /// These voters have not answered.
    Absent(Vec<NodeId>, Absence),
    /// The candidate can get no more votes than these.
    AtMost(VoteCount),
    /// The entry has this configuration.
    Members(Arc<Configuration>),
    /// These voters do not use that configuration yet.
    NotInForce(Vec<NodeId>),
    /// The entry has not reached these servers, which the author had named.
    DoesNotReach(Vec<NodeId>),
    /// The acknowledgements are on their way to this leader.
    AwaitsAcknowledgements(NodeId),
    /// Only this leader knows that the entry is committed.
    OnlyLeaderKnows(NodeId),
}

/// Why a server does not answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absence {
    /// It is down.
    Down,
    /// It is paused.
    Paused,
    /// A link to or from it is cut.
    Unreachable,
    /// The step leaves it out.
    NotAsked,
    /// The request or the reply was lost or held.
    Silent,
}

/// What an author can write to get the story that they probably mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Advice {
    /// `via S1`, to let this second leader act.
    ActVia(NodeId),
    /// `via S1`, to read from this server.
    AskVia(NodeId),
    /// `via S1` or `to nobody`, in place of `to S1` for the leader.
    ViaOrNobody(NodeId),
    /// `set check-quorum on`, so that a leader steps down.
    CheckQuorum,
    /// `voters 3` in the header.
    SpareServers,
    /// `load C1 stop`
    StopLoad(ClientId),
    /// `restart S1`
    Restart(NodeId),
    /// `resume S1`
    Resume(NodeId),
    /// `crash S1`
    CrashFirst(NodeId),
}
