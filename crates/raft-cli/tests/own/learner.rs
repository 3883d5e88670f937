//! The stages with a program that follows Figure 2 and is not built like the solution.

use super::{own, raft, temporary};
use raft_own::course::{STARTER, stages};
use raft_scenario::{Expected, Program};
use serde_json::Value;

const LEARNER: &str = include_str!("learner.js");

fn without(comment: &str) -> String {
    let lines = LEARNER.split_inclusive('\n');
    lines.filter(|line| !line.trim_end().ends_with(comment)).collect()
}

#[test]
fn only_stage_8_asks_a_leader_to_go_back() {
    let before = without("// backing up");
    for (program, stage, expected) in [(&*before, "7", 0), (&before, "8", 1), (LEARNER, "8", 0)] {
        let (status, text) = own("learner", program, stage);
        assert_eq!(status, expected, "{text}");
    }
}

#[test]
fn every_stage_says_in_plain_words_what_should_happen_and_what_did() {
    for stage in stages(&Program::new(STARTER, false, raft_own::js::engine)) {
        let goals = stage.scenario.expects.iter();
        for expect in goals.filter(|expect| !matches!(expect.what, Expected::NoViolation)) {
            assert!(
                stage.wish(expect).is_some_and(|wish| wish.contains(" should ")),
                "{expect}"
            );
        }
        let missed = stage.judge().missed;
        assert!(
            !missed.is_empty() && missed.iter().all(|goal| goal.contains(". But ")),
            "{missed:?}"
        );
    }
}

/// `www/test/unit/tools/own-programs.long.test.ts` compares the page with the same file.
#[test]
fn the_command_line_names_the_same_stage_sentence_and_run_as_the_page() {
    let file = temporary("old-votes.js");
    std::fs::write(&file, without("// old votes")).expect("a file");
    let (_, text) = raft(&["own", "--json", "--stage", "3", &file.to_string_lossy()]);
    let last: Value = serde_json::from_str(text.lines().last().expect("a stage")).expect("JSON");
    let [sentence, run] =
        [&last["wrongStep"]["sentence"], &last["shortestRun"]].map(|text| text.as_str().expect("a text"));
    let (lines, _) = run.split_once("\nprogram\n").expect("a program");
    assert_eq!(
        format!("{}\n{sentence}\n{lines}\n", last["stage"]),
        include_str!("old-votes.txt")
    );
}
