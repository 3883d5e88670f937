//! What each server has heard from its leader, as far as it explains why the server starts an election.

use super::mechanism::Mechanism;
use super::quorum::{messages_wait, needed, passes, reaches_majority, runs};
use super::service::{Period, length};
use raft_core::{Body, Configuration, Duration, NodeId, Role, Term, Timer};
use raft_trace::{
    ClusterState, Endpoint, Event, LostBecause, Packet, Seq, ServerState, TraceEvent, WorldTime,
};

/// Follows timers, messages and disks.
#[derive(Clone, Debug, Default)]
pub(super) struct Hearing {
    servers: Vec<Heard>,
    /// The highest term in which an election was started, and why. `None`: the operator or the old leader told the server to, or there had
    /// never been a leader.
    newest: Option<(Term, Option<Mechanism>)>,
    /// When a link or the network was last mended.
    mended: Option<WorldTime>,
    /// The shortest and the longest election timeout that a server drew.
    pub(super) timeouts: Option<(Duration, Duration)>,
    /// Each time that a disk was busy for at least half of the shortest election timeout.
    long_waits: Vec<(NodeId, Period)>,
    /// The longest time that a disk needed for its writes since the last [`Hearing::forget_slowest`].
    pub(super) disk: Duration,
    /// The same for a message between two servers.
    pub(super) link: Duration,
}

/// What one server has heard.
#[derive(Clone, Debug, Default)]
struct Heard {
    /// The event by which the election timer fired last, whether the operator caused that, and when the timer had been set.
    fired: Option<(Seq, bool, WorldTime)>,
    /// When another server last sent it entries or a heartbeat.
    sent: Option<WorldTime>,
    /// When a message to it last got lost on a link that is not cut.
    lost: Option<WorldTime>,
    /// When its process last went on after a pause.
    resumed: Option<WorldTime>,
    /// Since when its disk has been busy.
    disk: Option<WorldTime>,
    /// How long its disk needed for the last writes.
    last_disk: Duration,
    /// How much longer its disk needs for the current writes, or the next ones.
    stall: Duration,
    /// Whether a write has found no space.
    disk_full: bool,
    /// How long the last two messages from a leader travel.
    delays: [Duration; 2],
    /// Why it started its last election.
    why: Option<Mechanism>,
}

impl Hearing {
    /// Processes an event. `cluster` is the state before it.
    pub(super) fn observe(&mut self, event: &TraceEvent, cluster: &ClusterState) {
        let at = event.at;
        match &event.event {
            Event::Began { servers, .. } => self.servers = vec![Heard::default(); *servers as usize],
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
                let set = cluster.server(*server).and_then(|server| server.election_timer);
                let set_at = set.map_or(at, |timer| timer.set_at);
                self.server(*server).fired = Some((event.seq, event.cause.is_none(), set_at));
            }
            Event::Sent {
                packet: Packet::Raft { message },
                arrives,
                ..
            } => {
                if let Body::AppendEntries { .. } = message.body {
                    let heard = self.server(message.to);
                    heard.sent = Some(at);
                    heard.delays = [heard.delays[1], *arrives - at];
                }
                if !matches!(message.body, Body::InstallSnapshot { .. }) {
                    self.link = self.link.max(*arrives - at);
                }
            }
            Event::Lost {
                message,
                because: LostBecause::Loss | LostBecause::LinkFull | LostBecause::Dropped,
            }
            | Event::Held { message } => {
                if let Some(Endpoint::Server(to)) = cluster.message(*message).map(|m| m.packet.to()) {
                    self.server(to).lost = Some(at);
                }
            }
            Event::Healed | Event::LinkMended { .. } => self.mended = Some(at),
            Event::Resumed { server } => self.server(*server).resumed = Some(at),
            Event::DiskStalled { server, by } => self.server(*server).stall.0 += by.0,
            Event::Written { server, .. } => {
                self.server(*server).disk.get_or_insert(at);
            }
            Event::Synced { server, .. }
            | Event::SyncClaimed { server, .. }
            | Event::SyncPostponed { server, .. } => {
                self.end_wait(*server, at);
            }
            Event::DiskFull { server } => self.server(*server).disk_full = true,
            Event::Crashed { server } | Event::PoweredOff { server, .. } => self.end_wait(*server, at),
            Event::Restarted { server } => *self.server(*server) = Heard::default(),
            _ => {}
        }
    }

    fn end_wait(&mut self, id: NodeId, at: WorldTime) {
        let heard = self.server(id);
        let Some(since) = heard.disk.take() else {
            return;
        };
        (heard.last_disk, heard.stall) = (at - since, Duration(0));
        self.disk = self.disk.max(at - since);
        if 2 * (at - since).0 >= self.shortest().0 {
            self.long_waits.push((id, since..at));
        }
    }

    /// The whole length of the longest wait for the disk of this server that reaches into this period, as far as it is known now.
    pub(super) fn longest_wait(&self, server: NodeId, period: &Period, now: WorldTime) -> Duration {
        let later = &self.long_waits[self
            .long_waits
            .partition_point(|(_, wait)| wait.end <= period.start)..];
        let ended = later
            .iter()
            .filter(|(id, _)| *id == server)
            .map(|(_, wait)| wait.clone());
        let open = self.disk_busy_since(server).map(|since| since..now);
        let waits = ended.chain(open).take_while(|wait| wait.start < period.end);
        waits.map(|wait| length(&wait)).max().unwrap_or_default()
    }

    /// How the events tell that this leader went down.
    pub(super) fn stopped(&self, leader: NodeId) -> Mechanism {
        let disk_full = self.servers[place(leader)].disk_full;
        Mechanism::LeaderStopped { leader, disk_full }
    }

    /// Begins to look for the slowest disk and message again.
    pub(super) fn forget_slowest(&mut self) {
        (self.disk, self.link) = (Duration(0), Duration(0));
    }

    /// Since when this disk has been busy.
    pub(super) fn disk_busy_since(&self, id: NodeId) -> Option<WorldTime> {
        self.servers.get(place(id))?.disk
    }

    /// How long this disk needs: for its current writes so far, or for the last ones if they took longer.
    fn disk_takes(&self, id: NodeId, at: WorldTime) -> Duration {
        let heard = &self.servers[place(id)];
        heard
            .last_disk
            .max(heard.disk.map_or(Duration(0), |since| at - since))
    }

    /// The longest time that a disk has needed since [`Hearing::forget_slowest`], finished or not.
    pub(super) fn disk_until(&self, at: WorldTime) -> Duration {
        let busy = self.servers.iter().filter_map(|heard| heard.disk);
        busy.map(|since| Duration(at.0.saturating_sub(since.0)))
            .fold(self.disk, Ord::max)
    }

    /// Whether this disk is at work, and needs at least half of this time.
    pub(super) fn disk_is_slow(&self, id: NodeId, at: WorldTime, time: Duration) -> bool {
        self.disk_busy_since(id).is_some() && 2 * self.disk_takes(id, at).0 >= time.0
    }

    /// Whether the disk of this server or the link to it will take at least this time.
    pub(super) fn is_held_up(&self, id: NodeId, at: WorldTime, time: Duration) -> bool {
        let Heard {
            disk, stall, delays, ..
        } = &self.servers[place(id)];
        let busy = disk.map_or(Duration(0), |since| at - since);
        busy.max(*stall) >= time || delays[0].min(delays[1]) >= time
    }

    /// Why votes come too late, if they need longer than an election timeout.
    pub(super) fn why_late(&self, cluster: &ClusterState, at: WorldTime) -> Option<Mechanism> {
        let known = cluster
            .servers
            .iter()
            .filter(|server| server.up)
            .max_by_key(|server| server.log.last_term())?;
        let voters = known.configuration.all_voters().filter(|id| runs(cluster, *id));
        let mut disks: Vec<(Duration, NodeId)> = voters.map(|id| (self.disk_takes(id, at), id)).collect();
        disks.sort_unstable();
        // The election waits for the slowest disk of the fastest majority.
        let (disk, _) = *disks.get(needed(known.configuration.voters.len()) - 1)?;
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
    pub(super) fn why_unheard(&self, cluster: &ClusterState, leader: NodeId, at: WorldTime) -> Mechanism {
        let voters = cluster
            .server(leader)
            .into_iter()
            .flat_map(|state| state.configuration.all_voters());
        // The messages of the leader wait in front of a process that waits for its disk.
        let is_silent = |id: &NodeId| {
            *id != leader
                && runs(cluster, *id)
                && self.disk_is_slow(*id, at, self.shortest())
                && messages_wait(cluster, *id, at, self.shortest())
        };
        let servers: Vec<NodeId> = voters.filter(is_silent).collect();
        match servers.is_empty() {
            _ if !reaches_majority(cluster, leader) => Mechanism::LeaderCutOff { leader },
            true => Mechanism::LateReplies { leader },
            false => Mechanism::SilentFollowers { leader, servers },
        }
    }

    /// How long it takes to ask for a vote and to get it: two writes and two messages.
    pub(super) fn round(&self) -> Duration {
        Duration(2 * (self.disk.0 + self.link.0))
    }

    /// A server becomes a candidate, or asks whether it could win. `cluster` is the state before that. `led` is the server that a majority
    /// followed last, with the configuration that it had.
    pub(super) fn begin_election(
        &mut self,
        event: &TraceEvent,
        (by, role, term): (NodeId, Role, Term),
        cluster: &ClusterState,
        led: Option<(NodeId, &Configuration)>,
    ) {
        // A server that asked first has already said why.
        let asked = cluster
            .server(by)
            .is_some_and(|server| server.role == Role::PreCandidate);
        if !asked || role == Role::PreCandidate {
            self.server(by).why = self.why(event, by, cluster, led);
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
        cluster: &ClusterState,
        led: Option<(NodeId, &Configuration)>,
    ) -> Option<Mechanism> {
        let heard = &self.servers[place(by)];
        let (fired, by_hand, set_at) = heard.fired?;
        let (leader, configuration) = led?;
        if event.cause != Some(fired) || by_hand {
            return None;
        }
        let since = |time: Option<WorldTime>| time.is_some_and(|time| time >= set_at);
        let state = cluster.server(leader)?;
        let waits_for_disk = |id| {
            self.disk_busy_since(id)
                .is_some_and(|busy| busy <= set_at + self.shortest())
        };
        Some(match state {
            _ if !configuration.is_voter(by) => Mechanism::Removed { server: by },
            ServerState { up: false, .. } => self.stopped(leader),
            ServerState { paused: true, .. } => Mechanism::LeaderPaused { leader },
            _ if !passes(cluster, Endpoint::Server(leader), Endpoint::Server(by)) => {
                Mechanism::Deaf { server: by }
            }
            _ if by == leader || state.role != Role::Leader => return None,
            _ if since(self.mended) => Mechanism::Deaf { server: by },
            _ if since(heard.resumed) => Mechanism::StoodStill { server: by },
            _ if !since(heard.sent) && waits_for_disk(leader) => Mechanism::SilentDisk { leader },
            _ if !since(heard.sent) => Mechanism::RareHeartbeats,
            _ if since(heard.lost) => Mechanism::LostMessages,
            _ if self.is_under_way(cluster, leader, by) => match 2 * self.link.0 >= self.shortest().0 {
                true => Mechanism::SlowLinks,
                false => Mechanism::RareHeartbeats,
            },
            _ => return None,
        })
    }

    fn is_under_way(&self, cluster: &ClusterState, from: NodeId, to: NodeId) -> bool {
        let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
        let mut messages = cluster.in_flight.iter();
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

fn place(id: NodeId) -> usize {
    (id.0 as usize).wrapping_sub(1)
}

/// What took the leader away, now that the cluster notices an election that was started for this reason. While a server is cut off, nobody
/// hears of its elections.
pub(super) fn effect(why: Mechanism, cluster: &ClusterState, leader: NodeId) -> Mechanism {
    let Mechanism::Deaf { server } = why else {
        return why;
    };
    let reaches = |from, to| passes(cluster, Endpoint::Server(from), Endpoint::Server(to));
    if reaches(leader, server) {
        return Mechanism::Returned { server };
    }
    if !reaches_majority(cluster, leader) {
        Mechanism::LeaderCutOff { leader }
    } else if reaches(server, leader) {
        Mechanism::Deaf { server }
    } else {
        let (a, b) = (server.min(leader), server.max(leader));
        Mechanism::Apart { a, b }
    }
}
