//! Judges Progress. A majority that runs and is connected must commit, also while the other servers stay down or cut off.

use super::host::Host;
use raft_core::{Duration, NodeId};
use raft_lab::Run;
use raft_trace::{Endpoint, Topology, WorldTime};

/// So many election timeouts after a fault, each server of such a majority must have committed something new.
pub(super) const PATIENCE: u64 = 40;
/// That holds only if clients have written in so many of these timeouts.
const TRIES: u64 = 10;

/// Follows what the servers commit between the faults.
pub(super) struct ProgressWatch {
    timeout: Duration,
    /// The servers that must commit. There may be none.
    majority: Vec<NodeId>,
    calm: Calm,
    /// When the last of the slow messages arrives. The patience counts from then.
    slow_until: WorldTime,
    /// When they first had committed nothing for too long, and the sentence about it.
    pub(super) stuck: Option<(WorldTime, String)>,
}

/// The time since the last fault, or since the end of one.
#[derive(Default)]
struct Calm {
    since: WorldTime,
    /// The highest commit index at that time.
    commit: u64,
    /// In how many election timeouts a client has written since, and the last one of them.
    tries: (u64, u64),
    /// The last election timeout in which the servers were judged.
    judged: u64,
}

impl ProgressWatch {
    pub(super) fn new(timeout: Duration) -> ProgressWatch {
        ProgressWatch {
            timeout,
            majority: Vec::new(),
            calm: Calm::default(),
            slow_until: WorldTime(0),
            stuck: None,
        }
    }

    /// Other servers run or reach each other.
    pub(super) fn regroup(&mut self, topology: &Topology) {
        self.majority = undisturbed_majority(topology).unwrap_or_default();
    }

    /// A fault begins or ends, so the servers get their time again.
    pub(super) fn begin_again(&mut self, now: WorldTime, host: &Host) {
        self.calm = Calm {
            since: now,
            commit: host.commits().max().unwrap_or_default(),
            ..Calm::default()
        };
    }

    /// A slow message will arrive at this time.
    pub(super) fn wait_for(&mut self, arrival: WorldTime) {
        self.slow_until = self.slow_until.max(arrival);
    }

    /// A client's write has reached a server. It counts if the server can take it: as the leader, or while nobody leads.
    pub(super) fn count_write(&mut self, server: NodeId, now: WorldTime, host: &Host) {
        let can_take = self.majority.contains(&server) && (host.leads(server) || self.leader(host).is_none());
        let ((tries, last), current) = (self.calm.tries, self.calm_timeouts(now));
        if can_take && current > last {
            self.calm.tries = (tries + 1, current);
        }
    }

    /// Judges the servers, at most once in an election timeout.
    pub(super) fn judge(&mut self, run: &Run<()>, host: &Host) {
        let now = run.now();
        let waited = now.0.saturating_sub(self.calm.since.max(self.slow_until).0) / self.timeout.0;
        let is_due = waited >= PATIENCE && waited > self.calm.judged && self.calm.tries.0 >= TRIES;
        if is_due && self.stuck.is_none() {
            self.calm.judged = waited;
            let behind = self.behind(host).filter(|_| !self.is_held_up(run, host));
            self.stuck = behind.map(|behind| (now, self.sentence(behind, host)));
        }
    }

    pub(super) fn calm_timeouts(&self, now: WorldTime) -> u64 {
        (now - self.calm.since).0 / self.timeout.0
    }

    /// Whether all servers have committed something new since the last fault.
    pub(super) fn have_all_recovered(&self, host: &Host) -> bool {
        host.commits().all(|commit| commit > self.calm.commit)
    }

    /// The same for the servers that must.
    pub(super) fn has_majority_recovered(&self, host: &Host) -> bool {
        !self.majority.is_empty() && self.behind(host).is_none()
    }

    fn behind(&self, host: &Host) -> Option<NodeId> {
        (self.majority.iter().copied()).find(|id| host.commit_of(*id) <= self.calm.commit)
    }

    fn leader(&self, host: &Host) -> Option<NodeId> {
        self.majority.iter().copied().find(|id| host.leads(*id))
    }

    /// Whether the majority waits for a disk, or for a message that the scenario holds.
    fn is_held_up(&self, run: &Run<()>, host: &Host) -> bool {
        let is_in = |end| matches!(end, Endpoint::Server(id) if self.majority.contains(&id));
        let cluster = run.state();
        let mut held = cluster.in_flight.iter().filter(|message| message.held.is_some());
        held.any(|message| is_in(message.packet.from()) && is_in(message.packet.to()))
            || self.majority.iter().any(|id| host.has_slow_disk(*id, run.now()))
    }

    fn sentence(&self, behind: NodeId, host: &Host) -> String {
        let commit = host.commit_of(behind);
        let leader = self.leader(host).map_or("Nobody".into(), |id| id.to_string());
        let mut sentence = format!(
            "{PATIENCE} election timeouts after the last fault, {behind} has committed nothing new. Its commit index is {commit}. {leader} leads."
        );
        if let [others @ .., last] = &self.majority[..]
            && self.majority.len() < host.commits().count()
        {
            let others: Vec<String> = others.iter().map(ToString::to_string).collect();
            sentence += &format!(
                " {} and {last} are a majority, and reach each other.",
                others.join(", ")
            );
        }
        sentence
    }
}

/// A majority whose servers run, all reach each other, and hear from no other server. Raft promises no progress with fewer links: a server
/// that reaches only some others can depose one leader after the other.
fn undisturbed_majority(topology: &Topology) -> Option<Vec<NodeId>> {
    let running: Vec<NodeId> = topology.ids().filter(|id| topology.runs(*id)).collect();
    running.iter().find_map(|&one| {
        let (group, others): (Vec<NodeId>, Vec<NodeId>) =
            running.iter().partition(|other| topology.connected(one, **other));
        let is_undisturbed = |&id: &NodeId| {
            let is_heard = |other: &NodeId| topology.passes(Endpoint::Server(*other), Endpoint::Server(id));
            group.iter().all(|other| topology.connected(id, *other)) && !others.iter().any(is_heard)
        };
        (2 * group.len() > topology.ids().count() && group.iter().all(is_undisturbed)).then_some(group)
    })
}
