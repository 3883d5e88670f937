//! Turns the results of steps into phrases with typed values. The page renders those for readers. For authors, this also writes the
//! English, with the scenario's names for the servers.
//!
//! The other modules return clauses, which lack a full stop and may begin in lower case. A clause is made of labels, which
//! `www/base/translations/results.ts` translates.

mod accounts;
mod actions;
mod asides;
mod author;
mod captions;
mod changes;
mod commands;
mod harm;
mod headlines;
mod no_effect;
mod objections;
mod phrase;
mod phrases;
mod reasons;
mod summary;
mod waited;

pub use captions::caption;
pub(crate) use captions::{contradiction, result_caption};
pub(crate) use no_effect::why_ignored;
pub(crate) use objections::{why_change_refused, why_lost, why_transfer_refused};
#[cfg(test)]
pub(crate) use phrase::ClauseKind;
pub(crate) use phrase::Phrase;
pub use phrases::Audience;
pub(crate) use reasons::reason;

use accounts::{clauses, paragraph};
use raft_scenario::{Aside, Headline, Scenario, StepOutcome, StepResult, ToldStep, WaitTime};

use summary::{Summary, Telling};

/// What a step did, or why it could not. Empty if it has no account.
#[must_use]
pub fn sentence(result: &StepResult, audience: Audience, scenario: &Scenario) -> String {
    match audience {
        Audience::Author => paragraph(&clauses(&result.accounts, audience), scenario),
        Audience::Reader => paragraph(&Summary::of(result, Telling::HeadlineFirst).clauses, scenario),
    }
}

/// What happened besides, in that order. For the author, an aside can be followed by advice.
#[must_use]
pub fn asides(result: &StepResult, audience: Audience, scenario: &Scenario) -> Vec<String> {
    if audience == Audience::Reader {
        let told = Summary::of(result, Telling::HeadlineFirst)
            .asides
            .into_iter()
            .filter(|clauses| !clauses.is_empty());
        return told.map(|clauses| paragraph(&clauses, scenario)).collect();
    }
    let mut texts = Vec::new();
    for aside in &result.asides {
        texts.push(paragraph(&asides::aside(aside, audience), scenario));
        if let Some(advice) = aside.advice() {
            texts.push(paragraph(&[author::advice(advice)], scenario));
        }
    }
    for advice in result.accounts.iter().filter_map(|account| account.advice) {
        if author::is_afterword(advice) {
            texts.push(paragraph(&[author::advice(advice)], scenario));
        }
    }
    texts
}

/// The clauses of the readers' sentence, and those of their asides. The first clause is the headline.
pub(crate) fn phrases(result: &StepResult) -> (Vec<Phrase>, Vec<Phrase>) {
    let Summary { clauses, asides } = Summary::of(result, Telling::HeadlineFirst);
    (clauses, asides.concat())
}

/// The result in a few words, for the margin of an editor. Empty if the line says it all. It adds what the figure beside the editor
/// leaves out: the details of a failure, advice, further asides, and all violated properties.
pub(crate) fn brief(step: &ToldStep, result: &StepResult, scenario: &Scenario) -> String {
    let first = result.accounts.first().map(|account| &account.headline);
    let mut parts = match (&result.outcome, first) {
        (outcome, _) if outcome.is_failure() => clauses(&result.accounts, Audience::Author),
        (StepOutcome::Done, _) if !step.action.is_wait() => Vec::new(),
        (StepOutcome::Entry(entry), _) if entry.is_committed && entry.copies == entry.voters => {
            vec![Phrase::Text("committed".into())]
        }
        (StepOutcome::Entry(entry), _) => vec![Phrase::Text(author::copies(entry))],
        (_, Some(Headline::Wins(victory) | Headline::HandsOver(_, victory))) => vec![phrases::wins(victory)],
        (_, first) => Vec::from_iter(first.map(|first| headlines::headline(first, Audience::Author))),
    };
    let (summary, plain) = (Summary::of(result, Telling::HeadlineFirst), parts.len());
    if !result.outcome.is_failure() {
        parts.extend(clauses(&result.accounts, Audience::Reader).split_off(summary.clauses.len()));
        let advice = result.accounts.iter().filter_map(|account| account.advice);
        parts.extend(advice.map(author::advice));
    }
    let mut violated = Vec::new();
    for (aside, told) in result.asides.iter().zip(&summary.asides) {
        if let Aside::Violates { violation, .. } = aside {
            violated.push(harm::property(violation));
        } else if told.is_empty() && !matches!(aside, Aside::HeartbeatsLost(..)) || aside.advice().is_some() {
            parts.extend(asides::aside(aside, Audience::Author));
            parts.extend(aside.advice().map(author::advice));
        }
    }
    if !violated.is_empty() {
        parts.push(Phrase::Text(format!("violates {}", phrases::joined(violated))));
    }
    if result.outcome.is_failure() || parts.len() > plain {
        return paragraph(&parts, scenario);
    }
    let mut text = String::new();
    for part in parts {
        part.write(&mut text, Some(scenario), false);
    }
    text
}

/// Equal for results that report the same values, whenever they happened.
pub(crate) fn digest(result: &StepResult) -> u32 {
    let mut accounts = result.accounts.clone();
    for account in &mut accounts {
        if let Headline::Waited(WaitTime::UntilLeader(time), ..) = &mut account.headline {
            time.0 = 0;
        }
    }
    let mut all = clauses(&accounts, Audience::Author);
    for aside in &result.asides {
        all.append(&mut asides::aside(aside, Audience::Author));
    }
    all.iter().fold(0, |so_far, clause| clause.digest(so_far)) as u32
}
