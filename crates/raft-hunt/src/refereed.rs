//! Runs a scenario with a referee, and shortens it to what its finding needs.

use crate::finding::{Finding, Standard};
use crate::shrink::{Shrunk, is_worth_a_try, shrink_while, with_expectation};
use crate::trial::Trial;
use crate::wanted::Wanted;
use raft_scenario::Scenario;
use raft_trace::WorldTime;

impl Standard {
    /// Runs a scenario until its first finding. Adds the steps of the simulation to `work`.
    pub fn first_finding(&self, scenario: &Scenario, work: &mut u64) -> Option<(Finding, WorldTime)> {
        let mut trial = Trial::refereed(scenario, self.clone());
        trial.run_until(scenario.ends_at());
        *work += trial.steps;
        trial.finding().zip(trial.found_at())
    }

    /// Removes everything from the scenario that this finding does not need, as far as a few seconds allow. `None` if the run does not have it.
    #[must_use]
    pub fn shrink(&self, scenario: &Scenario, finding: Finding) -> Option<Shrunk> {
        let mut work = 0;
        let scenario = match finding {
            Finding::Trouble(probe) => probe.shrink(scenario, self, &mut work)?,
            _ => shrink_while(scenario, None, &mut |shorter| {
                let (found, at) = is_worth_a_try(shorter, scenario, work)
                    .then(|| self.first_finding(shorter, &mut work))??;
                (found == finding).then_some(at)
            })?,
        };
        let scenario = match finding {
            Finding::Violation(property) => with_expectation(scenario, Wanted::Violation(property)),
            _ => scenario,
        };
        Some(Shrunk { scenario, work })
    }
}
