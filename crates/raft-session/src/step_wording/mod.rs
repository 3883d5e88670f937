//! Puts the results of steps into English. The sentences call the servers S1, S2 and so on, and
//! [`Scenario::with_names`](raft_scenario::Scenario::with_names) gives them the author's names.

mod accounts;
mod asides;
mod commands;
mod headlines;
mod phrases;
mod reasons;

use accounts::{clauses, paragraph};
use raft_scenario::{StepAction, StepOutcome, StepResult, ToldStep};

/// What a step did, or why it could not. Empty if it has no account.
#[must_use]
pub fn sentence(result: &StepResult) -> String {
    paragraph(&clauses(&result.accounts))
}

/// What happened besides, one text for each aside.
#[must_use]
pub fn asides(result: &StepResult) -> Vec<String> {
    result
        .asides
        .iter()
        .map(|aside| asides::aside(aside) + ".")
        .collect()
}

/// The result in a few words, for the margin of an editor. Empty if the line says it all.
pub(crate) fn brief(step: &ToldStep, result: &StepResult) -> String {
    let mut clauses = clauses(&result.accounts);
    if step.stops_run() {
        // The headline and its first reason.
        clauses.truncate(2);
        return paragraph(&clauses);
    }
    match result.outcome {
        StepOutcome::Done if !matches!(step.action, StepAction::Wait(_)) => String::new(),
        StepOutcome::Entry(entry) if entry.is_committed && entry.copies == entry.voters => "committed".into(),
        StepOutcome::Entry(entry) => headlines::copies(&entry),
        _ => clauses.into_iter().next().unwrap_or_default(),
    }
}
