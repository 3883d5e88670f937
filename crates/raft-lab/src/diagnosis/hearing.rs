//! What each server has heard from its leader, as far as it explains why the server starts an election.

use super::disks::DiskWaits;
use super::facts::RunFacts;
use super::mechanism::Mechanism;
use super::quorum::messages_wait;
use super::service::length;
use raft_core::{Body, Configuration, Duration, NodeId, Note, Role, Term, Timer};
use raft_trace::{
    Endpoint, Event, LostBecause, MessageId, Packet, Seq, ServerState, TimerState, TraceEvent, WorldTime,
    is_quorum, majority_of,
};

/// Follows timers, messages and disks.
#[derive(Clone, Debug, Default)]
pub(super) struct Hearing {
    servers: Vec<Heard>,
    /// The highest term in which an election was started, and why. `None`: the operator or the old leader told the server to, or there had
    /// never been a leader.
    newest: Option<(Term, Option<Mechanism>)>,
    /// The highest term that has had a leader.
    pub(super) last_won: Term,
    /// The shortest and the longest election timeout that a server drew.
    pub(super) timeouts: Option<(Duration, Duration)>,
    pub(super) disks: DiskWaits,
    /// The highest latency of a message between servers since the last [`Hearing::forget_slowest`].
    pub(super) link: Duration,
}

/// What one server has heard.
#[derive(Clone, Debug, Default)]
struct Heard {
    /// The event by which the election timer fired last, whether the operator caused that, and the timer.
    fired: Option<(Seq, bool, TimerState)>,
    /// When another server last sent it entries or a heartbeat.
    sent: Option<WorldTime>,
    /// When it last sent something to another server.
    spoke: Option<WorldTime>,
    /// When a heartbeat to it last got lost on a link that is cut.
    cut: Option<WorldTime>,
    /// When a heartbeat to it last got lost on a link that is not cut.
    lost: Option<WorldTime>,
    /// When its process last went on after a pause.
    resumed: Option<WorldTime>,
    /// When it last committed entries while it had applied all earlier ones.
    applies_since: WorldTime,
    /// Whether a write has found no space.
    disk_full: bool,
    /// How long the last two messages from a leader travel.
    delays: [Duration; 2],
    /// Why it started its last election.
    why: Option<Mechanism>,
}

impl Hearing {
    /// Processes an event. `facts` is the state before it.
    pub(super) fn observe(&mut self, event: &TraceEvent, facts: &RunFacts) {
        let at = event.at;
        self.disks.observe(event, &facts.cluster);
        match &event.event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => self.grow(*servers),
            Event::TimerSet {
                timer: Timer::Election,
                deadline,
                ..
            } => {
                let takes = Duration(deadline.0.saturating_sub(at.0));
                let (shortest, longest) = self.timeouts.unwrap_or((takes, takes));
                self.timeouts = Some((shortest.min(takes), longest.max(takes)));
            }
            Event::TimerFired {
                server,
                timer: Timer::Election,
            } => {
                let set = facts.server(*server).and_then(|server| server.election_timer);
                self.server(*server).fired = set.map(|timer| (event.seq, event.cause.is_none(), timer));
            }
            Event::Sent {
                packet: Packet::Raft { message },
                arrives,
                ..
            } => {
                self.server(message.from).spoke = Some(at);
                if let Body::AppendEntries { .. } = message.body {
                    let heard = self.server(message.to);
                    heard.sent = Some(at);
                    heard.delays = [heard.delays[1], *arrives - at];
                }
                if !matches!(message.body, Body::InstallSnapshot { .. }) {
                    self.link = self.link.max(*arrives - at);
                }
            }
            Event::Lost { message, because } if is_lost_to_cut(facts, *message, *because) => {
                if let Some(to) = heartbeat_receiver(facts, *message) {
                    self.server(to).cut = Some(at);
                }
            }
            Event::Lost {
                message,
                because: LostBecause::Loss | LostBecause::LinkFull | LostBecause::Dropped,
            }
            | Event::Held { message } => {
                if let Some(to) = heartbeat_receiver(facts, *message) {
                    self.server(to).lost = Some(at);
                }
            }
            Event::Committed { server, .. }
                if facts
                    .server(*server)
                    .is_some_and(|state| state.last_applied == state.commit_index) =>
            {
                self.server(*server).applies_since = at;
            }
            Event::Noted {
                note:
                    Note::Became {
                        role: Role::Leader,
                        term,
                    },
                ..
            } => self.last_won = self.last_won.max(*term),
            Event::Resumed { server } => self.server(*server).resumed = Some(at),
            Event::DiskFull { server } => self.server(*server).disk_full = true,
            Event::Restarted { server } => *self.server(*server) = Heard::default(),
            _ => {}
        }
    }

    fn grow(&mut self, servers: u32) {
        self.servers.resize(servers as usize, Heard::default());
    }

    /// For how long this server has had committed entries that it has not applied.
    pub(super) fn backlog_age(&self, state: &ServerState, at: WorldTime) -> Duration {
        if state.last_applied >= state.commit_index {
            return Duration(0);
        }
        at - self.servers[place(state.id)].applies_since
    }

    /// How the events tell that this leader went down.
    pub(super) fn stopped(&self, leader: NodeId) -> Mechanism {
        let disk_full = self.servers[place(leader)].disk_full;
        Mechanism::LeaderStopped { leader, disk_full }
    }

    /// Begins to look for the slowest disk and message again. Messages in flight still count.
    pub(super) fn forget_slowest(&mut self, facts: &RunFacts) {
        (self.disks.slowest, self.link) = (Duration(0), Duration(0));
        for flight in facts
            .cluster
            .in_flight
            .iter()
            .filter(|flight| flight.original.is_none())
        {
            if let Packet::Raft { message } = &flight.packet
                && !matches!(message.body, Body::InstallSnapshot { .. })
            {
                self.link = self.link.max(flight.arrives - flight.sent_at);
            }
        }
    }

    /// Whether the disk of this server or the link to it will take at least this time.
    pub(super) fn is_held_up(&self, id: NodeId, at: WorldTime, time: Duration) -> bool {
        let Heard { delays, sent, .. } = &self.servers[place(id)];
        let is_in_flight = sent.is_some_and(|sent| sent + delays[1] > at);
        self.disks.hangs(id, at, time) || is_in_flight && delays[0].min(delays[1]) >= time
    }

    /// Why votes come too late, if they need longer than an election timeout.
    pub(super) fn why_late(&self, facts: &RunFacts, at: WorldTime) -> Option<Mechanism> {
        let known = facts
            .cluster
            .servers
            .iter()
            .filter(|server| server.up)
            .max_by_key(|server| server.log.last_term())?;
        let voters = known
            .configuration
            .all_voters()
            .filter(|id| facts.topology.runs(*id));
        let mut disks: Vec<(Duration, NodeId)> = voters.map(|id| (self.disks.takes(id, at), id)).collect();
        disks.sort_unstable();
        // The election waits for the slowest disk of the fastest majority.
        let (disk, _) = *disks.get(majority_of(known.configuration.voters.len()) - 1)?;
        let round = 2 * (disk.0 + self.link.0);
        if round < self.shortest().0 {
            return None;
        }
        let slow = disks.iter().filter(|(takes, _)| 4 * takes.0 >= disk.0);
        let mut servers: Vec<NodeId> = slow.map(|(_, id)| *id).collect();
        servers.sort_unstable();
        Some(match servers.len() == disks.len() {
            _ if self.link >= disk => Mechanism::SlowLinks,
            true => Mechanism::SlowDisks,
            false => Mechanism::VotersDisks { servers },
        })
    }

    /// Why this leader has heard from no majority.
    pub(super) fn why_unheard(&self, facts: &RunFacts, leader: NodeId, at: WorldTime) -> Mechanism {
        let Some(ServerState { configuration, .. }) = facts.server(leader) else {
            return Mechanism::Unknown;
        };
        // The messages of the leader wait in front of a process that waits for its disk.
        let is_silent = |id: &NodeId| {
            *id != leader
                && facts.topology.runs(*id)
                && self.disks.is_slow(*id, at, self.shortest())
                && self.servers[place(*id)].spoke <= self.disks.busy_since(*id)
                && messages_wait(facts, *id, at, self.shortest())
        };
        let servers: Vec<NodeId> = configuration.all_voters().filter(is_silent).collect();
        let can_reply =
            |id| facts.topology.runs(id) && facts.topology.connected(leader, id) && !servers.contains(&id);
        match is_quorum(configuration, can_reply) {
            true => Mechanism::LateReplies { leader },
            false => Mechanism::SilentFollowers { leader, servers },
        }
    }

    /// How long it takes to ask for a vote and to get it: two writes and two messages.
    pub(super) fn round(&self) -> Duration {
        Duration(2 * (self.disks.slowest.0 + self.link.0))
    }

    /// A server becomes a candidate, or asks whether it could win. `facts` is the state before that. `led` is the server that a majority
    /// followed last, with the configuration that it had.
    pub(super) fn begin_election(
        &mut self,
        event: &TraceEvent,
        (by, role, term): (NodeId, Role, Term),
        facts: &RunFacts,
        led: Option<(NodeId, &Configuration)>,
    ) {
        // A server that asked first has already said why.
        let asked = facts
            .server(by)
            .is_some_and(|server| server.role == Role::PreCandidate);
        if !asked || role == Role::PreCandidate {
            self.server(by).why = self.why(event, by, facts, led);
        }
        if role == Role::Candidate && self.newest.as_ref().is_none_or(|(newest, _)| *newest < term) {
            self.newest = Some((term, self.servers[place(by)].why.clone()));
        }
    }

    /// Why this server started its last election.
    pub(super) fn why_by(&self, id: NodeId) -> Option<Mechanism> {
        self.servers.get(place(id))?.why.clone()
    }

    /// Why the election of this term was started, if there is no higher one.
    pub(super) fn why_in(&self, term: Term) -> Option<Mechanism> {
        let newest = self.newest.as_ref().filter(|(newest, _)| *newest == term);
        newest.and_then(|(_, why)| why.clone())
    }

    fn why(
        &self,
        event: &TraceEvent,
        by: NodeId,
        facts: &RunFacts,
        led: Option<(NodeId, &Configuration)>,
    ) -> Option<Mechanism> {
        let heard = &self.servers[place(by)];
        let (fired, by_hand, TimerState { set_at, deadline }) = heard.fired?;
        let (leader, configuration) = led?;
        if event.cause != Some(fired) || by_hand {
            return None;
        }
        let since = |time: Option<WorldTime>| time.is_some_and(|time| time >= set_at);
        let state = facts.server(leader)?;
        let is_blocked = || {
            let wait = self.disks.longest_wait(leader, &(set_at..event.at), event.at);
            state
                .heartbeat_timer
                .is_some_and(|timer| timer.deadline < event.at)
                && wait.is_some_and(|wait| 4 * length(&wait).0 >= self.shortest().0)
        };
        Some(match state {
            _ if !configuration.is_voter(by) => Mechanism::Removed { server: by },
            // This election can only depose a later leader.
            ServerState { up: false, .. } => Mechanism::Unknown,
            ServerState { paused: true, .. } => Mechanism::LeaderPaused { leader },
            _ if !facts
                .topology
                .passes(Endpoint::Server(leader), Endpoint::Server(by)) =>
            {
                Mechanism::Deaf { server: by }
            }
            _ if by == leader || state.role != Role::Leader => return None,
            _ if since(heard.cut) => Mechanism::Deaf { server: by },
            _ if heard.resumed >= Some(deadline) => Mechanism::StoodStill { server: by },
            _ if !since(heard.sent) && is_blocked() => Mechanism::SilentDisk { leader },
            _ if !since(heard.sent) => Mechanism::RareHeartbeats,
            _ if since(heard.lost) => Mechanism::LostMessages,
            _ if self.is_under_way(facts, leader, by) => Mechanism::SlowLinks,
            _ => return None,
        })
    }

    fn is_under_way(&self, facts: &RunFacts, from: NodeId, to: NodeId) -> bool {
        let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
        let mut messages = facts.cluster.in_flight.iter();
        messages.any(|message| {
            message.packet.from() == from && message.packet.to() == to && message.held.is_none()
        })
    }

    /// The shortest election timeout that a server drew.
    pub(super) fn shortest(&self) -> Duration {
        self.timeouts.map_or(Duration(0), |(shortest, _)| shortest)
    }

    fn server(&mut self, id: NodeId) -> &mut Heard {
        &mut self.servers[place(id)]
    }
}

/// A link that loses every message counts as cut.
fn is_lost_to_cut(facts: &RunFacts, id: MessageId, because: LostBecause) -> bool {
    if because == LostBecause::Loss
        && let Some(lost) = facts.cluster.message(id)
    {
        return !facts.topology.passes(lost.packet.from(), lost.packet.to());
    }
    because == LostBecause::Cut
}

fn heartbeat_receiver(facts: &RunFacts, id: MessageId) -> Option<NodeId> {
    match &facts.cluster.message(id)?.packet {
        Packet::Raft { message } if matches!(message.body, Body::AppendEntries { .. }) => Some(message.to),
        _ => None,
    }
}

fn place(id: NodeId) -> usize {
    (id.0 as usize).wrapping_sub(1)
}

/// What took the leader away, now that the cluster notices an election that was started for this reason. While a server is cut off, nobody
/// hears of its elections.
pub(super) fn effect(why: Mechanism, facts: &RunFacts, leader: NodeId) -> Mechanism {
    let Mechanism::Deaf { server } = why else {
        return why;
    };
    let reaches = |from, to| {
        facts
            .topology
            .passes(Endpoint::Server(from), Endpoint::Server(to))
    };
    if reaches(leader, server) {
        return Mechanism::Returned { server };
    }
    if reaches(server, leader) {
        Mechanism::Deaf { server }
    } else {
        let (a, b) = (server.min(leader), server.max(leader));
        Mechanism::Apart { a, b }
    }
}
