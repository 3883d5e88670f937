//! Draws a cluster and what happens to it.

use super::cluster::{Cluster, DRIFT, Settings, position};
use super::logs::snapshot_data;
use raft_core::*;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

const ACTIONS_IN_A_RUN: usize = 450;

#[derive(Clone, Copy)]
enum Action {
    /// The network and the disks work for a while. Without that, few elections would succeed.
    Work,
    Reorder,
    Lose,
    Repeat,
    Sync,
    StallDisk,
    Partition,
    Heal,
    /// A leader appends entries, and is cut off before many servers have them. Then another server times out. This makes logs diverge.
    Failover,
    Wait,
    Timeout,
    Heartbeat,
    Propose,
    Read,
    Compact,
    Transfer,
    Change,
    ApplyChange,
    Crash,
    PowerLoss,
    Restart,
}

const WEIGHTS: [(Action, usize); 21] = [
    (Action::Work, 30),
    (Action::Reorder, 6),
    (Action::Lose, 3),
    (Action::Repeat, 14),
    (Action::Sync, 5),
    (Action::StallDisk, 2),
    (Action::Partition, 1),
    (Action::Heal, 2),
    (Action::Failover, 2),
    (Action::Wait, 3),
    (Action::Timeout, 5),
    (Action::Heartbeat, 8),
    (Action::Propose, 6),
    (Action::Read, 7),
    (Action::Compact, 2),
    (Action::Transfer, 1),
    (Action::Change, 8),
    (Action::ApplyChange, 6),
    (Action::Crash, 1),
    (Action::PowerLoss, 1),
    (Action::Restart, 5),
];

struct Schedule {
    rng: Pcg32,
    cluster: Cluster,
    /// The side of the partition that each server is on.
    sides: [bool; 5],
    /// The server whose disk completes no writes.
    stalled: Option<usize>,
}

/// Plays the schedule of a seed, and panics if a check fails.
pub(super) fn run(seed: u64, rules: Rules) -> Cluster {
    let mut rng = Pcg32::seed_from_u64(seed);
    let servers = pick(&mut rng, &[1, 2, 2, 3, 3, 3, 3, 4, 4, 5, 5]);
    let cluster = Cluster::new(servers, settings(&mut rng, servers, rules));
    // Each run has its own mix, because some bugs need many actions of one kind.
    let mut actions = Vec::new();
    for (action, weight) in WEIGHTS {
        actions.extend(vec![action; weight * pick(&mut rng, &[1, 2, 2, 4])]);
    }
    let mut schedule = Schedule {
        rng,
        cluster,
        sides: [false; 5],
        stalled: None,
    };
    for _ in 0..ACTIONS_IN_A_RUN {
        let action = pick(&mut schedule.rng, &actions);
        schedule.act(action);
    }
    schedule.cluster
}

fn pick<T: Copy>(rng: &mut Pcg32, choices: &[T]) -> T {
    choices[rng.random_range(0..choices.len())]
}

fn settings(rng: &mut Pcg32, servers: u32, rules: Rules) -> Settings {
    let voters = if rng.random() {
        servers
    } else {
        rng.random_range(1..=servers)
    };
    Settings {
        config: Config {
            max_entries: pick(rng, &[1, 2, 64]),
            inflight: pick(rng, &[1, 3]),
            repair: pick(rng, &[Repair::StepBack, Repair::ConflictHint]),
            pre_vote: rng.random_ratio(1, 3),
            check_quorum: rng.random_ratio(1, 3),
            stickiness: rng.random(),
            clock_drift: DRIFT as u32,
            rules,
            ..Config::paper((1..=voters).map(NodeId).collect())
        },
        changes_when_applied: rng.random_ratio(1, 3),
        noop: rng.random_ratio(4, 5),
        sticky_until_timeout: rng.random_ratio(1, 5),
        quorum_timeout: pick(rng, &[None, None, Some(Duration::millis(120))]),
        checks_outputs: rng.random_ratio(1, 4),
    }
}

impl Schedule {
    fn act(&mut self, action: Action) {
        let any = self.rng.random_range(0..self.cluster.servers.len());
        let leader = self.some_leader(any);
        let Schedule { rng, cluster, .. } = self;
        let either = pick(rng, &[any, leader]);
        match action {
            Action::Work => self.work(),
            Action::Reorder | Action::Lose => {
                let place = rng.random_range(0..=cluster.in_flight.len());
                if let (Some(number), Action::Reorder) = (cluster.in_flight.remove(place), action) {
                    self.deliver(number);
                }
            }
            Action::Repeat if cluster.sent.is_empty() => {}
            Action::Repeat => {
                let oldest = pick(rng, &[0, cluster.sent.len().saturating_sub(30)]);
                cluster.deliver(rng.random_range(oldest..cluster.sent.len()));
            }
            Action::Sync if self.stalled == Some(any) => {}
            Action::Sync => _ = cluster.sync(any),
            Action::StallDisk => self.stalled = pick(rng, &[None, None, Some(either)]),
            Action::Partition => self.sides[either] ^= true,
            Action::Heal => self.sides = [false; 5],
            Action::Failover => self.fail_over(leader, any),
            Action::Wait => cluster.wait(rng.random_range(1..60)),
            Action::Timeout => cluster.time_out(any),
            Action::Heartbeat => cluster.heartbeat(leader),
            Action::Propose => cluster.propose(leader, pick(rng, &[1, 1, 1, 3])),
            Action::Read => {
                let rare = pick(rng, &[ReadMode::Lease, ReadMode::LeaderLocal, ReadMode::Stale]);
                cluster.read(
                    either,
                    pick(
                        rng,
                        &[ReadMode::ReadIndex, ReadMode::ReadIndex, ReadMode::Lease, rare],
                    ),
                );
            }
            Action::Compact => {
                let committed = cluster.servers[either].raft.commit_index();
                let index = Index(committed.0.saturating_sub(pick(rng, &[0, 0, 1, 3])));
                let data = snapshot_data(index);
                cluster.give(either, Input::Compact { index, data });
            }
            Action::Transfer => {
                let to = cluster.servers[any].raft.id();
                cluster.give(leader, Input::TransferLeadership { to });
            }
            Action::Change => {
                let (id, change) = (ProposalId(0), self.change());
                self.cluster.give(leader, Input::ChangeMembership { id, change });
            }
            Action::ApplyChange => _ = cluster.apply_change(either),
            Action::Crash | Action::PowerLoss => {
                let mut surviving = cluster.servers[either].unsynced.len();
                if let Action::PowerLoss = action {
                    surviving = rng.random_range(0..=surviving);
                }
                cluster.stop(either, surviving);
                if rng.random() {
                    cluster.start(either);
                }
            }
            Action::Restart => cluster.start(any),
        }
    }

    /// The next server from `first` on that believes that it leads, also if it is deposed. `first` if there is none.
    fn some_leader(&self, first: usize) -> usize {
        let servers = &self.cluster.servers;
        let leads = |&i: &usize| servers[i].is_up && servers[i].raft.role() == Role::Leader;
        (first..servers.len())
            .chain(0..first)
            .find(leads)
            .unwrap_or(first)
    }

    fn fail_over(&mut self, leader: usize, successor: usize) {
        self.cluster.propose(leader, pick(&mut self.rng, &[1, 3]));
        self.cluster.wait(160);
        self.cluster.time_out(successor);
        self.sides = std::array::from_fn(|i| i == leader);
        self.work();
        self.work();
        self.sides[leader] = self.rng.random();
    }

    fn work(&mut self) {
        for _ in 0..self.rng.random_range(1..=3 * self.cluster.servers.len()) {
            for i in 0..self.cluster.servers.len() {
                if self.stalled != Some(i) {
                    self.cluster.sync(i);
                }
            }
            if let Some(number) = self.cluster.in_flight.pop_front() {
                self.deliver(number);
            }
        }
    }

    fn deliver(&mut self, number: usize) {
        let Message { from, to, .. } = self.cluster.sent[number].message;
        let (leaders, receiver) = (self.cluster.logs.terms_with_a_leader(), position(to));
        if self.sides[position(from)] == self.sides[receiver] {
            self.cluster.deliver(number);
        }
        // As in Figure 8, some leaders are cut off before their first entry reaches anyone, or even their own disk.
        if self.cluster.logs.terms_with_a_leader() > leaders && self.rng.random_ratio(1, 5) {
            self.sides = std::array::from_fn(|i| i == receiver);
            self.stalled = pick(&mut self.rng, &[None, Some(receiver)]);
        }
    }

    fn change(&mut self) -> Change {
        let ids = 1..=self.cluster.servers.len() as u32;
        let id = NodeId(self.rng.random_range(ids.clone()));
        match self.rng.random_range(0..8) {
            0..4 => Change::AddVoter(id),
            4 => Change::AddLearner(id),
            5 => Change::Remove(id),
            _ => Change::Voters(ids.filter(|_| self.rng.random_ratio(2, 3)).map(NodeId).collect()),
        }
    }
}
