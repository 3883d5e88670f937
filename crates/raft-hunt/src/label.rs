//! Gives a run that a search has found a title, and expectations that fail with the rule on.

use crate::Wanted;
use crate::trial::Trial;
use raft_core::Rule;
use raft_scenario::{Command, Ending, Expect, Expected, Fact, Scenario};
use raft_trace::{Evidence, Outcome};

/// Completes the scenario. Also returns whether it shows Figure 8 of the paper.
pub(crate) fn label(mut scenario: Scenario, rule: Rule, wanted: Wanted) -> (Scenario, bool) {
    let mut trial = Trial::new(&scenario, Some(wanted));
    trial.run_until(scenario.ends_at());
    let is_figure_8 = shows_figure_8(&trial);
    scenario.title = if is_figure_8 {
        format!("Figure 8, found without {}", rule.name())
    } else {
        format!("Without {}: {wanted}", rule.name())
    };
    let expected = match wanted {
        Wanted::Violation(property) => Some(Expected::Violation(property)),
        Wanted::NoService => unserved_client(&trial),
        Wanted::NoHandover => failed_successor(&trial, &scenario),
    };
    let what = expected.into_iter();
    scenario.expects = what.map(|what| Expect { what, at: None }).collect();
    (scenario, is_figure_8)
}

/// Figure 8 of the paper: a leader commits an entry of an earlier term by counting its copies, and a later leader lacks it.
fn shows_figure_8(trial: &Trial) -> bool {
    trial.violations().iter().any(|violation| {
        matches!(violation.evidence, Evidence::LeaderLacks { entry_term, committed_in, .. } if entry_term < committed_in)
    })
}

/// A client whose last operation did not succeed.
fn unserved_client(trial: &Trial) -> Option<Expected> {
    let clients = trial.world().view().clients;
    clients.into_iter().find_map(|client| match client.last?.1 {
        Outcome::Ok { .. } => None,
        Outcome::Failed => Some(Expected::Client(client.id, Ending::Failed)),
        Outcome::Unknown => Some(Expected::Client(client.id, Ending::Unknown)),
    })
}

/// The server that should have become leader has another role.
fn failed_successor(trial: &Trial, scenario: &Scenario) -> Option<Expected> {
    let mut commands = scenario.script.iter().rev();
    let successor = commands.find_map(|timed| match timed.command {
        Command::Transfer(_, to) => Some(to),
        _ => None,
    })?;
    let state = trial.world().view();
    let server = state.server(successor).filter(|server| server.up)?;
    Some(Expected::Servers {
        fact: Fact::Role(server.role),
        on: vec![successor],
    })
}
