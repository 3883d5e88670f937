//! How long things take between servers, in simulated time.

use super::Prospects;
use raft_core::{Duration, Role, Rule, Span};
use raft_scenario::{Ppm, Storage};
use raft_sim::HEADER;
use raft_trace::server_set::{ServerSet, only};
use raft_trace::{Endpoint, PacketKind, ServerState};

impl Prospects<'_> {
    /// The servers whose votes can arrive before a candidate times out again.
    pub(super) fn prompt_voters(&self, candidate: &ServerState) -> ServerSet {
        let waits_for_disk = self.enforces(Rule::DurableVote) && self.enforces(Rule::SyncedVote);
        let trip = |from: &ServerState, to: &ServerState| {
            u64::from(waits_for_disk) * self.sync_time(from).min.0 + self.latency(from, to).min.0
        };
        let timeout = self.election_timeout(candidate).max.0;
        only(candidate.id)
            | self.running(&|server| trip(candidate, server) + trip(server, candidate) <= timeout)
    }

    /// The servers that can time out between two heartbeats.
    pub(super) fn impatient_with(&self, leader: &ServerState) -> ServerSet {
        self.running(&|server| {
            let longest_gap = self.heartbeat_gap(leader) + self.jitter(leader, server);
            let is_late = longest_gap >= self.election_timeout(server).min.0;
            server.id != leader.id && (is_late || self.is_congested(leader, server))
        })
    }

    /// The servers whose election timers run out before the next heartbeat is sure to arrive, as after a healed partition.
    pub(super) fn about_to_time_out(&self, leader: &ServerState) -> ServerSet {
        let Some(heartbeat) = leader.heartbeat_timer else {
            return 0;
        };
        self.running(&|server| {
            let Some(timer) = server.election_timer else {
                return false;
            };
            timer.deadline <= heartbeat.deadline + self.latency(leader, server).max
                && !self.quorums.cluster.in_flight.iter().any(|flight| {
                    let packet = &flight.packet;
                    (packet.from(), packet.to()) == link(leader, server)
                        && matches!(packet.kind(), PacketKind::Heartbeat | PacketKind::AppendEntries)
                        && flight.held.is_none()
                        && flight.arrives <= timer.deadline
                })
        })
    }

    /// Whether CheckQuorum can make a leader step down between the replies to two heartbeats.
    pub(super) fn has_short_quorum_timeout(&self, leader: &ServerState) -> bool {
        let settings = self.settings;
        if !settings.check_quorum || !self.enforces(Rule::CheckQuorum) || leader.role != Role::Leader {
            return false;
        }
        let limit = settings
            .quorum_timeout
            .unwrap_or(settings.election_timeout.of(leader.id).min);
        let limit = self.on_clock_of(leader, limit).0;
        let punctual = self.running(&|server| {
            let jitter = self.jitter(leader, server) + self.jitter(server, leader);
            server.id == leader.id
                || self.heartbeat_gap(leader) + jitter < limit && !self.is_congested(server, leader)
        });
        !self.is_quorum(leader, punctual & self.audience(leader))
    }

    /// Whether the timing favours some of these servers, or is too fixed to give each a chance. A server with enough votes may then never win.
    pub(super) fn is_race_uneven(&self, set: ServerSet) -> bool {
        let servers = self.members(set);
        let [first, second, ..] = servers[..] else {
            return false;
        };
        let of_server = |server| (self.election_timeout(server), self.sync_time(server));
        let of_link = |from, to| {
            (
                self.latency(from, to),
                self.transmission(from, to, 1_000_000),
                self.loss(from, to),
            )
        };
        for &from in &servers {
            let (timeout, _) = of_server(from);
            if timeout.min == timeout.max || of_server(from) != of_server(first) {
                return true;
            }
            for &to in &servers {
                if to.id != from.id && of_link(from, to) != of_link(first, second) {
                    return true;
                }
            }
        }
        false
    }

    /// The longest time between two heartbeats as a follower handles them, in µs, apart from the latency.
    fn heartbeat_gap(&self, leader: &ServerState) -> u64 {
        let settings = self.settings;
        // A jump of the leader's clock moves the timer that is running.
        let running = leader
            .heartbeat_timer
            .map_or(0, |timer| (timer.deadline - timer.set_at).0);
        let mut gap = self.on_clock_of(leader, settings.heartbeat).0.max(running);
        if settings.storage == Storage::Blocking {
            gap += settings.write.of(leader.id).usual.max.0 + settings.fsync.of(leader.id).usual.max.0;
        }
        gap.max(settings.message_cost.0)
    }

    /// How much longer than another a message can take, in µs. On a slow link, it can queue behind a few others.
    fn jitter(&self, from: &ServerState, to: &ServerState) -> u64 {
        let latency = self.latency(from, to);
        latency.max.0 - latency.min.0 + self.transmission(from, to, 3 * HEADER)
    }

    /// Whether a leader needs longer than a heartbeat interval to handle so many replies.
    pub(super) fn is_overloaded_by(&self, replies: u32) -> bool {
        u64::from(replies) * self.settings.message_cost.0 >= self.settings.heartbeat.0
    }

    /// Whether a link cannot carry one message per heartbeat. Its queue then grows until it loses messages.
    pub(super) fn is_congested(&self, from: &ServerState, to: &ServerState) -> bool {
        self.transmission(from, to, HEADER) >= self.settings.heartbeat.0
    }

    pub(super) fn election_timeout(&self, server: &ServerState) -> Span {
        let Span { min, max } = *self.settings.election_timeout.of(server.id);
        Span::new(self.on_clock_of(server, min), self.on_clock_of(server, max))
    }

    /// How long a server usually waits for its disk before it replies.
    fn sync_time(&self, server: &ServerState) -> Span {
        let write = self.settings.write.of(server.id).usual;
        if self.settings.sync_every > Duration(0) {
            return write;
        }
        let fsync = self.settings.fsync.of(server.id).usual;
        Span::new(
            Duration(write.min.0 + fsync.min.0),
            Duration(write.max.0 + fsync.max.0),
        )
    }

    /// The longest wait for a server's disk, in µs, including the rare delays.
    pub(super) fn longest_sync(&self, server: &ServerState) -> u64 {
        let mut longest = self.sync_time(server).max;
        for delay in [
            self.settings.write.of(server.id),
            self.settings.fsync.of(server.id),
        ] {
            if let Some((rare, _)) = delay.rare {
                longest = longest.max(rare.max);
            }
        }
        longest.0
    }

    pub(super) fn latency(&self, from: &ServerState, to: &ServerState) -> Span {
        let (from, to) = link(from, to);
        self.settings.latency.of(from, to).usual
    }

    pub(super) fn loss(&self, from: &ServerState, to: &ServerState) -> Ppm {
        let (from, to) = link(from, to);
        *self.settings.loss.of(from, to)
    }

    /// How long a link needs to accept this many bytes, in µs.
    fn transmission(&self, from: &ServerState, to: &ServerState, bytes: u64) -> u64 {
        let (from, to) = link(from, to);
        let rate = self.settings.bandwidth.of(from, to);
        rate.map_or(0, |rate| bytes * 1_000_000 / u64::from(rate.0))
    }

    /// The simulated time in which a server's clock advances by this much.
    fn on_clock_of(&self, server: &ServerState, time: Duration) -> Duration {
        let pace = 1_000_000 + i64::from(*self.settings.drift.of(server.id));
        Duration(time.0 * 1_000_000 / pace as u64) // the drift is at least -50 %
    }
}

fn link(from: &ServerState, to: &ServerState) -> (Endpoint, Endpoint) {
    (Endpoint::Server(from.id), Endpoint::Server(to.id))
}
