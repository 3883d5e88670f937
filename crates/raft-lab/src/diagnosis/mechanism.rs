//! How a trouble comes about, as far as the events of the run show it.

use super::quorum::{Missing, Quorum};
use raft_core::{Duration, NodeId};
use raft_scenario::{Command, Fault, Scope, Setting};

/// What the observer saw while a cluster had no leader, or a leader made no progress.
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
        /// Whether it stopped itself, because its disk was full.
        disk_full: bool,
    },
    /// The leader removed itself, and stepped down.
    LeaderRemoved {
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
    /// A removed server asks for votes.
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
    /// A follower's election timer expired while its process was paused.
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
    /// The network lost or held back heartbeats.
    LostMessages,
    /// Messages take as long as election timeouts.
    SlowLinks,
    /// Disks take as long as election timeouts.
    SlowDisks,
    /// Several servers asked for votes at the same time.
    SplitVotes,
    /// The leader heard from no majority in time and stepped down.
    LateReplies {
        /// The leader.
        leader: NodeId,
    },
    /// The leader hears no majority, but its heartbeats arrive.
    DeafLeader {
        /// The leader.
        leader: NodeId,
    },
    /// The leader waits for its disk, but stays the leader.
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
    /// A follower stores entries more slowly than the others commit them.
    FallsBehind {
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
    /// The leader hands over to a server.
    HandingOver {
        /// The leader.
        leader: NodeId,
        /// The server that is to lead.
        to: NodeId,
    },
    /// No pending request has reached the leader.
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
    /// The servers wait for their first leader.
    NoLeaderYet,
    /// The leader has no entry of its own term, so it commits nothing and answers no read.
    NoOwnEntry {
        /// The leader.
        leader: NodeId,
    },
    /// A client asks a server that does not lead, and never the leader.
    AskedServer {
        /// The server.
        server: NodeId,
    },
    /// The events do not show how, or what they suggest does not agree with the cause.
    Unknown,
}

/// How a line of a scenario fits a mechanism.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fit {
    /// It is the kind of line that acts in this way: a slow disk, for a leader that waits for its disk.
    Suspect,
    /// The mechanism only states what happened, such as that the leader went down. So it holds whatever the line is.
    Possible,
    /// The line cannot act in this way.
    Unrelated,
}

/// What was measured during a trouble.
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

    /// The follower whose own state is the trouble. The same mechanism on another follower is another trouble.
    /// Leaders do not count, because the seed decides who leads.
    pub(super) fn follower(&self) -> Option<NodeId> {
        match self {
            Mechanism::Removed { server }
            | Mechanism::Returned { server }
            | Mechanism::Deaf { server }
            | Mechanism::StoodStill { server }
            | Mechanism::Snapshot { server }
            | Mechanism::NeverCatchesUp { server }
            | Mechanism::FallsBehind { server } => Some(*server),
            _ => None,
        }
    }

    /// What it says about this line of a scenario.
    pub(super) fn fit(&self, command: &Command) -> Fit {
        use Command::{Cut, Handle, Isolate, Partition, Plan, PlanAll, Set};
        let slows_disk = |id: &NodeId| match command {
            Command::Stall(server, _) => server == id,
            Set(Setting::Write(scope, _) | Setting::Fsync(scope, _)) => {
                [Scope::All, Scope::Server(*id)].contains(scope)
            }
            _ => false,
        };
        let loses_messages = matches!(
            command,
            Partition(_) | Isolate(_) | Cut(_) | Plan(_) | PlanAll(_) | Handle(..) | Set(Setting::Loss(..))
        );
        let needs = |is_such_a_line| {
            if is_such_a_line {
                Fit::Suspect
            } else {
                Fit::Unrelated
            }
        };
        match self {
            Mechanism::SilentDisk { .. }
            | Mechanism::HungDisk { .. }
            | Mechanism::SlowFollowers { .. }
            | Mechanism::SilentFollowers { .. }
            | Mechanism::VotersDisks { .. } => needs(self.servers().iter().any(slows_disk)),
            Mechanism::SlowDisks => needs(matches!(
                command,
                Command::Stall(..) | Set(Setting::Write(..) | Setting::Fsync(..))
            )),
            Mechanism::LeaderCutOff { .. }
            | Mechanism::Returned { .. }
            | Mechanism::Deaf { .. }
            | Mechanism::Apart { .. }
            | Mechanism::DeafLeader { .. }
            | Mechanism::ClientsCutOff { .. }
            | Mechanism::LostMessages => needs(loses_messages),
            Mechanism::NotAsked { .. } => needs(loses_messages || matches!(command, Command::Fault(..))),
            Mechanism::SlowLinks => needs(matches!(
                command,
                Set(Setting::Latency(..) | Setting::Bandwidth(..))
            )),
            Mechanism::StoodStill { .. } => {
                needs(matches!(command, Command::Fault(Fault::Pause | Fault::Freeze, _)))
            }
            Mechanism::RareHeartbeats => needs(matches!(
                command,
                Set(Setting::Heartbeat(_) | Setting::ElectionTimeout(..))
            )),
            Mechanism::SlowApply { .. } => needs(matches!(command, Set(Setting::Apply(_)))),
            Mechanism::Overloaded { .. } => needs(matches!(command, Set(Setting::MessageCost(_)))),
            Mechanism::HandingOver { .. } => needs(matches!(command, Command::Transfer(..))),
            Mechanism::Snapshot { .. } | Mechanism::NeverCatchesUp { .. } => match command {
                Set(Setting::Restore(_) | Setting::Bandwidth(..)) => Fit::Suspect,
                _ => Fit::Possible,
            },
            Mechanism::NoMajority { .. }
            | Mechanism::LeaderStopped { .. }
            | Mechanism::LeaderRemoved { .. }
            | Mechanism::LeaderPaused { .. }
            | Mechanism::Removed { .. }
            | Mechanism::LateReplies { .. }
            | Mechanism::FallsBehind { .. }
            | Mechanism::VotersAway { .. }
            | Mechanism::SplitVotes
            | Mechanism::NoLeaderYet
            | Mechanism::NoOwnEntry { .. }
            | Mechanism::AskedServer { .. } => Fit::Possible,
            Mechanism::Unknown => Fit::Unrelated,
        }
    }

    /// A word for programs, which does not change.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Mechanism::NoMajority { .. } => "no-majority",
            Mechanism::LeaderStopped { .. } => "leader-stopped",
            Mechanism::LeaderRemoved { .. } => "leader-removed",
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
            Mechanism::FallsBehind { .. } => "falls-behind",
            Mechanism::ClientsCutOff { .. } => "clients-cut-off",
            Mechanism::SlowApply { .. } => "slow-apply",
            Mechanism::Overloaded { .. } => "leader-overloaded",
            Mechanism::HandingOver { .. } => "handing-over",
            Mechanism::NotAsked { .. } => "leader-not-asked",
            Mechanism::SilentFollowers { .. } => "followers-wait-for-disks",
            Mechanism::VotersAway { .. } => "election-without-voters",
            Mechanism::VotersDisks { .. } => "voter-disks",
            Mechanism::NoLeaderYet => "no-leader-yet",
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
            Mechanism::LeaderStopped { leader, .. }
            | Mechanism::LeaderRemoved { leader }
            | Mechanism::LeaderPaused { leader }
            | Mechanism::LeaderCutOff { leader }
            | Mechanism::SilentDisk { leader }
            | Mechanism::LateReplies { leader }
            | Mechanism::DeafLeader { leader }
            | Mechanism::HungDisk { leader }
            | Mechanism::ClientsCutOff { leader }
            | Mechanism::NotAsked { leader }
            | Mechanism::Overloaded { leader }
            | Mechanism::NoOwnEntry { leader }
            | Mechanism::SlowApply { leader } => vec![*leader],
            Mechanism::HandingOver { leader, to } => vec![*leader, *to],
            Mechanism::Removed { server }
            | Mechanism::Returned { server }
            | Mechanism::Deaf { server }
            | Mechanism::StoodStill { server }
            | Mechanism::Snapshot { server }
            | Mechanism::AskedServer { server }
            | Mechanism::FallsBehind { server }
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
