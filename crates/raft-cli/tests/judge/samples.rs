//! Small traces of the kinds that solutions of the labs print, and what `raft judge` says about each.

use super::{examples, raft, text};

fn sample(name: &str) -> String {
    std::fs::read_to_string(examples().join("outputs").join(name)).expect("a sample")
}

/// Asserts the status, that the verdict has these parts in this order, and that it has none of the others.
#[track_caller]
fn assert_says(trace: &str, status: i32, parts: &[&str], others: &[&str]) {
    let output = raft(&["judge"], trace.as_bytes());
    let said = text(&output.stdout) + &text(&output.stderr);
    assert_eq!(output.status.code(), Some(status), "{said}");
    let mut rest = &said[..];
    for part in parts {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("{part} in {said}"))
            .1;
    }
    for other in others {
        assert!(!said.contains(other), "{other} in {said}");
    }
}

#[test]
#[rustfmt::skip] // a table
fn each_sample_has_its_result() {
    let samples: [(&str, i32, &[&str], &[&str]); 19] = [
        ("erased-vote-hides-the-stall.txt", 1, &["The test failed", "S2 voted for nobody in 6 terms", "Wrong step: vote-stands is broken in line 5"], &["Consequence"]),
        ("best-log-never-campaigns.txt", 3, &["* S2 has the best log among the servers that answer, and never became a candidate", "Does a refused vote reset its election timer?"], &["voted for nobody"]),
        ("slow-catch-up.txt", 3, &["S1 and S2 gain 1 entry every 2 s, and are 8 entries behind.", "The last commit took 7.7 s"], &["at commit index"]),
        ("timeout-hides-own-frames.txt", 3, &["[sync.Mutex.Lock]", "lab.(*Raft).makeArgs()", "waits for a lock in `(*Raft).send.func1`. `(*Raft).makeArgs` has panicked"], &["testing.wait", "applied"]),
        ("one-process-for-each-start.txt", 0, &["no broken rule in this run\n"], &[]),
        ("parallel-tests.txt", 0, &["no broken rule in these 2 runs\n"], &[]),
        ("one-stale-first-entry.txt", 1, &["snapshot-replaces is broken in line 8", "begins with entry 2 of term 1"], &["line 7"]),
        ("entries-with-their-index.jsonl", 0, &["read as [index, term, command]"], &[]),
        ("lines-without-a-role.jsonl", 3, &["2 lines have a server and a term, but no `role`, and were skipped."], &[]),
        ("short-role-names.txt", 0, &["4 lines of traces, no broken rule"], &[]),
        ("snapshot-index-not-saved.txt", 3, &["* S2 restarted in line 18 with snapshot index 0. It was 3, and the log is still cut", "not everything was judged"], &["`base`", "at commit index"]),
        ("two-failed-tests.txt", 3, &["TestOne: The test failed in line 15", "TestTwo: The test failed in line 31"], &[]),
        ("term-falls-to-0-in-one-process.txt", 1, &["MonotonicTerm is violated in line 15"], &["starts again"]),
        ("stale-first-entry-after-install.txt", 1, &["snapshot-replaces is broken in line 27", "is read as the snapshot's last entry"], &[]),
        ("best-log-ignores-higher-terms.txt", 3, &["* S1 has the best log, but", "that S2 had already used. Does S1 adopt a later term when it refuses a vote"], &["timeouts"]),
        ("apply-error.txt", 3, &["* The tester complains about what a server applied"], &["The leader S0"]),
        ("log-with-spare-room.txt", 0, &["look like unused capacity, and are ignored"], &["expected", "Repair"]),
        ("candidate-without-own-vote.txt", 0, &["In line 17, S1 is leader in term 2 while its vote is still S0."], &[]),
        ("others-print-late.jsonl", 3, &["In line 3, S1 leads term 1 with 2 of 5 votes", "S3, S4 and S5 first printed later", "Not checked without", "`voters`: leader-has-votes"], &[", leader-has-votes"]),
    ];
    for (name, status, parts, others) in samples {
        assert_says(&sample(name), status, parts, others);
    }
}

#[test]
#[rustfmt::skip] // a table
fn the_json_of_a_sample_has_the_same_result() {
    for (name, path, expected) in [
        ("snapshot-index-not-saved.txt", "/0/failure/observations/0", "with snapshot index 0"),
        ("snapshot-index-not-saved.txt", "/0/gaps/0", "S2 has lost its snapshot index"),
        ("two-failed-tests.txt", "/1/failure/line", "31"),
        ("term-falls-to-0-in-one-process.txt", "/0/violations/0/property", "MonotonicTerm"),
        ("stale-first-entry-after-install.txt", "/0/violations/0/property", "snapshot-replaces"),
        ("best-log-ignores-higher-terms.txt", "/0/failure/observations/0", "adopt a later term"),
        ("apply-error.txt", "/0/failure/observations/0", "what a server applied"),
        ("log-with-spare-room.txt", "/0/notes", "unused capacity"),
        ("candidate-without-own-vote.txt", "/0/notes", "its vote is still S0"),
        ("others-print-late.jsonl", "/0/not_checked", "leader-has-votes"),
    ] {
        let output = raft(&["judge", "--json"], sample(name).as_bytes());
        let json: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
        let found = json["clusters"].pointer(path);
        assert!(found.is_some_and(|found| found.to_string().contains(expected)), "{name}: {json}");
    }
}

/// A test that passes, in which the winner erases its vote.
fn erases_vote(name: &str) -> String {
    let lines: Vec<String> = (sample("erased-vote-hides-the-stall.txt")
        .lines()
        .skip(1)
        .take(4)
        .map(Into::into))
    .collect();
    format!(
        "=== RUN   {name}\n{}\n--- PASS: {name} (1.00s)\n",
        lines.join("\n")
    )
}

const TWO_LEADERS: &str = r#"=== RUN   TestLeaders
{"s":0,"term":9,"role":"leader"}
{"s":1,"term":9,"role":"leader"}
--- PASS: TestLeaders (1.00s)
"#;

const NAMES_LEADER: &str = r#"=== RUN   TestLoser
{"s":0,"term":1,"role":"candidate","vote":0}
{"s":1,"term":1,"role":"leader","vote":1}
{"s":0,"term":1,"role":"follower","vote":1}
--- PASS: TestLoser (1.00s)
"#;

#[test]
fn the_gravest_comes_first_and_a_rule_is_said_once() {
    let stalls = sample("erased-vote-hides-the-stall.txt");
    let all = [
        NAMES_LEADER,
        &erases_vote("TestA"),
        &erases_vote("TestB"),
        TWO_LEADERS,
        &stalls,
        TWO_LEADERS,
    ]
    .concat();
    let parts = [
        "TestLeaders: ElectionSafety is violated in line 20",
        "TestStall: The test failed",
        "ElectionSafety is also violated in 1 other run (TestLeaders: line 49)",
        "TestA: Wrong step: vote-stands is broken in line 10",
        "Possible consequence: Two candidates win the same term.",
        "The same happens in 2 other runs (TestB: line 16; TestStall: line 26)",
        "TestLoser: Note on line 4: S0 changed its vote in term 1 from S0 to S1, after S1 had won that term.",
        "Why it is safe:",
        "What it can cost:",
    ];
    assert_says(&all, 1, &parts, &["TestB: Wrong", "TestStall: Wrong"]);
    assert_says(NAMES_LEADER, 0, &["Note on line 4", "no broken rule"], &[]);
}

#[test]
fn a_violation_follows_only_from_a_step_about_the_same_election() {
    let then_leads = |term: u32| {
        let line = format!(r#"{{"s":3,"term":{term},"role":"leader"}}"#);
        erases_vote("TestA").replace(
            "--- PASS",
            &format!("{line}\n{}\n--- PASS", line.replace(":3,", ":4,")),
        )
    };
    let follows = "Consequence: ElectionSafety is violated in line 6.";
    assert_says(
        &then_leads(1),
        1,
        &["ElectionSafety is violated in line 6", "Wrong step", follows],
        &[],
    );
    assert_says(
        &then_leads(5),
        1,
        &["ElectionSafety is violated in line 7", "Wrong step"],
        &["Consequence"],
    );

    let json = |trace: &str| -> serde_json::Value {
        serde_json::from_slice(&raft(&["judge", "--json"], trace.as_bytes()).stdout).expect("JSON")
    };
    let (broken, noted) = (json(&then_leads(1)), json(NAMES_LEADER));
    let findings = &broken["clusters"][0]["violations"];
    assert_eq!(
        [
            &broken["gravity"],
            &findings[0]["gravity"],
            &findings[1]["gravity"],
            &findings[1]["leads_to"]
        ],
        ["violation", "violation", "wrong-step", "ElectionSafety"]
    );
    let cluster = &noted["clusters"][0];
    assert_eq!(
        [
            &noted["verdict"],
            &noted["gravity"],
            &cluster["safe_steps"][0]["rule"]
        ],
        ["holds", "note", "vote-stands"]
    );
    assert!(cluster["violations"] == serde_json::json!([]) && cluster["notes"][0].is_string());
}
