//! What the states of a failed test show over time: who did not stand, how fast followers gain entries, and how long a commit took.

use super::{run, trace};

/// The observations about these rows, each with its time in ms.
fn observed(rows: impl IntoIterator<Item = (u32, String)>) -> String {
    let rows: Vec<String> = rows
        .into_iter()
        .map(|(ms, row)| format!(r#"{row} "t":{ms}"#))
        .collect();
    let run = run(&format!(
        "=== RUN   A\n{}\n--- FAIL: A (9s)",
        trace(&rows.join(";"))
    ));
    assert_eq!(run.findings, []);
    run.ending.expect("an ending").observations.join("\n")
}

/// The rows at one time.
fn at(ms: u32, rows: &str) -> Vec<(u32, String)> {
    rows.split(';').map(|row| (ms, row.into())).collect()
}

/// S1 has led term 1, and is silent since. Then these rows follow in terms 2 to 9, with `T` as the term.
fn elections(rows: &str) -> String {
    let term = |term: u32| at(400 * term, &rows.replace('T', &term.to_string()));
    observed(at(0, "1 L 1 1 0 11").into_iter().chain((2..=9).flat_map(term)))
}

#[test]
#[rustfmt::skip] // a table
fn elections_without_a_winner_say_who_did_not_do_what() {
    let cases = [
        ("2 C T 2 0 1; 3 F T - 0 11", "S3 has the best log among the servers that answer, and never became a candidate in terms 2 to 9, for 2.8 s. S2 started elections instead, with a log that is behind"),
        ("2 C T 2 0 -; 3 F T - 0 1; 4 C T 4 0 11", "S3 has the best log among the servers that answer"),
        ("2 C T 2 0 1; 5 C T 5 0 -; 3 F T - 0 11; 4 F T - 0 11", "S3 and S4 have the best log"),
        ("2 C T 2 0 11; 3 F T - 0 1", "S3 voted for nobody in 8 terms, although the candidate's log was up to date."),
        ("2 C T 2 0 11; 3 F T 2 0 11; 2 F T 2 0 11", "In 8 terms a candidate got the votes of a majority, and did not become leader."),
        ("2 C T 2 0 11; 3 C T 3 0 11", "S2 and S3 repeatedly became candidates of the same term within less than 1 ms of each other. Their timeouts are nearly equal: about 400 ms. Only random timeouts keep candidates apart (§5.2).\nThe term rose from 1 to 9 without a winner. In 8 of these terms, several servers were candidates."),
        ("2 C T 2 0 11; 3 F T 1 0 11", "S3 entered 7 terms with its vote from an earlier term"),
        ("2 F 1 1 0 11; 3 F 1 1 0 11", "The leader S1 is silent, and no server is a candidate. S2 and S3 should have started an election in the last 2.8 s, and did not."),
        ("2 C 2 2 0 11; 3 F 2 - 0 11", "Nobody has won term 2. S2 and S3 should have started an election"),
        ("2 L T 2 0 11; 3 F T 2 0 11", "9 leaders were elected in the last 3.6 s."),
    ];
    for (rows, expected) in cases {
        let found = elections(rows);
        assert!(found.starts_with(expected), "{rows}: {found}");
    }
}

#[test]
fn timeouts_that_differ_are_not_blamed() {
    let with_delay = |delay: u32| {
        let term = |term: u32| {
            let ms = 400 * term + 70 * (term % 3);
            [
                (ms, format!("2 C {term} 2 0 1")),
                (ms + delay, format!("3 C {term} 3 0 11")),
            ]
        };
        observed(at(0, "1 L 1 1 0 11").into_iter().chain((2..=9).flat_map(term)))
    };
    for (delay, expected) in [
        (
            1,
            "Does a candidate become a follower and clear its vote when it adopts a later term",
        ),
        (
            120,
            "They may be cut off from each other. If not: does S3 adopt a later term",
        ),
    ] {
        let found = with_delay(delay);
        assert!(found.contains(expected) && !found.contains("timeouts"), "{found}");
    }
}

#[test]
fn a_lag_counts_only_if_the_test_waited_for_it() {
    let lags = trace(r#"1 L 1 1 0 1 "t":0; 3 F 1 1 0 - "t":60; 2 F 1 1 0 1 "t":60; 1 L 1 1 1 1 "t":61"#);
    for (failure, is_named) in [
        ("--- FAIL: A (9.00s)", true),
        ("panic: test timed out after 2m0s", true),
        ("--- FAIL: A (0.07s)", false),
        ("panic: index out of range", false),
        ("2026/01/01 10:00:00 snapshot decode error\nexit status 1", false),
        (
            "    a_test.go:9: server 2 apply out of order 3\n--- FAIL: A (9.00s)",
            false,
        ),
    ] {
        let ending = run(&format!("=== RUN   A\n{lags}\n{failure}"))
            .ending
            .expect("an ending");
        assert_eq!(
            ending.observations.concat().contains("The leader S1"),
            is_named,
            "{failure}"
        );
    }
}

/// S1 leads with this log from the start. Every 300 ms, all servers print these rows.
fn replication(log: &str, rows: impl Fn(usize) -> String) -> String {
    let round = |round: u32| at(300 * round, &rows(round as usize).replace("LOG", log));
    observed(
        at(0, &format!("1 L 2 1 0 {log}"))
            .into_iter()
            .chain((1..=10).flat_map(round)),
    )
}

#[test]
fn followers_that_are_behind_have_a_pace_or_are_stuck() {
    let (own, old) = ("2".repeat(50), "1".repeat(30) + "2");
    let gains = replication(&own, |round| {
        let (fast, slow) = (&own[..3 * round], &own[..round]);
        format!(
            "2 F 2 1 {} {fast}; 3 F 2 1 0 {slow}; 1 L 2 1 {} LOG",
            3 * round - 3,
            3 * round
        )
    });
    let paces = "S2 gains 3 entries every 300 ms, and is 20 entries behind. S3 gains 1 entry every 300 ms, and is 40 entries behind.";
    assert!(
        gains.contains(paces) && !gains.contains("at commit index"),
        "{gains}"
    );

    let stuck = replication(&old, |_| "2 F 2 1 0 1; 3 F 2 1 0 1; 1 L 2 1 0 LOG".into());
    for part in [
        "The log of S2 ends at index 1. That has not changed for 2.7 s.",
        "One entry at a time, that takes 29 round trips.",
        "If S1 is cut off, S2 and S3 should have started an election",
    ] {
        assert!(stuck.contains(part), "{part} in {stuck}");
    }
}

#[test]
fn the_time_of_the_last_commit_is_said() {
    let commits_in = |last: usize| {
        replication("2", |round| {
            let commit = usize::from(round >= last);
            format!("2 F 2 1 0 2; 1 L 2 1 {commit} LOG; 3 F 2 1 {commit} 2").replacen(
                " 0 2",
                &format!(" {} 2", usize::from(round > last)),
                1,
            )
        })
    };
    assert!(
        commits_in(8).starts_with("The last commit took 2.4 s: S1 got entry 1 in line 2,"),
        "{}",
        commits_in(8)
    );
    assert!(commits_in(8).ends_with("S2 committed it 300 ms later."));
    assert!(
        commits_in(11).contains("stays at commit index 0 for 2.7 s."),
        "{}",
        commits_in(11)
    );
}
