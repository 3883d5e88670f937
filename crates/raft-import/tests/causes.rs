//! The step rules and the reads: the first wrong step is named, and correct steps that look like it are not.

use super::{assert_holds, found, read_files, run, trace};
use raft_core::{NodeId, Role};
use raft_import::{Observed, StateRules, TraceVerdict};
use raft_trace::{SafeForm, Seq};

/// S1 is elected in term 1 with the vote of S2. These are lines 1 to 5.
const ELECTED: &str = "1 C 1 1 0 -; 3 F 0 - 0 -; 2 F 1 1 0 -; 1 L 1 1 0 -; 3 F 1 - 0 -";

fn findings(rows: &str) -> Vec<(&'static str, u32)> {
    found(&run(&trace(rows)))
}

#[test]
fn an_erased_vote_is_named_before_the_second_one() {
    assert_eq!(
        findings("1 C 3 1 0 -; 2 F 3 1 0 -; 1 L 3 - 0 -"),
        [("vote-stands", 3)]
    );
    let steps_down = "1 C 3 1 0 -; 1 F 3 - 0 -; 2 C 3 2 0 -; 1 F 3 2 0 -";
    assert_eq!(findings(steps_down), [("vote-stands", 2), ("OneVotePerTerm", 4)]);
    let run = run(&trace(steps_down));
    let step = run.step(run.findings[0].seq).expect("a server");
    assert_eq!((step.before.vote, step.after.vote), (Some("S1".into()), None));
}

#[test]
fn a_leader_needs_votes_but_a_silent_server_may_have_given_one() {
    let others_stand = "1 C 1 1 0 -; 2 C 1 2 0 -; 3 F 1 2 0 -; 1 L 1 1 0 -";
    assert_eq!(findings(others_stand), [("leader-has-votes", 4)]);
    let start = "2 F 0 - 0 -; 3 F 0 - 0 -; 1 C 1 1 0 -; 1 L 1 1 0 -";
    assert_eq!(
        findings(&format!("{start}; 2 F 1 - 0 -; 3 F 1 - 0 -")),
        [("leader-has-votes", 4)]
    );
    for later in [
        "3 F 1 - 0 -",
        "3 F 1 - 0 -; 2 F 1 1 0 -",
        "3 F 1 - 0 -; 2 F 2 - 0 -",
    ] {
        assert_holds(&trace(&format!("{start}; {later}")));
    }
    assert_holds(&trace(r#"2 C 1 2 0 -; 3 F 1 2 0 -; 1 L 1 1 0 - "voters":[1]"#));
}

#[test]
fn a_commit_needs_a_majority_but_a_silent_server_may_have_the_entry() {
    let commits = format!("{ELECTED}; 1 L 1 1 0 1; 1 L 1 1 1 1");
    let disaster = "2 C 2 2 0 -; 3 F 2 2 0 -; 2 L 2 2 0 -";
    assert_eq!(
        findings(&format!("{commits}; {disaster}")),
        [("commit-majority", 7), ("LeaderCompleteness", 10)]
    );
    for later in [
        "3 F 1 - 0 -",
        "3 F 1 - 0 -; 2 F 1 1 0 1",
        r#"3 F 1 - 0 -; 2 F 1 1 0 - "started":true"#,
    ] {
        assert_holds(&trace(&format!("{commits}; {later}")));
    }
}

#[test]
fn lines_that_are_late_prove_nothing_about_a_commit() {
    let late = |[first, second]: [&str; 2]| {
        format!("{ELECTED}; 1 L 1 1 1 1 {first}; 2 F 1 1 0 - {second}; 3 F 1 - 0 - {second}; 2 F 1 1 0 1")
    };
    assert_eq!(
        findings(&late([r#""t":5"#, r#""t":6"#])),
        [("commit-majority", 6)]
    );
    assert_holds(&trace(&late([r#""t":5"#, r#""t":4"#])));
    assert_holds(&trace(
        "1 L 1 1 0 1; 1 L 1 1 1 1; 2 F 1 1 0 -; 2 F 1 1 0 1; 3 F 1 1 0 -; 3 F 1 1 0 1",
    ));
}

#[test]
fn an_old_entry_is_committed_only_with_a_new_one() {
    let elected = "2 F 3 1 0 1; 3 F 3 - 0 -; 1 L 3 1 0 1";
    assert_eq!(
        findings(&format!("{elected}; 1 L 3 1 1 1")),
        [("commit-own-term", 4)]
    );
    assert_eq!(
        findings(&format!("{elected}; 1 L 3 1 1 13")),
        [("commit-own-term", 4)]
    );
    // One by one, up to an entry of its own term.
    assert_holds(&trace(&format!(
        "{elected}; 1 L 3 1 0 13; 2 F 3 1 0 13; 1 L 3 1 1 13; 1 L 3 1 2 13"
    )));
    // It has learned of the commit as a follower.
    assert_holds(&trace("2 F 3 1 0 1; 1 F 2 - 0 1; 1 L 3 1 1 1"));
    assert_holds(&trace("1 C 3 1 0 1; 1 L 3 1 1 1"));
}

#[test]
fn entries_are_removed_only_for_a_conflict() {
    let shortened = format!("{ELECTED}; 1 L 1 1 0 111; 2 F 1 1 0 111; 2 F 1 1 0 1");
    assert_eq!(findings(&shortened), [("remove-only-conflicts", 8)]);
    assert_eq!(
        findings("1 L 2 1 0 112; 2 F 2 1 0 11; 2 F 2 1 0 1"),
        [("remove-only-conflicts", 3)]
    );
    assert_holds(&trace("1 L 3 1 0 13; 2 F 3 1 0 122; 2 F 3 1 0 1"));
    assert_holds(&trace("1 L 3 1 0 13; 2 F 3 1 0 122; 2 F 3 1 0 13"));
    // The leader has printed nothing.
    assert_holds(&trace("2 F 3 1 0 122; 2 F 3 1 0 1"));
}

#[test]
fn half_a_step_raises_no_alarm() {
    let halves = [
        // The old vote stays until the next step.
        "2 F 1 1 0 -; 2 C 2 1 0 -; 2 C 2 2 0 -",
        "2 F 1 1 0 -; 1 C 2 1 0 -; 2 F 2 1 0 -; 2 F 2 - 0 -; 2 F 2 3 0 -",
        "2 F 1 1 0 -; 3 C 2 3 0 -; 2 F 2 1 0 -; 2 F 2 1 0 -; 2 F 2 3 0 -",
        // The vote changes before the term.
        "2 F 1 1 0 -; 2 F 1 - 0 -; 2 F 2 - 0 -",
        "2 F 1 1 0 -; 2 C 1 2 0 -; 2 C 2 2 0 -",
        "2 F 1 1 0 -; 3 C 2 3 0 -; 2 F 1 3 0 -; 2 F 2 3 0 -",
        // The term changes before the role.
        "1 L 1 1 0 -; 2 L 2 2 0 -; 1 L 2 - 0 -; 1 F 2 - 0 -",
        // The log is cut, and then filled.
        "1 L 1 1 0 111; 2 F 1 1 2 11; 2 F 1 1 2 1; 2 F 1 1 2 111",
        // The commit index rises before the entries come.
        "1 L 1 1 2 11; 2 F 1 1 0 1; 2 F 1 1 2 1; 2 F 1 1 2 11",
        // The snapshot comes before the log is shortened, or after.
        r#"1 L 1 1 2 11; 1 L 1 1 2 11 "base":[2,1]; 1 L 1 1 2 - "base":[2,1]"#,
        r#"1 L 1 1 2 11; 1 L 1 1 2 -; 1 L 1 1 2 - "base":[2,1]"#,
    ];
    halves.map(trace).iter().for_each(|text| assert_holds(text));
    // S1 stands in both terms, so the vote for it is a new one.
    let twice = "2 F 1 1 0 -; 1 C 2 1 0 -; 3 C 2 3 0 -; 2 F 2 1 0 -; 2 F 2 3 0 -";
    assert_eq!(findings(twice), [("OneVotePerTerm", 5)]);
}

#[test]
fn what_a_restart_loses_is_a_note_until_it_does_harm() {
    for (after, note) in [
        ("3 -", "the term of S1 falls from 5 to 3"),
        ("5 -", "S1 loses its vote of term 5"),
    ] {
        let text = trace(&format!(r#"1 F 5 2 0 -; 1 F {after} 0 - "started":true"#));
        assert_holds(&text);
        assert!(run(&text).notes[0].contains(note), "{after}");
    }
    let without_log = r#"1 L 1 1 1 1; 2 F 1 1 1 1; 1 F 1 1 0 - "started":true; 2 F 1 1 0 - "started":true"#;
    assert_eq!(findings(without_log), [("Durability", 4)]);
}

#[test]
fn a_read_sees_what_clients_knew_when_it_began() {
    let with = |lines: &[&str]| {
        let lines: Vec<String> = lines.iter().map(|fields| format!("{{{fields}}}")).collect();
        format!("{}\n{}", trace("1 L 1 1 1 1; 2 L 2 2 2 12"), lines.join("\n"))
    };
    let (begins, stale, acked) = (
        r#""s":1,"read":7"#,
        r#""s":1,"read":7,"answered":1"#,
        r#""s":2,"acked":2"#,
    );
    assert_eq!(
        found(&run(&with(&[acked, begins, stale]))),
        [("ReadFreshness", 5)]
    );
    assert_eq!(found(&run(&with(&[begins, stale]))), [("ReadFreshness", 4)]);
    assert_holds(&with(&[begins, acked, stale]));
    let sees_more = [
        r#""s":1,"acked":1"#,
        r#""s":2,"read":7"#,
        r#""s":2,"read":7,"answered":2"#,
        begins,
        stale,
    ];
    assert_eq!(found(&run(&with(&sees_more))), [("ReadFreshness", 7)]);
    let unknown = read_files(&[with(&[stale])], &[]).broken.remove(0);
    assert_eq!(
        unknown.why.to_string(),
        "expected an earlier line of this server in which read 7 begins"
    );
}

#[test]
fn the_rules_take_states_from_any_source() {
    let mut rules = StateRules::new(true);
    for (seq, term, commit) in [(0, 2, 5), (1, 2, 4), (2, 1, 4)] {
        rules.observe(&Observed {
            server: NodeId(1),
            seq: Seq(seq),
            restarted: false,
            term,
            role: Role::Follower,
            is_learner: false,
            vote: None,
            commit: Some(commit),
            log: None,
            voters: &[],
        });
    }
    let found: Vec<_> = rules
        .finish(1)
        .0
        .iter()
        .map(|found| (found.check.name(), found.seq.0))
        .collect();
    assert_eq!(found, [("commit-never-falls", 1), ("term-never-falls", 2)]);
}

#[test]
fn once_a_term_has_its_leader_only_the_votes_for_it_must_stand() {
    let elected = "1 C 3 1 0 -; 4 C 3 4 0 -; 5 C 3 5 0 -; 2 F 3 1 0 -; 3 F 3 1 0 -; 1 L 3 1 0 -";
    for later in [
        "4 F 3 - 0 -",
        "4 F 3 1 0 -",
        "4 F 3 5 0 -",
        "4 F 3 - 0 -; 4 F 3 5 0 -",
    ] {
        let text = trace(&format!("{elected}; {later}"));
        assert_holds(&text);
        let run = run(&text);
        let notes: Vec<_> = (run.safe_steps.iter())
            .map(|step| (step.form, run.line_of(step.finding.seq)))
            .collect();
        assert_eq!(notes, [(SafeForm::VoteAfterElection, 7)], "{later}");
    }
    for (later, expected) in [
        ("2 F 3 - 0 -", ("vote-stands", 7)),
        ("1 L 3 - 0 -", ("vote-stands", 7)),
        ("2 F 3 4 0 -", ("OneVotePerTerm", 7)),
        ("4 F 3 1 0 -; 4 F 3 5 0 -", ("OneVotePerTerm", 8)),
    ] {
        assert_eq!(findings(&format!("{elected}; {later}")), [expected]);
    }
}

#[test]
fn a_candidate_that_is_killed_may_not_have_saved_its_own_vote() {
    assert_holds(&trace(
        r#"1 C 3 1 0 -; 1 F 2 - 0 - "started":true; 2 C 3 2 0 -; 1 F 3 2 0 -"#,
    ));
    let wins = r#"1 L 3 1 0 -; 1 F 2 - 0 - "started":true; 2 C 3 2 0 -; 1 F 3 2 0 -"#;
    assert_eq!(findings(wins), [("OneVotePerTerm", 4)]);
}

#[test]
fn an_old_entry_that_all_servers_have_gets_a_note() {
    let everywhere = "2 F 3 1 0 12; 3 F 3 - 0 1; 1 L 3 1 0 12; 1 L 3 1 1 12";
    assert_holds(&trace(everywhere));
    assert_eq!(
        run(&trace(everywhere)).safe_steps[0].form,
        SafeForm::StoredEverywhere
    );
    assert_eq!(
        findings(&format!("{everywhere}; 1 L 3 1 2 12")),
        [("commit-own-term", 5)]
    );
    assert_eq!(
        findings(&format!("{everywhere}; 4 F 3 - 0 -"))[0],
        ("commit-own-term", 4)
    );
}

#[test]
fn a_lost_entry_follows_from_the_commit_that_it_contradicts() {
    let lost = format!("{ELECTED}; 1 L 1 1 0 1; 1 L 1 1 1 1; 2 C 2 2 0 -; 3 F 2 2 0 -; 2 L 2 2 0 -");
    let run = run(&trace(&lost));
    assert_eq!(run.consequence(&run.findings[0]), Some(1));
}

#[test]
fn a_term_falls_to_0_only_in_a_new_process() {
    let with = |process: &str, rows: &str| trace(rows).replace('}', &format!(r#","process":"{process}"}}"#));
    for fall in [
        "1 F 0 - 0 -",
        "1 F 0 1 0 11; 1 F 1 1 0 11",
        "1 F 0 1 0 11; 2 F 0 1 0 11",
    ] {
        let before = "1 L 1 1 0 11; 2 F 1 1 0 11";
        let rows = format!("{before}; {fall}");
        assert_eq!(found(&run(&with("a", &rows)))[0], ("MonotonicTerm", 3), "{fall}");
        // A new process can have the address of the old one.
        for text in [with("0xc0", &rows), with("a", before) + "\n" + &with("b", fall)] {
            assert_eq!(super::broken(&text), [], "{text}");
        }
    }
}

#[test]
fn servers_that_keep_their_own_process_are_no_new_cluster() {
    let with = |[a, b, c, d]: [u32; 4]| {
        trace(&format!(
            r#"1 F 1 3 1 1 "pid":{a}; 2 F 1 3 1 1 "pid":{b}; 1 F 0 - 0 - "pid":{c}; 2 F 0 - 0 - "pid":{d}"#
        ))
    };
    let fallen = run(&with([1, 2, 1, 2]));
    assert_eq!(found(&fallen)[0], ("MonotonicTerm", 3));
    assert_eq!(fallen.last_states()[0].1.log_len, 0);
    assert!(!fallen.notes.concat().contains("snapshot"));
    for text in [with([1, 2, 3, 4]), with([7; 4])] {
        assert_eq!(super::runs(&text).len(), 2, "{text}");
        assert_eq!(super::broken(&text), [], "{text}");
    }
}

#[test]
fn a_candidate_without_its_own_vote_gets_a_note() {
    let notes = |rows: &str| run(&trace(&format!("{ELECTED}; {rows}"))).notes.concat();
    for (rows, expected) in [
        (
            "2 C 2 - 0 -; 3 F 2 2 0 -; 2 L 2 - 0 -",
            "In line 8, S2 is leader in term 2 without having voted.",
        ),
        (
            "2 C 2 1 0 -; 2 C 3 1 0 -",
            "In line 6, S2 is a candidate in term 2 while its vote is still S1.",
        ),
    ] {
        assert!(notes(rows).starts_with(expected), "{}", notes(rows));
    }
    for half_a_step in [
        "2 C 2 1 0 -",
        "2 C 2 1 0 -; 2 C 2 2 0 -",
        "2 C 1 1 0 -; 2 C 2 2 0 -",
        "2 C 2 2 0 -; 2 C 3 - 0 -; 2 F 3 - 0 -",
    ] {
        assert_eq!(notes(half_a_step), "", "{half_a_step}");
    }
}

#[test]
fn a_majority_is_not_checked_if_it_depends_on_servers_that_print_late() {
    let both = ["leader-has-votes", "commit-majority"];
    for (later, verdict, unchecked) in [
        ("4 F 1 - 0 -", TraceVerdict::Incomplete, &both[..]),
        ("4 F 1 1 0 -; 5 F 1 - 0 -", TraceVerdict::Incomplete, &both[1..]),
        ("4 F 0 - 0 -; 5 F 0 - 0 -", TraceVerdict::Holds, &both),
        ("4 F 1 1 0 1; 5 F 1 - 0 -", TraceVerdict::Holds, &[]),
    ] {
        let run = run(&trace(&format!(
            "{ELECTED}; 1 L 1 1 0 1; 2 F 1 1 0 1; 1 L 1 1 1 1; 3 F 1 - 0 -; {later}"
        )));
        let lacking: Vec<_> = run
            .coverage
            .lacking
            .iter()
            .map(|(check, _)| check.name())
            .filter(|name| both.contains(name))
            .collect();
        assert_eq!((run.verdict(), &lacking[..]), (verdict, unchecked), "{later}");
    }
}
