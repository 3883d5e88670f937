//! Progress of a library on imperfect networks and disks, and what the commands say when it cannot be judged.

use super::library::{assert_says, core, with};
use super::piped::python;
use super::{raft, temporary};
use serde_json::{Value, json};

/// Each server writes and pings the next one, and none ever leads. The argument is added to the answer to `Start`.
const NEVER_ELECTS: &str = r#"
import json, sys
for line in sys.stdin:
    event, answer = json.loads(line), {}
    if event["event"] == "Start":
        state = {"term": 0, "role": "follower", "commit": 0, "log": []}
        answer = {"electionTimeout": 300, "wake": event["now"] + 100, "state": state, **json.loads(sys.argv[1])}
    elif event["event"] == "Tick":
        ping = {"to": event["server"] % 3 + 1, "label": "Ping", "body": 0}
        answer = {"wake": event["now"] + 100, "write": {"key": 1}, "send": [ping]}
    print(json.dumps(answer), flush=True)
"#;

/// Under each of these, most messages arrive in time for an election timeout of 300 ms, unless a library overloads its links.
pub(super) const TOLERABLE: [&str; 10] = [
    "set loss 2%",
    "set loss 10%",
    "set latency 80ms",
    "set latency 10ms sometimes 1s 2%",
    "set duplicate 30%",
    "set fsync 60ms",
    "set fsync 1ms sometimes 400ms 1%",
    "set drift S1 30%",
    "set bandwidth 1200B/s",
    "set message-cost 20ms",
];

fn never_elects(test: &str, start: &str) -> Option<String> {
    let script = python(&format!("never-elects-{test}.py"), NEVER_ELECTS)?;
    Some(format!("{script} '{start}'"))
}

fn scenario(lines: &str) -> String {
    format!("raft 1;servers 3;@0ms load C1 put every 100ms;@0ms {lines};@14s end;expect no-violation")
}

#[test]
fn an_imperfect_network_or_disk_does_not_excuse_a_library_that_never_commits() {
    let Some(adapter) = never_elects("violated", "{}") else {
        return;
    };
    let step = if option_env!("SWEEP").is_some() { 1 } else { 3 };
    for line in TOLERABLE.iter().step_by(step) {
        let (status, text) = with(&adapter, &["check", &scenario(line)]);
        assert!(
            status == 1 && text.contains("not hold: Progress"),
            "{line}: {text}"
        );
    }
}

#[test]
fn a_correct_library_passes_on_any_network() {
    for line in [
        "set loss 10%",
        "set loss 80%",
        "set latency 70ms",
        "set latency 55ms;@0ms set fsync 105ms",
        "set message-cost 200ms",
        "clock-jump S1 -60s;@0ms clock-jump S2 -60s;@0ms crash S3",
    ] {
        let (status, text) = with(&core(""), &["check", &scenario(line)]);
        assert_eq!(status, 0, "{line}: {text}");
    }
}

#[test]
fn a_library_that_stops_committing_long_after_the_last_fault_is_found() {
    let adapter = core("takes-20-entries");
    let rare_writes = with(&adapter, &["check", &scenario("set client-retry 700ms")]);
    assert_says(Some(rare_writes), 0, &["Progress was not judged: too few"]);
    let scenario = scenario("set loss 2%;@0ms set client-retry 100ms");
    assert_says(
        Some(with(&adapter, &["check", &scenario])),
        1,
        &["not hold: Progress", "Its commit index is 20"],
    );
    assert_says(
        Some(with(&adapter, &["hunt", &scenario, "--seeds", "1..1"])),
        1,
        &["# Progress at "],
    );
}

#[test]
fn a_check_says_why_progress_was_not_judged() {
    for (start, lines, reason) in [
        ("{}", "set loss 50%", "too many messages were lost"),
        ("{}", "set loss S1->S2 100%", "too many messages were lost"),
        ("{}", "set fsync 200ms", "took 100 ms or more"),
        (r#"{"maxRoundTrip":50}"#, "set latency 30ms", "took 25 ms or more"),
        ("{}", "crash S1 S2", "no majority"),
        ("{}", "hold message S1->S2", "held a message"),
        ("{}", "stall S1 60s", "waiting for its disk"),
        ("{}", "load C1 stop", "too few client writes"),
        ("{}", "heal;@7s crash S1", "less than 40 election timeouts"),
    ] {
        let result =
            never_elects("reasons", start).map(|adapter| with(&adapter, &["check", &scenario(lines)]));
        assert_says(result, 0, &["Progress was not judged: ", reason]);
    }
}

#[test]
fn runs_and_hunts_say_in_text_and_json_whether_progress_was_judged() {
    let reason = "the run ended less than 40 election timeouts after the last fault or commit";
    let (short, healthy) = ("raft 1;@100ms end", "raft 1;@0ms load C1 put every 100ms;@1s end");
    let output = |arguments: &[&str]| with(&core(""), arguments).1;
    let parsed = |text: &str| serde_json::from_str::<Value>(text).expect("JSON");
    for (scenario, list, why) in [(short, "notChecked", Some(reason)), (healthy, "checked", None)] {
        let run = parsed(&output(&["run", "--json", scenario]));
        assert_eq!(run["progressNotJudged"], json!(why));
        assert!(run[list].as_array().expect("a list").contains(&json!("Progress")));
        assert_eq!(output(&["run", scenario]).contains(reason), why.is_some());
    }

    let text = output(&["hunt", short, "--seeds", "1..2"]);
    assert!(
        text.contains(&format!("Progress was not judged in 2 of 2 runs: {reason}")),
        "{text}"
    );
    let hunt = output(&["hunt", "--json", short, "--seeds", "1..2"]);
    assert_eq!(parsed(&hunt)["progressNotJudgedRuns"], json!({reason: 2}));
    let file = temporary("not-judged.json");
    std::fs::write(&file, hunt.repeat(2)).expect("a writable folder");
    assert_says(
        Some(raft(&["hunt", "--merge", &file.to_string_lossy()])),
        0,
        &["Progress was not judged in 4: ", reason],
    );
}
