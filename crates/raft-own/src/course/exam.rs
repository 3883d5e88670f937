//! Decides whether a program of the user passes a stage. The page and the command line both name the first stage whose exam fails.

use super::search::{ExamSearch, keep_new};
use super::{Judged, Stage};
use raft_hunt::Finding;
use raft_scenario::Scenario;
use raft_trace::Weight;

/// A program in a stage: first in its scenario, and then in random runs. After an unsafe step, the exam looks for a run in which such a step does
/// harm. The caller continues it piece by piece, and the result does not depend on the size of the pieces.
#[derive(Debug)]
pub struct Exam {
    stage: Stage,
    judged: Judged,
    /// `None` when the exam is over.
    search: Option<ExamSearch>,
    found: Option<Scenario>,
    attempts: u64,
}

impl Exam {
    /// How many random runs the largest stages usually have.
    pub const RUNS: u64 = 100;

    /// Runs the scenario of the stage. Later, at most this many random runs are tried.
    #[must_use]
    pub fn begin(stage: Stage, runs: u64) -> Exam {
        let judged = stage.judge();
        // The scenario shows an error well enough.
        let has_ended = judged.error().is_some() && judged.wrong_step.is_none();
        Exam {
            search: Some(ExamSearch::for_finding(&stage, &judged, runs))
                .filter(|search| !has_ended && !search.is_exhausted()),
            judged,
            stage,
            found: None,
            attempts: 1,
        }
    }

    /// Searches for about this many steps of the simulation, or until it has found and shortened a run. Returns whether there is more to do.
    pub fn advance(&mut self, steps: u64) -> bool {
        let Some(search) = &mut self.search else {
            return false;
        };
        let found = search.advance(steps);
        let notes = search.take_notes();
        if self.judged.passed() {
            keep_new(&mut self.judged.notes, notes);
        }
        if self.found.is_none() {
            self.attempts = 1 + search.runs();
        }
        if let Some((finding, mut scenario)) = found {
            scenario.title.clone_from(&self.stage.scenario.title);
            self.judged = self.stage.judge_other(&scenario);
            let repeats = !self.judged.passed();
            if !repeats {
                self.judged.missed.push(does_not_repeat(finding));
            }
            self.search = match finding {
                Finding::WrongStep(rule) if repeats && rule.weight() == Weight::Unsafe => {
                    Some(ExamSearch::for_violation(&self.stage, rule, &scenario))
                }
                _ => None,
            };
            self.found = Some(scenario);
        } else if search.is_exhausted() {
            self.search = None;
        }
        self.search.is_some()
    }

    /// Does all that is left to do.
    pub fn finish(&mut self) {
        while self.advance(u64::MAX) {}
    }

    /// Whether nothing is left to try.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.search.is_none()
    }

    /// The stage.
    #[must_use]
    pub fn stage(&self) -> &Stage {
        &self.stage
    }

    /// A short run that shows what is wrong. Without one, the scenario of the stage does.
    #[must_use]
    pub fn found(&self) -> Option<&Scenario> {
        self.found.as_ref()
    }

    /// What is known so far: about the run that was found, or else about the scenario of the stage.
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
        self.attempts
    }
}

/// What to say about a run that had this finding only the first time.
fn does_not_repeat(finding: Finding) -> String {
    let first_time = match finding {
        Finding::WrongStep(rule) => format!("a step broke the rule {rule:?}"),
        Finding::Error => "an error crashed a server".into(),
        Finding::Violation(property) => format!("it violated {}", property.name()),
        Finding::Trouble(_) => "the cluster stayed stuck".into(),
    };
    format!(
        "A run should be deterministic. But the first time {first_time}, and the second time nothing went wrong."
    )
}
