//! What the servers have on their disks when the run begins.

use raft_scenario::Scenario;

const HEAD: &str = "raft 1\nservers 5\nclients 1\nseed 1\n";

fn canonical(lines: &str) -> String {
    let scenario = Scenario::parse(&format!("{HEAD}{lines}")).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(
        Scenario::parse_text_or_link(&scenario.fragment()),
        Ok(scenario.clone())
    );
    scenario.to_string().replace(HEAD, "")
}

/// The error message for the last of these lines.
fn refusal(lines: &str) -> String {
    let error = Scenario::parse(&format!("{HEAD}{lines}")).expect_err(lines);
    assert_eq!(error.line as usize, 4 + lines.lines().count(), "{error}");
    error
        .to_string()
        .split_once(", ")
        .expect("a position")
        .1
        .to_owned()
}

#[test]
fn a_server_begins_with_a_term_a_vote_and_a_log() {
    for line in [
        "begin S1 term 8 log 1 1 1 4 4 5 5 6 6\n",
        "begin S1 S2 S3 term 8 voted-for S2 log 1\n",
        "begin S1 term 3\nbegin S2 log 1 2\n",
        "begin S1 log empty\n",
    ] {
        assert_eq!(canonical(line), line);
    }
    assert_eq!(
        canonical("begin s1..S3 term=8, voted for nobody, log: 1,1,2"),
        "begin S1 S2 S3 term 8 log 1 1 2\n"
    );
}

#[test]
fn formatting_keeps_the_lines_in_their_order() {
    let text = "raft 1\nregion a S1\nregion b S2\nbegin S2  log 1,2 # longer\nbegin S1 log 1\n@1s heal\n";
    let formatted =
        "raft 1\nregion a S1\nregion b S2\nbegin S2 log 1 2 # longer\nbegin S1 log 1\n@1000ms heal\n";
    assert_eq!(Scenario::format(text).as_deref(), Ok(formatted));
}

#[test]
fn the_latest_term_is_that_of_the_last_entry_in_any_log() {
    let latest = |lines| {
        Scenario::parse(&format!("{HEAD}{lines}"))
            .expect("a scenario")
            .latest_term()
            .0
    };
    assert_eq!(latest("begin S1 log 1 2\nbegin S2 log 1 1 3\nbegin S3 term 7"), 3);
    assert_eq!(latest(""), 0);
}

#[test]
fn what_raft_cannot_have_written_is_refused() {
    assert_eq!(
        refusal("begin S1 log 1 2 1"),
        "column 18: found \"1\", expected a term from 2 on, because terms never decrease in a log"
    );
    assert!(refusal("begin S1 log 0 1").contains("expected a term from 1 on"));
    assert_eq!(
        refusal("begin S1 term 3 log 1 4"),
        "column 15: found \"3\", expected a term from 4 on, the last term of this log"
    );
    assert!(refusal("begin S1 log 1 4\nbegin S2 term 3").contains("found \"3\", expected a term from 4 on"));
    assert_eq!(
        refusal("begin S3 log 1 4\nbegin S1 S2 term 3"),
        "column 18: found \"3\", expected a term from 4 on, because S1 could otherwise become a second leader of term 4"
    );
    // S1 and S2 would have different entries from the leader of term 4.
    let differs = "column 18: found \"4\", expected the same entries before term 4 as on S1, because one leader wrote the entries of a term";
    assert_eq!(refusal("begin S1 log 1 4 4\nbegin S2 log 1 2 4"), differs);
    assert_eq!(refusal("begin S1 log 1 4 4\nbegin S2 log 1 1 4"), differs);
    canonical("begin S1 log 1 4 4\nbegin S2 log 1 4 4 4\nbegin S3 log 1 2 3");
}

#[test]
fn a_server_may_be_in_an_old_term_if_no_term_can_get_a_second_leader() {
    let old = "begin S1 S2 log 1 3\nbegin S3 term 1 log 1\n";
    // S4 and S5 are in term 3 without a vote, and would elect S3.
    assert!(refusal(old).contains("because S3 could otherwise become a second leader of term 3"));
    for majority in ["log 1 3", "log 1 1", "term 3 voted-for S1", "term 4"] {
        canonical(&format!("{old}begin S4 {majority}\n"));
    }
    assert!(refusal(&format!("begin S4 term 3 voted-for S3\n{old}")).contains("second leader"));
    canonical(&format!("voters 3\n{old}"));
    assert!(refusal(&format!("vary voters 3, 5\nmeasure elections\n{old}")).contains("second leader"));
}

#[test]
fn other_mistakes_are_explained() {
    assert!(refusal("begin S1").contains("expected what is on the disk: term, log or both"));
    assert!(refusal("begin S6 log 1").contains("expected a server (S1 to S5)"));
    assert!(refusal("begin leader log 1").contains("only a command with a time can name the leader"));
    assert!(refusal("begin S1 S2 log 1\nbegin S3 S1 log 1").contains("each name only once"));
    assert!(refusal("begin S1 term 0").contains("a number from 1 to 1000000000"));
    assert!(refusal("begin S1 log 1 x").contains("found \"x\", expected a number"));
    assert!(refusal("begin S1 log").contains("found nothing, expected a number"));
    assert!(refusal("begin S1 log 1\n@1s heal\nbegin S1 log 1").contains("each name only once"));
    assert!(refusal("begin S1 term 1 log 1 at 1s").contains("found \"at\""));
    let few = Scenario::parse("raft 1\nbegin S4 term 2\nservers 3")
        .unwrap_err()
        .to_string();
    assert!(few.contains("expected a server (S1 to S3)"), "{few}");
}

#[test]
fn only_raft_has_it() {
    let refusal = |text| Scenario::parse(text).unwrap_err().to_string();
    let two_phase = refusal("raft 1\nprotocol two-phase-commit\nbegin S1 log 1");
    assert!(
        two_phase.contains("line 3, column 1: found \"begin\""),
        "{two_phase}"
    );
    assert!(
        two_phase.contains("this exists only in protocol raft"),
        "{two_phase}"
    );
    let late = refusal("raft 1\nbegin S1 log 1\nprotocol two-phase-commit");
    assert!(
        late.contains("line 2, column 1: found \"begin\"") && late.contains("only in protocol raft"),
        "{late}"
    );
}
