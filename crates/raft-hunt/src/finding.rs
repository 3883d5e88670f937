//! What can be wrong in the run of a program, if a referee judges each of its steps.

use raft_lab::Run;
use raft_scenario::Scenario;
use raft_trace::{Departure, Event, Property, Referee, StepRule, Weight};
use std::rc::Rc;

/// The first thing that is wrong in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// A step breaks this rule.
    WrongStep(StepRule),
    /// The program has ended with an error.
    Error,
    /// The run violates this safety property.
    Violation(Property),
    /// All faults have ended, and the cluster does not serve a client.
    Trouble(Probe),
}

/// A step that gets a note, and a run that has it.
#[derive(Clone, Debug)]
pub struct NotedStep {
    /// The step.
    pub step: Departure,
    /// The run, at least up to the step.
    pub run: Scenario,
}

/// What the last client of a tour asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Probe {
    /// A write, which every server must commit.
    Write,
    /// A read, which must get an answer.
    Read,
}

/// What a program is judged by. A step may break a rule that is not among these. If such a step is unsafe, the program is not blamed for the
/// violations and errors that follow.
#[derive(Clone, Debug)]
pub struct Standard {
    rules: Rc<[StepRule]>,
    /// If it is set, only a violation counts, and only one that follows from a first wrong step with this rule.
    violation_after: Option<StepRule>,
}

impl Standard {
    /// A standard with these rules.
    #[must_use]
    pub fn of(rules: impl IntoIterator<Item = StepRule>) -> Standard {
        let rules = rules.into_iter().collect();
        Standard {
            rules,
            violation_after: None,
        }
    }

    /// The standard for a search that looks for the harm of breaking a rule.
    #[must_use]
    pub fn violation_after(&self, rule: StepRule) -> Standard {
        let violation_after = Some(rule);
        Standard {
            violation_after,
            ..self.clone()
        }
    }

    /// The first step that breaks one of the rules.
    #[must_use]
    pub fn first_wrong<'a>(&self, referee: &'a Referee) -> Option<&'a Departure> {
        referee
            .wrong_steps()
            .iter()
            .find(|step| self.rules.contains(&step.rule))
    }

    /// The steps that depart from one of the rules in a safe form.
    pub fn notes<'a>(&self, referee: &'a Referee) -> impl Iterator<Item = &'a Departure> {
        referee
            .notes()
            .iter()
            .filter(|step| self.rules.contains(&step.rule))
    }

    /// Whether a step has broken an unsafe rule that is not among these.
    pub(crate) fn excuses(&self, referee: &Referee) -> bool {
        let excuses =
            |step: &Departure| step.rule.weight() == Weight::Unsafe && !self.rules.contains(&step.rule);
        referee.wrong_steps().iter().any(excuses)
    }

    /// The finding of a run after its last step.
    pub(crate) fn finding(&self, referee: &Referee, run: &Run<()>) -> Option<Finding> {
        let wrong = self.first_wrong(referee);
        let violation = run
            .violations()
            .iter()
            .find(|violation| violation.property() != Property::Progress);
        // The world ends the process of a program that has had an error. A crash by command has no cause.
        let has_failed = || {
            run.moment()
                .iter()
                .any(|one| one.cause.is_some() && matches!(one.event, Event::Crashed { .. }))
        };
        let has_error = || has_failed() && run.console().iter().any(|line| line.is_error);
        let found = violation.map(|violation| Finding::Violation(violation.property()));
        let consequence = match (self.violation_after, wrong) {
            (Some(rule), Some(step)) if step.rule == rule && referee.follows_from(violation?, step) => found,
            (Some(_), _) => None,
            (None, Some(step)) => return Some(Finding::WrongStep(step.rule)),
            (None, None) => found.or_else(|| has_error().then_some(Finding::Error)),
        };
        consequence.filter(|_| !self.excuses(referee))
    }
}
