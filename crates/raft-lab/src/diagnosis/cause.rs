//! The causes of a time without a leader, without progress or without answers.

use super::quorum::{Missing, Quorum};
use raft_core::{Duration, NodeId};

/// Why a cluster had no leader, or a leader made no progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Too few voters run and are connected.
    NoMajority {
        /// The voters, and which of them are missing.
        quorum: Quorum,
    },
    /// The leader went down.
    LeaderStopped {
        /// The leader.
        leader: NodeId,
    },
    /// The leader's process stood still.
    LeaderPaused {
        /// The leader.
        leader: NodeId,
    },
    /// The leader was cut off from a majority.
    LeaderCutOff {
        /// The leader.
        leader: NodeId,
    },
    /// A removed server, or one that was never a voter, asks for votes.
    Removed {
        /// The server.
        server: NodeId,
    },
    /// A server came back with a higher term.
    Returned {
        /// The server.
        server: NodeId,
    },
    /// A server does not hear the leader, but others hear the server.
    Deaf {
        /// The server.
        server: NodeId,
    },
    /// Two servers do not hear each other. Whichever does not lead asks the others for votes.
    Apart {
        /// One of them.
        a: NodeId,
        /// The other.
        b: NodeId,
    },
    /// A follower's process stood still for longer than its election timeout.
    StoodStill {
        /// The follower.
        server: NodeId,
    },
    /// The leader sent no heartbeats, because it waited for its disk.
    SilentDisk {
        /// The leader.
        leader: NodeId,
    },
    /// The leader sent no heartbeat within an election timeout.
    RareHeartbeats,
    /// The network lost heartbeats or votes.
    LostMessages,
    /// Messages take as long as election timeouts.
    SlowLinks,
    /// Disks take as long as election timeouts.
    SlowDisks,
    /// Several servers asked for votes at the same time.
    SplitVotes,
    /// The leader heard from no majority for an election timeout and stepped down.
    LateReplies {
        /// The leader.
        leader: NodeId,
    },
    /// The leader hears no majority, but its heartbeats arrive.
    DeafLeader {
        /// The leader.
        leader: NodeId,
    },
    /// The leader's disk does not finish, but its heartbeats go on.
    HungDisk {
        /// The leader.
        leader: NodeId,
    },
    /// The disks of followers that the majority needs do not finish.
    SlowFollowers {
        /// The followers.
        servers: Vec<NodeId>,
    },
    /// A follower that the majority needs gets or restores a snapshot.
    Snapshot {
        /// The follower.
        server: NodeId,
    },
    /// A follower gets one snapshot after the other and never reaches the leader's log.
    NeverCatchesUp {
        /// The follower.
        server: NodeId,
    },
    /// No client that waits can reach the leader.
    ClientsCutOff {
        /// The leader.
        leader: NodeId,
    },
    /// The leader has committed more than it has applied.
    SlowApply {
        /// The leader.
        leader: NodeId,
    },
    /// Messages arrive faster than the leader handles them.
    Overloaded {
        /// The leader.
        leader: NodeId,
    },
    /// The leader hands over to a server and refuses everything meanwhile.
    HandingOver {
        /// The leader.
        leader: NodeId,
        /// The server that is to lead.
        to: NodeId,
    },
    /// The leader has committed all that it got, but clients wait.
    NotAsked {
        /// The leader.
        leader: NodeId,
    },
    /// Followers wait for their disks and send nothing meanwhile, so the leader steps down.
    SilentFollowers {
        /// The leader.
        leader: NodeId,
        /// The followers.
        servers: Vec<NodeId>,
    },
    /// A server asked for votes while voters that it needed did not take part.
    VotersAway {
        /// The server.
        candidate: NodeId,
        /// The voters.
        away: Vec<Missing>,
    },
    /// An election needs voters whose disks are much slower than the others.
    VotersDisks {
        /// The voters.
        servers: Vec<NodeId>,
    },
    /// A server stopped during its election, or just after it.
    CandidateStopped {
        /// The server.
        candidate: NodeId,
    },
    /// A server asks for votes, but others have a later log or term.
    CandidateBehind {
        /// The server.
        candidate: NodeId,
    },
    /// A voter refuses its vote, because it has just heard from a leader.
    VoterHearsLeader {
        /// The voter.
        voter: NodeId,
    },
    /// The servers wait for their first leader.
    NoLeaderYet,
    /// A follower that the majority needs lacks entries that are already committed.
    CatchingUp {
        /// The follower.
        server: NodeId,
    },
    /// The network loses entries or their acknowledgements.
    LostEntries {
        /// The leader.
        leader: NodeId,
    },
    /// Entries reach a majority later than clients need them there.
    SlowReplication {
        /// The leader.
        leader: NodeId,
    },
    /// The leader has no entry of its own term, so it commits nothing and answers no read.
    NoOwnEntry {
        /// The leader.
        leader: NodeId,
    },
    /// A client waits for one server, while the cluster goes on.
    AskedServer {
        /// The server.
        server: NodeId,
        /// What is wrong with it.
        why: WhyUnanswered,
    },
    /// The events do not show why.
    Unknown,
}

/// Why a server gives a client no result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyUnanswered {
    /// It is down.
    Down,
    /// Its process is paused.
    Paused,
    /// Messages between it and the client do not pass.
    CutOff,
    /// The messages of the operation travel for too long.
    SlowLink,
    /// The network loses messages of the operation.
    LossyLink,
    /// It waits for its disk.
    Disk,
    /// Messages arrive faster than it handles them.
    Busy,
    /// It has committed more than it has applied.
    Applies,
    /// It lacks entries that the leader has committed.
    Behind,
    /// It has no contact with the leader.
    NoLeader,
    /// It has asked the leader and waits for the answer.
    WaitsForLeader,
    /// It believes that it leads, but the majority follows another server.
    Replaced,
    /// It does not lead, and says so.
    Refuses,
}

/// What was measured while a cause had its effect.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Measured {
    /// The longest time that a disk needed.
    pub disk: Duration,
    /// The longest time that a message between servers needed.
    pub link: Duration,
    /// The shortest election timeout that a server drew.
    pub timeout: Duration,
}

impl Measured {
    /// The slowest disk and link of both, and the shortest timeout.
    pub(super) fn max(self, other: Measured) -> Measured {
        Measured {
            disk: self.disk.max(other.disk),
            link: self.link.max(other.link),
            timeout: self.timeout.min(other.timeout),
        }
    }
}

impl Cause {
    /// Whether a server deposes a leader that could go on.
    pub(super) fn is_disturbance(&self) -> bool {
        matches!(
            self,
            Cause::Removed { .. }
                | Cause::Returned { .. }
                | Cause::Deaf { .. }
                | Cause::Apart { .. }
                | Cause::StoodStill { .. }
        )
    }

    /// A word for programs, which does not change.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Cause::NoMajority { .. } => "no-majority",
            Cause::LeaderStopped { .. } => "leader-stopped",
            Cause::LeaderPaused { .. } => "leader-paused",
            Cause::LeaderCutOff { .. } => "leader-cut-off",
            Cause::Removed { .. } => "removed-server",
            Cause::Returned { .. } => "returned-server",
            Cause::Deaf { .. } => "deaf-server",
            Cause::Apart { .. } => "servers-apart",
            Cause::StoodStill { .. } => "server-paused",
            Cause::SilentDisk { .. } => "leader-waits-for-disk",
            Cause::RareHeartbeats => "rare-heartbeats",
            Cause::LostMessages => "lost-messages",
            Cause::SlowLinks => "slow-links",
            Cause::SlowDisks => "slow-disks",
            Cause::SplitVotes => "split-votes",
            Cause::LateReplies { .. } => "late-replies",
            Cause::DeafLeader { .. } => "deaf-leader",
            Cause::HungDisk { .. } => "leader-disk",
            Cause::SlowFollowers { .. } => "follower-disks",
            Cause::Snapshot { .. } => "snapshot",
            Cause::NeverCatchesUp { .. } => "never-catches-up",
            Cause::ClientsCutOff { .. } => "clients-cut-off",
            Cause::SlowApply { .. } => "slow-apply",
            Cause::Overloaded { .. } => "leader-overloaded",
            Cause::HandingOver { .. } => "handing-over",
            Cause::NotAsked { .. } => "leader-not-asked",
            Cause::SilentFollowers { .. } => "followers-wait-for-disks",
            Cause::VotersAway { .. } => "election-without-voters",
            Cause::VotersDisks { .. } => "voter-disks",
            Cause::CandidateStopped { .. } => "candidate-stopped",
            Cause::CandidateBehind { .. } => "candidate-behind",
            Cause::VoterHearsLeader { .. } => "voter-hears-leader",
            Cause::NoLeaderYet => "no-leader-yet",
            Cause::CatchingUp { .. } => "catching-up",
            Cause::LostEntries { .. } => "lost-entries",
            Cause::SlowReplication { .. } => "slow-replication",
            Cause::NoOwnEntry { .. } => "no-own-entry",
            Cause::AskedServer { .. } => "asked-server",
            Cause::Unknown => "unknown",
        }
    }

    /// The servers that it is about.
    #[must_use]
    pub fn servers(&self) -> Vec<NodeId> {
        match self {
            Cause::NoMajority { quorum } => quorum.missing.iter().map(|missing| missing.server).collect(),
            Cause::LeaderStopped { leader }
            | Cause::LeaderPaused { leader }
            | Cause::LeaderCutOff { leader }
            | Cause::SilentDisk { leader }
            | Cause::LateReplies { leader }
            | Cause::DeafLeader { leader }
            | Cause::HungDisk { leader }
            | Cause::ClientsCutOff { leader }
            | Cause::NotAsked { leader }
            | Cause::Overloaded { leader }
            | Cause::LostEntries { leader }
            | Cause::SlowReplication { leader }
            | Cause::NoOwnEntry { leader }
            | Cause::SlowApply { leader } => vec![*leader],
            Cause::HandingOver { leader, to } => vec![*leader, *to],
            Cause::Removed { server }
            | Cause::Returned { server }
            | Cause::Deaf { server }
            | Cause::StoodStill { server }
            | Cause::Snapshot { server }
            | Cause::CatchingUp { server }
            | Cause::AskedServer { server, .. }
            | Cause::CandidateStopped { candidate: server }
            | Cause::CandidateBehind { candidate: server }
            | Cause::VoterHearsLeader { voter: server }
            | Cause::NeverCatchesUp { server } => vec![*server],
            Cause::Apart { a, b } => vec![*a, *b],
            Cause::SlowFollowers { servers }
            | Cause::SilentFollowers { servers, .. }
            | Cause::VotersDisks { servers } => servers.clone(),
            Cause::VotersAway { away, .. } => away.iter().map(|missing| missing.server).collect(),
            Cause::RareHeartbeats
            | Cause::LostMessages
            | Cause::SlowLinks
            | Cause::SlowDisks
            | Cause::SplitVotes
            | Cause::NoLeaderYet
            | Cause::Unknown => Vec::new(),
        }
    }
}
