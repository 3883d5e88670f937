//! The known history of one branch: every event so far, and the simulation at its end.

use super::checkpoints::Checkpoints;
use super::simulation::{ClusterAt, Simulation};
use crate::LostWrites;
use crate::view::Timeline;
use raft_scenario::{Command, Scenario, Timed};
use raft_sim::{SettingChange, World};
use raft_trace::linearizability::Verdict;
use raft_trace::{Fingerprint, Monitor, OpId, Seq, Trace, TraceEvent, Violation, WorldTime};
use std::cell::{Cell, RefCell, RefMut};

/// The largest number of events in a history. An hour of five servers with ten writes per second has 3.4 million events and takes less
/// than 50 MB, so the largest such history takes less than 100 MB.
pub(crate) const MAX_EVENTS: u32 = 6_000_000;

/// The largest size of the encoded events in a history. The hour above takes 16 MB. This limit matters for messages that carry thousands
/// of entries, because every retry stores them again. A branch continues with the encoder state of its parent, so it can reach the limit
/// a few events earlier or later than a run from the start.
const MAX_BYTES: u64 = 96_000_000;

/// The history of one branch. Events are only added at its end.
///
/// A history grows by whole moments. A moment is everything that the simulation does in one step.
#[derive(Clone, Debug)]
pub(crate) struct History {
    trace: Trace,
    checkpoints: Checkpoints,
    /// The simulation at the end of the trace.
    live: Simulation,
    /// Every event up to and including this time is known.
    known_until: WorldTime,
    /// The furthest position that the playhead has reached. Later events were only simulated ahead.
    pub(super) seen: Seq,
    /// The position and time of the script's `end`, if this history runs past it.
    pub(super) skipped_end: Option<(Seq, WorldTime)>,
    /// The fingerprint that was computed last, and its position.
    last_fingerprint: Cell<(Seq, Fingerprint)>,
    /// How far the logs have been followed, to find lost writes or the entries of a snapshot. Most histories never need that.
    last_search: RefCell<Option<Box<(ClusterAt, LostWrites)>>>,
}

impl History {
    /// The first moment of a scenario, in which the servers start.
    pub(crate) fn new(scenario: &Scenario) -> History {
        let mut history = History {
            trace: Trace::default(),
            checkpoints: Checkpoints::default(),
            live: Simulation::with_observer(scenario, Timeline::default()),
            known_until: WorldTime(0),
            seen: Seq(0),
            skipped_end: None,
            last_fingerprint: Cell::default(),
            last_search: RefCell::default(),
        };
        history.simulate_moment();
        history
    }

    /// Simulates the next moment, if it comes no later than `until`, and returns its events. A few moments have none.
    ///
    /// Returns `None` if every moment up to `until` is known, the scenario is over, or the history has reached its
    /// [limit](History::limit).
    pub(crate) fn extend(&mut self, until: WorldTime) -> Option<&[TraceEvent]> {
        if self.limit().is_some() {
            return None;
        }
        match self.live.world().next_at() {
            Some(at) if at <= until => {
                self.simulate_moment();
                return Some(self.live.moment());
            }
            Some(_) => self.known_until = self.known_until.max(until),
            None => {}
        }
        None
    }

    fn simulate_moment(&mut self) {
        if !self.live.step() {
            return;
        }
        self.live.moment().iter().for_each(|event| self.trace.push(event));
        self.trace.close_moment();
        self.known_until = self.known_until.max(self.trace.last_at());
        self.seen = self.end();
        if self.checkpoints.is_due(self.end()) {
            self.live.share_memory();
            self.add_checkpoint();
        }
    }

    /// Keeps the simulation at the end of this history, so that a [fork](History::fork) there simulates nothing again.
    pub(crate) fn add_checkpoint(&mut self) {
        let bytes = self.live.world().estimated_bytes();
        self.checkpoints.add(self.end(), bytes, self.live.clone());
    }

    /// Simulates at most this many moments without showing them to the user. Returns whether there may be more until this time.
    pub(crate) fn look_ahead(&mut self, until: WorldTime, moments: u32) -> bool {
        let seen = self.seen;
        let more = (0..moments).all(|_| self.extend(until).is_some());
        self.seen = seen;
        more
    }

    /// A history that equals this one up to `position`, between two moments. `script` is that of this history. The fork shares its past with
    /// this history, and simulates only the events since the last checkpoint again.
    pub(crate) fn fork(&self, script: &[Timed], position: Seq) -> History {
        let trace = self.trace.fork_at(position);
        let mut live = self.checkpoints.before(position).clone();
        live.advance(self.effective(script), position);
        let last_fingerprint = Some(self.last_fingerprint.get()).filter(|last| last.0 <= position);
        History {
            known_until: trace.last_at(),
            seen: position,
            skipped_end: self.skipped_end.filter(|(end, _)| *end <= position),
            checkpoints: self.checkpoints.until(position),
            trace,
            live,
            last_fingerprint: Cell::new(last_fingerprint.unwrap_or_default()),
            last_search: RefCell::default(),
        }
    }

    /// A copy of the world at `position`, between two moments, that does not stop at the script's `end`.
    pub(crate) fn world_at(&self, script: &[Timed], position: Seq) -> World {
        let last = self.end().0 - u32::from(self.live.world().ended());
        let position = position.min(Seq(last));
        let nearest = if position == self.end() {
            &self.live
        } else {
            self.checkpoints.before(position)
        };
        advanced(nearest.world().clone(), script, position)
    }

    /// Like [`world_at`](History::world_at), with exactly those commands without an event that come before this time and position.
    pub(crate) fn world_at_time(&self, script: &[Timed], position: Seq, at: WorldTime) -> World {
        let mut world = self.world_at(script, position);
        if world.now() > at {
            world = advanced(
                self.checkpoints.before(position).world().clone(),
                script,
                position,
            );
        }
        // Only taking a step shows whether it has events.
        let (mut scout, mut events) = (world.clone(), Vec::new());
        while scout.next_at().is_some_and(|next| next <= at) && scout.step(&mut events) && events.is_empty() {
            world.step(&mut events);
        }
        world
    }

    /// The script without a skipped `end`.
    fn effective<'a>(&self, script: &'a [Timed]) -> &'a [Timed] {
        match (self.skipped_end, script.last()) {
            (Some((_, at)), Some(last)) if last.at == at => without_end(script),
            _ => script,
        }
    }

    /// How many commands of its script this history has carried out.
    pub(crate) fn commands_done(&self) -> usize {
        self.live.world().commands_done()
    }

    /// Continues with another script. Both scripts must contain the same commands up to the end of this history.
    pub(crate) fn replan(&mut self, script: &[Timed]) {
        self.live.replan(self.effective(script));
        self.known_until = self.trace.last_at(); // with the new script, something may happen right after the last event
    }

    /// Every event so far.
    pub(crate) fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The fingerprint of all events before a position. It is computed on demand, starting from the last one if that is not later.
    pub(crate) fn fingerprint(&self, position: Seq) -> Fingerprint {
        let (from, mut fingerprint) = match self.last_fingerprint.get() {
            last if last.0 <= position => last,
            _ => Default::default(),
        };
        for event in self.trace.iter_from(from).take((position.0 - from.0) as usize) {
            fingerprint.add(&event);
        }
        self.last_fingerprint.set((position, fingerprint));
        fingerprint
    }

    /// The acknowledged writes that are lost before a position.
    pub(crate) fn lost_writes(&self, position: Seq) -> Vec<OpId> {
        // Following every log takes time, and most runs cannot lose a write.
        if self.violations().is_empty() && !self.timeline().may_lose_writes {
            return Vec::new();
        }
        let (state, writes) = &*self.followed_logs(position);
        writes.among(&state.cluster.servers)
    }

    /// Follows every log up to a position. Like the fingerprint, it continues from the last call.
    pub(crate) fn followed_logs(&self, position: Seq) -> RefMut<'_, (ClusterAt, LostWrites)> {
        let mut last = self.last_search.borrow_mut();
        last.take_if(|last| last.0.seq > position);
        let mut followed = RefMut::map(last, |last| &mut **last.get_or_insert_default());
        let (state, writes) = &mut *followed;
        let missing = position.0 - state.seq.0;
        for event in self.trace.iter_from(state.seq).take(missing as usize) {
            state.apply(&event);
            writes.observe(&event);
        }
        followed
    }

    /// The index of the trace for diagrams.
    pub(crate) fn timeline(&self) -> &Timeline {
        self.live.observer()
    }

    /// What has checked these events.
    pub(crate) fn monitor(&self) -> &Monitor {
        self.live.monitor()
    }

    /// The changes of settings so far, in order.
    pub(crate) fn setting_changes(&self) -> &[SettingChange] {
        self.live.world().setting_changes()
    }

    /// What the author calls the operations so far.
    pub(crate) fn words(&self) -> &raft_trace::OperationWords {
        self.live.world().words()
    }

    /// The position after the last event.
    pub(crate) fn end(&self) -> Seq {
        Seq(self.trace.len())
    }

    /// The time of the last moment. It can be later than the last event, because some moments have no events: for example, a client
    /// receives a command while it still waits for another operation.
    pub(crate) fn last_moment_at(&self) -> WorldTime {
        self.live.world().now()
    }

    /// Every event up to and including this time is known.
    pub(crate) fn known_until(&self) -> WorldTime {
        self.known_until
    }

    /// The last checkpoint at or before a position.
    pub(crate) fn checkpoint_before(&self, position: Seq) -> &Simulation {
        self.checkpoints.before(position)
    }

    /// The checkpoint at the end of this history, if there is one.
    pub(crate) fn checkpoint_at_end(&self) -> Option<&Simulation> {
        self.checkpoints.last_at(self.end())
    }

    /// Every violation so far, in the order of events.
    pub(crate) fn violations(&self) -> &[Violation] {
        self.live.violations()
    }

    /// Whether the results that clients received so far are linearizable.
    pub(crate) fn linearizable(&self) -> &Verdict {
        self.live.linearizable()
    }

    /// If the history has reached one of its limits, or its program was refused: a sentence that says so.
    pub(crate) fn limit(&self) -> Option<String> {
        if let Some(refusal) = self.live.world().refusal() {
            return Some(refusal.to_owned());
        }
        let (events, megabytes) = (self.trace.len(), MAX_BYTES / 1_000_000);
        if events >= MAX_EVENTS {
            return Some(format!(
                "This run has reached the limit of {MAX_EVENTS} events and cannot continue."
            ));
        }
        let full = self.trace.coded_bytes() >= MAX_BYTES;
        full.then(|| {
            format!(
                "This run has reached the limit of {megabytes} MB after {events} events and cannot continue."
            )
        })
    }

    /// The memory that this history takes, in bytes. The part of the checkpoints is an estimate.
    pub(crate) fn heap_bytes(&self) -> u64 {
        self.trace.heap_bytes() + self.live.observer().heap_bytes() + self.checkpoints.estimated_bytes()
    }
}

fn advanced(mut world: World, script: &[Timed], position: Seq) -> World {
    let mut events = Vec::new();
    world.replan(without_end(script));
    while world.seq() < position && world.step(&mut events) {
        events.clear();
    }
    world
}

fn without_end(script: &[Timed]) -> &[Timed] {
    match script {
        [rest @ .., last] if matches!(last.command, Command::End) => rest,
        _ => script,
    }
}
