//! Points out expectations about the logs that may be meant for the `begin` lines, but are checked at the end of the run.

use crate::expectations::check_expectations;
use raft_scenario::{Expect, Expected, Scenario};
use raft_trace::WorldTime;

/// A note for each such expectation, unless it holds at both times. `held` has the result of each `expect` line.
#[must_use]
pub fn missing_time_notes(scenario: &Scenario, held: impl Iterator<Item = bool>) -> Vec<String> {
    let mut notes = Vec::new();
    if scenario.begins.is_empty() || scenario.program.is_some() || scenario.ends_at() == WorldTime(0) {
        return notes;
    }
    for (expect, held) in scenario.expects.iter().zip(held) {
        let at_start = Expect {
            what: expect.what.clone(),
            at: Some(WorldTime(0)),
        };
        if expect.at.is_some()
            || !matches!(expect.what, Expected::Logs(_))
            || scenario.expects.contains(&at_start)
        {
            continue;
        }
        let trial = Scenario {
            expects: vec![at_start],
            ..scenario.clone()
        };
        let result = match &check_expectations(&trial)[0].why {
            None if held => continue,
            None => "holds".to_owned(),
            Some(why) => format!("does not hold: {why}"),
        };
        notes.push(format!(
            "expect {expect} checks the logs at the end of the run. To check those of the begin lines, add `at 0ms`. Then it {result}"
        ));
    }
    notes
}
