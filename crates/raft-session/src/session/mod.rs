//! An interactive session: a user plays a scenario, moves through its history, and gives commands.

mod captions;
mod checkpoints;
mod commands;
mod cursor;
mod fates;
mod history;
mod initial_settings;
mod inspect_entry;
mod inspect_message;
mod move_by_move;
mod past_end;
mod procedures;
mod simulation;
mod tried_read;
mod variations;
mod views;
mod without_rule;

pub use commands::CommandError;
pub use inspect_entry::EntryInspection;
pub use inspect_message::{MessageDelivery, MessageInspection};
pub use move_by_move::ForkRefusal;
pub use tried_read::{ReadMessage, TriedRead};

use cursor::FactsCursor;
use fates::RecentTrials;
use history::History;
use raft_core::{Duration, Role};
use raft_scenario::{ParseError, Scenario, Timed};
use raft_trace::linearizability::Verdict;
use raft_trace::{ClusterState, Fingerprint, Seq, Trace, TraceEvent, Violation, WorldTime};
use simulation::ClusterAt;
use std::cell::RefCell;

/// How far ahead a single step looks for the next event. If all servers are down, nothing may happen for a day.
const LONGEST_STEP: Duration = Duration::secs(120);

/// A scenario, its known history, and a playhead.
///
/// History consists of moments. A moment is everything that the simulation does in one step. The playhead is always between two moments,
/// and never before the first one, in which the servers start.
#[derive(Clone, Debug)]
pub struct Session {
    scenario: Scenario,
    branch: u32,
    history: History,
    /// The time of the playhead. Every earlier event has happened. Of the events at exactly this time, those before `state.seq` have.
    at: WorldTime,
    /// The cluster at the playhead, and the position of the playhead in the trace.
    state: ClusterAt,
    /// What the user has given, in order. Commands that were given together share an element.
    user_commands: Vec<Vec<Timed>>,
    stopped_at_violation: bool,
    /// Where the facts were asked for last.
    cursor: FactsCursor,
    /// The branch, position and time of the event that `next_event_at` found last.
    next_event: Option<(u32, Seq, WorldTime)>,
    recent_trials: RefCell<RecentTrials>,
}

impl Session {
    /// Opens a session of the scenario in `text`.
    ///
    /// # Errors
    /// The first mistake in the text, and its position.
    pub fn parse(text: &str) -> Result<Session, ParseError> {
        Scenario::parse(text).map(Session::open)
    }

    /// Opens a session with the playhead at the start, when the servers have just started.
    #[must_use]
    pub fn open(mut scenario: Scenario) -> Session {
        if scenario.script.is_empty() {
            crate::resolve_steps(&mut scenario);
        }
        let history = History::new(&scenario);
        Session::with_history(scenario, history)
    }

    /// The playhead is at the last checkpoint; the caller sets its time if that is not the first one.
    fn with_history(scenario: Scenario, history: History) -> Session {
        let state = history.checkpoint_before(history.end()).view();
        Session {
            scenario,
            branch: 0,
            history,
            at: WorldTime(0),
            state,
            user_commands: Vec::new(),
            stopped_at_violation: false,
            cursor: FactsCursor::default(),
            next_event: None,
            recent_trials: RefCell::default(),
        }
    }

    /// Moves the playhead forward to a time and simulates what is not known yet. The playhead stops earlier if the scenario ends or the
    /// history reaches its [limit](Session::limit).
    pub fn play_to(&mut self, at: WorldTime) {
        while self.play_some(at, u32::MAX) {}
    }

    /// Like [`play_to`](Session::play_to), but simulates at most this many moments. Returns whether there are more.
    pub fn play_some(&mut self, at: WorldTime, moments: u32) -> bool {
        if at < self.at {
            return false;
        }
        self.seek_known(at);
        for _ in 0..moments {
            if !self.simulate_moment(at) {
                self.at = at.min(self.history.known_until());
                return false;
            }
        }
        true
    }

    /// Simulates at most this many moments beyond the known history, without moving the playhead. Returns whether there may be more until
    /// this time. A [command](Session::command) replaces the events that the playhead has never reached.
    pub fn look_ahead(&mut self, until: WorldTime, moments: u32) -> bool {
        self.history.look_ahead(until, moments)
    }

    /// Like [`play_some`](Session::play_some), but stops after the first moment with a violation: an event that violates a property, or
    /// that shows that the results of clients are not linearizable. Ignores events before `from`.
    pub fn play_until_violation(&mut self, at: WorldTime, from: Seq, moments: u32) -> bool {
        let from = from.max(self.state.seq);
        self.stopped_at_violation = false;
        for _ in 0..moments {
            let seen = self.history.seen;
            let more = self.play_some(at, 1);
            let violation = self.first_violation(from);
            if let Some(violation) = violation.filter(|violation| *violation < self.state.seq) {
                self.history.seen = seen; // in a known future, the playhead has passed the violation
                self.go_to(self.trace().moment_after(violation).unwrap_or(violation));
                self.at = self.last_event_at();
                self.stopped_at_violation = true;
                return false;
            }
            if !more {
                return false;
            }
        }
        true
    }

    /// Whether the last call of [`play_until_violation`](Session::play_until_violation) stopped at a violation.
    #[must_use]
    pub fn stopped_at_violation(&self) -> bool {
        self.stopped_at_violation
    }

    /// The first event from `from` on that violates a property, or that shows that the results of clients are not linearizable.
    fn first_violation(&self, from: Seq) -> Option<Seq> {
        let all = self.history.violations();
        let property = all.get(all.partition_point(|violation| violation.seq < from));
        let clients = match self.history.linearizable() {
            Verdict::No { since, .. } if since.seq >= from => Some(since.seq),
            _ => None,
        };
        property
            .map(|violation| violation.seq)
            .into_iter()
            .chain(clients)
            .min()
    }

    /// Moves the playhead to any time, after all events at that time. Beyond the known history, this [plays](Session::play_to).
    pub fn seek(&mut self, at: WorldTime) {
        self.restore_end(at);
        self.seek_known(at);
        self.play_to(at);
    }

    /// Moves the playhead to a time in the known history, or to its end if that is earlier.
    fn seek_known(&mut self, at: WorldTime) {
        // While the page plays, most frames pass no event, and there is nothing to search.
        if at < self.at || self.next_event_at().is_some_and(|next| next <= at) {
            self.go_to(self.trace().seq_at(at));
        }
        self.at = at.min(self.history.known_until());
    }

    /// The time of the next known event. It is cached, because reading one event decodes hundreds.
    fn next_event_at(&mut self) -> Option<WorldTime> {
        let (branch, seq) = (self.branch, self.state.seq);
        if seq == self.history.end() {
            return None;
        }
        if self
            .next_event
            .is_none_or(|(id, position, _)| (id, position) != (branch, seq))
        {
            self.next_event = Some((branch, seq, self.trace().get(seq)?.at));
        }
        self.next_event.map(|(.., at)| at)
    }

    /// Moves the playhead to the start, when the servers have just started.
    pub fn to_start(&mut self) {
        self.restore_end(WorldTime(0));
        self.go_to(self.first_position());
        self.at = WorldTime(0);
    }

    /// Moves the playhead to the end of the known history.
    pub fn to_end(&mut self) {
        self.seek_known(self.history.known_until());
    }

    /// Moves the playhead over the next moment, which this simulates if necessary. Returns false if the scenario has ended, or nothing
    /// happens for longer than any timer or message takes.
    pub fn step_forward(&mut self) -> bool {
        self.advance(self.at + LONGEST_STEP)
    }

    /// Moves the playhead back over the previous moment, to the time of the moment before that. Returns false at the start.
    pub fn step_back(&mut self) -> bool {
        match self.history.trace().moment_before(self.state.seq) {
            Some(position) if position >= self.first_position() => {
                self.go_to(position);
                self.at = self.last_event_at();
                self.restore_end(self.at);
                true
            }
            _ => false,
        }
    }

    /// Moves the playhead over the next moment if that comes no later than `until`.
    fn advance(&mut self, until: WorldTime) -> bool {
        let trace = self.history.trace();
        let Some(end) = trace.moment_after(self.state.seq) else {
            return self.simulate_moment(until);
        };
        match trace.get(self.state.seq) {
            Some(event) if event.at <= until => {
                self.at = event.at;
                self.go_to(end);
                true
            }
            _ => false,
        }
    }

    /// Simulates the next moment that has events, if it comes no later than `until`, and moves the playhead over it. The playhead must be
    /// at the end of the known history.
    fn simulate_moment(&mut self, until: WorldTime) -> bool {
        let start = self.state.seq;
        while self.state.seq == start {
            let Some(events) = self.history.extend(until) else {
                return false;
            };
            for event in events {
                self.state.apply(event);
                self.at = event.at;
            }
        }
        if let Some(checkpoint) = self.history.checkpoint_at_end() {
            self.state = checkpoint.view(); // an equal state that shares the memory of its logs with the simulation
        }
        true
    }

    /// Moves the playhead to a position between two moments, from the nearest checkpoint or from where it is.
    fn go_to(&mut self, position: Seq) {
        let checkpoint = self.history.checkpoint_before(position);
        if position < self.state.seq || checkpoint.world().seq() > self.state.seq {
            self.state = checkpoint.view();
        }
        let missing = position.0 - self.state.seq.0;
        for event in self
            .history
            .trace()
            .iter_from(self.state.seq)
            .take(missing as usize)
        {
            self.state.apply(&event);
        }
        self.history.seen = position.max(self.history.seen);
    }

    /// The position after the first moment.
    fn first_position(&self) -> Seq {
        self.history.checkpoint_before(Seq(0)).world().seq()
    }

    /// The time of the last event before the playhead.
    fn last_event_at(&self) -> WorldTime {
        let last = self.history.trace().get(Seq(self.state.seq.0 - 1));
        last.map_or(WorldTime(0), |event| event.at)
    }
}

/// Facts about the playhead and the history.
impl Session {
    /// The time of the playhead.
    #[must_use]
    pub fn at(&self) -> WorldTime {
        self.at
    }

    /// The position of the playhead in the trace: the `seq` of the next event.
    #[must_use]
    pub fn seq(&self) -> Seq {
        self.state.seq
    }

    /// The cluster at the playhead.
    #[must_use]
    pub fn state(&self) -> &ClusterState {
        &self.state.cluster
    }

    /// Whether a server leads at the playhead.
    #[must_use]
    pub fn has_leader(&self) -> bool {
        let servers = &self.state().servers;
        servers.iter().any(|s| s.up && s.role == Role::Leader)
    }

    /// Whether the run cannot continue from the playhead, because the scenario has ended or the history has reached its limit.
    #[must_use]
    pub fn is_over(&self) -> bool {
        let is_at_end = self.seq().0 == self.trace().len();
        self.state().ended || (is_at_end && self.limit().is_some())
    }

    /// The fingerprint of every event up to the playhead.
    #[must_use]
    pub fn fingerprint(&self) -> Fingerprint {
        self.history.fingerprint(self.seq())
    }

    /// The properties violated up to the playhead, in the order of events.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        let all = self.history.violations();
        &all[..all.partition_point(|violation| violation.seq < self.state.seq)]
    }

    /// Whether the results that clients received up to the playhead are linearizable. This covers reads of every mode.
    #[must_use]
    pub fn linearizable(&self) -> &Verdict {
        match self.history.linearizable() {
            Verdict::No { since, .. } | Verdict::Unknown { since } if since.seq >= self.state.seq => {
                &Verdict::Yes
            }
            verdict => verdict,
        }
    }

    /// The scenario with the user's commands. A run of it from the start equals this one.
    #[must_use]
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// A number that changes whenever known events are replaced, so that a reader of the trace knows when to start again.
    #[must_use]
    pub fn branch(&self) -> u32 {
        self.branch
    }

    /// The whole known history.
    #[must_use]
    pub fn trace(&self) -> &Trace {
        self.history.trace()
    }

    /// At most `count` events, starting with the event `from`.
    #[must_use]
    pub fn events(&self, from: Seq, count: u32) -> Vec<TraceEvent> {
        self.trace().iter_from(from).take(count as usize).collect()
    }

    /// The time until which the history is known.
    #[must_use]
    pub fn known_until(&self) -> WorldTime {
        self.history.known_until()
    }

    /// If the run has reached the limit on the size of a history: a sentence that says so.
    #[must_use]
    pub fn limit(&self) -> Option<String> {
        self.history.limit()
    }

    /// The memory that the history takes, in bytes: its trace, the index of the trace, and an estimate for its
    /// checkpoints.
    #[must_use]
    pub fn heap_bytes(&self) -> u64 {
        self.history.heap_bytes()
    }
}
