//! A finding has its evidence: the write that a read has missed, or the entries that differ.

use super::{assert_holds, found, run, trace};

const NO_OP: &str = r#"{"s":2,"term":1,"role":"follower"}
{"s":1,"term":1,"role":"leader","commit":2,"log":[[1,"S9=1"],[1,NO_OP]]}
{"s":1,"read":1}
{"s":1,"read":1,"answered":2}
{"s":2,"read":2}
{"s":2,"read":2,"answered":1}"#;

#[test]
fn a_read_that_lacks_only_no_ops_is_not_stale() {
    for no_op in ["null", r#""""#, r#""no-op""#, r#""NoOp""#] {
        assert_holds(&NO_OP.replace("NO_OP", no_op));
    }
    assert_eq!(found(&run(&NO_OP.replace("NO_OP", "7"))), [("ReadFreshness", 6)]);
}

#[test]
fn a_stale_read_quotes_the_write_that_it_has_missed() {
    let run = run(&NO_OP
        .replace("NO_OP", "null")
        .replace(r#""answered":1"#, r#""answered":0"#));
    let why = run.with_names(&run.findings[0].why);
    assert!(why.contains("Entry 1, `S9=1`, was committed"), "{why}");
}

/// The sentence about the entries of this finding.
fn conflict(text: &str, check: &str) -> Option<String> {
    let run = run(text);
    let finding = run.findings.iter().find(|found| found.check.name() == check);
    Some(run.with_names(&run.conflict(finding.expect("a finding"))?))
}

#[test]
fn the_entries_that_differ_are_quoted_wherever_they_are() {
    #[rustfmt::skip] // a table
    let cases = [
        ("1 F 2 - 2 111111; 2 F 2 - 2 122222", "StateMachineSafety", "At index 2, S2 has `x=2` of term 2, and S1 has `x=2` of term 1."),
        ("1 F 3 - 0 11333; 2 F 3 - 0 12333", "LogMatching", "At index 2, S2 has `x=2` of term 2, and S1 has `x=2` of term 1."),
        ("1 L 1 1 2 11; 2 L 2 2 0 1", "LeaderCompleteness", "At index 2, S2 has no entry, and S1 has `x=2` of term 1."),
        ("1 L 1 1 2 11; 1 F 2 - 2 1222", "MonotonicCommit", "At index 2, S1 had `x=2` of term 1. Now it has `x=2` of term 2."),
    ];
    for (rows, check, sentence) in cases {
        assert_eq!(conflict(&trace(rows), check).as_deref(), Some(sentence), "{rows}");
    }
    assert_eq!(
        conflict(&trace("1 L 1 1 0 1; 2 L 1 2 0 -"), "ElectionSafety"),
        None
    );
}

#[test]
fn the_vote_that_elects_a_leader_without_a_committed_entry_is_named() {
    let vote = |rows: &str| {
        let run = run(&trace(rows));
        let mut findings = run.findings.iter();
        let finding = findings.find(|found| found.check.name() == "LeaderCompleteness");
        run.vote_for_older_log(finding.expect("a finding"))
    };
    let committed = "1 L 1 1 0 11; 2 F 1 1 0 11; 1 L 1 1 2 11; 3 C 2 3 0 1";
    assert_eq!(
        vote(&format!("{committed}; 2 F 2 3 0 11; 3 L 2 3 0 1")).as_deref(),
        Some(
            "S2 voted for S3 in line 5, although its own log was more up to date. Raft forbids this vote (§5.4.1)."
        )
    );
    // The voter had lost the entry, so its vote was right.
    assert_eq!(
        vote(&format!("{committed}; 2 F 1 1 0 1; 2 F 2 3 0 1; 3 L 2 3 0 1")),
        None
    );
    // The vote was in an earlier term than the election that S3 won.
    assert_eq!(
        vote(&format!("{committed}; 2 F 2 3 0 11; 3 C 3 3 0 1; 3 L 3 3 0 1")),
        None
    );
}

#[test]
fn long_commands_are_quoted_where_they_differ() {
    let line = |server: u32| {
        let command = format!("{}{server}{}", "a".repeat(100), "z".repeat(100));
        format!(r#"{{"s":{server},"term":1,"role":"follower","commit":1,"log":[[1,"{command}"]]}}"#)
    };
    let sentence = conflict(&[line(1), line(2)].join("\n"), "StateMachineSafety").expect("a sentence");
    assert!(
        sentence.contains("a1z") && sentence.contains("a2z") && sentence.len() < 200,
        "{sentence}"
    );
}
