//! The figures that an operator would look at first: elections, times without a leader or without writes, and the cost of an entry.
//! `docs/CLI.md` defines each of them.

use super::ReadStats;
use crate::session::Session;
use raft_core::{Configuration, Duration, Index, NodeId, Note, Role};
use raft_scenario::Scenario;
use raft_sim::bytes_of;
use raft_trace::{Event, Outcome, Packet, Protocol, Seq, TraceEvent, WorldTime};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The figures of a run up to some time.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct Figures {
    /// Leaders and entries. `None` with two-phase commit, which has neither.
    pub raft: Option<RaftFigures>,
    /// The longest time in µs in which clients tried to write and no write was acknowledged. `None` if no client wrote.
    pub longest_write_gap_us: Option<u64>,
    /// How many messages the servers sent to each other.
    pub server_messages: u64,
    /// An estimate of the size of these messages.
    pub server_bytes: u64,
    /// How many reads missed a write that was acknowledged before they began.
    pub stale_reads: u64,
}

/// The figures that only Raft has.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct RaftFigures {
    /// How often a server became a candidate.
    pub elections: u64,
    /// How often a server became leader.
    pub elections_won: u64,
    /// For how many µs no running leader was followed by a majority.
    pub without_leader_us: u64,
    /// The highest index that any server knew to be committed.
    pub committed_entries: u64,
    /// Messages between servers for each committed entry, to one decimal. `None` if no entry was committed.
    pub messages_per_entry: Option<f64>,
    /// The size of these messages for each committed entry.
    pub bytes_per_entry: Option<u64>,
}

/// Computes the [`Figures`] of a run from its events. It needs every event from the start.
#[derive(Clone, Debug, Default)]
pub struct RunFigures {
    protocol: Protocol,
    /// The number of initial voters.
    voters: u32,
    servers: Vec<Allegiance>,
    /// Since when there has been no leader.
    leaderless_since: Option<WorldTime>,
    /// The earlier times without a leader.
    leaderless: Duration,
    elections: u64,
    elections_won: u64,
    committed: Index,
    messages: u64,
    bytes: u64,
    writes: Writes,
    reads: ReadStats,
}

/// What decides whether a server leads, and whom it follows.
#[derive(Clone, Debug, Default)]
struct Allegiance {
    up: bool,
    paused: bool,
    leads: bool,
    leader: Option<NodeId>,
    configuration: Configuration,
}

/// How long clients tried to write without success.
#[derive(Clone, Debug, Default)]
struct Writes {
    /// For each client, whether it waits for a write.
    waiting: Vec<bool>,
    /// The last acknowledgement, or the first write after it if no client was waiting then.
    since: Option<WorldTime>,
    longest: Option<Duration>,
}

impl RunFigures {
    /// Adds the next event of the run.
    pub fn observe(&mut self, event: &TraceEvent) {
        let at = event.at;
        self.reads.observe(event);
        match &event.event {
            Event::Sent {
                packet: packet @ (Packet::Raft { .. } | Packet::TwoPhase { .. }),
                ..
            } => {
                self.messages += 1;
                self.bytes += bytes_of(packet);
            }
            Event::Committed { through, .. } | Event::Restored { through, .. } => {
                self.committed = self.committed.max(*through);
            }
            Event::Invoked {
                client, operation, ..
            } if !operation.reads() => {
                self.writes.begin(client.0, at);
            }
            Event::Returned { client, outcome, .. } => self.writes.end(client.0, outcome, at),
            Event::ClientsAdded { clients } => self.writes.waiting.resize(*clients as usize, false),
            Event::ProtocolChosen { protocol } => self.protocol = *protocol,
            Event::Began {
                servers,
                voters,
                clients,
            } => {
                self.voters = *voters;
                self.writes.waiting = vec![false; *clients as usize];
                self.servers = vec![Allegiance::default(); *servers as usize];
                (1..=*servers).for_each(|id| self.start(NodeId(id)));
                self.leaderless_since = Some(at);
            }
            other => {
                if self.update_server(other) {
                    self.update_leaderless(at);
                }
            }
        }
    }

    /// Applies an event that can change who leads and who follows. Returns whether it did.
    fn update_server(&mut self, event: &Event) -> bool {
        match event {
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                *self.server(*server) = Allegiance::default();
            }
            Event::Restarted { server } => self.start(*server),
            Event::Paused { server } => self.server(*server).paused = true,
            Event::Resumed { server } => self.server(*server).paused = false,
            Event::Noted { server: id, note } => {
                let server = self.server(*id);
                match note {
                    Note::Became { role, .. } => {
                        server.leads = *role == Role::Leader;
                        server.leader = server.leads.then_some(*id);
                        self.elections += u64::from(*role == Role::Candidate);
                        self.elections_won += u64::from(*role == Role::Leader);
                    }
                    Note::LeaderKnown { leader } => server.leader = Some(*leader),
                    Note::ConfigurationChanged { configuration, .. } => {
                        server.configuration = (**configuration).clone();
                    }
                    _ => return false,
                }
            }
            _ => return false,
        }
        true
    }

    fn start(&mut self, id: NodeId) {
        let voters = (1..=self.voters).map(NodeId).collect();
        *self.server(id) = Allegiance {
            up: true,
            configuration: Configuration {
                voters,
                ..Configuration::default()
            },
            ..Allegiance::default()
        };
    }

    fn update_leaderless(&mut self, at: WorldTime) {
        if !self.has_leader() {
            self.leaderless_since.get_or_insert(at);
        } else if let Some(since) = self.leaderless_since.take() {
            self.leaderless.0 += (at - since).0;
        }
    }

    /// Whether some running leader is followed by a majority of its voters. During joint consensus, this holds for both groups of voters.
    fn has_leader(&self) -> bool {
        let runs = |server: &&Allegiance| server.up && !server.paused;
        (1..).map(NodeId).zip(&self.servers).any(|(leader, server)| {
            let follows = |id: &&NodeId| {
                let voter = self.servers.get(place(**id)).filter(runs);
                voter.is_some_and(|voter| voter.leader == Some(leader))
            };
            let has_majority = |voters: &Vec<NodeId>| {
                voters.is_empty() || 2 * voters.iter().filter(follows).count() > voters.len()
            };
            let Configuration { voters, outgoing, .. } = &server.configuration;
            server.leads && runs(&server) && has_majority(voters) && has_majority(outgoing)
        })
    }

    fn server(&mut self, id: NodeId) -> &mut Allegiance {
        &mut self.servers[place(id)]
    }

    /// The reads and writes of the run.
    #[must_use]
    pub fn reads(&self) -> &ReadStats {
        &self.reads
    }

    /// The figures up to this time, which is not before the last event.
    #[must_use]
    pub fn until(&self, now: WorldTime) -> Figures {
        let entries = self.committed.0;
        let per_entry = |total: u64| (2 * total + entries).checked_div(2 * entries); // rounded
        let current = self.leaderless_since.map_or(Duration(0), |since| now - since);
        let raft = RaftFigures {
            elections: self.elections,
            elections_won: self.elections_won,
            without_leader_us: self.leaderless.0 + current.0,
            committed_entries: entries,
            messages_per_entry: per_entry(10 * self.messages).map(|tenths| tenths as f64 / 10.0),
            bytes_per_entry: per_entry(self.bytes),
        };
        Figures {
            raft: (self.protocol == Protocol::Raft).then_some(raft),
            longest_write_gap_us: self.writes.longest_until(now).map(|gap| gap.0),
            server_messages: self.messages,
            server_bytes: self.bytes,
            stale_reads: self
                .reads
                .reads()
                .iter()
                .map(|(_, reads)| u64::from(reads.stale))
                .sum(),
        }
    }
}

impl Writes {
    fn begin(&mut self, client: u32, at: WorldTime) {
        self.waiting[client as usize - 1] = true;
        self.since.get_or_insert(at);
    }

    /// An operation ended. A write that failed leaves the gap open, because the next one may fail too.
    fn end(&mut self, client: u32, outcome: &Outcome, at: WorldTime) {
        if !std::mem::take(&mut self.waiting[client as usize - 1]) {
            return;
        }
        self.longest = self.longest.max(self.since.map(|since| at - since));
        if matches!(outcome, Outcome::Ok { .. }) {
            self.since = self.waiting.contains(&true).then_some(at);
        }
    }

    fn longest_until(&self, now: WorldTime) -> Option<Duration> {
        let current = self.since.filter(|_| self.waiting.contains(&true));
        self.longest.max(current.map(|since| now - since))
    }
}

fn place(id: NodeId) -> usize {
    (id.0 as usize).wrapping_sub(1)
}

/// The figures of a session at its playhead. It reads only the events since the last call if the playhead has moved forward.
#[derive(Debug, Default)]
pub struct FiguresAtPlayhead {
    figures: RunFigures,
    /// The position after the last event that was read, and its time.
    read: (Seq, WorldTime),
    /// The scenario of that branch.
    scenario: Option<Scenario>,
}

impl FiguresAtPlayhead {
    /// The figures up to the playhead.
    pub fn of(&mut self, session: &Session) -> Figures {
        let (position, scenario) = (session.seq(), session.scenario());
        let continues = self.read.0 <= position
            && self
                .scenario
                .as_ref()
                .is_some_and(|known| is_same_until(known, scenario, self.read.1));
        if !continues {
            *self = FiguresAtPlayhead::default();
        }
        let (from, missing) = (self.read.0, position.0 - self.read.0.0);
        for event in session.trace().iter_from(from).take(missing as usize) {
            self.figures.observe(&event);
            self.read = (Seq(event.seq.0 + 1), event.at);
        }
        if self.scenario.as_ref() != Some(scenario) {
            self.scenario = Some(scenario.clone());
        }
        self.figures.until(session.at())
    }
}

/// Whether two scenarios give the same events up to this time. A command at exactly this time may come after the events that were read.
fn is_same_until(a: &Scenario, b: &Scenario, at: WorldTime) -> bool {
    let start = |s: &Scenario| (s.protocol, s.servers, s.voters, s.clients, s.seed);
    let until = |s: &Scenario| s.script.partition_point(|timed| timed.at <= at);
    start(a) == start(b) && a.settings == b.settings && a.script[..until(a)] == b.script[..until(b)]
}
