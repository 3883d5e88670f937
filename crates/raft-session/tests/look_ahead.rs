//! Looking ahead: the future is known before the playhead reaches it, and a command replaces what nobody has seen.

use crate::undo::undo;
use raft_core::Index;
use raft_session::session::Session;
use raft_trace::{Seq, WorldTime};

const STORY: &str =
    "raft 1;servers 3;clients 2;seed 7;@100ms timeout S1;@400ms C1 put x=1;@1s C1 put y=2;@3s end";

fn ms(ms: u64) -> WorldTime {
    WorldTime(ms * 1_000)
}

/// A session with the playhead at one time, which knows the run until another.
fn looking(at: WorldTime, until: WorldTime) -> Session {
    let mut session = Session::parse(STORY).expect("a scenario");
    session.play_to(at);
    while session.look_ahead(until, 10) {}
    session
}

/// What the run is from its start to this time.
fn replay(session: &Session, at: WorldTime) -> Session {
    let mut replay = Session::open(session.scenario().clone());
    replay.play_to(at);
    replay
}

#[test]
fn a_look_ahead_moves_nothing_but_the_end_of_the_known_history() {
    let session = looking(ms(500), ms(2_000));
    let plain = replay(&session, ms(500));
    assert_eq!((session.at(), session.known_until()), (ms(500), ms(2_000)));
    assert_eq!(session.state(), plain.state());
    assert_eq!(session.fingerprint(), plain.fingerprint());
    assert!(session.trace().len() > plain.trace().len());
    let whole = replay(&session, ms(2_000));
    assert_eq!(session.events(Seq(0), u32::MAX), whole.events(Seq(0), u32::MAX));
}

#[test]
fn a_look_ahead_ends_with_the_scenario() {
    let session = looking(ms(500), ms(9_000));
    assert_eq!(session.known_until(), ms(3_000));
}

#[test]
fn a_command_replaces_a_future_that_nobody_has_seen() {
    let mut session = looking(ms(500), ms(2_000));
    assert_eq!(session.command("crash S3"), Ok(false));
    assert_eq!((session.at(), session.known_until()), (ms(500), ms(500)));
    session.play_to(ms(2_000));
    assert!(
        session.state().clients[0].current.is_none(),
        "the script continues"
    );
    assert!(session.scenario().to_string().contains("put y=2"));
    assert_eq!(session.fingerprint(), replay(&session, ms(2_000)).fingerprint());
    undo(&mut session, &looking(ms(500), ms(500)));
    assert_eq!(session.fingerprint(), looking(ms(500), ms(500)).fingerprint());
}

#[test]
fn the_page_can_tell_a_replaced_future_from_the_old_one() {
    let mut session = looking(ms(500), ms(2_000));
    let before = session.frame(Index(1), 9).branch;
    session.command("crash S3").expect("a command");
    let after = session.frame(Index(1), 9).branch;
    assert_ne!(before, after, "the numbers of events mean other events now");
    session.command("restart S3").expect("a command");
    assert_eq!(session.frame(Index(1), 9).branch, after, "nothing was replaced");
}

#[test]
fn a_command_before_the_furthest_position_starts_a_branch() {
    let mut session = looking(ms(500), ms(2_000));
    session.play_to(ms(1_200));
    session.seek(ms(700));
    assert_eq!(session.command("crash S3"), Ok(true));
    assert!(!session.scenario().to_string().contains("put y=2"));
}

#[test]
fn a_setting_at_the_start_replaces_the_run_that_nobody_has_seen() {
    let mut session = looking(ms(0), ms(2_000));
    assert_eq!(session.command("set heartbeat 20ms"), Ok(false));
    assert!(session.scenario().to_string().contains("\nset heartbeat 20ms"));
}

#[test]
fn a_command_after_a_pause_at_a_violation_starts_no_branch() {
    let text = "raft 1;servers 3;off one-vote\n@100ms timeout S1\n@101ms timeout S2\n@1s end";
    let mut session = Session::parse(text).expect("a scenario");
    while session.look_ahead(ms(1_000), 10) {}
    session.play_until_violation(ms(900), Seq(0), u32::MAX);
    assert!(session.stopped_at_violation() && session.at() < ms(900));
    assert_eq!(session.command("crash S3"), Ok(false));
}

#[test]
fn scheduled_commands_give_the_run_of_their_text() {
    let mut session = Session::parse("raft 1").unwrap();
    session.play_to(WorldTime(999_999));
    assert!(session.schedule(WorldTime(999_999), "crash S1").is_err());
    assert!(session.schedule(WorldTime(u64::MAX), "crash S1").is_err());
    session
        .schedule(WorldTime(1_000_000), "crash S1\n+80ms restart S1")
        .unwrap();
    let mut written = Session::parse("raft 1;@1s crash S1;@1080ms restart S1").unwrap();
    session.play_to(WorldTime(2_000_000));
    written.play_to(WorldTime(2_000_000));
    assert_eq!(session.fingerprint(), written.fingerprint());
    assert_eq!(session.last_commands().count(), 0);
}
