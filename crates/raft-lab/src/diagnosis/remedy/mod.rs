//! Finds remedies, and tries each in a `trial` of its own. A remedy switches `rules` on or changes `settings` from the start, or it is one
//! of the `actions` that an operator can take now.

mod actions;
mod rules;
mod settings;
mod trial;

use super::words::ms;
use super::{Diagnosis, Effect, Mechanism, Trouble};
use crate::experiments::Figures;
use actions::{actions, try_action};
use raft_core::Duration;
use raft_scenario::{Command, Fault, Scenario, Setting};
use raft_trace::{Violation, WorldTime};
use rules::{rules_off, try_rules, with_rules};
use settings::settings;
use trial::Trial;

/// How many troubles are worth a search for remedies.
const MOST_TROUBLES: usize = 3;
/// A gap between writes may be longer by so many µs.
const SHORT_GAP: u64 = 100_000;

/// Something that helps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// Commands as in a scenario, without a time: `set pre-vote on`, `crash S1`.
    pub commands: String,
    /// Whether it is a setting that would have helped from the start. Otherwise it is an action that helps now.
    pub is_setting: bool,
    /// What happens with it: `1 election instead of 79`.
    pub result: String,
    /// What it can destroy, in a few sentences.
    pub risk: Option<String>,
}

/// How much a remedy changes, least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    /// It switches on a rule of Raft that the scenario has switched off.
    Rule,
    /// It ends a fault.
    Repair,
    /// It changes what servers do, but none of their times and sizes.
    Switch,
    /// It changes a time or a size. That has a price: longer timeouts delay every change of leader.
    Amount,
    /// It stops a server.
    Stop,
    /// It makes a new cluster.
    Recovery,
}

impl Change {
    fn of(command: &Command) -> Change {
        match command {
            Command::Set(Setting::Rule(..)) => Change::Rule,
            Command::Set(
                Setting::PreVote(_) | Setting::CheckQuorum(_) | Setting::Storage(_) | Setting::Noop(_),
            ) => Change::Switch,
            Command::Set(_) => Change::Amount,
            Command::Fault(Fault::Crash, _) => Change::Stop,
            Command::Recover(_) => Change::Recovery,
            _ => Change::Repair,
        }
    }

    /// The largest change among these commands, and their number.
    fn of_all(commands: &[Command]) -> (Option<Change>, usize) {
        (commands.iter().map(Change::of).max(), commands.len())
    }
}

/// Runs a scenario with settings and actions that may remove the violations and what the diagnosis found. Returns those that do, the smallest
/// change first. `figures` and `violations` are those of the run until this time. All trials together have at most `budget` events.
#[must_use]
pub fn remedies(
    scenario: &Scenario,
    until: WorldTime,
    diagnosis: &Diagnosis,
    (figures, violations): (&Figures, &[Violation]),
    budget: u64,
) -> Vec<Remedy> {
    let mut left = budget;
    let of_violation = try_rules(scenario, until, violations, &mut left);
    let mut found = Vec::from_iter(of_violation.map(|remedy| ((None, 0), remedy)));
    let is_known = |found: &[(_, Remedy)], commands: &[Command]| {
        let commands = text(commands.iter().cloned());
        found.iter().any(|(_, remedy)| remedy.commands == commands)
    };
    for trouble in diagnosis.troubles.iter().take(MOST_TROUBLES) {
        for (commands, changed) in changed_scenarios(scenario, until, trouble) {
            if is_known(&found, &commands) {
                break;
            }
            let Some(with) = Trial::of(&changed, WorldTime(0), until, &mut left) else {
                continue;
            };
            let is_slower = gap_of(&with.figures) > gap_of(figures) + SHORT_GAP;
            if helps(trouble, diagnosis, &with) && !is_slower {
                let remedy = Remedy {
                    commands: text(commands.iter().cloned()),
                    is_setting: true,
                    result: comparison(&with, figures, trouble),
                    risk: None,
                };
                found.push((Change::of_all(&commands), remedy));
                break;
            }
        }
        for commands in actions(trouble, &diagnosis.quorum) {
            if !is_known(&found, &commands) {
                let remedy = try_action(
                    (scenario, until),
                    (trouble, &diagnosis.quorum),
                    &commands,
                    &mut left,
                );
                found.extend(remedy.map(|remedy| (Change::of_all(&commands), remedy)));
            }
        }
    }
    found.sort_by_key(|(change, _)| *change);
    found.into_iter().map(|(_, remedy)| remedy).collect()
}

/// The scenario with each change that may remove this cause, the smallest change first.
fn changed_scenarios(
    scenario: &Scenario,
    until: WorldTime,
    trouble: &Trouble,
) -> impl Iterator<Item = (Vec<Command>, Scenario)> {
    let rules = rules_off(scenario, until).into_iter().map(|rule| {
        let command = Command::Set(Setting::Rule(rule, true));
        (vec![command], with_rules(scenario, &[rule]))
    });
    rules.chain(settings(scenario, trouble).into_iter().map(|settings| {
        let mut changed = scenario.clone();
        changed.settings.extend(&settings);
        (settings.into_iter().map(Command::Set).collect(), changed)
    }))
}

/// The longest time in µs without an acknowledged write.
fn gap_of(figures: &Figures) -> u64 {
    figures.longest_write_gap_us.unwrap_or_default()
}

/// Whether this removes at least a third of the time that one trouble lasted, and adds no other.
fn helps(trouble: &Trouble, before: &Diagnosis, after: &Trial) -> bool {
    // Nothing serves clients while these disks hang. What can help is to keep the leader.
    let keeps_leader = after.time_lost(|effect| effect == Effect::NoLeader).0 * 2 <= trouble.total.0;
    if matches!(trouble.cause, Mechanism::SilentFollowers { .. }) && keeps_leader {
        return true;
    }
    let total: u64 = before.troubles.iter().map(|trouble| trouble.total.0).sum();
    after.time_lost(|_| true).0 + trouble.total.0.div_ceil(3).max(1) <= total
}

/// Commands as in a scenario, on one line.
fn text(commands: impl Iterator<Item = Command>) -> String {
    commands
        .map(|command| command.to_string())
        .collect::<Vec<_>>()
        .join("; ")
}

/// `1 election instead of 79, 190 ms without a leader instead of 4474 ms`
fn comparison(trial: &Trial, without: &Figures, trouble: &Trouble) -> String {
    let with = &trial.figures;
    let mut parts = Vec::new();
    if let (Some(with), Some(without)) = (&with.raft, &without.raft) {
        if 2 * with.elections <= without.elections {
            let noun = if with.elections == 1 {
                "election"
            } else {
                "elections"
            };
            parts.push(format!(
                "{} {noun} instead of {}",
                with.elections, without.elections
            ));
        }
        let (now, before) = (with.without_leader_us, without.without_leader_us);
        if 4 * now <= 3 * before {
            parts.push(format!(
                "{} without a leader instead of {}",
                ms(Duration(now)),
                ms(Duration(before))
            ));
        }
    }
    if let (Some(now), Some(before)) = (with.longest_write_gap_us, without.longest_write_gap_us)
        && 2 * now <= before
    {
        parts.push(format!(
            "no write for {} instead of {}",
            ms(Duration(now)),
            ms(Duration(before))
        ));
    }
    match parts.is_empty() {
        true => match trial.time_lost(|effect| effect == trouble.effect) {
            Duration(0) => "this does not happen".into(),
            left => format!("this lasts {} instead of {}", ms(left), ms(trouble.total)),
        },
        false => parts.join(", "),
    }
}
