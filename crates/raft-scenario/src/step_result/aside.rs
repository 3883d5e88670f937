//! What happens during a step besides what it says.

use super::{Account, Advice, EntryRange, MessageSummary, Reason, ServerChange, Standing, Victory};
use raft_core::{Duration, Index, NodeId, Role, Term};
use raft_trace::{
    ClientId, Endpoint, Fate, Handling, OpId, Outcome, Plan, Violation, WordedOperation, WordedPayload,
};

/// Something that happened during a step, and that its line does not say.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Aside {
    /// This leader's heartbeats to these servers are lost, so that they can time out or vote.
    HeartbeatsLost(NodeId, Vec<NodeId>),
    /// Before a `timeout`, this leader has reached these voters, which would otherwise have been free to vote.
    HeartbeatsComeFirst(NodeId, Vec<NodeId>),
    /// The timers of these voters have fired, because nothing else frees them from their leader.
    TimersFireFirst(Vec<NodeId>),
    /// An attempt of `elect` has failed because the candidate's term was too low, so it stands again.
    LostAttempt {
        /// The candidate.
        candidate: NodeId,
        /// The term in which it stood. `None` if it got no further than PreVote.
        term: Option<Term>,
        /// Who refused, and why.
        reasons: Vec<Reason>,
    },
    /// Another candidate of the step has lost.
    Rival(Box<Account>),
    /// What a server makes of a delivered message, after something else has happened.
    Reaction(Box<Account>),
    /// These servers differ after the step, and nothing else in the result says so.
    Changes(Vec<NodeId>, ServerChange),
    /// These candidates or pre-candidates have become followers.
    Withdraws(Vec<NodeId>, Role, Withdrawal),
    /// A server that the step is not about has won.
    Wins(Victory),
    /// This server has won this term during a `wait`, because it got no heartbeats from a leader that could commit.
    WinsAfterSilence(NodeId, Term),
    /// Before the last election of a `wait` was won, each of these two has ended the other's leadership.
    DeposeEachOther(NodeId, NodeId),
    /// The servers that won earlier elections of a `wait`, and have stepped down again.
    LeadBriefly(Vec<NodeId>),
    /// This server has begun a series of elections up to this term, of which none has a winner.
    ElectionsFail(NodeId, Term),
    /// While the leader keeps working, failed elections have raised the terms of these servers, up to this one.
    CampaignsInVain(Vec<NodeId>, Term),
    /// These candidates can time out before their own votes are synced.
    SlowVotes(Vec<NodeId>),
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
    /// This leader has sent this follower nothing, because an earlier message has no reply.
    SendsNothing(NodeId, NodeId),
    /// This leader's lease has run out.
    LeaseRunsOut(NodeId),
    /// A change of a setting or a rule has ended this leader's lease, and whether it can renew it.
    LeaseEnds(NodeId, bool),
    /// This leader has no valid lease for a read.
    NoLease(NodeId, LeaseLack),
    /// The step has waited for slow or stalled disks.
    WaitsForDisks {
        /// Their servers.
        servers: Vec<NodeId>,
        /// The slowest of their writes.
        slowest: DiskWait,
        /// Whether `until received` would end the step before that.
        can_end_early: bool,
    },
    /// The slow or stalled disks of these servers, which take no part, have finished a write.
    SlowWriteEnds(Vec<NodeId>),
    /// The step has waited so long for a message from the first to the second, and for no other one longer.
    WaitsForMessage(Endpoint, Endpoint, Duration),
    /// These messages are lost, although the line does not say so. An earlier step had left them on their way or waiting for a disk, or
    /// they are votes or acknowledgements.
    LostOnTheWay(Vec<MessageSummary>),
    /// This leader would commit this entry, if the acknowledgements of these followers were not lost.
    CommitPrevented(NodeId, EntryRange, Vec<NodeId>),
    /// This leader has sent this entry again to these followers, which had lost it.
    Resent(NodeId, Index, Vec<NodeId>),
    /// The first server has counted the vote of the second more than once.
    CountedTwice(NodeId, NodeId),
    /// `until stored` has dropped the acknowledgements of these followers, while it waited for others.
    AcknowledgementsLost(Vec<NodeId>),
    /// The first server has acknowledged this entry to the second, and does not have it.
    FalseAcknowledgement(NodeId, NodeId, Index),
    /// An earlier `drop`, `hold` or `duplicate` has taken its message.
    Taken(Handling, MessageSummary),
    /// This message has arrived in place of one that was held or dropped. The plan would take them all, unless the step needs one.
    Repeated(MessageSummary, Option<Plan>),
    /// `hold all` or `drop all` has taken messages.
    TakesAll {
        /// The command.
        plan: Plan,
        /// Whether the step would otherwise have waited for them, as all but `wait` do.
        is_awaited: bool,
    },
    /// The link from the first to the second is full, and has lost messages.
    LinkFull(Endpoint, Endpoint),
    /// These servers have taken snapshots that the step has not asked for, and whether that is because they have lost their vote.
    TakesSnapshot(Vec<NodeId>, bool),
    /// This server has lost power before its snapshot was synced.
    LosesSnapshot(NodeId),
    /// These servers have installed a snapshot through this index.
    InstallsSnapshot(Vec<NodeId>, Index),
    /// These servers have replaced these entries.
    Replaced(Vec<NodeId>, EntryRange),
    /// Entries were committed, other than the one that the step is about.
    Committed {
        /// The entries.
        entries: EntryRange,
        /// Whether the step's own entry was committed with them.
        with_own: bool,
    },
    /// An operation of another step has ended.
    Answered {
        /// Its client.
        client: ClientId,
        /// Its number.
        op: OpId,
        /// The operation.
        operation: WordedOperation,
        /// How it ended.
        outcome: Outcome,
        /// Whether it is a stale read.
        is_stale: bool,
        /// The sender of the answer, if that was on its way before the step.
        sent_earlier: Option<Endpoint>,
    },
    /// This client's write has succeeded, although its entry is not committed.
    SucceedsEarly(ClientId),
    /// This client has stopped waiting for its entry.
    GivesUp(ClientId),
    /// This client still waits, although its entry exists.
    Unanswered(ClientId),
    /// A leader has got a delayed acknowledgement, or a `wait` has passed, and this operation has not ended even so.
    StillOpen(ClientId, WordedOperation),
    /// What a `wait` has made of this client's write.
    Write(ClientId, WordedOperation, Standing),
    /// What it has made of the change to these voters.
    MembershipChange(Vec<NodeId>, Standing),
    /// This leader cannot commit these entries until it has one of its own term.
    AwaitsOwnTerm(NodeId, EntryRange),
    /// With other timeouts, one of these servers would have won during the `wait`.
    CouldHaveWon(Vec<NodeId>),
    /// The same, and this entry could then have had this other fate.
    OtherFate(Vec<NodeId>, EntryRange, Fate),
    /// These servers could not have won, because of their logs.
    TooFarBehind(Vec<NodeId>),
    /// Clients go on repeating their requests, and the step has ended all the same.
    EndlessRetries,
    /// The log has the step's write more than once.
    TakesEffectOnce,
    /// This client's write is committed after a later request of its session, so no server applies it.
    Overtaken(ClientId, WordedOperation),
    /// This server has stopped, because its disk is full.
    DiskFull(NodeId),
    /// The first servers have lost this write with their disks. The second ones still have it.
    LosesCopy(Vec<NodeId>, EntryRange, Vec<NodeId>),
    /// This client's write was acknowledged. Now no server has it, or a leader goes on without it.
    WriteLost(ClientId, WordedOperation),
    /// This server has served this client, while another one leads the same term.
    ServedBy(NodeId, ClientId),
    /// A property is violated.
    Violates {
        /// How.
        violation: Box<Violation>,
        /// The command that a new leader lacks.
        payload: Option<WordedPayload>,
        /// Whether a server that votes twice has forgotten its first vote. Otherwise the rule against that is off.
        has_forgotten: bool,
        /// Whether the story is not about this property, so that readers do not need its name.
        is_incidental: bool,
    },
    /// Further asides are left out.
    More,
}

/// A slow write for which a step has waited.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DiskWait {
    /// How long the disk took.
    pub whole: Duration,
    /// The part of that time that falls into the step.
    pub left: Duration,
    /// Whether the write ended with a sync. With `sync-every`, most do not.
    pub syncs: bool,
}

/// Why a candidate has become a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Withdrawal {
    /// It has heard from this leader.
    Leader(NodeId),
    /// It has learned of this later term.
    Term(Term),
    /// It has voted for another candidate.
    Vote,
}

/// Why a leader has no valid lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseLack {
    /// Leases rely on stickiness, which is off.
    NoStickiness,
    /// No majority has answered since its election, or since a setting changed.
    Unconfirmed,
    /// Its lease has run out.
    RanOut,
    /// It has sent TimeoutNow in this term.
    HandedOver,
}

impl Aside {
    /// What the author can write if they did not mean this to happen.
    #[must_use]
    pub fn advice(&self) -> Option<Advice> {
        match *self {
            Aside::Repeated(_, plan) => plan.map(Advice::PlanAll),
            Aside::HeartbeatsComeFirst(leader, ref voters) => Some(Advice::PlanAll(Plan {
                handling: Handling::Hold,
                kind: None,
                from: Endpoint::Server(leader),
                to: Endpoint::Server(*voters.first()?),
            })),
            Aside::WaitsForDisks { can_end_early, .. } => can_end_early.then_some(Advice::UntilReceived),
            Aside::NoLease(_, LeaseLack::NoStickiness) => Some(Advice::Stickiness),
            Aside::LeaseEnds(_, true) => Some(Advice::RenewLease),
            Aside::LeaseEnds(_, false) => Some(Advice::MoveUp),
            _ => None,
        }
    }
}
