//! Keeps a puzzle's solution out of its link, where any reader could look it up. The script that draws does the same for the picture.

use crate::picture::Figure;
use raft_scenario::{Scenario, StepAction};

/// The fields that say how, or whether, a puzzle can be solved. `www/features/figures/export/unsolved-link.ts` has the same list.
const SOLUTION_FIELDS: [&str; 3] = ["solve", "impossible", "point"];

/// A block as readers get it.
pub(super) struct Published {
    pub(super) scenario: Scenario,
    pub(super) figure: Figure,
}

impl Published {
    pub(super) fn new(scenario: &Scenario, figure: &Figure, has_solutions: bool) -> Published {
        let (mut scenario, mut figure) = (scenario.clone(), figure.clone());
        if !has_solutions && figure.value("goal").is_some() {
            figure = figure.without(&SOLUTION_FIELDS);
            // An author's `expect` lines can give the answer away too.
            scenario.expects.clear();
            scenario.retain_steps(|step| !matches!(step.action, StepAction::Expect(_)));
        }
        Published { scenario, figure }
    }
}
