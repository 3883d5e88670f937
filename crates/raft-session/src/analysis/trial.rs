//! A short run in a copy of a position, which shows what the simulator does while the present faults last.
//!
//! The copy gets no further commands, its election timers run, and its long stalls last. Each leader gets one probe write
//! per interval. The trial only records what happens. `veto.rs` compares that with the reasoning.

use raft_core::{Duration, Index, NodeId, Note, Role, Term};
use raft_scenario::{Command, Fault, Settings};
use raft_sim::{ProbeResult, World};
use raft_trace::server_set::{ServerSet, only};
use raft_trace::{Event, ServerState, TraceEvent, WorldTime};

/// A trial lasts at most this many intervals. With two, a single split vote would look like an outage.
const INTERVALS: u64 = 10;

/// An interval is the longest election timeout, but at least this long. Otherwise a trial with tiny timeouts would end before a round trip.
const SHORTEST_INTERVAL: Duration = Duration::millis(100);

/// A trial is cut short after this many events, so that a large or busy cluster cannot freeze the page. Five servers with Consul's
/// timeouts need about 45,000 for a whole trial.
pub(crate) const MAX_TRIAL_EVENTS: u32 = 60_000;

/// Longer than any trial.
const LASTING_STALL: Duration = Duration::secs(3_600);

/// A server, and the term in which it leads.
pub(crate) type Incumbent = (NodeId, Term);

/// How long a trial lasts at most.
pub(crate) fn trial_length(settings: &Settings) -> Duration {
    Duration(INTERVALS * interval(settings).0)
}

fn interval(settings: &Settings) -> Duration {
    settings.election_timeouts().max.max(SHORTEST_INTERVAL)
}

/// Whether a disk's stall counts as a fault that lasts. One that is shorter than an election timeout only delays a write.
pub(super) fn has_lasting_stall(server: &ServerState, settings: &Settings) -> bool {
    server
        .stall
        .is_some_and(|stall| stall >= settings.election_timeouts().min)
}

pub(crate) struct Trial {
    world: World,
    events: Vec<TraceEvent>,
    start: WorldTime,
    now: WorldTime,
    end: WorldTime,
    pub(super) interval: Duration,
    next_probes_at: WorldTime,
    /// The leaders that have not seen this interval's probe yet.
    unprobed: Vec<NodeId>,
    /// The oldest uncommitted probe of each leader.
    probes: Vec<(Incumbent, Index)>,
    events_left: u32,
    /// Whether the trial has run out of events, or has reached the end of simulated time.
    pub(super) is_cut_short: bool,
    /// The servers that have won an election, in that order.
    pub(super) winners: Vec<Incumbent>,
    /// The probes that were committed, with their leaders, in that order.
    pub(super) commits: Vec<(Incumbent, Index)>,
    /// The followers that have acknowledged a leader's first probe, in that order.
    pub(super) acknowledgers: Vec<NodeId>,
    /// Each leader's first probe.
    first_probes: Vec<(NodeId, Index)>,
}

impl Trial {
    /// `world` must have no event left before `at`.
    pub(crate) fn new(mut world: World, at: WorldTime, max_events: u32) -> Trial {
        world.forget_later_commands();
        let (cluster, settings) = (world.view(), world.settings());
        let mut trial = Trial {
            events: Vec::new(),
            start: at,
            now: at,
            end: at + trial_length(settings),
            interval: interval(settings),
            next_probes_at: at,
            unprobed: Vec::new(),
            probes: Vec::new(),
            events_left: max_events,
            is_cut_short: false,
            winners: Vec::new(),
            commits: Vec::new(),
            acknowledgers: Vec::new(),
            first_probes: Vec::new(),
            world,
        };
        // Wakeups without an event can still be due.
        while trial.world.next_at().is_some_and(|next| next < at) {
            trial.world.step(&mut trial.events);
        }
        for server in &cluster.servers {
            if has_lasting_stall(server, trial.world.settings()) {
                trial.act(&Command::Stall(server.id, LASTING_STALL));
            }
        }
        trial
    }

    /// Call this before the trial runs. In a run with steps, the server's messages are lost with it.
    pub(super) fn crash(&mut self, id: NodeId) {
        self.act(&Command::Fault(Fault::Crash, vec![id]));
    }

    /// Runs until a probe is committed, a server changes its role, or an interval begins. Returns false once the trial is over.
    pub(super) fn advance(&mut self) -> bool {
        if self.world.steering().is_some() {
            self.act(&Command::Steer(None));
        }
        loop {
            self.give_probes();
            if self.observe() {
                return true;
            }
            let Some(next) = self.world.next_at().filter(|_| self.events_left > 0) else {
                self.is_cut_short = true;
                return false;
            };
            if next <= self.next_probes_at.min(self.end) {
                self.now = next;
                self.events_left -= 1; // some steps have no event
                self.world.step(&mut self.events);
            } else if self.next_probes_at < self.end {
                self.now = self.next_probes_at;
                self.begin_interval();
                return true;
            } else {
                self.now = self.end;
                return false;
            }
        }
    }

    /// Gives each leader a new probe now, and counts the intervals from here.
    pub(super) fn begin_interval(&mut self) {
        self.next_probes_at = self.now + self.interval;
        self.unprobed = self.world.leaders().collect();
    }

    pub(super) fn elapsed(&self) -> Duration {
        self.now - self.start
    }

    /// Whether the trial has lasted ten election timeouts. With tiny ones, that is long before its end.
    pub(super) fn has_seen_all_timeouts(&self) -> bool {
        self.elapsed().0 >= INTERVALS * self.world.settings().election_timeouts().max.0
    }

    /// How many of its events the trial has not used.
    pub(crate) fn events_left(&self) -> u32 {
        self.events_left
    }

    /// Whether a server still leads its term, and no later term has a winner.
    pub(super) fn is_in_office(&self, leader: Incumbent) -> bool {
        self.led_term(leader.0) == Some(leader.1) && self.winners.iter().all(|winner| winner.1 <= leader.1)
    }

    /// The members of which a leader does not know that they have stored an entry, the leader included.
    pub(super) fn lacking(&self, leader: NodeId, index: Index) -> ServerSet {
        let Some(raft) = self.world.raft(leader) else {
            return 0;
        };
        let mut lacking = if raft.synced_index() < index {
            only(leader)
        } else {
            0
        };
        for progress in raft.progress() {
            if progress.match_index < index {
                lacking |= only(progress.server);
            }
        }
        lacking
    }

    fn led_term(&self, id: NodeId) -> Option<Term> {
        let raft = self.world.raft(id)?;
        (raft.role() == Role::Leader).then(|| raft.current_term())
    }

    fn act(&mut self, command: &Command) {
        self.world.act(self.now, command, &mut self.events);
    }

    fn give_probes(&mut self) {
        let mut place = 0;
        while let Some(&id) = self.unprobed.get(place) {
            if let Some(term) = self.led_term(id) {
                match self.world.probe(self.now, id, &mut self.events) {
                    ProbeResult::Busy => {
                        place += 1;
                        continue;
                    }
                    ProbeResult::Appended(index) if self.probe_of((id, term)).is_none() => {
                        self.probes.push(((id, term), index));
                        if self.first_probes.iter().all(|(leader, _)| *leader != id) {
                            self.first_probes.push((id, index));
                        }
                    }
                    ProbeResult::Appended(_) | ProbeResult::Refused => {}
                }
            }
            self.unprobed.remove(place);
        }
    }

    fn probe_of(&self, leader: Incumbent) -> Option<usize> {
        self.probes.iter().position(|(owner, _)| *owner == leader)
    }

    /// Takes the new events. Returns whether a probe was committed, or a role has changed.
    fn observe(&mut self) -> bool {
        let mut has_news = false;
        self.events_left = self
            .events_left
            .saturating_sub(self.events.len().saturating_sub(1) as u32);
        for TraceEvent { event, .. } in &self.events {
            match *event {
                Event::Committed { server, through } => {
                    let is_it =
                        |(leader, index): &(Incumbent, Index)| leader.0 == server && *index <= through;
                    if let Some(place) = self.probes.iter().position(is_it) {
                        self.commits.push(self.probes.remove(place));
                        has_news = true;
                    }
                }
                Event::Noted {
                    server,
                    note: Note::Became { role, term },
                } => {
                    // A former leader commits as a follower, and by then the index may hold another entry.
                    self.probes.retain(|(leader, _)| leader.0 != server);
                    if role == Role::Leader {
                        self.winners.push((server, term));
                        self.unprobed.push(server);
                    }
                    has_news = true;
                }
                Event::Noted {
                    server,
                    note:
                        Note::Progress {
                            follower,
                            match_index,
                            ..
                        },
                } => {
                    let is_covered =
                        |(leader, index): &(NodeId, Index)| *leader == server && *index <= match_index;
                    if self.first_probes.iter().any(is_covered) && !self.acknowledgers.contains(&follower) {
                        self.acknowledgers.push(follower);
                    }
                }
                Event::Crashed { .. } => has_news = true,
                _ => {}
            }
        }
        self.events.clear();
        has_news
    }
}
