//! Finds remedies for stale reads. As for a violation, the trials use the run's own seed, and the cluster need not keep serving.

use super::proof::{Attempt, Proof};
use super::proposal::{Proposal, Remedy, When};
use super::settings::{in_force, proposal};
use crate::diagnosis::diagnose::Diagnosis;
use crate::diagnosis::facts::StaleReads;
use crate::diagnosis::lines::LineKind;
use crate::diagnosis::service::Effect;
use crate::diagnosis::trial::TooLong;
use crate::diagnosis::words::plural;
use raft_core::ReadMode;
use raft_scenario::{Command, Scenario, Setting};
use raft_trace::{Operation, Violation};

const PRICE_OF_READ_INDEX: &str =
    "Such a read waits for a round of heartbeats, and fails without a majority.";

pub(super) fn add_remedies(
    scenario: &Scenario,
    diagnosis: &Diagnosis,
    violations: &[Violation],
    proof: &mut Proof,
    found: &mut Vec<Remedy>,
) -> Result<(), TooLong> {
    let Some(stale) = &diagnosis.stale_reads else {
        return Ok(());
    };
    // In a healthy cluster, stale reads are the known price of the chosen mode.
    let has_fault = diagnosis.lines.iter().any(|line| line.kind == LineKind::Fault);
    if !has_fault && diagnosis.troubles.is_empty() {
        return Ok(());
    }
    for (Proposal { commands, when }, risk) in proposals(scenario, diagnosis, stale) {
        let Attempt { trial, at_end } = proof.until_end(&commands, &when)?;
        let left = at_end.figures.stale_reads;
        let mut added = trial.violated(trial.until());
        added.retain(|property| violations.iter().all(|old| old.property() != *property));
        if left >= stale.count || !added.is_empty() {
            continue;
        }
        let result = format!("{} instead of {}", plural(left, "stale read"), stale.count);
        match found
            .iter_mut()
            .find(|known| known.commands == commands && known.when == when)
        {
            Some(known) => known.result = format!("{}, {result}", known.result),
            None => found.push(Remedy {
                commands,
                when,
                result,
                risk: Some(risk.into()),
            }),
        }
    }
    Ok(())
}

/// Ways to prevent reads like the first stale one, each with its price.
fn proposals(
    scenario: &Scenario,
    diagnosis: &Diagnosis,
    stale: &StaleReads,
) -> Vec<(Proposal, &'static str)> {
    let mut ways = Vec::new();
    let Operation::Read { key, mode } = &stale.operation else {
        return ways;
    };
    if *mode == ReadMode::ReadIndex {
        return ways;
    }
    let lines = diagnosis.lines_until(stale.since);
    let settings = in_force(scenario, lines);
    if settings.reads == Some(*mode) {
        let setting = Setting::Reads(Some(ReadMode::ReadIndex));
        ways.push((proposal(&[setting], lines), PRICE_OF_READ_INDEX));
    }
    // A `get` can have a mode of its own.
    for line in lines.iter().rev() {
        let mut command = line.command.clone();
        if let Command::Client {
            client, operation, ..
        } = &mut command
            && *client == stale.client
            && *operation == stale.operation
        {
            *operation = Operation::Read {
                key: key.clone(),
                mode: ReadMode::ReadIndex,
            };
            let (commands, when) = (vec![command], When::Instead(line.clone()));
            ways.push((Proposal { commands, when }, PRICE_OF_READ_INDEX));
            break;
        }
    }
    let lost_leader = diagnosis
        .troubles
        .iter()
        .any(|trouble| trouble.effect == Effect::NoLeader);
    if *mode == ReadMode::LeaderLocal && lost_leader && !settings.check_quorum {
        let risk = "Reads can still be stale until the old leader steps down.";
        ways.push((proposal(&[Setting::CheckQuorum(true)], lines), risk));
    }
    ways
}
