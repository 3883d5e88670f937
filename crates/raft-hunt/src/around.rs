//! Looks for seeds and faults that break a scenario of the user.

use crate::hunt::SETTLES_AFTER;
use crate::shrink::{as_one_run, fewer_additions, with_expectation};
use crate::small_world::try_around;
use crate::trial::Judge;
use crate::{Progress, Wanted};
use raft_scenario::{Command, Scenario, Timed};
use raft_trace::Property;
use std::ops::Range;

/// A variation of a scenario that violates a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Broken {
    /// The scenario of the user with another seed and some more commands.
    pub scenario: Scenario,
    /// What it violates.
    pub property: Property,
    /// How many commands were added.
    pub added: usize,
}

/// A search that the caller continues piece by piece. Its results do not depend on the size of the pieces.
#[derive(Clone, Debug)]
pub struct Around {
    original: Scenario,
    seeds: Range<u64>,
    /// All steps of the simulation so far.
    steps: u64,
    worlds: u64,
    improved: u64,
    best: Option<Broken>,
}

impl Around {
    /// A search around this scenario with these seeds.
    #[must_use]
    pub fn new(scenario: &Scenario, seeds: Range<u64>) -> Around {
        Around {
            original: as_one_run(scenario),
            seeds,
            steps: 0,
            worlds: 0,
            improved: 0,
            best: None,
        }
    }

    /// Continues for about this many steps of the simulation.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let until = self.steps + steps;
        while self.steps < until && !self.done() {
            self.try_next_seed();
        }
        Progress {
            work: self.steps,
            worlds: self.worlds,
            settled: self.best.is_some() && self.steps - self.improved > SETTLES_AFTER,
            done: self.done(),
        }
    }

    /// The variation with the fewest added commands so far.
    #[must_use]
    pub fn best(&self) -> Option<&Broken> {
        self.best.as_ref()
    }

    fn done(&self) -> bool {
        self.seeds.is_empty() || self.best.as_ref().is_some_and(|best| best.added == 0)
    }

    fn try_next_seed(&mut self) {
        let Some(seed) = self.seeds.next() else { return };
        let tried = try_around(&self.original, seed);
        self.steps += tried.steps;
        self.worlds += 1;
        if let Some(scenario) = tried.scenario {
            self.shorten(scenario);
        }
    }

    fn shorten(&mut self, scenario: Scenario) {
        let Some(property) = crate::first_violation(&scenario) else {
            return;
        };
        let wanted = Wanted::Violation(property);
        let mut judge = Judge::new(wanted, None);
        let scenario = fewer_additions(&mut judge, scenario, &self.original);
        self.steps += judge.steps;
        let is_new = |timed: &&Timed| timed.command != Command::End && !self.original.script.contains(timed);
        let added = scenario.script.iter().filter(is_new).count();
        if self.best.as_ref().is_none_or(|best| added < best.added) {
            self.improved = self.steps;
            self.best = Some(Broken {
                scenario: with_expectation(scenario, wanted),
                property,
                added,
            });
        }
    }
}
