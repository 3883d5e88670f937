//! Decides whether a program of the user passes a stage. The page and the command line both name the first stage whose exam fails.

use super::search::{ProgramHunt, shortest};
use super::{Judged, Stage};
use raft_scenario::Scenario;

/// A program in a stage: first in its scenario, and then in random worlds with the faults that matter to this stage. The caller continues it
/// piece by piece, and the result does not depend on the size of the pieces.
#[derive(Debug)]
pub struct Exam {
    stage: Stage,
    judged: Judged,
    hunt: ProgramHunt,
    found: Option<Scenario>,
    is_over: bool,
}

impl Exam {
    /// How many random worlds are usually tried for each kind of fault. The slowest of the typical mistakes needs about so many.
    pub const WORLDS: u64 = 100;

    /// Runs the scenario of the stage. Later, at most this many worlds are tried for each kind of fault.
    #[must_use]
    pub fn begin(stage: Stage, worlds: u64) -> Exam {
        Exam {
            judged: stage.judge(),
            hunt: ProgramHunt::new(&stage, worlds),
            stage,
            found: None,
            is_over: false,
        }
    }

    /// Searches for about this many steps of the simulation, or shortens a scenario that broke a rule. Returns whether there is more to do.
    pub fn advance(&mut self, steps: u64) -> bool {
        if self.is_over {
            return false;
        }
        if self.judged.passed() {
            self.found = self.hunt.advance(steps);
            self.is_over = self.found.is_some() || self.hunt.is_exhausted();
        } else {
            let is_first = |at| self.judged.mistake().is_none_or(|mistake| at < mistake.at);
            let broken = self
                .judged
                .violations
                .first()
                .filter(|broken| is_first(broken.at));
            self.found = broken.and_then(|broken| shortest(&self.stage, broken.property()));
            self.is_over = true;
        }
        if let Some(found) = &mut self.found {
            found.title.clone_from(&self.stage.scenario.title);
            let Judged {
                violations, console, ..
            } = Judged::of(found);
            (self.judged.violations, self.judged.console) = (violations, console);
        }
        !self.is_over
    }

    /// The stage.
    #[must_use]
    pub fn stage(&self) -> &Stage {
        &self.stage
    }

    /// A shorter or a random run that shows what is wrong. Without one, the scenario of the stage does.
    #[must_use]
    pub fn found(&self) -> Option<&Scenario> {
        self.found.as_ref()
    }

    /// What is known so far. Violations and mistakes are those of the run that was found, if there is one.
    #[must_use]
    pub fn judged(&self) -> &Judged {
        &self.judged
    }

    /// The number of commands in the run that was found.
    #[must_use]
    pub fn commands(&self) -> usize {
        self.found().map_or(0, raft_hunt::commands)
    }

    /// How many runs have tried to break the program.
    #[must_use]
    pub fn attempts(&self) -> u64 {
        self.hunt.worlds + 1
    }
}
