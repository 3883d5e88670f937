//! Runs the same schedules on several implementations, which must agree after every step.
//!
//! The implementations exchange different messages in different numbers. So one step is an event, followed by everything the servers do
//! until nothing changes any more, including heartbeats. The order of messages within a step must not matter. That is why links are
//! repaired one at a time, and why no server starts an election while it can reach a server with a later term.

use crate::network::Cluster;
use crate::{Command, Durable, Server, View, command};
use std::collections::BTreeSet;

/// An event. Servers are numbered from 1.
#[derive(Clone, Debug)]
pub enum Step {
    /// An election timeout fires. Meanwhile, messages over these links (from, to) are lost.
    Elect(u64, Vec<(u64, u64)>),
    /// A client proposes this many commands. Meanwhile, messages over these links are lost.
    Propose(u64, u64, Vec<(u64, u64)>),
    /// A link fails in both directions.
    Cut(u64, u64),
    /// A link works again in both directions.
    Heal(u64, u64),
    /// A server crashes and restarts from its disk.
    Restart(u64),
    /// A client sends a linearizable read to the leader.
    Read(u64),
}

/// A cluster of any implementation, as the schedules see it.
pub trait AnyCluster {
    fn name(&self) -> &'static str;
    fn take(&mut self, step: &Step);
    fn views(&self) -> Vec<View>;
    /// How many reads each server has answered.
    fn reads(&self) -> Vec<u64>;
}

/// A cluster, and the number of commands proposed to it.
struct ScheduledCluster<S: Server> {
    cluster: Cluster<S>,
    proposed: u64,
}

/// Creates a cluster of this implementation from these disks.
#[must_use]
pub fn cluster_of<S: Server + 'static>(disks: &[Durable]) -> Box<dyn AnyCluster> {
    let cluster = Cluster::<S>::from_disks(disks);
    Box::new(ScheduledCluster { cluster, proposed: 0 })
}

impl<S: Server> AnyCluster for ScheduledCluster<S> {
    fn name(&self) -> &'static str {
        S::NAME
    }

    fn take(&mut self, step: &Step) {
        match step {
            Step::Elect(id, lossy) => self.over_lossy(lossy, |cluster| cluster.with(*id, S::campaign)),
            Step::Propose(id, count, lossy) => {
                let commands: Vec<Command> = (1..=*count).map(|n| command(self.proposed + n)).collect();
                self.proposed += count;
                self.over_lossy(lossy, |cluster| cluster.propose(*id, &commands));
            }
            Step::Cut(a, b) => {
                self.cluster.lose(*a, *b);
                self.cluster.lose(*b, *a);
            }
            Step::Heal(a, b) => {
                self.cluster.restore(*a, *b);
                self.cluster.restore(*b, *a);
            }
            Step::Restart(id) => self.cluster.server(*id).restart(),
            Step::Read(id) => self.cluster.with(*id, S::read),
        }
        self.settle();
    }

    fn views(&self) -> Vec<View> {
        self.cluster.views()
    }

    fn reads(&self) -> Vec<u64> {
        self.cluster.servers.iter().map(S::reads).collect()
    }
}

impl<S: Server> ScheduledCluster<S> {
    fn over_lossy(&mut self, lossy: &[(u64, u64)], act: impl FnOnce(&mut Cluster<S>)) {
        let whole: Vec<_> = lossy
            .iter()
            .filter(|(from, to)| self.cluster.carries(*from, *to))
            .collect();
        whole.iter().for_each(|(from, to)| self.cluster.lose(*from, *to));
        act(&mut self.cluster);
        self.cluster.deliver();
        whole
            .iter()
            .for_each(|(from, to)| self.cluster.restore(*from, *to));
    }

    /// Lets all leaders send heartbeats, the latest leader first, until nothing changes.
    fn settle(&mut self) {
        loop {
            let before = self.views();
            let mut leaders: Vec<_> = (1..).zip(&before).filter(|(_, view)| view.leads).collect();
            leaders.sort_by_key(|(_, view)| std::cmp::Reverse(view.term));
            for (id, _) in leaders {
                self.cluster.beat(id);
                self.cluster.beat(id); // the first one finds out, the second one informs the followers
            }
            if self.views() == before {
                return;
            }
        }
    }
}

/// A SplitMix64 random number generator.
pub struct Rng(pub u64);

impl Rng {
    /// A number below `end`.
    pub fn below(&mut self, end: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (z ^ (z >> 31)) % end
    }
}

/// A random schedule. Each step depends on the current state of the servers.
pub struct Schedule {
    rng: Rng,
    servers: u64,
    cut: BTreeSet<(u64, u64)>,
    /// Whether it has reads, which noraft leaves to its host.
    has_reads: bool,
}

impl Schedule {
    #[must_use]
    pub fn new(seed: u64, servers: u64, has_reads: bool) -> Schedule {
        Schedule {
            rng: Rng(seed),
            servers,
            cut: BTreeSet::new(),
            has_reads,
        }
    }

    /// The next step, for servers with these states.
    pub fn next(&mut self, views: &[View]) -> Step {
        loop {
            let id = 1 + self.rng.below(self.servers);
            let view = &views[id as usize - 1];
            match self.rng.below(if self.has_reads { 13 } else { 12 }) {
                0..=2 if self.may_campaign(id, views) => return Step::Elect(id, self.lossy()),
                3..=7 if view.leads => return Step::Propose(id, 1 + self.rng.below(4), self.lossy()),
                8 => return Step::Restart(id),
                12 if view.leads => return Step::Read(id),
                9 | 10 => {
                    let link = self.link();
                    if self.cut.insert(link) {
                        return Step::Cut(link.0, link.1);
                    }
                }
                11 if !self.cut.is_empty() => {
                    let nth = self.rng.below(self.cut.len() as u64) as usize;
                    let link = *self.cut.iter().nth(nth).expect("there are more");
                    self.cut.remove(&link);
                    return Step::Heal(link.0, link.1);
                }
                _ => {}
            }
        }
    }

    /// The links that are still cut.
    #[must_use]
    pub fn cut(&self) -> &BTreeSet<(u64, u64)> {
        &self.cut
    }

    fn may_campaign(&self, id: u64, views: &[View]) -> bool {
        let own = &views[id as usize - 1];
        let mut in_reach = (1..)
            .zip(views)
            .filter(|(peer, _)| *peer != id && !self.cut.contains(&pair(id, *peer)));
        !own.leads && in_reach.all(|(_, peer)| peer.term <= own.term)
    }

    fn link(&mut self) -> (u64, u64) {
        let a = 1 + self.rng.below(self.servers);
        let b = 1 + (a + self.rng.below(self.servers - 1)) % self.servers;
        pair(a, b)
    }

    /// The links that lose messages during a step. Usually none, otherwise some links in one direction.
    fn lossy(&mut self) -> Vec<(u64, u64)> {
        if self.rng.below(3) > 0 {
            return Vec::new();
        }
        let count = 1 + self.rng.below(self.servers);
        let mut one_way = || {
            let (a, b) = self.link();
            if self.rng.below(2) == 0 { (a, b) } else { (b, a) }
        };
        (0..count).map(|_| one_way()).collect()
    }
}

fn pair(a: u64, b: u64) -> (u64, u64) {
    (a.min(b), a.max(b))
}
