//! Checks Progress: while a majority is up and connected, the cluster has a leader that lasts and serves clients.
//!
//! The check allows ten times the longest election timeout, and at least 10 s. It does not apply while messages take a
//! second or longer, or while the operator interferes. No server is blamed for what its disk and its links do:
//!
//! * A leader whose disk is stalled goes on with its heartbeats, so nobody replaces it.
//! * Disks and messages can be too slow for the election timeouts, and a network can lose too many messages.
//! * A leader may need time to apply entries, and a follower to restore a snapshot.
//!
//! The check keeps the times since when something has been missing. It looks for the reason only when one of them is
//! too long ago, so most events cost one comparison.

mod connected;
mod pace;

use crate::{
    ClientId, Endpoint, Event, Evidence, LostBecause, MessageId, OpId, Outcome, Packet, Topology, TraceEvent,
    WorldTime, is_quorum,
};
use connected::connected_group;
use pace::Pace;
use raft_core::{Duration, Index, NodeId, Note, ProgressState, Role, SortedSet};
use std::mem;

/// A network on which a message takes this long is not healthy.
const SLOW_MESSAGE: Duration = Duration::secs(1);

/// A measured message that did not arrive for so long was lost.
const LOST_PROBE: Duration = Duration::secs(5);

/// While a leader is new, how often to check whether it still leads.
const LOOK_AGAIN: Duration = Duration::millis(100);

/// A full link is the operator's doing if they hold this many messages, half of what fits on it.
const MANY_HELD: usize = 64;

/// Tracks which servers are up and connected, and since when they have made no progress.
#[derive(Clone, Debug, Default)]
pub(crate) struct ProgressCheck {
    servers: Vec<ServerCondition>,
    pub(super) topology: Topology,
    /// The messages on links that lose everything. They are lost as on a cut link, not by chance.
    doomed: SortedSet<MessageId>,
    /// The messages that the operator holds.
    held: SortedSet<MessageId>,
    pace: Pace,
    committed: Index,
    /// `None` if a leader lasts, or if nothing can be expected until something changes.
    wait_for_leader: Option<WaitForLeader>,
    wait_of_client: Option<WaitOfClient>,
    /// No wait can be too long before this time.
    next_look: WorldTime,
    /// The operation that each client requested last.
    last_request: Vec<Option<OpId>>,
    /// A message whose receiver has not handled it yet, and when it was sent. One at a time is measured.
    probe: Option<(MessageId, WorldTime)>,
    is_steered: bool,
}

/// No leader has lasted.
#[derive(Clone, Copy, Debug)]
struct WaitForLeader {
    since: WorldTime,
    /// How many leaders have been elected since then.
    elected: u32,
}

/// A client repeats its requests, and no client has been served. A single lost request does not count.
#[derive(Clone, Copy, Debug)]
struct WaitOfClient {
    since: WorldTime,
    client: ClientId,
    /// The leader that the client asked last.
    asked: Option<(NodeId, MessageId)>,
}

#[derive(Clone, Debug, Default)]
struct ServerCondition {
    /// Whether the disk is stalled.
    stalled: bool,
    /// Since when the disk has been busy.
    writes_since: Option<WorldTime>,
    /// The longest time that the disk was busy.
    disk: Duration,
    committed: Index,
    applied: Index,
    /// Whether the leader has sent it a snapshot that it has not acknowledged.
    gets_snapshot: bool,
    /// Since when the server has been a leader.
    leads_since: Option<WorldTime>,
}

impl ProgressCheck {
    /// Processes one event.
    pub(crate) fn follow(&mut self, event: &TraceEvent) {
        let at = event.at;
        let is_topology_changed = self.topology.observe(&event.event);
        match &event.event {
            Event::Began { servers, clients, .. } => {
                self.last_request = vec![None; *clients as usize];
                self.servers = vec![ServerCondition::default(); *servers as usize];
            }
            Event::ServersAdded { servers } => {
                self.servers.resize(*servers as usize, ServerCondition::default());
            }
            Event::ClientsAdded { clients } => self.last_request.resize(*clients as usize, None),
            Event::Crashed { server } | Event::PoweredOff { server, .. } | Event::Restarted { server } => {
                *self.server(*server) = ServerCondition::default();
            }
            Event::DiskStalled { server, .. } => self.server(*server).stalled = true,
            Event::SettingChanged { .. } => {
                self.pace.setting_changed(at);
                self.servers
                    .iter_mut()
                    .for_each(|server| server.disk = Duration(0));
            }
            Event::Steered { on } => self.is_steered = *on,
            // The operator interferes.
            Event::ClockJumped { .. }
            | Event::Ordered { .. }
            | Event::TimerFired { .. }
            | Event::Planned { .. } => {}
            Event::Held { message } => _ = self.held.add(*message),
            Event::Hastened { message }
            | Event::Lost {
                message,
                because: LostBecause::Dropped,
            } => _ = self.held.remove(message),
            Event::Lost {
                because: LostBecause::LinkFull,
                ..
            } if self.held.len() >= MANY_HELD => {}
            Event::Sent {
                message,
                packet,
                arrives,
            } => {
                self.observe_request(packet, *message, at);
                return self.sent(at, *message, packet, *arrives);
            }
            Event::Duplicated {
                message, original, ..
            } if self.doomed.contains(original) => {
                self.doomed.add(*message);
                return;
            }
            Event::Lost { message, because } => return self.lost(*message, *because),
            Event::Noted { server, note } => return self.note(*server, note, at),
            Event::Committed { .. } | Event::Restored { .. } | Event::Returned { .. } => {
                return self.follow_service(&event.event);
            }
            _ if is_topology_changed => {}
            _ => return,
        }
        self.restart_waits(at);
    }

    fn lost(&mut self, message: MessageId, because: LostBecause) {
        if self.doomed.contains(&message) {
            self.doomed.remove(&message);
        } else if because == LostBecause::Loss {
            self.pace.message_lost();
            // The client has asked nobody.
            self.wait_of_client
                .take_if(|wait| wait.asked.is_some_and(|(_, asked)| asked == message));
        }
    }

    /// Processes what the cluster does for its clients.
    fn follow_service(&mut self, event: &Event) {
        match event {
            Event::Committed { server, through } => {
                self.server(*server).committed = *through;
                if *through > self.committed {
                    self.committed = *through;
                    self.wait_of_client = None;
                }
            }
            Event::Restored { server, through } => {
                let server = self.server(*server);
                (server.committed, server.applied) = (*through, *through);
            }
            Event::Returned {
                outcome: Outcome::Ok { .. },
                ..
            } => self.wait_of_client = None,
            _ => {}
        }
    }

    /// Processes what disks and state machines do.
    #[inline]
    pub(crate) fn follow_work(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Written { server, .. } => {
                self.server(*server).writes_since.get_or_insert(event.at);
            }
            Event::Synced { server, .. }
            | Event::SyncClaimed { server, .. }
            | Event::SyncPostponed { server, .. } => self.synced(event.at, *server),
            Event::Applied { server, index } => self.server(*server).applied = *index,
            _ => {}
        }
    }

    /// The disk finished a batch of writes, so it is no longer stalled.
    fn synced(&mut self, at: WorldTime, id: NodeId) {
        let server = self.server(id);
        let since = server.writes_since.take();
        if mem::take(&mut server.stalled) {
            self.restart_waits(at);
        } else if let Some(since) = since {
            server.disk = server.disk.max(at - since);
        }
    }

    /// A server, or a client, begins to handle a message.
    #[inline]
    pub(crate) fn delivered(&mut self, at: WorldTime, message: MessageId) {
        if let Some((probe, sent)) = self.probe
            && probe == message
        {
            self.probe = None;
            self.pace.message_took(at - sent);
        }
    }

    /// Processes a request from a client. A repeated request to a cluster that has a leader starts the client's wait.
    fn observe_request(&mut self, packet: &Packet, message: MessageId, at: WorldTime) {
        let (Packet::Request { from, to, op, .. } | Packet::Query { from, to, op, .. }) = packet else {
            return;
        };
        let last_request = &mut self.last_request[(from.0 as usize).wrapping_sub(1)];
        let repeated = last_request.replace(*op) == Some(*op);
        if repeated && self.wait_of_client.is_none() && self.leader_for(*from).is_some() {
            self.wait_of_client = Some(WaitOfClient {
                since: at,
                client: *from,
                asked: None,
            });
            self.next_look = self.next_look.min(Pace::earliest_limit(at));
        }
        if let Some(wait) = self.wait_of_client.as_mut().filter(|wait| wait.client == *from)
            && self.servers[place(*to)].leads_since.is_some()
        {
            wait.asked = Some((*to, message));
        }
    }

    /// Processes a message that was sent.
    #[inline]
    pub(crate) fn sent(&mut self, at: WorldTime, message: MessageId, packet: &Packet, arrives: WorldTime) {
        if self.topology.has_total_loss(packet) {
            self.doomed.add(message);
        }
        let takes = arrives - at;
        if self.probe.is_none_or(|(_, sent)| at - sent >= LOST_PROBE) {
            self.probe = Some((message, at));
        }
        if takes < SLOW_MESSAGE {
            self.pace.message_sent(takes);
        } else {
            self.restart_waits(at);
        }
    }

    /// A server set an election timer.
    #[inline]
    pub(crate) fn election_timer_set(&mut self, at: WorldTime, deadline: WorldTime) {
        self.pace.timer_set(at, deadline);
    }

    /// Whether the cluster may have made no progress for too long. [`overdue`](Self::overdue) then says whether it has.
    #[inline]
    pub(crate) fn may_be_overdue(&self, at: WorldTime) -> bool {
        at >= self.next_look
    }

    /// Returns a violation if the cluster has made no progress for too long.
    #[inline]
    pub(crate) fn overdue(&mut self, at: WorldTime) -> Option<Evidence> {
        self.may_be_overdue(at).then(|| self.look(at)).flatten()
    }

    #[cold]
    fn look(&mut self, at: WorldTime) -> Option<Evidence> {
        if self.is_steered {
            self.restart_waits(at);
            return None;
        }
        let found = self.unserved(at).or_else(|| self.leaderless(at));
        let waits = [
            self.wait_for_leader.map(|wait| wait.since),
            self.wait_of_client.map(|wait| wait.since),
        ];
        let limits = waits.into_iter().flatten().map(|since| self.pace.limit(since));
        self.next_look = match limits.min() {
            None => WorldTime(u64::MAX),
            // A new leader may still last.
            Some(limit) if limit <= at => at + LOOK_AGAIN,
            Some(limit) => limit,
        };
        found
    }

    /// Returns a violation if a client has waited too long although a leader lasts.
    fn unserved(&mut self, at: WorldTime) -> Option<Evidence> {
        let wait = self
            .wait_of_client
            .filter(|wait| at >= self.pace.limit(wait.since))?;
        self.wait_of_client = None;
        let leader = self.leader_for(wait.client).filter(|id| self.lasts(*id, at))?;
        let is_asked = wait.asked.is_some_and(|(asked, _)| asked == leader);
        (is_asked && self.can_serve(leader)).then(|| Evidence::NoProgress {
            since: wait.since,
            majority: self.followers(leader),
            leader: Some(leader),
        })
    }

    /// Returns a violation if no leader has lasted for too long although the cluster could have one.
    fn leaderless(&mut self, at: WorldTime) -> Option<Evidence> {
        let WaitForLeader { since, elected } = self
            .wait_for_leader
            .filter(|wait| at >= self.pace.limit(wait.since))?;
        if let Some(leader) = self.working_leader() {
            if self.lasts(leader, at) {
                self.wait_for_leader = None;
                return None;
            }
            // This leader may be the first that lasts.
            if at < self.pace.limit(since) + self.pace.lasting() {
                return None;
            }
        }
        self.wait_for_leader = None;
        let majority = self.possible_majority()?;
        Some(match elected {
            0 => Evidence::NoProgress {
                since,
                majority,
                leader: None,
            },
            elected => Evidence::NoLastingLeader {
                since,
                waited: at - since,
                elected,
                majority,
            },
        })
    }

    /// Whether this leader is fast enough for the election timeouts and has applied what it committed, and a majority has the beginning of
    /// its log.
    fn can_serve(&self, leader: NodeId) -> bool {
        let state = &self.servers[place(leader)];
        let mut ready = self.followers(leader);
        ready.retain(|id| !self.servers[place(*id)].gets_snapshot);
        self.pace.allows_elections(state.disk)
            && state.applied >= state.committed
            && self.is_majority(&ready, leader)
    }

    fn note(&mut self, id: NodeId, note: &Note, at: WorldTime) {
        match note {
            Note::Progress { follower, state, .. } => {
                self.server(*follower).gets_snapshot = *state == ProgressState::Snapshot;
            }
            Note::Became { role, .. } if *role == Role::Leader => {
                self.server(id).leads_since = Some(at);
                if let Some(wait) = &mut self.wait_for_leader {
                    wait.elected += 1;
                }
            }
            Note::Became { .. } if self.servers[place(id)].leads_since.is_some() => self.step_down(id, at),
            Note::ConfigurationChanged { .. } => self.restart_waits(at),
            _ => {}
        }
    }

    /// Processes the end of a leadership. If it lasted, the wait for the next leader begins now.
    fn step_down(&mut self, id: NodeId, at: WorldTime) {
        let lasted = self.works(id) && self.lasts(id, at);
        if lasted || self.only_sends_heartbeats(id) {
            let (since, elected) = (at, 0);
            self.wait_for_leader = Some(WaitForLeader { since, elected });
            self.next_look = self.next_look.min(Pace::earliest_limit(at));
        }
        self.server(id).leads_since = None;
    }

    /// Whether the server's process and its disk both work.
    fn runs(&self, id: NodeId) -> bool {
        self.topology.runs(id) && !self.servers[place(id)].stalled
    }

    /// Whether the server leads by its heartbeats alone, because its disk is stalled.
    fn only_sends_heartbeats(&self, id: NodeId) -> bool {
        let server = &self.servers[place(id)];
        self.topology.runs(id) && server.stalled && server.leads_since.is_some()
    }

    /// Restarts all waits, because the cluster may need time to recover from an event.
    fn restart_waits(&mut self, at: WorldTime) {
        let (since, elected) = (at, 0);
        self.wait_for_leader = Some(WaitForLeader { since, elected });
        self.wait_of_client = None;
        self.probe = None;
        self.next_look = Pace::earliest_limit(at);
    }

    /// Whether this leader has led for so long that it counts.
    fn lasts(&self, leader: NodeId, at: WorldTime) -> bool {
        let since = self.servers[place(leader)].leads_since;
        since.is_some_and(|since| at - since >= self.pace.lasting())
    }

    /// The leader that works, if there is one. Of several, the one elected first.
    fn working_leader(&self) -> Option<NodeId> {
        let leaders = self.topology.ids().filter(|id| self.works(*id));
        leaders.min_by_key(|id| self.servers[place(*id)].leads_since)
    }

    /// The leader that works, if this client can reach it.
    fn leader_for(&self, client: ClientId) -> Option<NodeId> {
        let reaches = |leader: &NodeId| {
            self.topology
                .connects(Endpoint::Client(client), Endpoint::Server(*leader))
        };
        self.working_leader().filter(reaches)
    }

    /// Whether this server leads, runs, and exchanges messages with a majority.
    fn works(&self, id: NodeId) -> bool {
        self.servers[place(id)].leads_since.is_some()
            && self.runs(id)
            && self.is_majority(&self.followers(id), id)
    }

    /// The running servers that exchange messages with this leader, and the leader itself.
    fn followers(&self, leader: NodeId) -> Vec<NodeId> {
        let follows = |id: &NodeId| self.runs(*id) && self.topology.connected(*id, leader);
        self.topology.ids().filter(follows).collect()
    }

    /// Running servers that are connected to one another, are fast enough for their election timeouts, and form a majority in the configuration of every server that
    /// is up. So one of them can win an election, unless it hears a leader that has nothing but its heartbeats.
    fn possible_majority(&self) -> Option<Vec<NodeId>> {
        let passes = |from, to| self.topology.passes(Endpoint::Server(from), Endpoint::Server(to));
        let held = |to| {
            self.topology
                .ids()
                .any(|id| self.only_sends_heartbeats(id) && passes(id, to))
        };
        let keeps_pace = |id| self.runs(id) && self.pace.allows_elections(self.servers[place(id)].disk);
        let free = |id: &NodeId| keeps_pace(*id) && !held(*id);
        let free: Vec<NodeId> = self.topology.ids().filter(free).collect();
        let members = |group: &[usize]| -> Vec<NodeId> { group.iter().map(|i| free[*i]).collect() };
        let suffices = |group: &[usize]| {
            let mut up = self.topology.ids().filter(|id| self.topology.is_up(*id));
            let members = members(group);
            !members.is_empty() && up.all(|id| self.is_majority(&members, id))
        };
        let connected = |a: usize, b: usize| self.topology.connected(free[a], free[b]);
        connected_group(free.len(), connected, suffices).map(|group| members(&group))
    }

    /// Whether these servers, sorted by id, are a majority in the configuration of that one.
    fn is_majority(&self, servers: &[NodeId], of: NodeId) -> bool {
        is_quorum(self.topology.configuration(of), |id| {
            servers.binary_search(&id).is_ok()
        })
    }

    fn server(&mut self, id: NodeId) -> &mut ServerCondition {
        &mut self.servers[place(id)]
    }
}

fn place(id: NodeId) -> usize {
    (id.0 as usize).wrapping_sub(1)
}
