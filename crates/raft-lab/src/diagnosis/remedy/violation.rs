//! Finds what prevents the first violation of a run: a rule that was off, or more care for data.

use super::settings::rules_off;
use super::{Remedy, When};
use crate::diagnosis::Diagnosis;
use crate::diagnosis::lines::{LineKind, Lines, ScenarioLine};
use crate::diagnosis::trial::{Budget, TooLong, Trial};
use raft_core::{Duration, Rule};
use raft_scenario::{Command, Fault, Scenario, Setting, Settings};
use raft_trace::{Property, Violation};

/// So many of the latest lines that take data from a disk are tried.
const MOST_LOSSES: usize = 3;

pub(super) fn remedy(
    scenario: &Scenario,
    diagnosis: &Diagnosis,
    violations: &[Violation],
    budget: &mut Budget,
) -> Option<Remedy> {
    let first = violations.first()?;
    let property = first.property();
    let mut result_of = |commands: &[Command], when: &When| -> Result<Option<String>, TooLong> {
        let mut trial = Trial::checked(&when.apply(commands, scenario, diagnosis.until));
        trial.advance(diagnosis.until, budget)?;
        Ok(match trial.violated() {
            violated if violated.is_empty() => Some("no property is violated".into()),
            violated => (!violated.contains(&property)).then(|| format!("{property} is not violated")),
        })
    };
    let protected = |rule: Rule| {
        violations
            .iter()
            .position(|one| one.property() == Property::from(rule.protects()))
    };
    let off = rules_off(scenario, first.at);
    // One rule if that is enough, otherwise all. Any rule changes the run, so it can hide a violation by chance. Those that protect a
    // violated property come first.
    let mut choices: Vec<Vec<Rule>> = off.iter().map(|rule| vec![*rule]).collect();
    choices.sort_by_key(|rules| protected(rules[0]).unwrap_or(usize::MAX));
    choices.extend((off.len() > 1).then_some(off));
    let of_rules = choices.into_iter().find_map(|rules| {
        let commands: Vec<Command> = rules
            .iter()
            .map(|rule| Command::Set(Setting::Rule(*rule, true)))
            .collect();
        let result = result_of(&commands, &When::Start).unwrap_or_else(|TooLong| {
            let property = violations[protected(rules[0])?].property();
            Some(format!(
                "this rule protects {property}; the run is too long to try it"
            ))
        })?;
        Some(Remedy {
            commands,
            when: When::Start,
            result,
            risk: None,
        })
    });
    of_rules.or_else(|| {
        more_care(scenario, first)
            .into_iter()
            .find_map(|(command, when, risk)| {
                let commands = vec![command];
                let result = result_of(&commands, &when).ok()??;
                Some(Remedy {
                    commands,
                    when,
                    result,
                    risk: Some(risk),
                })
            })
    })
}

/// Ways not to forget what was acknowledged before this violation, each with its price.
fn more_care(scenario: &Scenario, violation: &Violation) -> Vec<(Command, When, String)> {
    let keep_stopped = |line: &ScenarioLine| match &line.command {
        Command::Fault(Fault::Wipe | Fault::RestoreBackup, ids) => {
            let advice = "Keep a voter that has lost data stopped until the leader has removed it. Then add it as a new member. Until then, a majority must do without it.".into();
            Some((
                Command::Fault(Fault::Crash, ids.clone()),
                When::Instead(line.clone()),
                advice,
            ))
        }
        _ => None,
    };
    let lines = Lines::of(scenario, violation.at, |_| None);
    let mut ways: Vec<_> = lines.of_kind(LineKind::Fault).filter_map(keep_stopped).collect();
    ways.reverse();
    ways.truncate(MOST_LOSSES);
    if Settings::of(scenario).sync_every > Duration(0) {
        let price = "Each write then waits for the disks of a majority.".into();
        ways.push((Command::Set(Setting::SyncEvery(Duration(0))), When::Start, price));
    }
    ways
}
