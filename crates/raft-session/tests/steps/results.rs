//! What each kind of step does, and what its result says. The cases are in `results.txt`.

use super::{resolved, said};
use raft_scenario::StepAction;
use raft_session::check_expectations;
use raft_session::step_wording::Audience;

#[test]
fn each_step_does_what_it_says_or_gives_the_reason() {
    let mut wrong = Vec::new();
    for row in include_str!("results.txt")
        .lines()
        .filter(|row| !row.is_empty() && !row.starts_with('#'))
    {
        let (steps, wanted) = row.split_once(" ==> ").unwrap();
        let (outcome, part) = wanted.split_once(": ").unwrap();
        let header = if steps.starts_with("servers") {
            ""
        } else {
            "servers A B C; "
        };
        let scenario = resolved(&format!("{header}{steps}"));
        let last = scenario
            .steps
            .iter()
            .rfind(|step| !matches!(step.action, StepAction::Expect(_)))
            .unwrap();
        match &last.result {
            Some(result)
                if result.outcome.name() == outcome
                    && (scenario.with_names(&said(result, Audience::Author)) + "$").contains(part) => {}
            Some(result) => wrong.push(format!(
                "{steps} ==> {}: {}",
                result.outcome.name(),
                scenario.with_names(&said(result, Audience::Author))
            )),
            None => wrong.push(format!("{steps}: {:?}", scenario.stopping_step())),
        }
        for result in check_expectations(&scenario) {
            wrong.extend(result.why.map(|why| format!("{steps}: {why}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn readers_get_neither_the_tally_nor_advice() {
    for (steps, wanted) in [
        (
            "leader A; put x=1 to B; crash A; elect C",
            "C cannot win. B has a longer log, and A is down.",
        ),
        (
            "elect A by B; elect C by B",
            "C wins term 2 with the vote of B, at its second attempt. A’s heartbeats to C are lost. C’s attempt in term 1 fails: B has voted for A. A still acts as the leader of term 1.",
        ),
        (
            "leader A; stall B 5s; put x=1 to B",
            "Entry 2 (x=1) is on 2 of 3, committed. The step waits 5s for B’s disk.",
        ),
        (
            "leader A; hold all A->B; put x=1",
            "Entry 2 (x=1) is on 2 of 3, committed. Messages from A to B are held.",
        ),
        ("crash A; resume A", "A is down, not paused."),
    ] {
        let scenario = resolved(&format!("servers A B C; {steps}"));
        let result = scenario.steps.last().unwrap().result.as_ref().unwrap();
        assert_eq!(scenario.with_names(&said(result, Audience::Reader)), wanted);
    }
}
