//! `move-by-move`: its text, and single runs. `forked_moments.rs` has the random ones.

use super::{finished, resolved, said};
use crate::undo::undo;
use raft_scenario::{Outline, Scenario, StepOutcome};
use raft_session::check_expectations;
use raft_session::session::{ForkRefusal, Session};
use raft_session::step_wording::Audience;
use raft_session::view::scenario::ScenarioFrame;
use raft_session::warnings::warnings_of;
use raft_trace::WorldTime;
use serde_json::json;

const LED: &str = "@0 timeout S1; @500ms move-by-move";

fn played(text: &str, at: u64) -> Session {
    let mut session = Session::parse(text).unwrap();
    session.seek(WorldTime(at));
    session
}

/// The canonical lines after the seed.
fn body(scenario: &Scenario) -> String {
    scenario
        .one_line()
        .split_once("seed 1;")
        .unwrap()
        .1
        .replace(';', "; ")
}

fn assert_holds(text: &str) {
    let scenario = resolved(text);
    assert_eq!(scenario.stopping_step(), None, "{text}");
    for check in check_expectations(&scenario) {
        assert_eq!(check.why, None, "{text}");
    }
}

#[test]
fn a_forked_text_is_printed_and_formatted_as_written() {
    let text = "raft 1\nservers move B C\nclients 1\nseed 1\nset latency 10ms\n@0ms    timeout move\n@300ms  servers 4\n@1500ms move-by-move\n\
        move crashAll S1.S2\ntry crash move B\nmove\nservers 5\nset pre-vote on\ntry C2 get move\nexpect no-violation\n";
    assert_eq!(resolved(text).to_string(), text);
    assert_eq!(Scenario::format(text).unwrap(), text);
    let edited = resolved(text)
        .with_steps("move-by-move; C3 get x via S4")
        .unwrap();
    assert_eq!((edited.past(), edited.clients), (resolved(text).past(), 1));
}

#[test]
fn a_wrong_fork_gets_one_error() {
    for (text, expected) in [
        (
            "protocol two-phase-commit; @1s move-by-move",
            "only the built-in Raft",
        ),
        (
            "protocol own; @1s move-by-move\nprogram\n",
            "only the built-in Raft",
        ),
        ("@1s..2s move-by-move; crash S1", "not a range"),
        (
            "@0..2s crash S1; @1s move-by-move; heal",
            "not before any command",
        ),
        ("@1s end; @1s move-by-move", "no end or expect"),
        ("@1s crash S1; move-by-move", "a time before"),
        ("@1s move-by-move; @2s heal", "a step without a time"),
        ("@1s move-by-move; move-by-move", "only once"),
        ("@1s move-by-move; case \"A\"; heal", "cannot have cases"),
        ("@1s move-by-move; move crash S9; crash S9; move heal; heal", "S5"),
        ("leader S1; move heal", "a step"),
    ] {
        let errors = Outline::of(text).errors;
        assert!(
            errors.len() == 1 && errors[0].expected.contains(expected),
            "{text}: {errors:?}"
        );
    }
}

#[test]
fn a_smaller_cluster_keeps_the_fork() {
    let mut scenario = resolved("@0 crash S2 S5; @1ms crash S4; @1s move-by-move; elect S1");
    scenario.servers = 3;
    assert_eq!(
        body(&scenario.fit_to_header().unwrap()),
        "@0ms crash S2; @1000ms move-by-move; elect S1"
    );
}

#[test]
fn the_page_gets_the_steps_grouped_into_moves() {
    let scenario = resolved(&format!(
        "{LED}; say; crash S2; move two S3; crash S3; crash S3; move; heal"
    ));
    let moves = json!([
        { "words": [], "firstStep": 2, "endStep": 3, "fromUs": 500_002, "toUs": 500_002 },
        { "words": ["two", "S3"], "firstStep": 4, "endStep": 6, "fromUs": 500_003, "toUs": 500_004 },
        { "words": [], "firstStep": 7, "endStep": 8, "fromUs": null, "toUs": null },
    ]);
    assert_eq!(
        json!(ScenarioFrame::from(&scenario))["fork"],
        json!({ "atUs": 500_000, "step": 0, "isTimed": true, "pastCommands": 1, "moves": moves })
    );
}

#[test]
fn continue_finishes_what_is_in_flight() {
    assert_holds("@0 timeout S1; @5ms move-by-move; expect no-leader; continue; expect leader S1");
    assert_holds(&format!(
        "@480ms put x=1 via S1; {LED}; expect C1 open; continue; expect state x=1"
    ));
}

#[test]
fn clients_retry_and_run_their_load_only_during_a_wait() {
    let idle = "wait 5s without elections; expect no-state x on S3; wait 2s; expect state x=1 on S3";
    assert_holds(&format!(
        "{LED}; put x=1 to S2; crash S1; leader S3; put y=1; expect state y=1 on S3; {idle}"
    ));
    assert_holds(&format!(
        "@200ms load C1 put every 1s on k; {LED}; wait 5s without elections; expect state k=1; wait 1s; expect state k=2"
    ));
}

#[test]
fn a_failover_stays_pending_until_a_wait() {
    let mut session = played("@0 timeout S1", 500_000);
    session.command("failover").unwrap();
    let forked = session.forked().unwrap();
    assert_holds(&format!("{forked}put x=1; expect leader S1; wait 1s; restart S1"));
}

#[test]
fn results_do_not_depend_on_the_texts_that_were_resolved_before() {
    for past in [LED, "leader S1; move-by-move"] {
        let mut text = past.to_owned();
        for step in ["put x=1 to S2", "crash S1", "elect S3", "wait 1s", "get x"] {
            resolved(&format!("{text}; move; crash S3"));
            text += &format!("; move; {step}");
            let describe = || format!("{:?}", resolved(&text));
            let in_new_thread = std::thread::scope(|scope| scope.spawn(describe).join().unwrap());
            assert_eq!(describe(), in_new_thread);
        }
    }
}

#[test]
fn a_new_client_is_not_part_of_the_past() {
    for past in [LED, "leader S1; move-by-move"] {
        let text = format!("{past}; put x=1; C3 get x; expect C3 read 1");
        assert_holds(&text);
        assert_eq!(resolved(&text).clients, 1);
    }
}

#[test]
fn a_story_keeps_its_steps_unless_one_is_half_played() {
    let story = "leader S1; expect leader S1; put x=1; restart S1; heal";
    let elected = resolved(story).steps[0].result.as_ref().unwrap().to.0;
    let forked = |at| played(story, at).forked().unwrap();
    assert_eq!(body(&forked(0)), "move-by-move");
    assert_eq!(body(&forked(elected)), "leader S1; move-by-move");
    assert_eq!(
        body(&forked(9_000_000)),
        "leader S1; put x=1; try restart S1; move-by-move"
    );
    assert!(forked(elected + 5_000).past().is_some());
}

#[test]
fn forking_again_keeps_what_the_playhead_has_passed() {
    let text = format!("{LED}; move a; crash S1; move b; crash S2");
    let forked = |at| body(&played(&text, at).forked().unwrap());
    assert_eq!(forked(400_000), "@0ms timeout S1; @400ms move-by-move");
    assert_eq!(
        forked(500_001),
        "@0ms timeout S1; @500ms move-by-move; move a; crash S1"
    );
    assert_eq!(body(&played(&text, 500_000).unforked()), "@0ms timeout S1");
}

#[test]
fn a_command_releases_the_timers_and_undo_returns() {
    let mut session = played(&format!("{LED}; crash S1"), 600_000);
    let earlier = session.clone();
    session.command("crash S2").unwrap();
    session.play_to(WorldTime(3_000_000));
    assert!(session.has_leader() && session.scenario().fork().is_none());
    undo(&mut session, &earlier);
    assert!(!session.has_leader() && session.scenario().fork().is_some());
}

#[test]
fn a_warning_about_the_past_names_its_line() {
    let text = "@0 timeout S1\n@100ms restart S2\n@1s move-by-move\nrestart S3";
    let warnings = warnings_of(resolved(text), Outline::of(text));
    assert_eq!(
        Vec::from_iter(warnings.iter().map(|warning| warning.line)),
        [2, 4]
    );
}

#[test]
fn the_past_has_a_limit_of_its_own() {
    let long = resolved("@0 timeout S1; @0 load C1 put every 50ms; @4m move-by-move; put a=1; wait 1s");
    assert!(long.stopping_step().is_none() && finished(&long).world().seq().0 > 300_000);

    let too_long = resolved("@1h move-by-move; crash S1");
    let result = too_long.steps[0].result.as_ref().unwrap();
    assert_eq!(result.outcome, StepOutcome::Limit);
    assert!(said(result, Audience::Author, &too_long).contains("before the first move"));
    assert_eq!(
        played(&"@0 heal;".repeat(1_001), 1).forked(),
        Err(ForkRefusal::TooLong)
    );
    assert_eq!(
        played("protocol two-phase-commit", 1).forked(),
        Err(ForkRefusal::TwoPhaseCommit)
    );
}
