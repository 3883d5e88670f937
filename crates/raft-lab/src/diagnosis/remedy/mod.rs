//! Finds remedies. `settings` and `actions` make proposals for a trouble, and `proof` keeps those with which clients are better off.
//! `measure` says by how much. `violation` and `stale_reads` find what prevents wrong results.
//!
//! Smaller changes come first: enabling a rule, ending a fault or transferring leadership, toggling a feature, changing a duration or
//! size, crashing a server, and finally `recover`. A trial continues for ten election timeouts (at least 5 s) past the end. Clients must
//! be served when it ends, and be better off; for a lagging follower, no worse off.
//!
//! A remedy for a violation enables a rule, syncs each write, or keeps the servers that lost data stopped. In the last two cases, the
//! cluster must serve clients afterwards.

mod actions;
mod measure;
mod proof;
mod proposal;
mod settings;
mod stale_reads;
mod violation;

pub use proposal::{Remedy, When};

use super::diagnose::Diagnosis;
use super::not_judged::{NotJudged, OpenQuestion, SearchLimit};
use super::trial::{Budget, TooLong};
use super::trouble::Trouble;
use proof::Proof;
use proposal::Proposal;
use raft_scenario::{Command, Scenario};
use raft_session::Run;

/// How many troubles are worth a search for remedies.
const MOST_TROUBLES: usize = 3;

/// What helps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedies {
    /// The smallest change comes first.
    pub found: Vec<Remedy>,
    /// The searches that were cut short or skipped.
    pub not_judged: Vec<NotJudged>,
}

/// Tries what may prevent the first violation of a run and its stale reads, and what may remove its main troubles.
#[must_use]
pub fn remedies(scenario: &Scenario, run: &Run, diagnosis: &Diagnosis) -> Remedies {
    // A remedy is tried on the timed form, which says nothing about the steps after such a change.
    if !scenario.steps.is_empty() {
        return Remedies {
            found: Vec::new(),
            not_judged: Vec::new(),
        };
    }
    let mut budget = Budget::of(scenario);
    if run.events() > budget.0 {
        budget.0 = 0;
    }
    let troubles = &diagnosis.troubles;
    let mut proof = Proof::new(
        scenario,
        run,
        diagnosis.until,
        &troubles[..troubles.len().min(MOST_TROUBLES)],
        budget,
    );
    let (mut found, mut not_judged) = (Vec::new(), Vec::new());
    match violation::remedy(scenario, diagnosis, run.violations(), &mut proof) {
        Ok(remedy) => found.extend(remedy),
        Err(limit) => NotJudged::add(&mut not_judged, OpenQuestion::ViolationRemedy, limit, None),
    }
    let sorted_from = found.len();
    for (place, trouble) in troubles.iter().enumerate() {
        let mut choices = actions::proposals(scenario, diagnosis, trouble);
        choices.push(settings::proposals(scenario, diagnosis, trouble));
        if choices.iter().all(Vec::is_empty) {
            continue;
        }
        if place >= MOST_TROUBLES {
            NotJudged::add(
                &mut not_judged,
                OpenQuestion::Remedies,
                SearchLimit::TooMany,
                Some(place),
            );
        } else if add_remedies(choices, diagnosis, trouble, &mut proof, &mut found).is_err() {
            NotJudged::add(
                &mut not_judged,
                OpenQuestion::Remedies,
                SearchLimit::TooLong,
                Some(place),
            );
        }
    }
    if let Err(limit) =
        stale_reads::add_remedies(scenario, diagnosis, run.violations(), &mut proof, &mut found)
    {
        NotJudged::add(
            &mut not_judged,
            OpenQuestion::StaleReadRemedies,
            limit.into(),
            None,
        );
    }
    found[sorted_from..].sort_by_key(Remedy::size);
    Remedies { found, not_judged }
}

fn add_remedies(
    choices: Vec<Vec<Proposal>>,
    diagnosis: &Diagnosis,
    trouble: &Trouble,
    proof: &mut Proof,
    found: &mut Vec<Remedy>,
) -> Result<(), TooLong> {
    // Of each choice, the first proposal that helps is enough.
    for choice in choices {
        for Proposal { commands, when } in choice {
            if found
                .iter()
                .any(|known| known.commands == commands && known.when == when)
            {
                break;
            }
            if let Some(gain) = proof.gain(trouble, &commands, &when)? {
                let recovers = matches!(commands.last(), Some(Command::Recover(_)));
                if recovers || gain.violated.is_empty() {
                    found.push(Remedy {
                        risk: recovers.then(|| actions::risk_of_recovery(&diagnosis.quorum, &gain.violated)),
                        result: gain.text,
                        commands,
                        when,
                    });
                    break;
                }
            }
        }
    }
    Ok(())
}
