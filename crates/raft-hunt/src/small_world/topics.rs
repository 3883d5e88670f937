//! What each rule is about. This decides in which clusters a search looks, and which faults it tries there.

use super::SmallWorld;
use super::client_phrases::*;
use super::header::*;
use super::member_phrases::*;
use super::phrases::*;
use raft_core::{Duration, Rule};
use raft_scenario::Setting::{
    CheckQuorum, ClientRetry, DriftBound, Inflight, MaxEntries, PreVote, SnapshotEvery, Stickiness,
};
use raft_scenario::{Command, Load, LoadKind, Ppm, Scenario};
use raft_sim::ScenarioRng;
use raft_trace::{ClientId, Protocol};

/// Clusters and faults that fit a rule.
pub(crate) struct Topic {
    /// Headers of scenarios. A world has one of them.
    headers: &'static [Header],
    /// Whether S1 becomes leader first. Otherwise this happens in half of the worlds.
    pub(crate) names_the_leader: bool,
    /// Whether clients read by lease.
    pub(crate) leases: bool,
    /// What the search by levels orders, besides its usual commands.
    pub(crate) orders: Option<Orders>,
    /// Faults, each with its weight.
    pub(crate) phrases: &'static [(u32, Phrase)],
}

/// A kind of orders of the operator.
#[derive(Clone, Copy)]
pub(crate) enum Orders {
    /// Add a voter, or remove one.
    Members,
    /// Take a snapshot.
    Snapshots,
}

const ELECTIONS: Topic = Topic {
    headers: &[
        servers(3),
        servers(3).with(&[election_timeout(150, 160)]),
        servers(3).with(&[latency(1, 100)]),
        servers(5).with(&[duplicate(20), election_timeout(150, 160)]),
    ],
    names_the_leader: false,
    leases: false,
    orders: None,
    phrases: &[
        (4, elect),
        (2, bounce_follower),
        (2, mute),
        (1, isolate),
        (1, heal),
    ],
};

const VOTES_ON_DISK: Topic = Topic {
    headers: &[servers(3), servers(3).with(&[fsync(10, 100)])],
    names_the_leader: false,
    leases: false,
    orders: None,
    phrases: &[
        (3, elect),
        (3, lose_power),
        (3, blackout),
        (1, mute),
        (1, slow_disk),
    ],
};

const ENTRIES_ON_DISK: Topic = Topic {
    headers: &[
        servers(3).clients(2).with(&[fsync(10, 100)]),
        servers(3).clients(2),
        servers(3).clients(2).with(&[latency(1, 2), fsync(0, 40)]),
    ],
    names_the_leader: false,
    leases: false,
    orders: None,
    phrases: &[
        (4, blackout),
        (2, lose_power),
        (2, put),
        (2, slow_disk),
        (1, elect),
        (2, usurp),
        (1, interrupt),
        (1, bounce_follower),
    ],
};

const REPLACED_WRITES: Topic = Topic {
    headers: &[servers(3).clients(2)],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: &[
        (4, replace_slow_leader),
        (4, lose_follower),
        (2, put),
        (1, heal),
        (1, interrupt),
    ],
};

const LATE_SNAPSHOTS: Topic = Topic {
    headers: &[
        servers(3).clients(2).with(&[latency(1, 100)]),
        servers(3).clients(2).with(&[latency(1, 300)]),
    ],
    names_the_leader: true,
    leases: false,
    orders: Some(Orders::Snapshots),
    phrases: &[(5, snapshot_twice), (4, succeed), (5, lose_follower)],
};

const LOGS: Topic = Topic {
    headers: &[
        servers(3).clients(2),
        servers(3).clients(2).with(&[MaxEntries(1)]),
        servers(3).clients(2).with(&[Inflight(4)]),
        servers(3)
            .clients(2)
            .with(&[latency(1, 100), Inflight(4), MaxEntries(1), duplicate(20)]),
    ],
    names_the_leader: false,
    leases: false,
    orders: None,
    phrases: &[
        (4, usurp),
        (3, interrupt),
        (3, succeed),
        (2, load),
        (2, elect_apart),
        (2, regroup),
        (2, bounce_leader),
        (2, bounce_follower),
        (3, delay),
        (2, mute),
        (1, isolate),
        (2, put),
        (2, elect),
        (2, heal),
        (1, slow_link),
        (1, pause),
    ],
};

const OLD_REPLIES: Topic = Topic {
    headers: &[
        servers(3)
            .clients(2)
            .with(&[fsync_of_s1(60), latency_to_s1(2, 300)]),
        servers(3)
            .clients(2)
            .with(&[fsync_of_s1(100), latency_to_s1(2, 500)]),
    ],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: &[
        (4, lose_power),
        (4, elect_silent),
        (3, bounce_follower),
        (3, put),
        (1, succeed),
        (1, mute),
    ],
};

const FIGURE_8: Topic = Topic {
    headers: &[servers(3).with(&[MaxEntries(1)])],
    names_the_leader: false,
    leases: false,
    orders: None,
    phrases: &[(8, elect_apart), (1, elect), (1, regroup)],
};

const SNAPSHOTS: Topic = Topic {
    headers: &[
        servers(3).clients(2),
        servers(3).clients(2).with(&[SnapshotEvery(Some(2))]),
        servers(3)
            .clients(2)
            .with(&[SnapshotEvery(Some(1)), duplicate(20)]),
        servers(3)
            .clients(2)
            .with(&[SnapshotEvery(Some(1)), duplicate(50), latency(1, 100)]),
    ],
    names_the_leader: false,
    leases: false,
    orders: Some(Orders::Snapshots),
    phrases: &[
        (3, usurp),
        (3, snapshot),
        (2, succeed),
        (2, load),
        (3, bounce_follower),
        (2, delay),
        (2, put),
        (1, isolate),
        (1, heal),
        (2, interrupt),
    ],
};

const MEMBERS: Topic = Topic {
    headers: &[
        servers(4).voters(3),
        servers(5).voters(3),
        servers(3),
        servers(5).voters(4),
        servers(4),
    ],
    names_the_leader: false,
    leases: false,
    orders: Some(Orders::Members),
    phrases: &[
        (4, change),
        (4, change_apart),
        (3, replace_voters),
        (3, rush_change),
        (3, regroup),
        (1, elect_apart),
        (2, usurp),
        (2, elect),
        (2, bounce_leader),
        (2, bounce_follower),
        (1, isolate),
        (2, mute),
        (1, put),
        (2, heal),
    ],
};

const MEMBERS_ON_DISK: Topic = Topic {
    orders: Some(Orders::Snapshots),
    ..MEMBERS
};

const READS: Topic = Topic {
    headers: &[
        servers(3).clients(2),
        servers(3)
            .clients(2)
            .with(&[heartbeat(100), election_timeout(1_000, 2_000), latency(1, 100)]),
        servers(3).clients(2).with(&[
            heartbeat(300),
            election_timeout(1_000, 10_000),
            latency(1, 1),
            latency_to_s1(2, 200),
            latency_to_s1(3, 200),
        ]),
    ],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: &[
        (5, read_behind),
        (2, read),
        (1, usurp),
        (1, mute),
        (1, interrupt),
        (1, succeed),
        (1, slow_link),
        (1, put),
        (1, elect),
    ],
};

const LEASE_FAULTS: &[(u32, Phrase)] = &[
    (5, read_lease_behind),
    (2, read_by_lease),
    (2, transfer),
    (2, bounce_follower),
    (1, mute),
    (1, elect),
];

const LEASES: Topic = Topic {
    headers: &[servers(3).clients(2).with(&[
        election_timeout(150, 10_000),
        latency(1, 1),
        fsync(1, 1),
        Stickiness(true),
    ])],
    names_the_leader: true,
    leases: true,
    orders: None,
    phrases: LEASE_FAULTS,
};

const LEASES_WITH_SLOW_REPLIES: Topic = Topic {
    headers: &[servers(3).clients(2).with(&[
        election_timeout(150, 10_000),
        latency(1, 1),
        latency_to_s1(2, 100),
        latency_to_s1(3, 100),
        heartbeat(120),
        Stickiness(true),
    ])],
    names_the_leader: true,
    leases: true,
    orders: None,
    phrases: LEASE_FAULTS,
};

const LEASES_WITH_DRIFT: Topic = Topic {
    headers: &[servers(3).clients(2).with(&[
        election_timeout(150, 10_000),
        latency(1, 1),
        fsync(1, 1),
        Stickiness(true),
        DriftBound(Ppm(200_000)),
        drift(1, -20),
        drift(2, 20),
        drift(3, 20),
    ])],
    names_the_leader: true,
    leases: true,
    orders: None,
    phrases: LEASE_FAULTS,
};

const CLIENTS: Topic = Topic {
    headers: &[
        servers(3).clients(2),
        servers(3)
            .clients(2)
            .with(&[ClientRetry(Some(Duration::millis(50)))]),
    ],
    names_the_leader: false,
    leases: false,
    orders: None,
    phrases: &[(3, lose_answer), (2, put), (1, interrupt), (1, mute)],
};

const PROGRESS: &[(u32, Phrase)] = &[
    (3, deafen),
    (3, mute),
    (2, isolate),
    (2, heal),
    (2, interrupt),
    (2, bounce_follower),
    (1, usurp),
    (1, elect),
];

const TIMERS: Topic = Topic {
    headers: &[
        servers(3),
        servers(3).with(&[election_timeout(200, 200), latency(10, 10), drift(3, 50)]),
        servers(3).with(&[
            election_timeout(200, 200),
            heartbeat(20),
            latency(60, 60),
            drift(2, -5),
            drift(3, -10),
        ]),
    ],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: PROGRESS,
};

const PRE_VOTE: Topic = Topic {
    headers: &[servers(3).with(&[PreVote(true)])],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: PROGRESS,
};

const PRE_VOTE_LATER: Topic = Topic {
    headers: &[servers(3), servers(3).with(&[PreVote(true)])],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: &[
        (3, start_pre_vote),
        (4, leave_alone),
        (3, usurp),
        (2, interrupt),
        (2, regroup),
        (2, isolate),
        (2, heal),
        (1, succeed),
    ],
};

const STICKINESS: Topic = Topic {
    headers: &[servers(3).with(&[Stickiness(true)])],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: PROGRESS,
};

const CHECK_QUORUM: Topic = Topic {
    headers: &[servers(3).with(&[PreVote(true), CheckQuorum(true)])],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: PROGRESS,
};

const LOST_ENTRIES: Topic = Topic {
    headers: &[
        servers(2).clients(2).with(&[Inflight(2), MaxEntries(1)]),
        servers(3).clients(2).with(&[Inflight(2)]),
    ],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: PROGRESS,
};

const MEMBERS_PROGRESS: Topic = Topic {
    headers: &[servers(4).voters(3), servers(6).voters(3), servers(3).voters(1)],
    names_the_leader: true,
    leases: false,
    orders: Some(Orders::Members),
    phrases: &[
        (4, change),
        (3, change_unheard),
        (3, promote),
        (3, mute),
        (3, interrupt),
        (2, bounce_follower),
        (1, isolate),
        (1, deafen),
    ],
};

const TRANSFERS: Topic = Topic {
    headers: &[
        servers(3).clients(2),
        servers(3).clients(2).with(&[MaxEntries(1), latency(10, 10)]),
    ],
    names_the_leader: true,
    leases: false,
    orders: None,
    phrases: &[
        (5, transfer),
        (2, mute),
        (2, interrupt),
        (2, bounce_follower),
        (1, put),
    ],
};

/// Faults that every cluster must survive.
const FAULTS: &[(u32, Phrase)] = &[
    (2, elect),
    (2, usurp),
    (2, interrupt),
    (2, bounce_follower),
    (2, lose_power),
    (2, blackout),
    (2, mute),
    (1, isolate),
    (1, heal),
    (1, delay),
    (1, pause),
    (1, slow_disk),
    (1, slow_link),
    (1, read_behind),
    (1, elect_apart),
];

/// Faults that do not depend on Raft.
const PLAIN_FAULTS: &[(u32, Phrase)] = &[
    (2, bounce_follower),
    (2, lose_power),
    (2, blackout),
    (2, mute),
    (1, isolate),
    (1, heal),
    (1, pause),
];

/// The faults for scenarios of a user.
pub(super) fn around(protocol: Protocol) -> &'static [(u32, Phrase)] {
    if protocol == Protocol::Raft {
        FAULTS
    } else {
        PLAIN_FAULTS
    }
}

impl Topic {
    /// What the rule is about.
    pub(crate) fn of(rule: Rule) -> &'static Topic {
        match rule {
            Rule::OneVote | Rule::ElectionMajority | Rule::CountVotersOnce | Rule::VotesOfThisTerm => {
                &ELECTIONS
            }
            Rule::DurableVote | Rule::SyncedVote => &VOTES_ON_DISK,
            Rule::SyncedAck | Rule::SyncedOwnCopy => &ENTRIES_ON_DISK,
            Rule::UpToDateVote
            | Rule::TermBeforeIndex
            | Rule::LogCheck
            | Rule::TruncateOnConflict
            | Rule::AckWhatWasSent
            | Rule::StaleAppend
            | Rule::CommitMajority
            | Rule::CommitWhatWasSent
            | Rule::CommitAfterCheck => &LOGS,
            Rule::SyncedAsStands => &REPLACED_WRITES,
            Rule::KeepWhatFollows => &LATE_SNAPSHOTS,
            Rule::StaleAck => &OLD_REPLIES,
            Rule::OwnTermCommit => &FIGURE_8,
            Rule::DropWhatConflicts => &SNAPSHOTS,
            Rule::EffectiveWhenAppended
            | Rule::OneChangeAtATime
            | Rule::OwnTermChange
            | Rule::BothMajorities
            | Rule::RollBackConfiguration
            | Rule::RemovedDoesNotCount => &MEMBERS,
            Rule::ConfigurationFromDisk => &MEMBERS_ON_DISK,
            Rule::OwnTermRead
            | Rule::ReadRound
            | Rule::ReadMajority
            | Rule::ReadRoundAfter
            | Rule::FreshRounds => &READS,
            Rule::LeaseAfterRestart | Rule::LeaseLostByTransfer => &LEASES,
            Rule::LeaseFromSending => &LEASES_WITH_SLOW_REPLIES,
            Rule::LeaseDrift => &LEASES_WITH_DRIFT,
            Rule::ClientSession => &CLIENTS,
            Rule::TimerOnlyWhenHeard | Rule::TimerOnVote => &TIMERS,
            Rule::PreVote | Rule::PreVoteStickiness => &PRE_VOTE,
            Rule::PreVoteAnswered => &PRE_VOTE_LATER,
            Rule::LeaderStickiness => &STICKINESS,
            Rule::CheckQuorum => &CHECK_QUORUM,
            Rule::AskForAll => &LOST_ENTRIES,
            Rule::LeaveJoint | Rule::LearnersVote | Rule::PromoteCaughtUp | Rule::ServeStrangers => {
                &MEMBERS_PROGRESS
            }
            Rule::TransferCaughtUp | Rule::TransferRefusesProposals | Rule::TransferAborts => &TRANSFERS,
        }
    }

    /// A scenario without commands.
    pub(crate) fn header(&self, rng: &mut ScenarioRng) -> Scenario {
        rng.one_of(self.headers).scenario()
    }

    /// Lets the clients write all the time, to see whether they are served.
    pub(crate) fn load(&self, world: &mut SmallWorld) {
        for n in 1..=world.scenario.clients {
            let time = Duration::millis(world.rng.one_of(&[5, 20, 100]));
            world.act(Command::Load {
                client: ClientId(n),
                load: Load::every(LoadKind::Put, time),
            });
        }
    }
}
