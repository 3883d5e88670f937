//! The output of a test program has many clusters.

use super::{assert_holds, broken, found, read_files, run, runs, trace};
use raft_import::TraceVerdict;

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

#[test]
fn subtests_share_the_cluster_of_their_test_if_it_has_one() {
    let [first, second] = ["1 L 2 1 0 -", "2 L 2 2 0 -"].map(trace);
    let shared = format!("=== RUN   A\n{first}\n=== RUN   A/b\n--- PASS: A/b (1s)\n=== RUN   A/c\n{second}");
    assert_eq!(broken(&shared), [("ElectionSafety", 6)]);
    let apart = format!("=== RUN   A\n=== RUN   A/b\n{first}\n=== RUN   A/c\n{second}");
    assert_eq!(names(&apart), [Some("A/b".into()), Some("A/c".into())]);
}

#[test]
fn the_packages_of_go_test_are_read_apart() {
    let event = |(package, line): (&str, &str)| {
        format!(
            r#"{{"Action":"output","Package":"{package}","Output":{}}}"#,
            json(&format!("{line}\n"))
        )
    };
    let [first, second] = ["1 L 2 1 0 -", "2 L 2 2 0 -"].map(trace);
    let text = |last| {
        [
            ("a", "=== RUN   A"),
            ("a", &first),
            ("b", "=== RUN   B"),
            (last, &second),
        ]
        .map(event)
        .join("\n")
    };
    assert_eq!(broken(&text("a")), [("ElectionSafety", 4)]);
    assert_eq!(names(&text("b")), [Some("A".into()), Some("B".into())]);
}

#[test]
fn servers_that_all_start_anew_have_lost_their_disks_if_the_test_fails() {
    let lines = trace("1 L 1 1 1 1; 2 F 1 1 1 1; 1 F 0 - 0 -; 2 F 0 - 0 -; 2 L 2 2 0 -");
    let failed = run(&format!("=== RUN   A\n{lines}\n--- FAIL: A (1s)"));
    assert_eq!(found(&failed), [("Durability", 5), ("LeaderCompleteness", 6)]);
    let passed = runs(&format!("=== RUN   A\n{lines}\n--- PASS: A (1s)"));
    assert_eq!(
        (passed[0].verdict(), passed[1].verdict()),
        (TraceVerdict::Holds, TraceVerdict::Holds)
    );
    assert!(passed[1].notes[0].contains("This is read as a new cluster."));
    // Without -v, the first cluster can belong to a test that has passed in silence.
    let silent = runs(&format!("{lines}\n--- FAIL: B (1s)"));
    assert_eq!(
        (silent[0].verdict(), silent[1].verdict()),
        (TraceVerdict::Holds, TraceVerdict::Failed)
    );
}

#[test]
fn servers_that_print_before_they_read_their_disks_have_not_lost_them() {
    let restart = |server| format!(r#"{server} F 0 - 0 - "started":true"#);
    let rows = format!(
        "1 L 1 1 2 11; 2 F 1 1 2 11; {}; {}; 1 F 1 1 0 11; 2 F 1 1 0 11",
        restart(1),
        restart(2)
    );
    assert_holds(&trace(&rows));
}

#[test]
fn skipped_lines_that_would_break_a_rule_make_a_run_incomplete() {
    let with = |last: &str| {
        let rows = format!(
            r#"1 F 1 2 1 1 "process":"0xa"; 1 F 1 2 0 1 "process":"0xb"; 2 L 2 2 1 1 "process":"0xc"; {last} "process":"0xa""#
        );
        run(&trace(&rows))
    };
    for (last, property) in [
        ("1 L 2 1 1 1", "ElectionSafety"),
        ("1 L 3 1 0 -", "LeaderCompleteness"),
    ] {
        let run = with(last);
        assert_eq!(run.verdict(), TraceVerdict::Incomplete);
        assert!(
            run.gaps[0].contains(&format!("{property} would be violated in line 4")),
            "{:?}",
            run.gaps
        );
    }
    let harmless = with("1 C 2 1 1 1");
    assert_eq!((harmless.verdict(), harmless.skipped), (TraceVerdict::Holds, 1));
    // A start, and the process before it prints no more.
    let restarted = with("1 F 1 2 0 1");
    assert_eq!((restarted.verdict(), restarted.skipped), (TraceVerdict::Holds, 0));
    assert_holds(&trace(
        r#"1 F 1 2 1 1 "process":"0xa"; 1 F 1 2 0 1 "process":"0xa""#,
    ));
}

#[test]
fn files_with_one_server_each_are_one_cluster() {
    let files = ["1 L 2 1 0 -; 1 F 3 - 0 -", "2 F 1 - 0 -; 2 L 2 2 0 -"].map(trace);
    let runs = read_files(&files, &[]).runs;
    assert_eq!(
        (runs.len(), runs[0].place_of(runs[0].findings[0].seq)),
        (1, "line 2 of 2.log".into())
    );
    let lacks = ["1 L 3 1 0 -", "2 L 1 2 1 1"].map(trace);
    assert_eq!(
        found(&read_files(&lacks, &[]).runs[0]),
        [("LeaderCompleteness", 1)]
    );
    let verdicts = |files: &[&String]| -> Vec<TraceVerdict> {
        read_files(files, &[])
            .runs
            .iter()
            .map(raft_import::JudgedRun::verdict)
            .collect()
    };
    assert_eq!(verdicts(&[&files[0], &files[0]]), [TraceVerdict::Holds; 2]);
    assert_eq!(
        verdicts(&[&files[0], &files[0], &files[1]]),
        [TraceVerdict::Incomplete; 3]
    );
}

/// Two parallel tests that log these rows in turns, as Go 1.20 and later prints them. `B` fails.
fn parallel(rows: [&str; 2], prefix: &str) -> Vec<(&'static str, String)> {
    let start = ["RUN  ", "PAUSE"].map(|what| ("A", format!("=== {what} A")));
    let mut lines: Vec<_> = start.into();
    lines.extend(["RUN  ", "PAUSE", "CONT "].map(|what| ("B", format!("=== {what} B"))));
    lines.push(("A", "=== CONT  A".into()));
    let [first, second] = rows.map(trace);
    for (test, line) in first
        .lines()
        .zip(second.lines())
        .flat_map(|(a, b)| [("A", a), ("B", b)])
    {
        lines.extend([
            (test, format!("=== NAME  {test}")),
            (test, format!("{prefix}{line}")),
        ]);
    }
    lines.push(("B", "    a_test.go:9: no agreement".into()));
    lines.extend([("A", "--- PASS: A (1s)".into()), ("B", "--- FAIL: B (1s)".into())]);
    lines
}

#[test]
fn parallel_tests_are_told_apart_by_what_go_says_about_each_logged_line() {
    let rows = ["1 L 1 1 0 -; 2 F 1 1 0 -", "2 L 1 2 0 -; 1 F 1 2 0 -"];
    let plain =
        |lines: Vec<(&str, String)>| lines.into_iter().map(|(_, line)| line + "\n").collect::<String>();
    let logged = parallel(rows, "    a_test.go:4: ");
    // The events of `go test -json` leave out these lines.
    let events = (logged.iter().filter(|(_, line)| !line.starts_with("=== NAME"))).map(|(test, line)| {
        format!(
            r#"{{"Action":"output","Test":"{test}","Output":{}}}"#,
            json(&format!("{line}\n"))
        ) + "\n"
    });
    let subtests = plain(logged.clone()).replace(" A", " T/A").replace(" B", " T/B");
    let forms = [
        events.collect(),
        plain(logged.clone()),
        plain(logged).replace("=== NAME", "=== CONT"),
        format!(
            "=== RUN   T\n{}",
            subtests.replace("--- PASS", "--- FAIL: T (1s)\n--- PASS")
        ),
    ];
    for text in forms {
        let summary = |run: &raft_import::JudgedRun| {
            (
                run.name.as_ref().and_then(|name| name.chars().last()),
                run.steps,
                run.verdict(),
            )
        };
        let all: Vec<_> = runs(&text).iter().map(summary).collect();
        assert_eq!(
            all,
            [
                (Some('A'), 2, TraceVerdict::Holds),
                (Some('B'), 2, TraceVerdict::Failed)
            ],
            "{text}"
        );
    }
    let two_leaders = [rows[0], "2 L 1 2 0 -; 1 L 1 1 0 -"];
    assert_eq!(
        broken(&plain(parallel(two_leaders, "    a_test.go:4: "))),
        [("ElectionSafety", 14)]
    );
    // Go does not know who has printed a line without `t.Log`.
    let printed = runs(&plain(parallel(two_leaders, "")));
    assert!(
        printed[1].findings.is_empty()
            && printed[1].gaps[0].contains("would break ElectionSafety in line 14")
    );
}

#[test]
fn without_v_the_logged_lines_follow_the_failure_of_their_test() {
    let logged = |rows| trace(rows).replace("{\"s", "    a_test.go:4: {\"s");
    let text = format!(
        "--- FAIL: A (1s)\n{}\n--- FAIL: B (1s)\n{}\nFAIL",
        logged("1 L 1 1 0 -; 2 F 1 1 0 -"),
        logged("2 L 1 2 0 -")
    );
    assert_eq!(names(&text), [Some("A".into()), Some("B".into())]);
    assert_eq!(
        runs(&text)[0].ending.as_ref().map(|ending| ending.servers.len()),
        Some(2)
    );
}

#[test]
fn a_time_that_begins_anew_is_a_start_even_if_the_process_is_the_same() {
    let after = |last: &str| {
        let rows = format!(r#"1 L 1 1 1 1 "t":900; 2 F 1 1 1 1 "t":870; {last}"#);
        trace(&rows).replace("\"t\"", "\"process\":1,\"t\"")
    };
    for restart in [
        r#"2 F 1 1 0 1 "t":4"#,
        r#"2 C 2 2 0 1 "t":600"#,
        r#"1 F 1 1 0 1 "t":0"#,
    ] {
        assert_holds(&after(restart));
    }
    assert_eq!(broken(&after(r#"2 F 1 1 0 1 "t":950"#)), [("MonotonicCommit", 3)]);
}
