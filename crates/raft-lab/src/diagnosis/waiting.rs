//! Whether clients wait although there is a leader, and why.

use super::hearing::Hearing;
use super::mechanism::Mechanism;
use super::quorum::{connected, messages_wait, needed, passes, reaches_majority, runs};
use raft_core::{Duration, Index, NodeId, ProgressState};
use raft_trace::{ClusterState, Endpoint, Event, Outcome, Packet, ServerState, TraceEvent, WorldTime};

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
    } else if uncommitted == 0 && !travels_long(cluster, leader, at, waited) {
        Mechanism::NotAsked { leader }
    } else if hearing.has_lost(leader, earlier(at, waited)) {
        Mechanism::LostEntries { leader }
    } else if travels_long(cluster, leader, at, Duration(0)) {
        Mechanism::SlowReplication { leader }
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
    let behind = |id| progress(id).is_some_and(|known| known.match_index < state.commit_index);
    let has_work = state.commit_index < state.log.last_index();
    let loses = |id| has_work && hearing.has_lost(id, earlier(at, waited));
    let hindrances: [&dyn Fn(NodeId) -> bool; 4] = [&snapshot, &disk, &loses, &behind];
    let lists = [&state.configuration.voters, &state.configuration.outgoing];
    // Each kind of hindrance counts if it costs the majority, together with the kinds before it.
    lists.into_iter().find_map(|voters| {
        let mut well: Vec<NodeId> = voters.iter().copied().filter(is_there).collect();
        hindrances.iter().enumerate().find_map(|(kind, has)| {
            let servers: Vec<NodeId> = well.extract_if(.., |id| *id != leader && has(*id)).collect();
            let server = *servers.first().filter(|_| well.len() < needed(voters.len()))?;
            Some(match kind {
                0 => Mechanism::Snapshot { server },
                1 => Mechanism::SlowFollowers { servers },
                2 => Mechanism::LostEntries { leader },
                _ => Mechanism::CatchingUp { server },
            })
        })
    })
}

/// Whether a message between the leader and another server is under way that travels for at least a quarter of this time.
fn travels_long(cluster: &ClusterState, leader: NodeId, at: WorldTime, time: Duration) -> bool {
    cluster.in_flight.iter().any(|message| {
        let ends = [message.packet.from(), message.packet.to()];
        let travels = message.arrives.max(at) - message.sent_at;
        matches!(message.packet, Packet::Raft { .. })
            && ends.contains(&Endpoint::Server(leader))
            && 4 * travels.0 >= time.0
    })
}

fn earlier(at: WorldTime, by: Duration) -> WorldTime {
    WorldTime(at.0.saturating_sub(by.0))
}
