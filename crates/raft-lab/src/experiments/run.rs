//! One run of a scenario from start to end. The command line, the tests and the benchmarks use it. The page moves back and forth, so it
//! uses a [`Session`](crate::session::Session) instead.

use raft_scenario::{ConsoleLine, Scenario};
use raft_sim::World;
use raft_trace::linearizability::Verdict;
use raft_trace::{ClusterState, Event, Fingerprint, Monitor, Trace, TraceEvent, Violation, Wait, WorldTime};

/// The largest number of events in a run. A scenario with more is stopped there. An hour of five servers with ten writes per second has 3.4
/// million events.
pub const MAX_EVENTS: u64 = 20_000_000;

/// A run in progress.
pub struct Run {
    world: World,
    monitor: Monitor,
    checked: bool,
    fingerprint: Fingerprint,
    trace: Option<Trace>,
    events: u64,
    messages: u64,
    ended: bool,
    max_events: u64,
    /// The events of the current moment. The field only saves an allocation per moment.
    moment: Vec<TraceEvent>,
}

impl Run {
    /// A run that checks every property and does not keep its trace.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Run {
        Run {
            world: World::new(scenario),
            monitor: Monitor::default(),
            checked: true,
            fingerprint: Fingerprint::default(),
            trace: None,
            events: 0,
            messages: 0,
            ended: false,
            max_events: MAX_EVENTS,
            moment: Vec::new(),
        }
    }

    /// A run that also keeps its whole trace.
    #[must_use]
    pub fn with_trace(scenario: &Scenario) -> Run {
        Run {
            trace: Some(Trace::default()),
            ..Run::new(scenario)
        }
    }

    /// A run that checks no property. The benchmark uses it to measure what the checks cost.
    #[must_use]
    pub fn unchecked(scenario: &Scenario) -> Run {
        Run {
            checked: false,
            ..Run::new(scenario)
        }
    }

    /// The same run with a smaller limit than [`MAX_EVENTS`].
    #[must_use]
    pub fn with_max_events(self, max_events: u64) -> Run {
        Run { max_events, ..self }
    }

    /// Runs until this time has passed, the scenario ends, or the run reaches its [limit](Run::limit).
    pub fn until(&mut self, until: WorldTime) {
        self.observe_until(until, |_| ());
    }

    /// Like [`Run::until`], and calls `observe` with every event.
    pub fn observe_until(&mut self, until: WorldTime, mut observe: impl FnMut(&TraceEvent)) {
        while self.observe_some(until, u32::MAX, &mut observe) {}
    }

    /// Like [`Run::observe_until`], but runs at most this many moments. Returns whether there are more.
    pub fn observe_some(
        &mut self,
        until: WorldTime,
        moments: u32,
        mut observe: impl FnMut(&TraceEvent),
    ) -> bool {
        for _ in 0..moments {
            if self.world.next_at().is_none_or(|at| at > until) || self.limit().is_some() {
                return false;
            }
            self.step();
            self.moment.iter().for_each(&mut observe);
            self.record();
        }
        true
    }

    fn step(&mut self) {
        self.moment.clear();
        self.world.step(&mut self.moment);
        for event in &self.moment {
            if self.checked {
                self.monitor.observe(event);
            }
            self.fingerprint.add(event);
            self.events += 1;
            match event.event {
                Event::Sent { .. } => self.messages += 1,
                Event::Ended => self.ended = true,
                _ => {}
            }
        }
    }

    fn record(&mut self) {
        if let Some(trace) = &mut self.trace {
            for event in &self.moment {
                trace.push(event);
            }
            trace.close_moment();
        }
    }

    /// The current state of the cluster.
    #[must_use]
    pub fn state(&self) -> ClusterState {
        self.world.view()
    }

    /// The simulated time.
    #[must_use]
    pub fn now(&self) -> WorldTime {
        self.world.now()
    }

    /// Whether the scenario has ended.
    #[must_use]
    pub fn ended(&self) -> bool {
        self.ended
    }

    /// If the run was stopped because of its number of events, or its program was refused: a sentence that says so.
    #[must_use]
    pub fn limit(&self) -> Option<String> {
        if let Some(refusal) = self.world.refusal() {
            return Some(refusal.to_owned());
        }
        (self.events >= self.max_events && !self.ended).then(|| {
            format!(
                "the run was stopped at {} ms, after {} events",
                self.world.now().0 / 1000,
                self.events
            )
        })
    }

    /// The number of events so far.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.events
    }

    /// The number of messages sent so far.
    #[must_use]
    pub fn messages(&self) -> u64 {
        self.messages
    }

    /// The fingerprint of every event so far.
    #[must_use]
    pub fn fingerprint(&self) -> Fingerprint {
        self.fingerprint
    }

    /// The properties violated so far, each with its first violation.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        self.monitor.violations()
    }

    /// Whether the results that clients received so far are linearizable. This covers reads of every mode.
    #[must_use]
    pub fn linearizable(&self) -> &Verdict {
        self.monitor.linearizable()
    }

    /// In two-phase commit, the longest time so far that a server waited for the decision after its vote.
    #[must_use]
    pub fn longest_wait(&self) -> Option<Wait> {
        self.monitor.longest_wait(self.now())
    }

    /// What the program of `protocol own` has printed so far, and its mistakes.
    #[must_use]
    pub fn console(&self) -> Vec<ConsoleLine> {
        self.world.console()
    }

    /// The trace, if this run keeps it.
    #[must_use]
    pub fn trace(&self) -> Option<&Trace> {
        self.trace.as_ref()
    }
}
