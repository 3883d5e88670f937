//! One small trace for each rule, and correct traces that look suspicious.

use super::{broken, runs};

#[test]
fn two_leaders_in_a_term_break_election_safety() {
    let text = r#"{"s":1,"term":2,"role":"leader"}
{"s":2,"term":3,"role":"leader"}
{"s":3,"term":2,"role":"leader"}"#;
    assert_eq!(broken(text), [("ElectionSafety", 3)]);
}

#[test]
fn a_term_that_falls_breaks_monotonic_term() {
    let text = r#"{"s":1,"term":4,"role":"follower"}
{"s":1,"term":3,"role":"follower"}"#;
    assert_eq!(broken(text), [("MonotonicTerm", 2)]);
}

#[test]
fn two_votes_in_a_term_break_one_vote_per_term() {
    let text = r#"{"s":1,"term":2,"role":"follower","vote":2}
{"s":1,"term":3,"role":"follower","vote":null}
{"s":1,"term":3,"role":"follower","vote":3}
{"s":1,"term":3,"role":"follower","vote":null}
{"s":1,"term":3,"role":"follower","vote":2}"#;
    assert_eq!(broken(text), [("OneVotePerTerm", 5)]);
}

#[test]
fn a_vote_that_a_restart_forgot_breaks_one_vote_per_term() {
    let text = r#"{"s":1,"term":3,"role":"follower","vote":3}
{"s":1,"term":3,"role":"follower","vote":null,"started":true}
{"s":1,"term":3,"role":"follower","vote":2}"#;
    assert_eq!(broken(text), [("OneVotePerTerm", 3)]);
}

#[test]
fn a_follower_may_store_the_leader_as_its_vote() {
    let text = r#"{"s":1,"term":3,"role":"candidate","vote":1}
{"s":2,"term":3,"role":"leader","vote":2}
{"s":1,"term":3,"role":"follower","vote":2}"#;
    assert_eq!(broken(text), []);
}

#[test]
fn a_number_that_stands_for_nobody_is_no_vote() {
    for nobody in [
        "0",
        "-1",
        "255",
        "4294967295",
        "18446744073709551615",
        "null",
        "\"\"",
    ] {
        let vote = |vote| format!(r#"{{"s":1,"term":3,"role":"follower","vote":{vote}}}"#);
        assert_eq!(broken(&[vote(nobody), vote("2")].join("\n")), [], "{nobody}");
    }
}

#[test]
fn a_leader_that_changes_its_log_breaks_leader_append_only() {
    let text = r#"{"s":1,"term":2,"role":"leader","log":[[1,"a"],[2,"b"]]}
{"s":1,"term":2,"role":"leader","log":[[1,"a"],[2,"c"]]}"#;
    assert_eq!(broken(text)[0], ("LeaderAppendOnly", 2));
    let shorter = r#"{"s":1,"term":2,"role":"leader","log":[[1,"a"],[2,"b"]]}
{"s":1,"term":2,"role":"leader","log":[[1,"a"]]}"#;
    assert_eq!(broken(shorter), [("LeaderAppendOnly", 2)]);
}

#[test]
fn a_server_may_replace_entries_between_two_terms_as_leader() {
    let text = r#"{"s":1,"term":2,"role":"leader","log":[[1,"a"],[2,"b"]]}
{"s":1,"term":5,"role":"leader","log":[[1,"a"],[4,"c"],[5,"d"]]}"#;
    assert_eq!(broken(text), []);
}

#[test]
fn equal_entries_after_different_ones_break_log_matching() {
    let text = r#"{"s":1,"term":3,"role":"follower","log":[[1,"a"],[3,"c"]]}
{"s":2,"term":3,"role":"follower","log":[[1,"b"]]}"#;
    assert_eq!(broken(text), [("LogMatching", 2)]);
    let later = r#"{"s":1,"term":3,"role":"follower","log":[[1,"a"],[3,"c"]]}
{"s":2,"term":3,"role":"follower","log":[[2,"b"],[3,"c"]]}"#;
    assert_eq!(broken(later), [("LogMatching", 2)]);
}

#[test]
fn a_leader_without_a_committed_entry_breaks_leader_completeness() {
    let text = r#"{"s":1,"term":2,"role":"leader","commit":1,"log":[[2,"a"]]}
{"s":2,"term":3,"role":"candidate","commit":0,"log":[]}
{"s":2,"term":3,"role":"leader","commit":0,"log":[]}"#;
    assert_eq!(broken(text), [("LeaderCompleteness", 3)]);
}

#[test]
fn two_entries_committed_at_one_index_break_state_machine_safety() {
    let text = r#"{"s":1,"term":2,"role":"follower","commit":2,"log":[[1,"a"],[2,"b"]]}
{"s":2,"term":2,"role":"follower","commit":1,"log":[[1,"a"],[1,"c"]]}
{"s":2,"term":2,"role":"follower","commit":2,"log":[[1,"a"],[1,"c"]]}"#;
    assert_eq!(broken(text), [("StateMachineSafety", 3)]);
}

#[test]
fn a_commit_index_that_falls_breaks_monotonic_commit() {
    let text = r#"{"s":1,"term":2,"role":"follower","commit":2,"log":[[1,"a"],[2,"b"]]}
{"s":1,"term":2,"role":"follower","commit":1,"log":[[1,"a"],[2,"b"]]}"#;
    assert_eq!(broken(text), [("MonotonicCommit", 2)]);
    let without_logs = r#"{"s":1,"term":2,"role":"follower","commit":9000000000000}
{"s":1,"term":2,"role":"follower","commit":8000000000000}"#;
    assert_eq!(broken(without_logs), [("MonotonicCommit", 2)]);
}

#[test]
fn removing_a_committed_entry_breaks_monotonic_commit() {
    let text = r#"{"s":1,"term":2,"role":"follower","commit":2,"log":[[1,"a"],[2,"b"]]}
{"s":1,"term":3,"role":"follower","commit":2,"log":[[1,"a"],[3,"c"]]}"#;
    assert_eq!(broken(text), [("MonotonicCommit", 2)]);
}

#[test]
fn a_restart_resets_the_commit_index() {
    let line =
        |fields: &str| format!(r#"{{"s":1,"term":2,"role":"follower","log":[[1,"a"],[2,"b"]],{fields}}}"#);
    for [before, after] in [
        [r#""commit":2"#, r#""commit":0,"started":true"#],
        [r#""commit":2,"process":"0xa""#, r#""commit":0,"process":"0xb""#],
        [r#""commit":2"#, r#""commit":0"#],
    ] {
        assert_eq!(
            broken(&format!("{}\n{}", line(before), line(after))),
            [],
            "{after}"
        );
    }
    let says_when = format!(
        "{}\n{}",
        line(r#""commit":2,"started":true"#),
        line(r#""commit":0"#)
    );
    assert_eq!(broken(&says_when), [("MonotonicCommit", 2)]);
}

#[test]
fn a_snapshot_without_its_base_is_no_lost_log() {
    let text = r#"{"s":1,"term":2,"role":"leader","commit":2,"log":[[1,"a"],[2,"b"],[2,"c"]]}
{"s":1,"term":2,"role":"leader","commit":2,"log":[[2,"c"]]}"#;
    assert_eq!(broken(text), []);
    assert!(runs(text)[0].notes[0].contains("prints no `base`"));
}

#[test]
fn servers_without_logs_are_not_judged_by_them() {
    let text = r#"{"s":1,"term":2,"role":"leader","commit":1,"log":[[2,"a"]]}
{"s":2,"term":3,"role":"leader","commit":1}"#;
    assert_eq!(broken(text), []);
    assert!(runs(text)[0].notes[0].starts_with("S2 does not print its log."));
}

#[test]
fn the_step_and_the_sentence_use_the_names_of_the_trace() {
    let text = r#"{"s":0,"term":2,"role":"leader","vote":0}
{"s":"east","term":1,"role":"follower","log":[[1,"a"]]}
{"s":"east","term":2,"role":"leader","log":[[1,"a"],[2,"b"]]}"#;
    let run = &runs(text)[0];
    let violation = &run.judge()[0];
    assert_eq!(
        run.with_names(&violation.evidence.to_string()),
        "east became leader of term 2, which already had S0 as its leader."
    );
    let step = run.step(violation.seq).expect("a server");
    assert_eq!((step.before.term, step.after.term), (1, 2));
    assert_eq!((step.before.log_len, step.after.log_len), (1, 2));
}

#[test]
fn the_line_that_a_violation_contradicts_is_found() {
    let texts = [
        (
            r#"{"s":1,"term":2,"role":"leader"}
{"s":1,"term":3,"role":"follower"}
{"s":2,"term":2,"role":"leader"}"#,
            1,
        ),
        (
            r#"{"s":1,"term":2,"role":"follower","vote":2}
{"s":1,"term":3,"role":"follower","vote":3}
{"s":1,"term":3,"role":"follower","vote":2}"#,
            2,
        ),
        (
            r#"{"s":3,"term":2,"role":"follower","commit":0,"log":[[2,"a"]]}
{"s":1,"term":2,"role":"leader","commit":1,"log":[[2,"a"]]}
{"s":2,"term":3,"role":"leader","commit":0,"log":[]}"#,
            2,
        ),
        (
            r#"{"s":1,"term":3,"role":"leader","commit":0,"log":[]}
{"s":2,"term":3,"role":"follower","commit":0,"log":[[2,"a"]]}
{"s":3,"term":2,"role":"leader","commit":1,"log":[[2,"a"]]}"#,
            1,
        ),
        (
            r#"{"s":1,"term":3,"role":"follower","log":[[1,"a"],[3,"c"]]}
{"s":1,"term":4,"role":"follower","log":[[1,"a"],[3,"c"]]}
{"s":2,"term":3,"role":"follower","log":[[2,"b"],[3,"c"]]}"#,
            1,
        ),
        (
            r#"{"s":1,"term":2,"role":"follower","commit":2,"log":[[1,"a"],[2,"b"]]}
{"s":1,"term":4,"role":"follower","commit":2,"log":[[1,"a"],[2,"b"]]}
{"s":1,"term":4,"role":"follower","commit":1,"log":[[1,"a"],[2,"b"]]}"#,
            1,
        ),
        (
            r#"{"s":1,"term":4,"role":"follower"}
{"s":1,"term":5,"role":"follower"}
{"s":1,"term":3,"role":"follower"}"#,
            2,
        ),
    ];
    for (text, expected) in texts {
        let run = &runs(text)[0];
        let violation = &run.judge()[0];
        let earlier = run.contradicted_by(violation).map(|event| run.line_of(event));
        assert_eq!(
            (run.line_of(violation.seq), earlier),
            (3, Some(expected)),
            "{text}"
        );
    }
}
