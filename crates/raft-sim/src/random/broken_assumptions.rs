//! Random scenarios beyond Raft's fault model. Each kind breaks one assumption of the protocol, and its faults target
//! the parts that depend on that assumption.

use super::ScenarioBuilder;
use super::faults::{AddFault, FAULTS};
use super::scenario_rng::span_ms;
use super::setup::{ReadModes, load};
use raft_core::{Duration, NodeId, ReadMode, Rule};
use raft_scenario::{
    Command, Contact, DiskMode, Fault, Keys, Load, LoadKind, Pace, Ppm, Scenario, Scope, Setting,
};
use raft_trace::{ClientId, Endpoint, Operation};

/// An assumption of Raft that a scenario breaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum BrokenAssumption {
    /// Servers acknowledge entries before they are on disk, and the power fails.
    EarlyAck,
    /// Servers send votes before they are on disk, and the power fails.
    EarlyVote,
    /// One server's disk claims to have synced writes and loses them when the power fails.
    LyingDisk,
    /// The disks of a majority do this from the start, so they are empty after a loss of power.
    LostDisks,
    /// Servers start again with empty disks.
    WipedDisks,
    /// Servers acknowledge entries and votes that they sync only later, and the power fails.
    LateSync,
    /// Clocks drift apart further than leases tolerate.
    Drift,
    /// A leader's clock jumps back while the leader has a lease.
    ClockBack,
    /// Servers start again with older copies of their disks.
    OldBackups,
    /// A leader's machine freezes with its clock while the leader has a lease.
    FrozenClock,
}

impl BrokenAssumption {
    /// All variants.
    pub const ALL: &[BrokenAssumption] = &[
        BrokenAssumption::EarlyAck,
        BrokenAssumption::EarlyVote,
        BrokenAssumption::LyingDisk,
        BrokenAssumption::LostDisks,
        BrokenAssumption::WipedDisks,
        BrokenAssumption::LateSync,
        BrokenAssumption::Drift,
        BrokenAssumption::ClockBack,
        BrokenAssumption::OldBackups,
        BrokenAssumption::FrozenClock,
    ];

    /// The name: `early-ack`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            BrokenAssumption::EarlyAck => "early-ack",
            BrokenAssumption::EarlyVote => "early-vote",
            BrokenAssumption::LyingDisk => "lying-disk",
            BrokenAssumption::LostDisks => "lost-disks",
            BrokenAssumption::WipedDisks => "wiped-disks",
            BrokenAssumption::LateSync => "late-sync",
            BrokenAssumption::Drift => "drift",
            BrokenAssumption::ClockBack => "clock-back",
            BrokenAssumption::OldBackups => "old-backups",
            BrokenAssumption::FrozenClock => "frozen-clock",
        }
    }

    /// Describes what goes wrong.
    #[must_use]
    pub const fn sentence(self) -> &'static str {
        match self {
            BrokenAssumption::EarlyAck => {
                "servers acknowledge entries before they are on disk, and the power fails"
            }
            BrokenAssumption::EarlyVote => "servers send votes before they are on disk, and the power fails",
            BrokenAssumption::LyingDisk => {
                "a disk claims to have synced writes and loses them when the power fails"
            }
            BrokenAssumption::LostDisks => "the disks of a majority lose everything when the power fails",
            BrokenAssumption::WipedDisks => "servers start again with empty disks",
            BrokenAssumption::LateSync => "servers sync only every so often, and the power fails",
            BrokenAssumption::ClockBack => "a leader's clock jumps back while it has a lease",
            BrokenAssumption::Drift => "clocks drift apart further than leases tolerate",
            BrokenAssumption::OldBackups => "servers start again with older copies of their disks",
            BrokenAssumption::FrozenClock => "a leader's machine freezes with its clock while it has a lease",
        }
    }

    /// The read modes that the scenario needs. `None`: any.
    fn reads(self) -> Option<ReadModes> {
        match self {
            BrokenAssumption::EarlyAck
            | BrokenAssumption::EarlyVote
            | BrokenAssumption::LyingDisk
            | BrokenAssumption::LostDisks
            | BrokenAssumption::WipedDisks
            | BrokenAssumption::OldBackups
            | BrokenAssumption::LateSync => None,
            BrokenAssumption::Drift | BrokenAssumption::ClockBack | BrokenAssumption::FrozenClock => {
                Some(ReadModes::Only(Some(ReadMode::Lease)))
            }
        }
    }

    fn settings(self) -> Vec<Setting> {
        match self {
            // Commands make the disks lie, or replace them.
            BrokenAssumption::LyingDisk
            | BrokenAssumption::LostDisks
            | BrokenAssumption::WipedDisks
            | BrokenAssumption::OldBackups => Vec::new(),
            BrokenAssumption::LateSync => vec![Setting::SyncEvery(Duration::secs(2))],
            BrokenAssumption::EarlyAck => vec![Setting::Rule(Rule::SyncedAck, false)],
            BrokenAssumption::EarlyVote => vec![Setting::Rule(Rule::SyncedVote, false)],
            BrokenAssumption::Drift | BrokenAssumption::ClockBack | BrokenAssumption::FrozenClock => vec![
                Setting::Stickiness(true),
                Setting::DriftBound(Ppm(20_000)),
                Setting::ElectionTimeout(Scope::All, span_ms((150, 300))),
                Setting::Latency(Scope::All, span_ms((1, 5)).into()),
                Setting::Contact(Contact::Random),
                Setting::ClientRetry(Some(Duration::millis(30))),
            ],
        }
    }

    /// The additional faults, each with its weight relative to those in [`FAULTS`].
    fn faults(self) -> &'static [(u32, AddFault)] {
        match self {
            BrokenAssumption::EarlyAck
            | BrokenAssumption::EarlyVote
            | BrokenAssumption::LyingDisk
            | BrokenAssumption::LostDisks
            | BrokenAssumption::LateSync => &[(12, |builder, at, target, _| builder.blackout(at, target))],
            BrokenAssumption::WipedDisks => &[(6, |builder, at, target, _| {
                builder.at(at, Command::Fault(Fault::Wipe, vec![target]));
            })],
            BrokenAssumption::Drift => &[(12, |builder, at, target, _| builder.drift_apart(at, target))],
            BrokenAssumption::ClockBack => &[(12, |builder, at, target, _| builder.jump_back(at, target))],
            BrokenAssumption::OldBackups => &[(12, |builder, at, target, _| {
                let back = at + builder.rng.number(20_000, 600_000);
                builder.at(at, Command::Fault(Fault::Backup, vec![target]));
                builder.at(back, Command::Fault(Fault::RestoreBackup, vec![target]));
            })],
            BrokenAssumption::FrozenClock => &[(12, |builder, at, target, _| builder.freeze(at, target))],
        }
    }
}

/// A scenario that breaks this assumption, as a function of the seed. It has no expectations.
#[must_use]
pub fn scenario_breaking(broken: BrokenAssumption, seed: u64) -> Scenario {
    let mut builder = ScenarioBuilder::new(seed, broken.reads(), broken.settings());
    builder.scenario.title = format!("Beyond by {} {seed}", broken.name());
    builder.scenario.expects.clear();
    let faults = [FAULTS, broken.faults()].concat();
    let lying = match broken {
        BrokenAssumption::LyingDisk => 1,
        BrokenAssumption::LostDisks => builder.scenario.servers / 2 + 1,
        _ => 0,
    };
    for n in 1..=lying {
        let lies = Setting::Disk(Scope::Server(NodeId(n)), DiskMode::Lies);
        builder.at(0, Command::Set(lies));
    }
    builder.add_faults(&faults);
    builder.add_recovery();
    builder.scenario
}

impl ScenarioBuilder {
    /// A majority, including the target, loses power at the same time, shortly after a client's write.
    fn blackout(&mut self, at: u32, target: NodeId) {
        let mut dark = self.servers();
        dark.retain(|id| *id == target || self.rng.number(0, 2) > 0);
        let put = Command::Client {
            client: ClientId(self.rng.number(1, self.scenario.clients)),
            operation: Operation::Put {
                key: "x".into(),
                value: format!("b{at}").into(),
            },
            via: Some(target),
            within: None,
            words: None,
        };
        self.at(at, put);
        let off = at + self.rng.number(5_000, 80_000);
        let on = off + self.rng.number(0, 50_000);
        self.at(off, Command::Fault(Fault::PowerOff, dark.clone()));
        self.at(on, Command::Fault(Fault::PowerOn, dark));
    }

    /// The leader's clock runs slow and all other clocks run fast. The leader is isolated with a client that reads,
    /// while the others serve a client that writes.
    fn drift_apart(&mut self, at: u32, target: NodeId) {
        let leader = self.world.leader().unwrap_or(target);
        for id in self.servers() {
            let drift = if id == leader { -400_000 } else { 400_000 };
            self.at(at, Command::Set(Setting::Drift(Scope::Server(id), drift)));
        }
        let end = self.isolate_leader(at + 100_000, leader);
        for id in self.servers() {
            self.at(end, Command::Set(Setting::Drift(Scope::Server(id), 0)));
        }
    }

    /// The leader's clock jumps back while it is isolated with a client that reads.
    fn jump_back(&mut self, at: u32, target: NodeId) {
        let leader = self.world.leader().unwrap_or(target);
        self.isolate_leader(at, leader);
        self.at(at + 50_000, Command::ClockJump(leader, -1_000_000));
    }

    /// The leader's machine freezes while the leader is isolated with a client that reads, and goes on when the others have a new leader.
    fn freeze(&mut self, at: u32, target: NodeId) {
        let leader = self.world.leader().unwrap_or(target);
        self.isolate_leader(at, leader);
        self.at(at + 10_000, Command::Fault(Fault::Freeze, vec![leader]));
        self.at(at + 500_000, Command::Fault(Fault::Resume, vec![leader]));
    }

    /// Isolates the leader for some time with one client that reads from it, while other clients write elsewhere.
    /// Returns when this ends.
    fn isolate_leader(&mut self, at: u32, leader: NodeId) -> u32 {
        let clients = self.scenario.clients;
        let mut others: Vec<Endpoint> = self.servers().into_iter().map(Endpoint::Server).collect();
        others.retain(|id| *id != Endpoint::Server(leader));
        others.extend((2..=clients).map(|n| Endpoint::Client(ClientId(n))));
        let alone = vec![Endpoint::Server(leader), Endpoint::Client(ClientId(1))];
        self.at(at, Command::Heal);
        self.at(at, Command::Partition(vec![alone, others]));
        let busy = |kind, via| Load {
            pace: Pace::After(Duration::millis(3)),
            keys: Keys::One("x".into()),
            via,
            within: Some(Duration::millis(200)),
            ..Load::every(kind, Duration::millis(3))
        };
        for n in 1..=clients {
            let load = match n {
                1 => busy(LoadKind::Get, Some(leader)),
                _ => busy(LoadKind::Put, None),
            };
            let client = ClientId(n);
            self.at(at, Command::Load { client, load });
        }
        let end = at + 600_000;
        self.at(end, Command::Heal);
        for n in 1..=clients {
            let client = ClientId(n);
            let load = load(&mut self.rng);
            self.at(end, Command::Load { client, load });
        }
        end
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn random_scenarios_can_be_parsed() {
        let seeds = if option_env!("SWEEP").is_some() { 30 } else { 5 };
        for beyond in BrokenAssumption::ALL {
            for seed in 0..seeds {
                let scenario = scenario_breaking(*beyond, seed);
                let text = scenario.to_string();
                assert_eq!(Scenario::parse(&text).as_ref(), Ok(&scenario), "{text}");
            }
        }
    }
}
