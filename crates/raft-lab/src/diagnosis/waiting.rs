//! Whether clients wait although there is a leader, and why.

use super::hearing::Hearing;
use super::mechanism::Mechanism;
use super::quorum::{connected, messages_wait, needed, passes, reaches_majority, runs};
use raft_core::{Duration, Index, NodeId, ProgressState};
use raft_trace::{ClusterState, Endpoint, Event, Outcome, ServerState, TraceEvent, WorldTime};

/// Follows what clients wait for.
#[derive(Clone, Debug, Default)]
pub(super) struct Waiting {
    /// Since when clients have been waiting and nothing was committed. Clients that gave up and try again go on waiting.
    pub(super) since: Option<WorldTime>,
    /// When the last client gave up, if none has tried again.
    gave_up: Option<WorldTime>,
    pub(super) committed: Index,
}

impl Waiting {
    /// Processes an event. `cluster` is the state after it. Returns whether the cluster made progress.
    pub(super) fn observe(&mut self, event: &TraceEvent, cluster: &ClusterState) -> bool {
        let at = event.at;
        match &event.event {
            Event::Invoked { .. } => {
                // A client that comes much later begins to wait anew.
                if self
                    .gave_up
                    .take()
                    .is_some_and(|gave_up| (at - gave_up).0 > 1_000_000)
                {
                    self.since = None;
                }
                self.since.get_or_insert(at);
                false
            }
            Event::Returned {
                outcome: Outcome::Ok { .. },
                ..
            } => {
                let oldest = oldest(cluster);
                self.since = oldest.map(|oldest| self.since.map_or(oldest, |since| since.max(oldest)));
                true
            }
            Event::Returned { .. } => {
                self.gave_up = oldest(cluster).is_none().then_some(at);
                false
            }
            Event::Committed { through, .. } if *through > self.committed => {
                self.committed = *through;
                self.since = oldest(cluster).map(|_| at);
                true
            }
            _ => false,
        }
    }

    /// Until when clients have waited.
    pub(super) fn until(&self, now: WorldTime) -> WorldTime {
        self.gave_up.unwrap_or(now)
    }
}

/// When the oldest operation that is under way began.
fn oldest(cluster: &ClusterState) -> Option<WorldTime> {
    let current = cluster
        .clients
        .iter()
        .filter_map(|client| client.current.as_ref());
    current.map(|invocation| invocation.at).min()
}

/// Why this leader has not answered for this time.
pub(super) fn why(
    cluster: &ClusterState,
    hearing: &Hearing,
    leader: NodeId,
    at: WorldTime,
    waited: Duration,
) -> Mechanism {
    let Some(state) = cluster.server(leader) else {
        return Mechanism::Unknown;
    };
    let waits = cluster.clients.iter().filter(|client| client.current.is_some());
    let links = waits.map(|client| {
        let (client, leader) = (Endpoint::Client(client.id), Endpoint::Server(leader));
        passes(cluster, client, leader) && passes(cluster, leader, client)
    });
    let backlog = state.commit_index.0.saturating_sub(state.last_applied.0);
    let uncommitted = state.log.last_index().0.saturating_sub(state.commit_index.0);
    if !reaches_majority(cluster, leader) {
        Mechanism::DeafLeader { leader }
    } else if links.reduce(|a, b| a || b) == Some(false) {
        Mechanism::ClientsCutOff { leader }
    } else if hearing.disk_is_slow(leader, at, waited) {
        Mechanism::HungDisk { leader }
    } else if messages_wait(cluster, leader, at, waited) {
        Mechanism::Overloaded { leader }
    } else if backlog > uncommitted {
        Mechanism::SlowApply { leader }
    } else if let Some(cause) = why_followers(cluster, hearing, state, (at, waited)) {
        cause
    } else if let Some(to) = state.transfer {
        Mechanism::HandingOver { leader, to }
    } else if state.log.last_term() < state.term {
        Mechanism::NoOwnEntry { leader }
    } else if uncommitted == 0 {
        Mechanism::NotAsked { leader }
    } else {
        Mechanism::Unknown
    }
}

/// What holds up the followers that the majority needs.
fn why_followers(
    cluster: &ClusterState,
    hearing: &Hearing,
    state: &ServerState,
    (at, waited): (WorldTime, Duration),
) -> Option<Mechanism> {
    let leader = state.id;
    let is_there = |id: &NodeId| runs(cluster, *id) && connected(cluster, leader, *id);
    let progress = |id: NodeId| state.progress.iter().find(|progress| progress.server == id);
    let snapshot = |id| progress(id).is_some_and(|known| known.state == ProgressState::Snapshot);
    let disk = |id| hearing.disk_is_slow(id, at, waited);
    let lists = [&state.configuration.voters, &state.configuration.outgoing];
    lists.into_iter().find_map(|voters| {
        let mut well: Vec<NodeId> = voters.iter().copied().filter(is_there).collect();
        // Takes out the followers with this hindrance, and returns them if that costs the majority.
        let mut hindered = |has: &dyn Fn(NodeId) -> bool| {
            let servers: Vec<NodeId> = well.extract_if(.., |id| *id != leader && has(*id)).collect();
            (!servers.is_empty() && well.len() < needed(voters.len())).then_some(servers)
        };
        match hindered(&snapshot) {
            Some(servers) => Some(Mechanism::Snapshot { server: servers[0] }),
            None => hindered(&disk).map(|servers| Mechanism::SlowFollowers { servers }),
        }
    })
}
