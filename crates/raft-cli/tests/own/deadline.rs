//! Programs that the step limit does not stop, because they work inside built-in functions. The tests wait side by side.

use super::{raft, temporary};
use serde_json::{Value, json};
use std::thread::scope;

/// Never asks QuickJS whether to go on.
const ENDLESS: &str = "Array.prototype.reverse.call({ length: 2 ** 53 - 1 })";

fn file(name: &str, text: &str) -> String {
    let file = temporary(&format!("deadline-{name}"));
    std::fs::write(&file, text).expect("a writable folder");
    file.to_string_lossy().into_owned()
}

fn in_election(code: &str) -> String {
    format!("function ElectionTimeout(me) {{ {code} }}\n")
}

#[test]
fn a_call_that_does_not_end_fails_its_stage_and_leaves_no_run() {
    let many_steps = "const all = Array(9999).fill({ term: 0 }); for (;;) JSON.stringify(all)";
    let caught = format!("for (;;) try {{ {ENDLESS} }} catch {{}}");
    let at_the_top = format!("{ENDLESS}\n{}", in_election(""));
    let [saved, json] = [temporary("deadline.raft"), temporary("deadline-json.raft")];
    scope(|scope| {
        for (name, program, subject) in [
            ("steps.js", in_election(many_steps), "ElectionTimeout"),
            ("caught.js", in_election(&caught), "ElectionTimeout"),
            ("top.js", at_the_top, "The program"),
        ] {
            let saved = saved.to_string_lossy();
            scope.spawn(move || {
                let found = raft(&["own", "--timeout", "1", "--save", &saved, &file(name, &program)]);
                let stage = "✗ 1 Elect a leader\n  One of three servers becomes the leader (§5.2).";
                assert_eq!(
                    found,
                    (1, format!("{stage}\n  {subject} did not end within 1 s.\n"))
                );
            });
        }
        let (program, json) = (file("json.js", &in_election(ENDLESS)), json.to_string_lossy());
        let (status, text) = raft(&["own", "--timeout", "1", "--json", "--save", &json, &program]);
        let stage: Value = serde_json::from_str(&text).expect("one JSON object");
        let found = ["stage", "passed", "refusal", "mistakes", "shortestRun"].map(|name| &stage[name]);
        let refusal = "ElectionTimeout did not end within 1 s.";
        assert_eq!((status, json!(found)), (1, json!([1, false, refusal, [], null])));
    });
    assert!(!saved.exists() && !json.exists());
}

#[test]
fn no_command_prints_a_result_for_a_scenario_whose_program_does_not_end() {
    let lines = "raft 1\nprotocol own\n@100ms timeout S1\n@1s end\nprogram\n";
    let scenario = &file("scenario.raft", &(lines.to_owned() + &in_election(ENDLESS)));
    let refusal = &format!("raft: {scenario}: ElectionTimeout did not end within 3 s.\n");
    scope(|scope| {
        // They run the program on the main thread, in a session, and on several threads.
        for command in [&["run", "--json"][..], &["picture"], &["hunt", "--json"]] {
            scope.spawn(move || {
                let (status, text) = raft(&[command, &[scenario]].concat());
                assert_eq!((status, &text), (2, refusal), "{command:?}");
            });
        }
    });
}
