//! Remembers the latest scenarios. The page asks about a text several times, and parsing it or resolving its steps can take a while.

use raft_scenario::Scenario;
use std::cell::RefCell;

/// Enough for a figure and its cases, each as it was written and in its canonical form.
const REMEMBERED: usize = 32;

thread_local! {
    /// Texts and their resolved scenarios. The one that was used last comes first.
    static RESOLVED: RefCell<Vec<(String, Scenario)>> = const { RefCell::new(Vec::new()) };
}

pub(crate) fn resolved(mut scenario: Scenario) -> Scenario {
    if scenario.steps.is_empty() {
        return scenario;
    }
    let key = key_of(&scenario);
    if let Some(known) = recall(&key) {
        return Scenario {
            cases: scenario.cases,
            ..known
        };
    }
    raft_session::resolve_steps(&mut scenario);
    remember(&key, &scenario);
    scenario
}

/// What the results of its steps depend on. Of the other cases, that is only their number: so editing one does not replay the others.
pub(crate) fn key_of(scenario: &Scenario) -> String {
    if scenario.cases.is_none() {
        return scenario.to_string();
    }
    // With this beginning, the key is no valid text.
    format!(
        "\0{} cases\n{}",
        scenario.case_count(),
        scenario.clone().without_other_cases()
    )
}

pub(crate) fn recall(text: &str) -> Option<Scenario> {
    RESOLVED.with_borrow_mut(|all| {
        let found = all.remove(all.iter().position(|(known, _)| known == text)?);
        all.insert(0, found);
        Some(all[0].1.clone())
    })
}

pub(crate) fn remember(text: &str, scenario: &Scenario) {
    // A program has state, such as a missed deadline, which the next run must not inherit.
    if scenario.program.is_some() {
        return;
    }
    RESOLVED.with_borrow_mut(|all| {
        all.retain(|(known, _)| known != text);
        all.insert(0, (text.into(), scenario.clone()));
        all.truncate(REMEMBERED);
    });
}
