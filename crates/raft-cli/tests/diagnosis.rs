//! What `raft run` says about the state and the troubles of a cluster.

use crate::commands::{raft, stdout};

#[test]
fn run_names_the_lines_of_a_cause_and_the_refused_orders() {
    let scenario = "raft 1;servers 3;set pre-vote on;@0s timeout S1;@1s load C1 put after 10ms;@2s remove S1;@2s remove S2;@4s end";
    let text = stdout(&raft(&["run", scenario], ""));
    assert!(
        text.contains("\n    The cause is `@2000ms remove S1`.\n"),
        "{text}"
    );
    assert!(
        text.contains("\n  `remove S2` at 2000 ms was not carried out: S1 refused"),
        "{text}"
    );
    let json: serde_json::Value =
        serde_json::from_str(&stdout(&raft(&["run", "--json", scenario], ""))).expect("one JSON object");
    let problem = &json["problems"][0];
    assert_eq!(
        (&problem["blame"], &problem["cause"]),
        (&"lines".into(), &"leader-removed".into())
    );
    assert_eq!(problem["lines"], serde_json::json!(["@2000ms remove S1"]));
    assert_eq!(json["refused_orders"][0]["command"], "remove S2");
    assert_eq!(problem["periods"][0]["from_us"], problem["first_us"]);
    assert_eq!(json["not_judged"], serde_json::json!([]));
}

#[test]
fn the_json_says_when_an_empty_list_of_problems_proves_nothing() {
    let scenario = "raft 1;servers 9;set heartbeat 2ms;@0s timeout S1;@0s load C1 put after 0ms;@30s set fsync 60ms;@70s end";
    let json: serde_json::Value =
        serde_json::from_str(&stdout(&raft(&["run", "--json", scenario], ""))).expect("one JSON object");
    assert_eq!(json["problems"], serde_json::json!([]));
    assert_eq!(json["not_judged"][0]["what"], "answers");
    assert_eq!(json["not_judged"][0]["because"], "too-long");
}

#[test]
fn run_does_not_deny_the_violations_that_it_lists() {
    let scenario =
        "raft 1;servers 3;@0s timeout S1;@500ms C1 put x=1;@1s wipe S1 S2 S3;@2s C1 get x stale;@3s end";
    let text = stdout(&raft(&["run", scenario], ""));
    assert!(
        text.contains("That is not a further violation") && !text.contains("violates no property"),
        "{text}"
    );
}

#[test]
fn run_keeps_large_numbers_apart_from_the_next_word() {
    let text = stdout(&raft(
        &["run", "raft 1;servers 1;begin S1 term 1750369;@1s end"],
        "",
    ));
    assert!(text.contains(" term 1750370 log 1 "), "{text}");
}

#[test]
fn run_says_when_no_write_was_acknowledged() {
    for (down, line) in [
        ("S2 S3", "no write was acknowledged in 800 ms"),
        ("S2", "longest wait for an acknowledged write"),
    ] {
        let scenario =
            format!("raft 1;servers 3;@0ms timeout S1;@100ms crash {down};@200ms C1 put x=1 via S1;@1s end");
        let text = stdout(&raft(&["run", &scenario], ""));
        assert!(text.contains(line), "{text}");
    }
}

#[test]
fn a_cluster_has_recovered_only_if_every_problem_is_over() {
    let split = "raft 1;@100ms timeout S1;@500ms partition S1 S2 C1 | S3 S4 S5";
    for (commands, remark) in [
        ("@1500ms heal;@2s crash leader", "The cluster has recovered."),
        (
            "@600ms put x=1;@1500ms heal;@2s crash leader",
            "The cluster has recovered.",
        ),
        ("@600ms put x=1 via S1;@3s heal", "The cluster has recovered."),
        ("@600ms put x=1 via S1", "No remedy was found."),
        ("@1500ms heal;@3990ms crash leader", "No remedy was found."),
    ] {
        let text = stdout(&raft(&["run", "-"], &format!("{split};{commands};@4s end")));
        assert!(text.contains(remark), "{commands}: {text}");
    }
}

#[test]
fn run_names_the_line_that_breaks_a_lease() {
    let scenario = "raft 1;servers A B C;set reads lease;set stickiness on;set election-timeout 2s..4s;@0ms timeout A;@0ms cut A<->C;\
        @300ms put x=1;@1s isolate A;@1s timeout B;@1300ms put x=2 via B;@1500ms get x via A";
    let text = stdout(&raft(&["run", scenario], ""));
    assert!(
        text.contains(
            "\n  ReadFreshness is violated because of `@1000ms timeout B`. A lease relies on B's promise"
        ),
        "{text}"
    );
    let json: serde_json::Value =
        serde_json::from_str(&stdout(&raft(&["run", "--json", scenario], ""))).expect("one JSON object");
    let cause = &json["violation_causes"][0];
    assert_eq!(cause["invariant"], "ReadFreshness");
    assert_eq!(cause["lines"], serde_json::json!(["@1000ms timeout S2"]));
}
