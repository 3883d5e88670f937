//! The faults of random scenarios.

use super::ScenarioBuilder;
use super::setup::{drift, load};
use raft_core::{Change, Duration, NodeId};
use raft_scenario::{Command, DiskMode, Fault, Link, Scope, Setting};
use raft_trace::{ClientId, Endpoint, Handling, Operation, PacketKind, Plan};

/// Adds a fault at this time. In half of the cases `target` is the leader; `server` is any server.
pub(super) type AddFault = fn(&mut ScenarioBuilder, at: u32, target: NodeId, server: NodeId);

/// Faults that Raft tolerates and commands that operators use, each with its weight.
pub(super) const FAULTS: &[(u32, AddFault)] = &[
    (4, |builder, at, target, _| builder.stop(at, vec![target])),
    (4, |builder, at, _, server| builder.start(at, vec![server])),
    (2, |builder, at, _, _| builder.start(at, builder.servers())),
    // Everything that was on its way to disks or other servers is lost.
    (2, |builder, at, _, _| {
        builder.restart_later(at, 50_000, builder.servers());
    }),
    (4, |builder, at, target, _| {
        builder.restart_later(at, 20_000, vec![target]);
    }),
    (2, |builder, at, target, server| {
        // Another server takes over while the old leader is down. Two such faults lead to Figure 8.
        builder.restart_later(at, 100_000, vec![target]);
        let soon = at + builder.rng.number(0, 30_000);
        builder.at(soon, Command::Timeout(server));
    }),
    (4, |builder, at, target, _| {
        let groups = builder.groups(target);
        builder.at(at, Command::Partition(groups));
    }),
    (4, |builder, at, _, _| builder.at(at, Command::Heal)),
    (4, |builder, at, target, _| {
        let link = builder.link(target);
        builder.at(at, Command::Cut(link));
    }),
    (2, |builder, at, _, server| {
        let link = builder.link(server);
        builder.at(at, Command::Mend(link));
    }),
    (2, |builder, at, _, server| {
        builder.at(at, Command::Timeout(server));
    }),
    (2, |builder, at, _, server| {
        builder.at(at, Command::Snapshot(server));
    }),
    (4, |builder, at, target, server| {
        if target != server {
            builder.at(at, Command::Transfer(target, server));
        }
    }),
    (4, |builder, at, _, server| {
        if builder.ignores_removed_servers() {
            let change = builder.change(server);
            builder.at(at, Command::Change { change, via: None });
        }
    }),
    (4, |builder, at, _, server| builder.read(at, server)),
    (4, |builder, at, target, _| builder.link_setting(at, target)),
    (4, |builder, at, target, _| builder.message(at, target)),
    (2, |builder, at, target, _| builder.slow_disk(at, target)),
    (2, |builder, at, target, _| {
        let time = Duration::millis(builder.rng.number(10, 600).into());
        builder.at(at, Command::Stall(target, time));
    }),
    (2, |builder, at, _, server| builder.full_disk(at, server)),
    (4, |builder, at, target, _| {
        let back = at + builder.rng.number(0, 700_000);
        builder.at(at, Command::Fault(Fault::Pause, vec![target]));
        builder.at(back, Command::Fault(Fault::Resume, vec![target]));
    }),
    (2, |builder, at, _, server| {
        // Leases rely on clocks that do not jump.
        if !builder.reads.by_lease() {
            let by = i64::from(builder.rng.number(0, 1_000_000)) - 500_000;
            builder.at(at, Command::ClockJump(server, by));
        }
    }),
    (2, |builder, at, _, server| {
        let drift = Setting::Drift(Scope::Server(server), drift(&mut builder.rng));
        builder.at(at, Command::Set(drift));
    }),
    (1, |builder, at, _, _| {
        let client = ClientId(builder.rng.number(1, builder.scenario.clients));
        let load = load(&mut builder.rng);
        builder.at(at, Command::Load { client, load });
    }),
];

impl ScenarioBuilder {
    /// Crashes servers or cuts their power.
    pub(super) fn stop(&mut self, at: u32, servers: Vec<NodeId>) {
        let stop = self.rng.one_of(&[Fault::Crash, Fault::PowerOff]);
        self.at(at, Command::Fault(stop, servers));
    }

    pub(super) fn start(&mut self, at: u32, servers: Vec<NodeId>) {
        let start = self.rng.one_of(&[Fault::Restart, Fault::PowerOn]);
        self.at(at, Command::Fault(start, servers));
    }

    /// Stops servers and restarts them after at most `most` µs.
    pub(super) fn restart_later(&mut self, at: u32, most: u32, servers: Vec<NodeId>) {
        let back = at + self.rng.number(0, most);
        self.stop(at, servers.clone());
        self.start(back, servers);
    }

    fn link_setting(&mut self, at: u32, target: NodeId) {
        let link = Scope::Link(self.link(target));
        let setting = match self.rng.number(0, 2) {
            0 => Setting::Latency(link, self.rng.latency()),
            1 => Setting::Loss(link, self.rng.loss()),
            _ => Setting::Duplicate(link, self.rng.duplicate()),
        };
        self.at(at, Command::Set(setting));
    }

    /// Changes the speed of one disk or of all disks.
    fn slow_disk(&mut self, at: u32, target: NodeId) {
        let which = self.rng.one_of(&[Scope::All, Scope::Server(target)]);
        let setting = Setting::Fsync(which, self.rng.fsync());
        self.at(at, Command::Set(setting));
    }

    /// Fills a disk. Later the disk has room again and the server is restarted.
    fn full_disk(&mut self, at: u32, server: NodeId) {
        let back = at + self.rng.number(0, 1_000_000);
        let set = |mode| Command::Set(Setting::Disk(Scope::Server(server), mode));
        self.at(at, set(DiskMode::Full));
        self.at(back, set(DiskMode::Honest));
        self.start(back, vec![server]);
    }

    /// Interferes with a single message.
    fn message(&mut self, at: u32, target: NodeId) {
        let Link { from, to } = self.link(target);
        let handling = self.rng.one_of(&Handling::ALL);
        let kind = self.rng.one_of(&[
            None,
            Some(PacketKind::AppendEntries),
            Some(PacketKind::AppendEntries),
            Some(PacketKind::AppendEntriesReply),
            Some(PacketKind::Heartbeat),
            Some(PacketKind::RequestVoteReply),
            Some(PacketKind::InstallSnapshot),
        ]);
        let plan = |handling| {
            Command::Plan(Plan {
                handling,
                kind,
                from,
                to,
            })
        };
        self.at(at, plan(handling));
        if handling == Handling::Hold {
            // Most held messages are delivered late, some never.
            let late = at + self.rng.number(0, 1_500_000);
            self.at(late, plan(Handling::Deliver));
        }
    }

    /// A random change of the members, usually a small one.
    fn change(&mut self, server: NodeId) -> Change {
        match self.rng.number(0, 6) {
            0 | 1 => Change::AddVoter(server),
            2 => Change::AddLearner(server),
            3 | 4 => Change::Remove(server),
            _ => {
                let mut voters = self.servers();
                voters.retain(|_| self.rng.number(0, 3) > 0);
                voters.push(server);
                voters.sort_unstable();
                voters.dedup();
                Change::Voters(voters)
            }
        }
    }

    /// Whether removed servers cannot disturb the cluster. A removed server that has not learned of its removal keeps
    /// asking for votes. Without one of these settings it may depose one leader after another, and the cluster need not
    /// make progress (thesis 4.2.3).
    fn ignores_removed_servers(&self) -> bool {
        let settings = &self.scenario.settings;
        settings.contains(&Setting::Stickiness(true)) || settings.contains(&Setting::PreVote(true))
    }

    /// A client reads from this server.
    fn read(&mut self, at: u32, server: NodeId) {
        let key = "x".into();
        let operation = match self.reads.mode(&mut self.rng) {
            Some(mode) => Operation::Read { key, mode },
            None => Operation::Get { key },
        };
        let client = ClientId(self.rng.number(1, self.scenario.clients));
        let within = self.rng.percent(20).then_some(Duration::millis(200));
        let via = Some(server);
        self.at(
            at,
            Command::Client {
                client,
                operation,
                via,
                within,
                words: None,
            },
        );
    }

    /// Divides all endpoints into two groups. Often the server `alone` is the only server in its group.
    fn groups(&mut self, alone: NodeId) -> Vec<Vec<Endpoint>> {
        let clients = (1..=self.scenario.clients).map(|n| Endpoint::Client(ClientId(n)));
        let isolate = self.rng.number(0, 2) == 0;
        let mut sides = vec![vec![Endpoint::Server(alone)], Vec::new()];
        let others = self
            .servers()
            .into_iter()
            .filter(|&id| id != alone)
            .map(Endpoint::Server);
        for (i, endpoint) in others.chain(clients).enumerate() {
            let here = self.rng.number(0, 1) == 0 && !(isolate && matches!(endpoint, Endpoint::Server(_)));
            sides[usize::from(i == 0 || !here)].push(endpoint);
        }
        sides
    }

    /// A link between this server and a random other one, in a random direction.
    fn link(&mut self, end: NodeId) -> Link {
        let servers = self.scenario.servers;
        let other = NodeId((end.0 - 1 + self.rng.number(1, servers - 1)) % servers + 1);
        let (end, other) = (Endpoint::Server(end), Endpoint::Server(other));
        match self.rng.number(0, 1) {
            0 => Link { from: end, to: other },
            _ => Link { from: other, to: end },
        }
    }
}
