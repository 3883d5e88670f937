//! Finds the rule whose absence has led to a violation.

use super::trial::Trial;
use super::{Remedy, text};
use raft_core::Rule;
use raft_scenario::{Command, Scenario, Setting};
use raft_trace::{Property, Violation, WorldTime};

/// The rules to switch on, so that the first violation does not happen: one if that is enough, otherwise all that are off.
pub(super) fn try_rules(
    scenario: &Scenario,
    until: WorldTime,
    violations: &[Violation],
    left: &mut u64,
) -> Option<Remedy> {
    let first = violations.first()?;
    let property = first.property();
    let off = rules_off(scenario, first.at);
    let mut choices: Vec<Vec<Rule>> = off.iter().map(|rule| vec![*rule]).collect();
    // Any rule changes the run, so it can hide a violation by chance. Those that protect a violated property come first.
    let protects = |rule: Rule| {
        violations
            .iter()
            .position(|one| one.property() == Property::from(rule.protects()))
    };
    choices.sort_by_key(|rules| protects(rules[0]).unwrap_or(usize::MAX));
    choices.extend((off.len() > 1).then_some(off));
    choices.into_iter().find_map(|rules| {
        let result = match Trial::of(&with_rules(scenario, &rules), WorldTime(0), until, left) {
            Some(trial) if trial.violated.is_empty() => "no property is violated".into(),
            Some(trial) if !trial.violated.contains(&property) => format!("{property} is not violated"),
            Some(_) => return None,
            None => {
                let protected = violations[protects(rules[0])?].property();
                format!("this rule protects {protected}; the run is too long to try it")
            }
        };
        let commands = rules.iter().map(|rule| Command::Set(Setting::Rule(*rule, true)));
        Some(Remedy {
            commands: text(commands),
            is_setting: true,
            result,
            risk: None,
        })
    })
}

/// The rules that the scenario switches off until this time.
pub(super) fn rules_off(scenario: &Scenario, until: WorldTime) -> Vec<Rule> {
    let is_off = |rule: &Rule| {
        let off = Setting::Rule(*rule, false);
        let mut script = scenario.script.iter().take_while(|timed| timed.at <= until);
        scenario.settings.contains(&off) || script.any(|timed| timed.command == Command::Set(off))
    };
    Rule::ALL.iter().copied().filter(is_off).collect()
}

/// The scenario without the lines that switch these rules off.
pub(super) fn with_rules(scenario: &Scenario, rules: &[Rule]) -> Scenario {
    let is_off = |setting: &Setting| matches!(setting, Setting::Rule(rule, false) if rules.contains(rule));
    let mut changed = scenario.clone();
    changed.settings.retain(|setting| !is_off(setting));
    changed
        .script
        .retain(|timed| !matches!(&timed.command, Command::Set(setting) if is_off(setting)));
    changed
}
