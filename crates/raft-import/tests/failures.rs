//! Tests that fail: their output, and how their clusters ended.

use super::{read_files, run, runs, trace};
use raft_import::TraceVerdict;

const AGREED: &str = "1 L 1 1 1 1; 2 F 1 1 1 1; 3 F 1 1 1 1";

fn observations(rows: &str) -> Vec<String> {
    let run = run(&format!(
        "=== RUN   TestIt\n{}\n--- FAIL: TestIt (9.00s)\nFAIL",
        trace(rows)
    ));
    assert_eq!(run.verdict(), TraceVerdict::Failed, "{rows}: {:?}", run.findings);
    run.ending.expect("an ending").observations
}

#[test]
#[rustfmt::skip] // a table
fn the_end_of_a_failed_test_says_what_did_not_happen() {
    let endings = [
        ("1 L 2 1 3 122; 2 F 2 1 1 122; 3 F 2 1 1 122", "The leader S1 has committed 3. S2 and S3 have the entries and stay at commit index 1."),
        ("1 L 1 1 0 11; 2 F 1 1 0 11; 3 F 1 1 0 11", "A majority has entry 2: S1, S2 and S3. But the leader S1 stays at commit index 0. A leader commits"),
        ("1 L 2 1 0 1; 2 F 2 1 0 1; 3 F 2 1 0 1", "A majority has entry 1: S1, S2 and S3. But the leader S1 stays at commit index 0. That entry has the earlier term 1"),
        ("1 L 1 1 0 -; 1 C 7 1 0 -; 2 C 7 2 0 -; 3 C 6 3 0 -", "The term rose from 1 to 7 without a winner."),
        ("1 C 4 1 0 -; 2 F 4 1 0 -; 3 F 4 - 0 -", "S1 has the votes of S1 and S2 in term 4, and is still a candidate."),
        ("1 F 0 - 0 -; 2 F 0 - 0 -; 3 F 0 - 0 -", "Nobody leads term 0, and no server is a candidate."),
        ("1 L 3 1 2 13; 2 F 3 1 2 13; 3 F 3 1 1 122", "The leader S1 has entries up to index 2. The log of S3 differs from index 2 on."),
        ("1 L 1 1 0 -; 2 F 1 1 0 -; 3 C 5 3 0 -", "S1 still leads term 1, but S3 reached a later term."),
        ("1 L 1 1 0 -; 2 L 2 2 0 -; 3 F 2 2 0 -", "S2 leads term 2, but S1 did not become its follower."),
        (r#"3 F 1 1 0 - "t":0; 2 F 1 1 0 - "t":7000; 1 L 1 1 0 - "t":7000"#, "S3 printed nothing in the last 7 s."),
        (&format!("{AGREED}{}", "; 1 L 1 1 1 1; 2 F 1 1 1 1".repeat(15)), "S3 printed nothing in the last 30 lines"),
        (AGREED, "S1 leads term 1, and the lines show nothing that Raft still has to do."),
    ];
    for (rows, expected) in endings {
        let found = observations(rows);
        assert!(found.len() == 1 && found[0].starts_with(expected), "{rows}: {found:?}");
    }
}

#[test]
fn failures_and_panics_of_usual_test_programs_are_shown() {
    let outputs = [
        (
            "=== RUN   A",
            "    a_test.go:7: REASON\n--- FAIL: A (1s)\nFAIL\nexit status 1\nFAIL\traft\t1s",
        ),
        ("", "--- FAIL: A (1s)\n    a_test.go:7: REASON\nFAIL"),
        (
            "Test (3A): one ...",
            "12:00:00 REASON\nexit status 1\nFAIL\traft\t1s",
        ),
        ("=== RUN   A", "panic: REASON\n\ngoroutine 7 [running]:"),
        ("=== RUN   A", "--- FAIL: A (1s)\npanic: REASON [recovered]"),
        (
            "=== RUN   A",
            "WARNING: DATA RACE\nREASON\n  ... Passed --\n--- FAIL: A (1s)",
        ),
        (
            "=== RUN   A\n=== RUN   A/b",
            "    a_test.go:7: REASON\n--- FAIL: A (1s)\n    --- FAIL: A/b (1s)",
        ),
        (
            "test a ... ",
            "thread 'a' panicked at src/a.rs:1:1:\nREASON\nFAILED\ntest result: FAILED. 0 passed",
        ),
        ("a.py::b ", "REASON\nFAILED"),
        (
            "",
            "Traceback (most recent call last):\n  File \"a.py\"\nKeyError: REASON",
        ),
        ("", "Exception in thread \"main\" REASON"),
    ];
    for (before, after) in outputs {
        let run = run(&format!("{before}\n{}\n{after}", trace(AGREED)));
        let output = run.failure.iter().flat_map(|failure| &failure.output);
        assert_eq!(
            output.filter(|line| line.contains("REASON")).count(),
            1,
            "{after}"
        );
        assert_eq!(
            (run.verdict(), run.ending.expect("an ending").servers.len()),
            (TraceVerdict::Failed, 3)
        );
    }
}

#[test]
fn the_cluster_is_shown_as_it_was_at_the_failure() {
    let text = format!("{}\npanic: now\n{}", trace(AGREED), trace("1 F 9 - 1 1"));
    assert_eq!(run(&text).ending.expect("an ending").servers[0].1.term, 1);
}

#[test]
fn only_the_test_that_fails_has_failed() {
    let cluster = trace(AGREED);
    let verdicts = |text: &str| -> Vec<TraceVerdict> {
        runs(text).iter().map(raft_import::JudgedRun::verdict).collect()
    };
    let subtests = format!(
        "=== RUN   A\n=== RUN   A/b\n{cluster}\n=== RUN   A/c\n{cluster}\n--- FAIL: A (1s)\n    --- FAIL: A/b (1s)\n    --- PASS: A/c (1s)\nFAIL"
    );
    assert_eq!(verdicts(&subtests), [TraceVerdict::Failed, TraceVerdict::Holds]);
    assert_eq!(read_files(&[subtests], &[]).other_failures, []);
    let expects_panic = format!("test a ... \n{cluster}\nthread 'a' panicked at a.rs:1:1:\nok");
    assert_eq!(verdicts(&expects_panic), [TraceVerdict::Holds]);
    let named = cluster.replace("{\"s\"", "{\"cluster\":7,\"s\"");
    assert_eq!(
        verdicts(&format!("=== RUN   A\n{named}\n--- FAIL: A (1s)")),
        [TraceVerdict::Failed]
    );
    let without_trace =
        format!("=== RUN   A\n{cluster}\n--- PASS: A (1s)\n=== RUN   B\n--- FAIL: B (1s)\nFAIL");
    let read = read_files(&[without_trace], &[]);
    let tests: Vec<_> = read
        .other_failures
        .iter()
        .map(|failure| failure.test.as_deref())
        .collect();
    assert_eq!(
        (read.runs[0].verdict(), tests),
        (TraceVerdict::Holds, vec![Some("B")])
    );
}

#[test]
fn a_test_in_which_the_program_exits_has_failed_even_if_another_failed_before() {
    let cluster = trace(AGREED);
    for (begins, ends, verdict) in [
        (
            "=== RUN   B",
            "signal: killed\nFAIL\traft\t1s",
            TraceVerdict::Failed,
        ),
        ("=== RUN   B", "FAIL\traft\t1s\nFAIL", TraceVerdict::Failed),
        (
            "=== RUN   B\n=== RUN   B/c",
            "exit status 1",
            TraceVerdict::Failed,
        ),
        ("Test (3B): two ...", "exit status 1", TraceVerdict::Failed),
        (
            "Test (3B): two ...",
            "  ... Passed --\nFAIL\nexit status 1",
            TraceVerdict::Holds,
        ),
        (
            "=== RUN   B",
            "--- PASS: B (1s)\nFAIL\nexit status 1",
            TraceVerdict::Holds,
        ),
        (
            "=== RUN   B",
            "debug--- PASS: B (1s)\nFAIL\nexit status 1\nFAIL\traft\t1s",
            TraceVerdict::Holds,
        ),
    ] {
        let runs = runs(&format!(
            "=== RUN   A\n{cluster}\n--- FAIL: A (1s)\n{begins}\n{cluster}\n{ends}"
        ));
        assert_eq!(
            (runs[0].verdict(), runs[1].verdict()),
            (TraceVerdict::Failed, verdict),
            "{ends}"
        );
    }
}
