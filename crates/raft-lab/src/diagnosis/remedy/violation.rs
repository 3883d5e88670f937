//! Finds a remedy for the first violation of a run: a rule that was off, or more care for data. The trials use the run's own seed,
//! because other seeds rarely have the violation.

use super::actions::violations_text;
use super::proof::Proof;
use super::proposal::{Proposal, Remedy, When};
use super::settings::{in_force, proposal, rules_off};
use crate::diagnosis::diagnose::Diagnosis;
use crate::diagnosis::lines::ScenarioLine;
use crate::diagnosis::not_judged::SearchLimit;
use crate::diagnosis::quorum::Quorum;
use crate::diagnosis::words::list;
use raft_core::{Duration, NodeId, Rule};
use raft_scenario::{Command, Fault, Scenario, Setting};
use raft_trace::{Property, Violation};

/// So many of the latest lines that take data from a disk are tried.
const MOST_LOSSES: usize = 3;

/// A line that takes data from disks, and their servers.
type DataLoss<'a> = (&'a ScenarioLine, Vec<NodeId>);

pub(super) fn remedy(
    scenario: &Scenario,
    diagnosis: &Diagnosis,
    violations: &[Violation],
    proof: &mut Proof,
) -> Result<Option<Remedy>, SearchLimit> {
    let Some(first) = violations.first() else {
        return Ok(None);
    };
    let violated: Vec<Property> = violations.iter().map(Violation::property).collect();
    // A rule need not keep the cluster serving: without a majority, a correct Raft must stop.
    for commands in rules_to_try(rules_off(scenario, first.at), &violated) {
        let trial = proof.trial(&commands, &When::Start)?;
        if let Some(result) = improvement(&violated, &trial.violated(diagnosis.until)) {
            return Ok(Some(Remedy {
                commands,
                when: When::Start,
                result,
                risk: None,
            }));
        }
    }
    if let Some(remedy) = recovery_now(
        &data_losses(&diagnosis.lines),
        &diagnosis.quorum,
        &violated,
        proof,
    )? {
        return Ok(Some(remedy));
    }
    let lines = diagnosis.lines_until(first.at);
    for (Proposal { commands, when }, risk) in precautions(scenario, lines, &diagnosis.quorum) {
        let mut trial = proof.trial(&commands, &when)?;
        if let Some(end) = proof.until_served(&mut trial, &[])?
            && let Some(result) = improvement(&violated, &trial.violated(end))
        {
            return Ok(Some(Remedy {
                commands,
                when,
                result,
                risk: Some(risk),
            }));
        }
    }
    if data_losses(lines).len() > MOST_LOSSES {
        return Err(SearchLimit::TooMany);
    }
    Ok(None)
}

/// Each rule alone, and then all of them. Any rule changes the run, so it can hide a violation by chance. Therefore those that protect a
/// violated property come first.
fn rules_to_try(off: Vec<Rule>, violated: &[Property]) -> Vec<Vec<Command>> {
    let protected = |rule: Rule| {
        violated
            .iter()
            .position(|one| *one == Property::from(rule.protects()))
    };
    let mut choices: Vec<Vec<Rule>> = off.iter().map(|rule| vec![*rule]).collect();
    choices.sort_by_key(|rules| protected(rules[0]).unwrap_or(usize::MAX));
    choices.extend((off.len() > 1).then_some(off));
    let on = |rule| Command::Set(Setting::Rule(rule, true));
    choices
        .into_iter()
        .map(|rules| rules.into_iter().map(on).collect())
        .collect()
}

/// The result in words, if a trial prevents the first violation and adds no other.
fn improvement(before: &[Property], after: &[Property]) -> Option<String> {
    if after.is_empty() {
        return Some("no property is violated".into());
    }
    let (first, others) = before.split_first()?;
    let is_better = after.iter().all(|property| others.contains(property));
    is_better.then(|| format!("{first} is not violated (still violated: {})", list(after)))
}

fn data_losses(lines: &[ScenarioLine]) -> Vec<DataLoss<'_>> {
    let mut losses = Vec::new();
    for line in lines {
        if let Some(Command::Fault(fault, ids)) = line.carried_out()
            && fault.replaces_disk()
        {
            losses.push((line, ids));
        }
    }
    losses
}

/// The voters that kept their data, if there are some but too few for a majority.
fn intact_minority(quorum: &Quorum, lost: &[NodeId]) -> Option<Vec<NodeId>> {
    let mut intact = quorum.voters.clone();
    intact.retain(|id| !lost.contains(id));
    (1..quorum.needed()).contains(&intact.len()).then_some(intact)
}

/// After a majority has lost data: stops these servers, and makes a new cluster of the others. `recover` alone would leave two clusters.
/// It helps only if it brings back a committed entry that the present leader lacks.
fn recovery_now(
    losses: &[DataLoss<'_>],
    quorum: &Quorum,
    violated: &[Property],
    proof: &mut Proof,
) -> Result<Option<Remedy>, SearchLimit> {
    let mut lost = quorum.voters.clone();
    lost.retain(|id| losses.iter().any(|(_, ids)| ids.contains(id)));
    let Some(intact) = intact_minority(quorum, &lost) else {
        return Ok(None);
    };
    let present = proof.trial(&[], &When::End)?;
    let Some((index, entry)) = present.observer().lost_entry() else {
        return Ok(None);
    };
    let commands = vec![
        Command::Fault(Fault::Crash, lost.clone()),
        Command::Recover(intact.clone()),
    ];
    let mut trial = proof.trial(&commands, &When::End)?;
    if trial
        .state()
        .server(intact[0])
        .and_then(|server| server.log.get(*index))
        != Some(entry)
    {
        return Ok(None);
    }
    let Some(end) = proof.until_served(&mut trial, &[])? else {
        return Ok(None);
    };
    let mut added = trial.violated(end);
    added.retain(|property| !violated.contains(property));
    let (count, voters, lost) = (lost.len(), quorum.voters.len(), list(&lost));
    Ok(Some(Remedy {
        commands,
        when: When::End,
        result: format!(
            "the cluster serves clients and has committed entry {} again, after {count} of {voters} voters lost data; the violations so far remain",
            index.0
        ),
        risk: Some(format!(
            "Entries that are only on {lost} are lost.{}",
            violations_text(&added)
        )),
    }))
}

/// Ways not to forget what was acknowledged during these lines, each with its price.
fn precautions(scenario: &Scenario, lines: &[ScenarioLine], quorum: &Quorum) -> Vec<(Proposal, String)> {
    let mut ways = Vec::new();
    for (line, ids) in data_losses(lines).into_iter().rev().take(MOST_LOSSES) {
        let mut commands = vec![Command::Fault(Fault::Crash, ids.clone())];
        commands.extend(intact_minority(quorum, &ids).map(Command::Recover));
        let when = When::Instead(line.clone());
        let price = format!("The cluster tolerates fewer failures without {}.", list(&ids));
        ways.push((Proposal { commands, when }, price));
    }
    if in_force(scenario, lines).sync_every > Duration(0) {
        let price = "Each write then waits for the disks of a majority.".into();
        ways.push((proposal(&[Setting::SyncEvery(Duration(0))], lines), price));
    }
    ways
}
