//! What happens during a step besides what it says.

use super::Account;
use raft_core::{Index, NodeId, Payload, Term};
use raft_trace::{ClientId, Operation, Outcome, Plan, Violation};

/// Something that happened during a step, and that its line does not say.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Aside {
    /// This leader's heartbeats to these candidates are lost, so that they can time out.
    HeartbeatsLost(NodeId, Vec<NodeId>),
    /// The timers of these voters have fired, because nothing else frees them from their leader.
    TimersFireFirst(Vec<NodeId>),
    /// Another candidate of the step has lost.
    Rival(Box<Account>),
    /// A server that the step is not about has won this term.
    Wins(NodeId, Term),
    /// This leader has learned of this later term.
    Deposed(NodeId, Term),
    /// No majority has answered this leader (CheckQuorum).
    LosesQuorum(NodeId),
    /// This leader has committed its own removal.
    Retires(NodeId),
    /// This server has not noticed the winner, and still leads this term.
    StillLeads(NodeId, Term),
    /// The first server has given up its transfer to the second.
    AbortsTransfer(NodeId, NodeId),
    /// This leader reaches no follower.
    ReachesNobody(NodeId),
    /// This leader has no valid lease for a read.
    NoLease(NodeId),
    /// So many messages are lost that an earlier step had left on their way.
    LostOnTheWay(usize),
    /// An earlier `drop`, `hold` or `duplicate` has taken its message.
    Taken {
        /// The command.
        plan: Plan,
        /// Whether the receiver has got the step's entry all the same.
        is_repeated: bool,
    },
    /// This server has installed a snapshot through this index.
    InstallsSnapshot(NodeId, Index),
    /// These servers have replaced their entries from the first index to the second.
    Replaced(Vec<NodeId>, Index, Index),
    /// Entries were committed, other than the one that the step is about.
    Committed {
        /// The first of them.
        first: Index,
        /// The last of them.
        last: Index,
        /// The content of a single one.
        payload: Option<Payload>,
        /// Whether the step's own entry was committed with them.
        with_own: bool,
    },
    /// An operation of another step has ended.
    Answered {
        /// Its client.
        client: ClientId,
        /// The operation.
        operation: Operation,
        /// How it ended.
        outcome: Outcome,
        /// Whether it is a stale read.
        is_stale: bool,
    },
    /// This client's write has succeeded, although its entry is not committed.
    SucceedsEarly(ClientId),
    /// This client has stopped waiting for its entry.
    GivesUp(ClientId),
    /// This client still waits, although its entry exists.
    Unanswered(ClientId),
    /// The log has the step's write more than once.
    TakesEffectOnce,
    /// This server has stopped, because its disk is full.
    DiskFull(NodeId),
    /// A property is violated.
    Violates(Box<Violation>),
    /// Further asides are left out.
    More,
}
