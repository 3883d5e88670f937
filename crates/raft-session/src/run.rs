//! One run of a scenario: the loop in which a world makes events and the monitor checks them. Sessions, experiments and searches all use it.

use crate::expected::refute;
use raft_scenario::{Command, ConsoleLine, Expected, Scenario, Settings, Timed};
use raft_sim::{NoEffect, World};
use raft_trace::linearizability::Verdict;
use raft_trace::{
    ClusterState, Event, Fingerprint, Monitor, Step, Trace, TraceEvent, Violation, Wait, WorldTime,
};

/// The largest number of events in a run. A scenario with more is stopped there. An hour of five servers with ten writes per second has 3.4
/// million events.
pub const MAX_EVENTS: u64 = 20_000_000;

/// A run in progress, and what follows its events. Usually that is the [`Totals`].
#[derive(Debug)]
pub struct Run<O = Totals> {
    world: World,
    monitor: Monitor,
    is_checked: bool,
    observer: O,
    /// The events of the last step.
    moment: Vec<TraceEvent>,
}

/// Follows the events of a [`Run`].
pub trait Observer {
    /// Gets the events of one step of the world. Some steps have none.
    fn observe(&mut self, _: &[TraceEvent]) {}

    /// Gets the same events and the world after them, for what no event reports.
    fn inspect(&mut self, _: &[TraceEvent], _: &World) {}
}

impl Observer for () {}

/// Clones are as cheap as those of the observer. A clone has no last [moment](Run::moment).
impl<O: Clone> Clone for Run<O> {
    fn clone(&self) -> Run<O> {
        Run {
            world: self.world.clone(),
            monitor: self.monitor.clone(),
            is_checked: self.is_checked,
            observer: self.observer.clone(),
            moment: Vec::new(),
        }
    }
}

impl<O: Observer> Run<O> {
    /// A run that checks every property, and gives its events to this observer.
    #[must_use]
    pub fn with_observer(scenario: &Scenario, observer: O) -> Run<O> {
        Run {
            world: World::new(scenario),
            monitor: Monitor::default(),
            is_checked: true,
            observer,
            moment: Vec::new(),
        }
    }

    /// The same run without the checks of its properties.
    #[must_use]
    pub fn without_checks(mut self) -> Run<O> {
        self.is_checked = false;
        self
    }

    /// Makes one thing happen. Returns false after the end of the scenario, or if its program is refused.
    pub fn step(&mut self) -> bool {
        self.moment.clear();
        let has_stepped = self.world.step(&mut self.moment);
        if has_stepped {
            self.follow();
        }
        has_stepped
    }

    /// Carries out a command that the scenario does not have, like [`World::act`].
    pub fn act(&mut self, at: WorldTime, command: &Command) -> Option<NoEffect> {
        self.moment.clear();
        let no_effect = self.world.act(at, command, &mut self.moment);
        self.follow();
        no_effect
    }

    fn follow(&mut self) {
        if self.is_checked {
            self.monitor
                .observe_step(&self.moment, &self.world.settings().loss);
        }
        self.observer.observe(&self.moment);
        self.observer.inspect(&self.moment, &self.world);
    }

    /// Makes a run that has not begun record the steps of its servers, like [`World::record_steps`].
    pub fn record_steps(&mut self) {
        self.world.record_steps();
    }

    /// Takes the steps that were recorded since the last call.
    pub fn take_steps(&mut self) -> impl Iterator<Item = Step> {
        self.world.take_steps()
    }

    /// Why this is not true of the run now. `None` if it is true.
    #[must_use]
    pub fn refute(&self, what: &Expected) -> Option<String> {
        refute(what, &self.state(), self.violations(), self.linearizable())
    }

    /// Continues with another script, like [`World::replan`].
    pub fn replan(&mut self, script: &[Timed]) {
        self.world.replan(script);
    }

    /// Continues with other random values, like [`World::reseed`].
    pub fn reseed(&mut self, seed: u64) {
        self.world.reseed(seed);
    }

    /// Stores equal parts of the servers' logs only once.
    pub fn share_memory(&mut self) {
        self.world.share_memory();
        self.monitor.share_memory();
    }

    /// The events of the last step or command.
    #[must_use]
    pub fn moment(&self) -> &[TraceEvent] {
        &self.moment
    }

    /// The simulation.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// What checks the events.
    #[must_use]
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    /// What follows the events.
    #[must_use]
    pub fn observer(&self) -> &O {
        &self.observer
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

    /// What the program of `protocol own` has printed so far, and its errors.
    #[must_use]
    pub fn console(&self) -> Vec<ConsoleLine> {
        self.world.console()
    }
}

impl Run<()> {
    /// A run of a world with a library. It checks no property, because the events of such a world say nothing about Raft.
    #[must_use]
    pub fn of_library(world: World) -> Run<()> {
        Run {
            world,
            monitor: Monitor::default(),
            is_checked: false,
            observer: (),
            moment: Vec::new(),
        }
    }
}

/// What a run from start to end keeps of its events: their fingerprint, their number, and perhaps all of them.
#[derive(Debug)]
pub struct Totals {
    fingerprint: Fingerprint,
    trace: Option<Trace>,
    events: u64,
    messages: u64,
    ended: bool,
    max_events: u64,
}

impl Observer for Totals {
    fn observe(&mut self, moment: &[TraceEvent]) {
        for event in moment {
            self.fingerprint.add(event);
            self.events += 1;
            match event.event {
                Event::Sent { .. } => self.messages += 1,
                Event::Ended => self.ended = true,
                _ => {}
            }
        }
        if let Some(trace) = &mut self.trace {
            moment.iter().for_each(|event| trace.push(event));
            trace.close_moment();
        }
    }
}

impl Run {
    /// A run that checks every property and does not keep its trace.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Run {
        let totals = Totals {
            fingerprint: Fingerprint::default(),
            trace: None,
            events: 0,
            messages: 0,
            ended: false,
            max_events: MAX_EVENTS,
        };
        Run::with_observer(scenario, totals)
    }

    /// A run that also keeps its whole trace.
    #[must_use]
    pub fn with_trace(scenario: &Scenario) -> Run {
        let mut run = Run::new(scenario);
        run.observer.trace = Some(Trace::default());
        run
    }

    /// A run that checks no property. The benchmark uses it to measure what the checks cost.
    #[must_use]
    pub fn unchecked(scenario: &Scenario) -> Run {
        Run::new(scenario).without_checks()
    }

    /// The same run with a smaller limit than [`MAX_EVENTS`].
    #[must_use]
    pub fn with_max_events(mut self, max_events: u64) -> Run {
        self.observer.max_events = max_events;
        self
    }

    /// Runs until this time has passed, the scenario ends, or the run reaches its [limit](Run::limit).
    pub fn until(&mut self, until: WorldTime) {
        self.observe_until(until, |_| ());
    }

    /// Like [`Run::until`], and calls `observe` with every event.
    pub fn observe_until(&mut self, until: WorldTime, mut observe: impl FnMut(&TraceEvent)) {
        while self.observe_some(until, u32::MAX, &mut observe) {}
    }

    /// Like [`Run::observe_until`], and also passes the settings in force after each event.
    pub fn observe_with_settings(
        &mut self,
        until: WorldTime,
        mut observe: impl FnMut(&TraceEvent, &Settings),
    ) {
        self.observe_with_world(until, |event, world| observe(event, world.settings()));
    }

    /// Like [`Run::observe_until`], and also passes the world after each event's moment.
    pub fn observe_with_world(&mut self, until: WorldTime, mut observe: impl FnMut(&TraceEvent, &World)) {
        while self.observe_some(until, 1, |_| ()) {
            for event in &self.moment {
                observe(event, &self.world);
            }
        }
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
        }
        true
    }

    /// Whether the scenario has ended.
    #[must_use]
    pub fn ended(&self) -> bool {
        self.observer.ended
    }

    /// If the run was stopped because of its number of events, or its program was refused: a sentence that says so.
    #[must_use]
    pub fn limit(&self) -> Option<String> {
        if let Some(refusal) = self.world.refusal() {
            return Some(refusal.to_owned());
        }
        (self.observer.events >= self.observer.max_events && !self.observer.ended).then(|| {
            format!(
                "the run was stopped at {} ms, after {} events",
                self.world.now().0 / 1000,
                self.observer.events
            )
        })
    }

    /// The number of events so far.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.observer.events
    }

    /// The number of messages sent so far.
    #[must_use]
    pub fn messages(&self) -> u64 {
        self.observer.messages
    }

    /// The fingerprint of every event so far.
    #[must_use]
    pub fn fingerprint(&self) -> Fingerprint {
        self.observer.fingerprint
    }

    /// The trace, if this run keeps it.
    #[must_use]
    pub fn trace(&self) -> Option<&Trace> {
        self.observer.trace.as_ref()
    }
}
