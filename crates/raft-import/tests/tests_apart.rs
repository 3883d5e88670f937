//! The output of a test program has many clusters.

use crate::{broken, runs};

const FIRST: &str = r#"{"s":0,"term":0,"role":"follower"}
{"s":1,"term":0,"role":"follower"}
{"s":1,"term":3,"role":"leader"}
{"s":0,"term":3,"role":"follower"}"#;
const SECOND: &str = r#"{"s":0,"term":0,"role":"follower"}
{"s":1,"term":0,"role":"follower"}
{"s":0,"term":3,"role":"leader"}"#;

/// The names of the runs in a text without broken rules.
fn names(text: &str) -> Vec<Option<String>> {
    assert_eq!(broken(text), [], "{text}");
    runs(text).into_iter().map(|run| run.name).collect()
}

#[test]
fn the_lines_between_tests_tell_their_clusters_apart() {
    let texts = [
        format!("=== RUN   A\n{FIRST}\n--- PASS: A (0.1s)\n=== RUN   B\n{SECOND}\n--- PASS: B (0.1s)"),
        format!("{FIRST}\n--- FAIL: A (0.1s)\n    raft.go:7: {{1 2}}\n{SECOND}\n--- FAIL: B (0.1s)\nFAIL"),
        format!("test A ... {FIRST}\nok\ntest B ... {SECOND}\nok"),
    ];
    for text in texts {
        assert_eq!(names(&text), [Some("A".into()), Some("B".into())], "{text}");
    }
    // The servers of these tests start before the test prints its name.
    let begin = |cluster: &str, name: &str| cluster.replacen('\n', &format!("\nTest (3A): {name} ...\n"), 1);
    let text = format!(
        "{}\n  ... Passed --\n{}",
        begin(FIRST, "one"),
        begin(SECOND, "two")
    );
    assert_eq!(
        names(&text),
        [Some("Test (3A): one".into()), Some("Test (3A): two".into())]
    );
}

#[test]
fn the_events_of_go_test_are_read_as_what_the_tests_print() {
    let text = format!("=== RUN   A\n{FIRST}\n--- PASS: A (0.1s)\n=== RUN   B\n{SECOND}\n--- PASS: B (0.1s)");
    let event = |part: &str| {
        format!(
            r#"{{"Time":"…","Action":"output","Test":"A","Output":{}}}"#,
            json(part)
        )
    };
    let in_parts = |line: &str| {
        let (start, end) = line.split_at(line.len() / 2);
        [event(start), event(&format!("{end}\n"))]
    };
    let events: Vec<String> = text.lines().flat_map(in_parts).collect();
    assert_eq!(names(&events.join("\n")), [Some("A".into()), Some("B".into())]);
}

fn json(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\\\"").replace('\n', "\\n"))
}

#[test]
fn two_servers_that_start_with_term_0_begin_a_new_cluster() {
    assert_eq!(names(&format!("{FIRST}\n{SECOND}")).len(), 2);
}

#[test]
fn one_server_that_starts_with_term_0_has_lost_its_disk() {
    let text = r#"{"s":0,"term":1,"role":"follower","vote":1,"log":[[1,"a"]],"commit":1}
{"s":1,"term":1,"role":"leader","vote":1,"log":[[1,"a"]],"commit":1}
{"s":0,"term":0,"role":"follower","vote":null,"log":[],"commit":0}
{"s":0,"term":1,"role":"follower","vote":2,"log":[],"commit":0}
{"s":1,"term":1,"role":"leader","vote":1,"log":[[1,"a"]],"commit":1}"#;
    assert_eq!(broken(text), [("OneVotePerTerm", 4)]);
    assert_eq!(runs(text).len(), 1);
}

#[test]
fn clusters_that_run_at_the_same_time_name_themselves() {
    let named = |name: &str, line: &str| line.replace('{', &format!("{{\"cluster\":\"{name}\","));
    let mixed = FIRST
        .lines()
        .zip(SECOND.lines())
        .flat_map(|(a, b)| [named("a", a), named("b", b)]);
    let text: Vec<String> = mixed.collect();
    assert_eq!(names(&text.join("\n")), [Some("a".into()), Some("b".into())]);
}

#[test]
fn lines_of_killed_servers_are_skipped() {
    let text = r#"{"s":0,"process":"0xa","term":5,"role":"follower"}
{"s":0,"process":"0xb","term":5,"role":"follower"}
{"s":0,"process":"0xa","term":6,"role":"candidate"}
{"s":0,"process":"0xb","term":5,"role":"follower"}
--- PASS: A (0.1s)
{"s":0,"process":"0xc","term":0,"role":"follower"}
{"s":0,"process":"0xb","term":7,"role":"leader"}
{"s":0,"process":"0xc","term":1,"role":"leader"}"#;
    assert_eq!(names(text), [Some("A".into()), None]);
}

#[test]
fn a_new_process_may_have_the_address_of_one_in_an_earlier_test() {
    let text = r#"=== RUN   TestOne
{"s":0,"process":"0xc1","term":1,"role":"leader"}
=== RUN   TestTwo
{"s":0,"process":"0xc1","term":0,"role":"follower"}
{"s":0,"process":"0xc1","term":1,"role":"leader"}
{"s":1,"process":"0xc2","term":1,"role":"leader"}"#;
    assert_eq!(broken(text), [("ElectionSafety", 6)]);
}
