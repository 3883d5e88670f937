//! Whether clients wait although there is a leader, and why.

use super::cause::Cause;
use super::hearing::Hearing;
use super::quorum::{connected, passes, runs};
use raft_core::{Configuration, Duration, Index, NodeId, ProgressState};
use raft_trace::{ClusterState, Endpoint, Event, Outcome, TraceEvent, WorldTime};

/// Follows what clients wait for.
#[derive(Clone, Debug, Default)]
pub(super) struct Waiting {
    /// Since when clients have been waiting and nothing was committed. Clients that gave up and try again go on waiting.
    pub(super) since: Option<WorldTime>,
    /// When the last client gave up, if none has tried again.
    gave_up: Option<WorldTime>,
    committed: Index,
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

/// Why this leader serves nobody. It has been so for `grace_period`.
pub(super) fn why(
    cluster: &ClusterState,
    hearing: &Hearing,
    leader: NodeId,
    at: WorldTime,
    grace_period: Duration,
) -> Cause {
    let Some(state) = cluster.server(leader) else {
        return Cause::Unknown;
    };
    let Configuration { voters, .. } = &state.configuration;
    let needed = voters.len() / 2 + 1;
    let busy = |id: NodeId| {
        let since = hearing.disk_busy_since(id);
        since.is_some_and(|since| 2 * (at - since).0 >= grace_period.0)
    };
    let connected: Vec<NodeId> = voters
        .iter()
        .copied()
        .filter(|id| runs(cluster, *id) && connected(cluster, leader, *id))
        .collect();
    let waits = cluster.clients.iter().filter(|client| client.current.is_some());
    let mut links = waits.map(|client| {
        let (client, leader) = (Endpoint::Client(client.id), Endpoint::Server(leader));
        passes(cluster, client, leader) && passes(cluster, leader, client)
    });
    let messages_wait = cluster.in_flight.iter().any(|message| {
        let late = at.0.saturating_sub(message.arrives.0);
        message.held.is_none()
            && message.packet.to() == Endpoint::Server(leader)
            && 4 * late >= grace_period.0
    });
    let snapshot = |id: &NodeId| {
        let progress = state.progress.iter().find(|progress| progress.server == *id);
        progress.is_some_and(|progress| progress.state == ProgressState::Snapshot)
    };
    let is_short_of = |missing: &[NodeId]| !missing.is_empty() && connected.len() - missing.len() < needed;
    let behind: Vec<NodeId> = connected.iter().copied().filter(snapshot).collect();
    let slow: Vec<NodeId> = connected
        .iter()
        .copied()
        .filter(|id| *id != leader && busy(*id))
        .collect();
    if connected.len() < needed {
        Cause::DeafLeader { leader }
    } else if !links.any(|reaches| reaches) {
        Cause::ClientsCutOff { leader }
    } else if busy(leader) {
        Cause::HungDisk { leader }
    } else if messages_wait {
        Cause::Overloaded { leader }
    } else if is_short_of(&behind) {
        Cause::Snapshot { server: behind[0] }
    } else if is_short_of(&slow) {
        Cause::SlowFollowers { servers: slow }
    } else if state.last_applied < state.commit_index {
        Cause::SlowApply { leader }
    } else if let Some(to) = state.transfer {
        Cause::HandingOver { leader, to }
    } else if state.commit_index == state.log.last_index() {
        Cause::NotAsked { leader }
    } else {
        Cause::Unknown
    }
}
