//! The results of `expect` lines, and the sentences that explain them.

use raft_scenario::Scenario;
use raft_session::check_expectations;

/// Three servers: S1 is the leader, S3 is down, and one put has succeeded.
const STORY: &str = "raft 1
servers 3
clients 2
seed 1
@100ms timeout S1
@400ms C1 put x=1 via S1
@700ms C1 get y
@800ms C1 get x
@1000ms crash S3
@1200ms end
";

/// Whether one expectation about that scenario holds, and the sentence about it.
fn check(expect: &str) -> (bool, String) {
    let scenario = Scenario::parse(&format!("{STORY}expect {expect}")).expect(expect);
    let [result] = check_expectations(&scenario)
        .try_into()
        .expect("one result per expectation");
    (result.holds, result.sentence)
}

#[test]
fn a_sentence_says_that_an_expectation_holds() {
    for expect in [
        "no-violation",
        "linearizable",
        "linearizable at 50ms",
        "no-leader at 50ms",
        "leader S1 at 390ms",
        "leader S1",
        "role follower on S2",
        "term 1",
        "term 1 on S3",
        "voted-for S1 on S1 S2 S3",
        "voted-for nobody at 50ms",
        "log empty at 50ms",
        "log 1 1 at 690ms",
        "log 1 1 1 1 on S1 S2 S3",
        "committed 4",
        "state x=1",
        "no-state x at 390ms",
        "C1 ok at 690ms",
        "C1 read-nothing at 790ms",
        "C1 ok at 790ms",
        "C1 read 1",
    ] {
        assert_eq!(check(expect), (true, format!("expect {expect} holds")));
    }
}

#[test]
fn a_sentence_says_why_an_expectation_does_not_hold() {
    for (expect, why) in [
        ("violation LogMatching", "LogMatching was not violated"),
        ("not-linearizable", "the clients' results are linearizable"),
        ("no-leader", "S1 is the leader"),
        ("leader S2", "S1 is the leader"),
        ("leader S1 at 50ms", "there is no leader"),
        ("role leader", "S2 has role follower"),
        ("role follower on S3", "S3 is down"),
        ("term 2", "S1 has term 1"),
        ("voted-for nobody on S2", "S2 has voted-for S1"),
        ("voted-for S1 at 50ms", "S1 has voted-for nobody"),
        ("log 1 1", "S1 has log 1 1 1 1"),
        ("log 1 at 50ms", "S1 has log empty"),
        ("committed 3", "S1 has committed 4"),
        ("state x=2", "S1 has state x=1"),
        ("state y=2", "S1 has no-state y"),
        ("no-state x", "S1 has state x=1"),
        ("no-state x on S3", "S3 is down"),
        ("C2 ok", "no operation of C2 has ended"),
        ("C1 failed", "C1 get x ended as read 1"),
        ("C1 read 2", "C1 get x ended as read 1"),
        ("C1 unknown at 690ms", "C1 put x=1 ended as ok"),
    ] {
        assert_eq!(
            check(expect),
            (false, format!("expect {expect} does not hold: {why}"))
        );
    }
}

#[test]
fn a_run_is_not_linearizable_from_the_first_invalid_read_on() {
    let text =
        "raft 1;clients 2;seed 4;@0ms timeout S1;@400ms C1 put x=1;@600ms partition S1 S2 C1 | S3 S4 S5 C2;
        @1500ms C2 put x=2 via S3;@1900ms C1 get x stale via S1;@2s end
        expect linearizable at 1900ms;expect not-linearizable;expect no-violation;expect linearizable";
    let results = check_expectations(&Scenario::parse(text).unwrap());
    let holds: Vec<bool> = results.iter().map(|result| result.holds).collect();
    assert_eq!(holds, [true, true, true, false]);
    let why = &results[3].sentence;
    let start = "expect linearizable does not hold: get x stale returned 1 at 19";
    assert!(
        why.starts_with(start) && why.contains(" although put x=2 was acknowledged at 15"),
        "{why}"
    );
}

#[test]
fn an_expectation_about_all_servers_needs_a_running_server() {
    let scenario = Scenario::parse("raft 1;servers 1;@1s crash S1;@2s end;expect term 1").unwrap();
    assert_eq!(
        check_expectations(&scenario)[0].sentence,
        "expect term 1 does not hold: no server is up"
    );
}

#[test]
fn results_have_the_order_of_the_text() {
    let text = format!("{STORY}expect state x=1 at 690ms\nexpect no-leader at 50ms\nexpect leader S1");
    let scenario = Scenario::parse(&text).unwrap();
    let expects: Vec<_> = check_expectations(&scenario)
        .into_iter()
        .map(|result| (result.expect, result.holds))
        .collect();
    assert_eq!(
        expects,
        scenario
            .expects
            .iter()
            .map(|expect| (expect.clone(), true))
            .collect::<Vec<_>>()
    );
}

#[test]
fn an_expectation_is_checked_after_all_events_of_its_time() {
    let text =
        "raft 1;servers 1;@1s crash S1;expect role follower at 999999us;expect role follower on S1 at 1s";
    let holds: Vec<_> = check_expectations(&Scenario::parse(text).unwrap())
        .iter()
        .map(|result| result.holds)
        .collect();
    // A single server becomes leader at once. The first expectation is about that leader, the second about the crashed server.
    assert_eq!(holds, [false, false]);
    let text = text.replace("role follower", "role leader");
    let holds: Vec<_> = check_expectations(&Scenario::parse(&text).unwrap())
        .iter()
        .map(|result| result.holds)
        .collect();
    assert_eq!(holds, [true, false]);
}

#[test]
fn with_times_an_unanswered_operation_is_open_and_not_unknown() {
    assert!(check("C1 open at 801ms").0);
    assert!(!check("C1 unknown at 801ms").0);
    assert_eq!(
        check("C1 open").1,
        "expect C1 open does not hold: C1 has no open operation"
    );
}
