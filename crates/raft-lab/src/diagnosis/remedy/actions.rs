//! What an operator can do about a trouble: at the end of the run, or before its cause.

use super::proposal::{Proposal, When};
use crate::diagnosis::diagnose::Diagnosis;
use crate::diagnosis::lines::{LineKind, ScenarioLine, usual_settings, usual_value};
use crate::diagnosis::mechanism::Mechanism;
use crate::diagnosis::quorum::{Away, Quorum};
use crate::diagnosis::trouble::Trouble;
use crate::diagnosis::words::list;
use raft_core::{Change, Duration, NodeId};
use raft_scenario::{Command, Fault, Scenario, Settings};
use raft_trace::{Endpoint, Property, majority_of};

/// So many servers are tried as the next leader.
const MOST_HEIRS: usize = 2;

/// Several choices of proposals. Those of one choice do much the same, and the smallest comes first.
pub(super) fn proposals(scenario: &Scenario, diagnosis: &Diagnosis, trouble: &Trouble) -> Vec<Vec<Proposal>> {
    let Diagnosis { quorum, .. } = diagnosis;
    let usual = usual_settings(scenario);
    let mut choices: Vec<Vec<Proposal>> = trouble
        .cause
        .lines()
        .map(|line| hand_over_first(line, quorum, &usual))
        .collect();
    let now = |choice: Vec<Vec<Command>>| {
        let choice = choice.into_iter().filter(|commands| !commands.is_empty());
        choice
            .map(|commands| Proposal {
                commands,
                when: When::End,
            })
            .collect()
    };
    let stop = |id: NodeId| now(vec![vec![Command::Fault(Fault::Crash, vec![id])]]);
    if let Mechanism::Removed { server } = trouble.mechanism {
        choices.push(stop(server));
    }
    if !trouble.lasts && trouble.occurrences.len() == 1 {
        return choices;
    }
    choices.push(now(repairs(trouble, quorum, &usual)));
    // A server that is singled out by the cause can stop leading, or stop altogether.
    let is_blamed = |id: &NodeId| {
        trouble
            .cause
            .lines()
            .any(|line| line.resolved().names(Endpoint::Server(*id)))
    };
    if let Some(leader) = diagnosis.leader.filter(is_blamed) {
        let transfers = heirs(quorum, leader).map(|heir| vec![Command::Transfer(leader, heir)]);
        choices.push(now(transfers
            .chain([vec![Command::Fault(Fault::Crash, vec![leader])]])
            .collect()));
    }
    if quorum.may_fail.is_none() {
        choices.push(now(Vec::from_iter(recover(quorum))));
    }
    choices
}

/// For the removal of the leader: transfers shortly before it.
fn hand_over_first(line: &ScenarioLine, quorum: &Quorum, usual: &Settings) -> Vec<Proposal> {
    let removes = |leader: &NodeId| match line.resolved() {
        Command::Change {
            change: Change::Remove(id),
            via: None,
        } => id == *leader,
        Command::Change {
            change: Change::Voters(ids),
            via: None,
        } => !ids.contains(leader),
        _ => false,
    };
    let Some((leader, at)) = line.leader.filter(removes).zip(line.at) else {
        return Vec::new();
    };
    let lead = Duration(usual.election_timeouts().min.0.min(at.0 / 2) / 1_000 * 1_000);
    let proposal = |heir| Proposal {
        commands: vec![Command::Transfer(leader, heir)],
        when: When::Before(lead, line.clone()),
    };
    heirs(quorum, leader).map(proposal).collect()
}

fn heirs(quorum: &Quorum, leader: NodeId) -> impl Iterator<Item = NodeId> {
    let voters = quorum.voters.iter().copied();
    voters
        .filter(move |id| *id != leader && quorum.takes_part(*id))
        .take(MOST_HEIRS)
}

/// Ways to end faults: take back the lines of the cause, bring back the voters that are missing, or both.
fn repairs(trouble: &Trouble, quorum: &Quorum, usual: &Settings) -> Vec<Vec<Command>> {
    let faults = trouble.cause.lines().filter(|line| line.kind == LineKind::Fault);
    let undone = faults.filter_map(|line| match line.resolved() {
        Command::Partition(_) | Command::Isolate(_) | Command::Cut(_) => Some(Command::Heal),
        Command::Set(setting) => usual_value(&setting, usual).map(Command::Set),
        _ => None,
    });
    let undone = distinct(undone);
    let both = distinct(undone.iter().cloned().chain(bring_back(quorum)));
    distinct([undone, bring_back(quorum), both])
}

fn distinct<T: PartialEq>(all: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for one in all {
        if !distinct.contains(&one) {
            distinct.push(one);
        }
    }
    distinct
}

fn bring_back(voters: &Quorum) -> Vec<Command> {
    let commands = [
        Command::Fault(Fault::Restart, voters.those(Away::Down)),
        Command::Fault(Fault::Resume, voters.those(Away::Paused)),
    ];
    let names_servers = |command: &Command| matches!(command, Command::Fault(_, ids) if !ids.is_empty());
    let heal = (!voters.those(Away::CutOff).is_empty()).then_some(Command::Heal);
    commands.into_iter().filter(names_servers).chain(heal).collect()
}

/// A new cluster of the voters that are up, if they cannot be a majority without one that is down.
fn recover(voters: &Quorum) -> Option<Vec<Command>> {
    let down = voters.those(Away::Down);
    let up =
        |list: &[NodeId]| -> Vec<NodeId> { list.iter().copied().filter(|id| !down.contains(id)).collect() };
    let is_short = |list: &[NodeId]| !list.is_empty() && up(list).len() < majority_of(list.len());
    let mut left = [up(&voters.voters), up(&voters.outgoing)].concat();
    left.sort_unstable();
    left.dedup();
    let heal = (!voters.those(Away::CutOff).is_empty()).then_some(Command::Heal);
    let is_only_way = !left.is_empty() && (is_short(&voters.voters) || is_short(&voters.outgoing));
    is_only_way.then(|| heal.into_iter().chain([Command::Recover(left)]).collect())
}

/// What `recover` can destroy, and the properties that it `violated` in its trials.
pub(super) fn risk_of_recovery(voters: &Quorum, violated: &[Property]) -> String {
    let down = voters.those(Away::Down);
    let (are, have) = if down.len() == 1 {
        ("is", "has")
    } else {
        ("are", "have")
    };
    let names = list(&down);
    let mut risk = format!(
        "Do this only if {names} {are} lost for good. Committed entries that only {names} {have} are lost.{}",
        violations_text(violated)
    );
    if down.len() >= voters.needed() {
        risk.push_str(" A restart with the old data can create a second cluster.");
    }
    risk
}

/// A further sentence for a risk, if its trials violated properties.
pub(super) fn violations_text(violated: &[Property]) -> String {
    match violated {
        [] => String::new(),
        _ => format!(" In a trial, this violated {}.", list(violated)),
    }
}
