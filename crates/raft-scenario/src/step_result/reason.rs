//! Why a step ended as it did, and what its author can do about it.

use super::MajorityCount;
use raft_core::{Configuration, Duration, Index, NodeId, Refusal, Term};
use raft_trace::{ClientId, PacketKind, Plan};
use std::sync::Arc;

/// A reason for a [`Headline`](super::Headline), or a detail of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// These voters have refused, because their logs are longer than the candidate's.
    LongerLog {
        /// The voters.
        servers: Vec<NodeId>,
        /// Their last index.
        last: Index,
        /// The candidate, and its last index.
        candidate: (NodeId, Index),
    },
    /// These voters have refused, because their logs end in a later term than the candidate's.
    LaterLog {
        /// The voters.
        servers: Vec<NodeId>,
        /// The term of their last entry.
        last: Term,
        /// The candidate, and the term of its last entry.
        candidate: (NodeId, Term),
    },
    /// These servers have refused a request for another reason, or have given their votes away before anybody could ask.
    Refused(Vec<NodeId>, Refusal),
    /// These voters have not answered.
    Absent(Vec<NodeId>, Absence),
    /// This candidate can get no more votes than these.
    AtMost(NodeId, MajorityCount),
    /// Every running voter has voted in the candidate's term, and no candidate has enough of these votes.
    SplitVote,
    /// This leader stepped down before it sent TimeoutNow.
    StepsDownFirst(NodeId),
    /// The first server sends no TimeoutNow, because the second lacks entries.
    NotCaughtUp(NodeId, NodeId),
    /// The TimeoutNow has not reached this server.
    TimeoutNowLost(NodeId),
    /// This server has ignored the TimeoutNow.
    TimeoutNowIgnored(NodeId),
    /// The leader has no entry.
    EmptyLog,
    /// The entry's copies in a joint configuration.
    JointCopies(MajorityCount),
    /// These servers have the entry, and have not synced it.
    Unsynced(Vec<NodeId>),
    /// These followers have synced it already.
    Synced(Vec<NodeId>),
    /// The entry has this configuration. If it is not committed and the servers disagree: those that use it.
    Members(Arc<Configuration>, Option<Vec<NodeId>>),
    /// These voters do not use that configuration yet.
    NotInForce(Vec<NodeId>),
    /// These servers have not received the entry, or have refused it.
    NotStoredOn(Vec<NodeId>),
    /// This leader sends these followers no further entries until they reply.
    AwaitsReply(NodeId, Vec<NodeId>),
    /// The acknowledgements are on their way to this leader.
    AwaitsAcknowledgements(NodeId),
    /// Only this leader knows that the entry is committed.
    OnlyLeaderKnows(NodeId),
    /// This leader has committed the entry, and has stepped down before it told anyone.
    CommitUnannounced(NodeId),
    /// These old voters have granted their votes, but only the new voters count.
    VotesIgnored(Vec<NodeId>),
    /// This follower has refused an AppendEntries.
    Rejects(NodeId, Refusal),
    /// The first server's `nextIndex` for the second.
    NextIndex(NodeId, NodeId, Index),
    /// This server has taken an entry from the leader of an earlier term, and has replied with its own term.
    RepliesWithTerm(NodeId, Term),
    /// A plan for AppendEntries does not take heartbeats.
    HeartbeatsPass,
    /// The rule does nothing, because this setting is off.
    FeatureOff(&'static str),
    /// So many of so many voters are needed.
    Needs(u32, u32, VoterList),
    /// The network is split so that no group has a running majority, and none is the main one.
    NoMajoritySide,
    /// This `hold all` or `drop all` is in force.
    Blocked(Plan),
    /// This leader cannot commit, but its followers do not time out.
    PreventsElection(NodeId),
    /// This leader refuses writes, because it never gives up its transfer.
    EndlessTransfer(NodeId),
    /// This leader does not notice that its entries to these followers were lost.
    NeverResends(NodeId, Vec<NodeId>),
    /// A round of votes takes longer than the election timeout.
    LateVotes,
    /// A majority is connected, but none of its servers can get the votes.
    NobodyCanWin,
    /// Any of these servers may win the next election.
    MayWin(Vec<NodeId>),
    /// These servers get no heartbeats, and their elections can depose the leader.
    Disrupts(Vec<NodeId>),
    /// These servers will answer the leader with a later term.
    LaterTerm(Vec<NodeId>),
    /// This leader will step down when its removal is committed.
    BeingRemoved(NodeId),
    /// A follower can time out between two heartbeats.
    LateHeartbeats,
    /// The election timers of these servers can run out before the next heartbeat arrives.
    AboutToTimeOut(Vec<NodeId>),
    /// The first server refuses writes while it transfers its leadership to the second.
    Transferring(NodeId, NodeId),
    /// CheckQuorum can depose a leader between two replies.
    ShortQuorumTimeout,
    /// This server has a full disk, so it stops itself when it has to write.
    StopsAtNextWrite(NodeId),
    /// With `storage blocking`, this server does nothing while it waits for its disk.
    BlockedByDisk(NodeId),
    /// With `storage write-first`, this leader sends only entries that its disk has stored.
    SendsFromDisk(NodeId),
    /// A link needs longer than a heartbeat interval for one message.
    LowBandwidth,
    /// A round trip can outlast the shortest election timeout.
    SlowRoundTrip,
    /// A write to the disks of these servers can outlast the shortest election timeout.
    SlowDisks(Vec<NodeId>),
    /// A leader needs longer than a heartbeat interval to handle the replies to one heartbeat.
    Overloaded,
    /// The worst link between voters loses this percentage of its messages.
    HeavyLoss(u32),
    /// The election timeouts differ by less than the latency.
    SimilarTimeouts,
    /// The servers differ in their timeouts, clocks, disks or links, or a timeout is fixed.
    UnevenRace,
    /// This leader was deposed in a trial.
    DeposedInTrial(NodeId),
    /// This leader committed one write in a trial, but no more.
    StopsInTrial(NodeId),
    /// The cluster seemed stuck, but a trial elected a leader that committed a write.
    RecoversInTrial,
    /// These voters acknowledged no write in a trial of this length.
    LagInTrial(Vec<NodeId>, Duration),
}

/// One of the lists of voters in a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterList {
    /// The configuration is not joint.
    Only,
    /// The new voters of a joint configuration.
    New,
    /// Its old voters.
    Old,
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
    /// The voter has granted its vote, but the link back is cut.
    VoteLost,
    /// The voter has refused the candidate, and the link back is cut.
    RefusalLost,
    /// It is not connected to the largest group of voters.
    CutOff,
    /// Its disk is stalled.
    Stalled,
    /// The server's disk is full.
    DiskFull,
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
    SpareServers(u32),
    /// `load C1 stop`
    StopLoad(ClientId),
    /// `restart S1`
    Restart(NodeId),
    /// `resume S1`
    Resume(NodeId),
    /// `crash S1`
    CrashFirst(NodeId),
    /// `until Query` or `until Request`, and then `crash S1`, to lose a request in a crash.
    CrashAfter(NodeId, PacketKind),
    /// `replicate`, so that a follower learns who leads.
    ReplicateFirst,
    /// `hold all …` or `drop all …`
    PlanAll(Plan),
    /// `until received`
    UntilReceived,
    /// `until stored`, to stop in a joint configuration.
    StayJoint,
    /// `replicate`, to get a new lease.
    RenewLease,
    /// `set inflight 2`
    Inflight(u32),
    /// `set stickiness on`, without which there are no leases.
    Stickiness,
    /// `set pre-vote on`, for a rule that needs this setting.
    Enable(&'static str),
    /// Move a `set` or `off` above the first step, where it ends no lease.
    MoveUp,
    /// Delete a `restart` of this server, which an earlier line has restarted.
    AlreadyRestarted(NodeId),
    /// `hold all S1->S2` or `drop all S1->S2`, to take the heartbeats too.
    WithHeartbeats(Plan),
    /// `deliver all S2->S1 to S2`, so that no other server takes part. Without `all` unless the flag is set.
    DeliverOnly(Plan, bool),
    /// `set fsync S1 1s` and `until committed`, so that this server's early acknowledgement arrives before it loses power.
    SlowSync(NodeId),
}
