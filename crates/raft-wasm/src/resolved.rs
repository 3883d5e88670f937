//! Remembers the latest scenarios whose steps were resolved.

use raft_scenario::Scenario;
use std::cell::RefCell;

/// Enough for a figure and its cases.
const REMEMBERED: usize = 8;

thread_local! {
    /// Canonical texts and their resolved scenarios. The page asks about a text several times, and resolving it can take a while.
    static RESOLVED: RefCell<Vec<(String, Scenario)>> = const { RefCell::new(Vec::new()) };
}

pub(crate) fn resolved(mut scenario: Scenario) -> Scenario {
    if scenario.steps.is_empty() {
        return scenario;
    }
    if let Some(known) = recall(&scenario) {
        return known;
    }
    raft_session::resolve_steps(&mut scenario);
    remember(scenario.clone());
    scenario
}

pub(crate) fn recall(scenario: &Scenario) -> Option<Scenario> {
    let text = scenario.to_string();
    RESOLVED.with_borrow(|all| Some(all.iter().find(|(known, _)| *known == text)?.1.clone()))
}

pub(crate) fn remember(scenario: Scenario) {
    RESOLVED.with_borrow_mut(|all| {
        all.insert(0, (scenario.to_string(), scenario));
        all.truncate(REMEMBERED);
    });
}
