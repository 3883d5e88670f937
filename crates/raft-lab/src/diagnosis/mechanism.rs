//! The causes of a time without a leader, without progress or without answers.

use super::quorum::{Missing, Quorum};
use raft_core::{Duration, NodeId};

/// Why a cluster had no leader, or a leader made no progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mechanism {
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

impl Mechanism {
    /// Whether a server deposes a leader that could go on.
    pub(super) fn is_disturbance(&self) -> bool {
        matches!(
            self,
            Mechanism::Removed { .. }
                | Mechanism::Returned { .. }
                | Mechanism::Deaf { .. }
                | Mechanism::Apart { .. }
                | Mechanism::StoodStill { .. }
        )
    }

    /// A word for programs, which does not change.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Mechanism::NoMajority { .. } => "no-majority",
            Mechanism::LeaderStopped { .. } => "leader-stopped",
            Mechanism::LeaderPaused { .. } => "leader-paused",
            Mechanism::LeaderCutOff { .. } => "leader-cut-off",
            Mechanism::Removed { .. } => "removed-server",
            Mechanism::Returned { .. } => "returned-server",
            Mechanism::Deaf { .. } => "deaf-server",
            Mechanism::Apart { .. } => "servers-apart",
            Mechanism::StoodStill { .. } => "server-paused",
            Mechanism::SilentDisk { .. } => "leader-waits-for-disk",
            Mechanism::RareHeartbeats => "rare-heartbeats",
            Mechanism::LostMessages => "lost-messages",
            Mechanism::SlowLinks => "slow-links",
            Mechanism::SlowDisks => "slow-disks",
            Mechanism::SplitVotes => "split-votes",
            Mechanism::LateReplies { .. } => "late-replies",
            Mechanism::DeafLeader { .. } => "deaf-leader",
            Mechanism::HungDisk { .. } => "leader-disk",
            Mechanism::SlowFollowers { .. } => "follower-disks",
            Mechanism::Snapshot { .. } => "snapshot",
            Mechanism::NeverCatchesUp { .. } => "never-catches-up",
            Mechanism::ClientsCutOff { .. } => "clients-cut-off",
            Mechanism::SlowApply { .. } => "slow-apply",
            Mechanism::Overloaded { .. } => "leader-overloaded",
            Mechanism::HandingOver { .. } => "handing-over",
            Mechanism::NotAsked { .. } => "leader-not-asked",
            Mechanism::SilentFollowers { .. } => "followers-wait-for-disks",
            Mechanism::VotersAway { .. } => "election-without-voters",
            Mechanism::VotersDisks { .. } => "voter-disks",
            Mechanism::CandidateStopped { .. } => "candidate-stopped",
            Mechanism::CandidateBehind { .. } => "candidate-behind",
            Mechanism::VoterHearsLeader { .. } => "voter-hears-leader",
            Mechanism::NoLeaderYet => "no-leader-yet",
            Mechanism::CatchingUp { .. } => "catching-up",
            Mechanism::LostEntries { .. } => "lost-entries",
            Mechanism::SlowReplication { .. } => "slow-replication",
            Mechanism::NoOwnEntry { .. } => "no-own-entry",
            Mechanism::AskedServer { .. } => "asked-server",
            Mechanism::Unknown => "unknown",
        }
    }

    /// The servers that it is about.
    #[must_use]
    pub fn servers(&self) -> Vec<NodeId> {
        match self {
            Mechanism::NoMajority { quorum } => quorum.missing.iter().map(|missing| missing.server).collect(),
            Mechanism::LeaderStopped { leader }
            | Mechanism::LeaderPaused { leader }
            | Mechanism::LeaderCutOff { leader }
            | Mechanism::SilentDisk { leader }
            | Mechanism::LateReplies { leader }
            | Mechanism::DeafLeader { leader }
            | Mechanism::HungDisk { leader }
            | Mechanism::ClientsCutOff { leader }
            | Mechanism::NotAsked { leader }
            | Mechanism::Overloaded { leader }
            | Mechanism::LostEntries { leader }
            | Mechanism::SlowReplication { leader }
            | Mechanism::NoOwnEntry { leader }
            | Mechanism::SlowApply { leader } => vec![*leader],
            Mechanism::HandingOver { leader, to } => vec![*leader, *to],
            Mechanism::Removed { server }
            | Mechanism::Returned { server }
            | Mechanism::Deaf { server }
            | Mechanism::StoodStill { server }
            | Mechanism::Snapshot { server }
            | Mechanism::CatchingUp { server }
            | Mechanism::AskedServer { server, .. }
            | Mechanism::CandidateStopped { candidate: server }
            | Mechanism::CandidateBehind { candidate: server }
            | Mechanism::VoterHearsLeader { voter: server }
            | Mechanism::NeverCatchesUp { server } => vec![*server],
            Mechanism::Apart { a, b } => vec![*a, *b],
            Mechanism::SlowFollowers { servers }
            | Mechanism::SilentFollowers { servers, .. }
            | Mechanism::VotersDisks { servers } => servers.clone(),
            Mechanism::VotersAway { away, .. } => away.iter().map(|missing| missing.server).collect(),
            Mechanism::RareHeartbeats
            | Mechanism::LostMessages
            | Mechanism::SlowLinks
            | Mechanism::SlowDisks
            | Mechanism::SplitVotes
            | Mechanism::NoLeaderYet
            | Mechanism::Unknown => Vec::new(),
        }
    }
}
