//! Puts the results of steps into English. The sentences call the servers S1, S2 and so on, and
//! [`Scenario::with_names`](raft_scenario::Scenario::with_names) gives them the author's names.
//!
//! The other modules return clauses, which lack a full stop and may begin in lower case. A clause is made of labels, which
//! `www/diagrams/appearance/labels-results.ts` translates.

mod accounts;
mod asides;
mod author;
mod changes;
mod commands;
mod headlines;
mod no_effect;
mod objections;
mod phrase;
mod phrases;
mod reasons;

pub(crate) use no_effect::why_ignored;
pub(crate) use objections::{why_change_refused, why_lost, why_transfer_refused};
pub(crate) use phrase::Phrase;
pub use phrases::Audience;

use accounts::{clauses, paragraph};
use raft_scenario::{Headline, StepOutcome, StepResult, ToldStep};

/// What a step did, or why it could not. Empty if it has no account.
#[must_use]
pub fn sentence(result: &StepResult, audience: Audience) -> String {
    paragraph(&clauses(&result.accounts, audience))
}

/// The beginning of that, which a figure sets apart from the details.
pub(crate) fn headline(result: &StepResult) -> String {
    let first = result
        .accounts
        .first()
        .map(|account| headlines::headline(&account.headline));
    paragraph(first.as_slice())
}

/// What happened besides, in that order. For the author, an aside can be followed by advice.
#[must_use]
pub fn asides(result: &StepResult, audience: Audience) -> Vec<String> {
    let mut texts = Vec::new();
    for aside in &result.asides {
        texts.push(paragraph(&asides::aside(aside, audience)));
        if audience == Audience::Author
            && let Some(advice) = aside.advice()
        {
            texts.push(paragraph(&[Phrase::Text(author::advice(advice))]));
        }
    }
    texts
}

/// The clauses of the readers' sentence, and those of their asides. The first clause is the headline.
pub(crate) fn phrases(result: &StepResult) -> (Vec<Phrase>, Vec<Phrase>) {
    let mut besides = Vec::new();
    for aside in &result.asides {
        besides.extend(asides::aside(aside, Audience::Reader));
    }
    (clauses(&result.accounts, Audience::Reader), besides)
}

/// The result in a few words, for the margin of an editor. Empty if the line says it all. A failure and advice are given in full, because
/// the figure beside the editor leaves out what only the author needs.
pub(crate) fn brief(step: &ToldStep, result: &StepResult) -> String {
    let first = result.accounts.first().map(|account| &account.headline);
    let mut parts = match (&result.outcome, first) {
        (outcome, _) if outcome.is_failure() => clauses(&result.accounts, Audience::Author),
        (StepOutcome::Done, _) if !step.action.is_wait() => Vec::new(),
        (StepOutcome::Entry(entry), _) if entry.is_committed && entry.copies == entry.voters => {
            vec![Phrase::Text("committed".into())]
        }
        (StepOutcome::Entry(entry), _) => vec![Phrase::Text(author::copies(entry))],
        (_, Some(Headline::Wins(victory) | Headline::HandsOver(_, victory))) => vec![phrases::wins(victory)],
        (_, first) => Vec::from_iter(first.map(headlines::headline)),
    };
    let mut is_phrase = !result.outcome.is_failure();
    for aside in &result.asides {
        if let Some(advice) = aside.advice() {
            parts.extend(asides::aside(aside, Audience::Author));
            parts.push(Phrase::Text(author::advice(advice)));
            is_phrase = false;
        }
    }
    match is_phrase {
        true => parts.iter().map(Phrase::to_string).collect(),
        false => paragraph(&parts),
    }
}
