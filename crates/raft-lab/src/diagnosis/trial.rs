//! Runs that try a change of the scenario, and the budget that they share.

use super::observer::Observer;
use super::service::Service;
use super::totals::{Tally, Totals};
use raft_core::NodeId;
use raft_scenario::{Scenario, Timed};
use raft_session::Run;
use raft_sim::World;
use raft_trace::{ClusterState, Property, TraceEvent, Violation, WorldTime};

/// How many events the trials for causes may have together. Those for remedies may have as many again.
const TRIAL_EVENTS: u64 = 1_500_000;
/// An event of a reader's program takes about so many times as long as one of the built-in Raft.
const PROGRAM_COST: u64 = 10;
/// To set up a trial takes about as long as so many events.
const SETUP_COST: u64 = 200;

/// The trials have used up their budget.
#[derive(Clone, Copy, Debug)]
pub(super) struct TooLong;

/// How many events the trials may still have. It counts no time, so every machine gives the same answer.
#[derive(Debug)]
pub(super) struct Budget(pub(super) u64);

impl Budget {
    pub(super) fn of(scenario: &Scenario) -> Budget {
        Budget(TRIAL_EVENTS / scenario.program.as_ref().map_or(1, |_| PROGRAM_COST))
    }

    fn spend(&mut self, events: u64) -> Result<(), TooLong> {
        let left = self.0.checked_sub(events);
        self.0 = left.unwrap_or(0);
        left.map(|_| ()).ok_or(TooLong)
    }
}

/// A run that can be continued and copied.
#[derive(Clone)]
pub(super) struct Trial {
    run: Run<Witness>,
    until: WorldTime,
}

#[derive(Clone, Default)]
struct Witness {
    observer: Observer,
    tally: Option<Tally>,
}

impl raft_session::Observer for Witness {
    fn inspect(&mut self, moment: &[TraceEvent], world: &World) {
        for event in moment {
            self.observer.observe(event, world.settings());
            if let Some(tally) = &mut self.tally {
                tally.observe(event);
            }
        }
    }
}

impl Trial {
    /// A trial that only looks at the service.
    pub(super) fn new(scenario: &Scenario) -> Trial {
        Trial {
            run: Run::with_observer(scenario, Witness::default()).without_checks(),
            until: WorldTime(0),
        }
    }

    /// A trial that also checks the properties, and has totals.
    pub(super) fn checked(scenario: &Scenario) -> Trial {
        let witness = Witness {
            tally: Some(Tally::default()),
            ..Witness::default()
        };
        Trial {
            run: Run::with_observer(scenario, witness),
            until: WorldTime(0),
        }
    }

    /// A copy that goes on with another script. What has been carried out must be the same in it.
    pub(super) fn branch(&self, script: &[Timed]) -> Trial {
        let mut copy = self.clone();
        copy.run.replan(script);
        copy
    }

    /// From now on, the random values are those of this seed.
    pub(super) fn reseed(&mut self, seed: u64) {
        self.run.reseed(seed);
    }

    /// Goes on until this time has passed, unless it already has.
    pub(super) fn advance(&mut self, until: WorldTime, budget: &mut Budget) -> Result<(), TooLong> {
        budget.spend(SETUP_COST)?;
        while self.run.world().next_at().is_some_and(|at| at <= until) {
            self.run.step();
            budget.spend(self.run.moment().len().max(1) as u64)?;
        }
        self.until = self.until.max(until);
        self.run.world().refusal().map_or(Ok(()), |_| Err(TooLong))
    }

    /// Goes on until this time, but leaves out the events at that instant, as `end` does.
    pub(super) fn advance_to_just_before(
        &mut self,
        at: WorldTime,
        budget: &mut Budget,
    ) -> Result<(), TooLong> {
        if let Some(before) = at.0.checked_sub(1) {
            self.advance(WorldTime(before), budget)?;
        }
        self.until = self.until.max(at);
        Ok(())
    }

    pub(super) fn without_checks(self) -> Trial {
        Trial {
            run: self.run.without_checks(),
            until: self.until,
        }
    }

    pub(super) fn service(&self) -> Service {
        self.run.observer().observer.service(self.until)
    }

    pub(super) fn until(&self) -> WorldTime {
        self.until
    }

    /// The totals of a [checked](Trial::checked) trial.
    pub(super) fn totals(&self) -> Totals {
        self.totals_at(self.until)
    }

    pub(super) fn totals_at_last_event(&self) -> Totals {
        self.totals_at(self.run.now())
    }

    fn totals_at(&self, now: WorldTime) -> Totals {
        let Witness { observer, tally } = self.run.observer();
        tally.as_ref().expect("the trial is checked").until(now, observer)
    }

    pub(super) fn state(&self) -> ClusterState {
        self.run.state()
    }

    /// When the shortest election timeout has passed since this server last heard from a leader.
    pub(super) fn loyal_until(&self, id: NodeId) -> WorldTime {
        let world = self.run.world();
        world.now() + world.loyal_for(id)
    }

    pub(super) fn observer(&self) -> &Observer {
        &self.run.observer().observer
    }

    /// The properties that were violated by this time.
    pub(super) fn violated(&self, until: WorldTime) -> Vec<Property> {
        let violations = self
            .run
            .violations()
            .iter()
            .filter(|violation| violation.at <= until);
        violations.map(Violation::property).collect()
    }
}
