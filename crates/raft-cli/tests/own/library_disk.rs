//! When the writes of a library reach the disk, and the event `Synced`.

use super::library::with;
use super::piped::python;

/// S1 writes at 100, 110 and 120 ms, each time with a message. It also sends each `Synced` that it gets.
const THREE_WRITES: &str = r#"
import json, sys
for line in sys.stdin:
    event, answer = json.loads(line), {}
    if event["event"] == "Start":
        answer = {"electionTimeout": 300, "state": {"term": 0, "role": "follower", "commit": 0, "log": []}}
        if "synced" in sys.argv:
            answer["synced"] = True
        if event["server"] == 1:
            answer["wake"] = event["now"] + 100
    elif event["event"] == "Tick":
        answer = {"write": {"key": 1}, "send": [{"to": 2, "label": "Wrote", "body": event["now"]}]}
        if event["now"] < 120:
            answer["wake"] = event["now"] + 10
    elif event["event"] == "Synced":
        answer = {"send": [{"to": 2, "label": "Synced", "body": [event["now"], event["writes"]]}]}
    print(json.dumps(answer), flush=True)
"#;

/// The lines about the messages that S1 sends. `None` without Python.
fn sent(argument: &str, faults: &str) -> Option<Vec<String>> {
    let script = python(&format!("three-writes-{argument}.py"), THREE_WRITES)?;
    let scenario = format!("raft 1;servers 2;set fsync 49ms;set write 1ms;{faults}@1s end");
    let (_, text) = with(&format!("{script} {argument}"), &["run", "--messages", &scenario]);
    let lines = text.lines().filter(|line| line.contains(" sends "));
    Some(lines.map(|line| line.trim().into()).collect())
}

#[test]
fn the_next_batch_of_writes_begins_when_the_last_one_ends() {
    let Some(sent) = sent("plain", "") else { return };
    let expected = [
        "150.000 ms  S1 sends Wrote #0 to S2: 100",
        "200.000 ms  S1 sends Wrote #1 to S2: 110",
        "200.000 ms  S1 sends Wrote #2 to S2: 120",
    ];
    assert_eq!(sent, expected);
}

#[test]
fn an_adapter_that_asks_is_told_how_many_writes_since_its_start_are_on_disk() {
    for (faults, expected) in [
        ("", ["[150, 1]", "[200, 3]"].as_slice()),
        ("@130ms pause S1;@400ms resume S1;", &["[400, 1]", "[450, 3]"]),
        (
            "@300ms crash S1;@400ms restart S1;",
            &["[150, 1]", "[200, 3]", "[550, 1]"],
        ),
    ] {
        let Some(sent) = sent("synced", faults) else {
            return;
        };
        let synced = sent.iter().filter(|line| line.contains("Synced"));
        let bodies: Vec<&str> = synced.filter_map(|line| line.rsplit(": ").next()).collect();
        assert_eq!(bodies, expected, "{faults}");
    }
}
