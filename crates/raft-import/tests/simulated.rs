//! What the page gets of a run in a simulated world.

use raft_import::{FateKind, MessageFate, Options, Reader, RecordedFault, Recorder, Simulation};
use serde_json::{Value, json};

const LINES: &str = r#"{"t":2.500,"s":1,"term":1,"role":"candidate"}
{"t":2.500,"s":1,"to":2,"msg":"apply_command","id":0}
{"t":2.500,"s":1,"to":2,"msg":"next_node_idx","id":1}
{"t":7.000,"s":2,"by":1,"msg":"apply_command","id":0}
{"t":9.000,"s":2,"by":1,"msg":"apply_command","id":0}"#;

fn recording(simulation: Option<Simulation>) -> Value {
    let files = vec![String::new()];
    let mut recorder = Recorder::new(&files);
    let mut reader = Reader::new(Options {
        files,
        is_simulated: simulation.is_some(),
        ..Options::default()
    });
    LINES.lines().for_each(|line| reader.line(line));
    reader.finish();
    let mut run = reader.ended().remove(0);
    run.simulation = simulation;
    recorder.add(&run);
    json!(recorder.finish())[0]["runs"][0].take()
}

fn column(list: &Value, field: &str) -> Value {
    let rows = list.as_array().expect("a list").iter();
    rows.map(|row| row[field].clone()).collect()
}

#[test]
fn a_simulated_run_keeps_its_labels_copies_faults_and_times() {
    let crash = RecordedFault {
        lines: 3,
        at_us: 2_500,
        kind: "crashed",
        server: Some("S1".into()),
        text: "crashes".into(),
        down: vec!["S1".into()],
        unpowered: Vec::new(),
        paused: Vec::new(),
        groups: Vec::new(),
        cuts: Vec::new(),
    };
    let fate = |kind| MessageFate { kind, at_us: 9_000 };
    let run = recording(Some(Simulation {
        faults: vec![crash],
        fates: [(0, fate(FateKind::Unread)), (1, fate(FateKind::Cut))].into(),
        ..Simulation::default()
    }));
    let (steps, messages) = (&run["steps"], &run["messages"]);
    assert_eq!(column(steps, "atUs"), json!([2_500, 2_501, 2_502, 7_000, 9_000]));
    assert_eq!(run["simulation"]["faults"][0]["atUs"], 2_503);
    assert_eq!(column(steps, "message"), json!([null, 0, 1, 0, 2]));
    let labels = ["apply_command", "next_node_idx", "apply_command"];
    assert_eq!(column(messages, "label"), json!(labels));
    assert_eq!(column(messages, "kind"), json!([null, null, null]));
    assert_eq!(column(messages, "received"), json!([3, null, 4]));
    assert_eq!(column(messages, "original"), json!([null, null, 0]));
    let cut = json!({"kind": "cut", "atUs": 9_000});
    assert_eq!(column(messages, "fate"), json!([null, cut, null]));
}

#[test]
fn in_an_ordinary_trace_only_a_message_of_an_unknown_kind_has_a_label() {
    let messages = &recording(None)["messages"];
    assert_eq!(column(messages, "kind"), json!(["AppendEntries", null]));
    assert_eq!(column(messages, "label"), json!([null, "next_node_idx"]));
}
