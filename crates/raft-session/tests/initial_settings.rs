//! Settings that the user gives at time 0 become initial settings.

use crate::undo::undo;
use raft_core::Index;
use raft_session::session::Session;
use raft_trace::WorldTime;

fn ms(ms: u64) -> WorldTime {
    WorldTime(ms * 1_000)
}

/// A session as the page opens it: after every event at time 0.
fn opened(text: &str) -> Session {
    let mut session = Session::parse(text).expect("a scenario");
    session.play_to(ms(0));
    session
}

fn give(session: &mut Session, lines: &str) {
    session.command(lines).expect("a command");
}

fn text(session: &Session) -> String {
    session.scenario().to_string()
}

/// Checks that the session has this scenario and runs like it.
fn assert_as_written(session: &mut Session, scenario: &str) {
    assert_eq!(text(session), text(&opened(scenario)));
    let mut written = opened(&text(session));
    for until in [session.at(), ms(700)] {
        written.seek(until);
        session.seek(until);
        assert_eq!(
            session.frame(Index(1), 9).servers,
            written.frame(Index(1), 9).servers
        );
        assert_eq!(session.fingerprint(), written.fingerprint(), "{until:?}");
    }
}

const PLAIN: &str = "raft 1;seed 3;@0ms timeout S1;@300ms C1 put x=1";

#[test]
fn a_setting_at_time_0_affects_the_first_random_draws() {
    let mut session = opened("raft 1;seed 3");
    let timers = |session: &Session| session.frame(Index(1), 0).servers[0].election_timer;
    let before = timers(&session);
    give(&mut session, "set election-timeout 800ms");
    assert_eq!(session.at(), ms(0));
    assert_ne!(timers(&session), before);
    assert_as_written(&mut session, "raft 1;seed 3;set election-timeout 800ms");
}

#[test]
fn a_later_setting_replaces_an_earlier_one_for_the_same_target() {
    let mut session = opened(PLAIN);
    for line in [
        "set heartbeat 20ms",
        "set latency S1->S2 80ms",
        "set heartbeat 30ms",
        "set latency 40ms",
        "off one-vote",
        "on one-vote",
    ] {
        give(&mut session, line);
    }
    assert_as_written(
        &mut session,
        "raft 1;seed 3;set latency S1->S2 80ms;set heartbeat 30ms;set latency 40ms;on one-vote;@0ms timeout S1;@300ms C1 put x=1",
    );
}

#[test]
fn an_initial_setting_can_be_undone_after_a_run() {
    let mut session = opened(PLAIN);
    let earlier = session.clone();
    give(&mut session, "set heartbeat 20ms");
    session.play_to(ms(500));
    give(&mut session, "crash S1");
    undo(&mut session, &earlier);
    assert_eq!((text(&session), session.at()), (text(&earlier), ms(0)));
    assert_as_written(&mut session, PLAIN);
}

#[test]
fn a_setting_at_time_0_after_a_run_starts_a_branch() {
    let mut session = opened(PLAIN);
    session.play_to(ms(800));
    let (old, fingerprint) = (text(&session), session.fingerprint());
    session.to_start();
    let earlier = session.clone();
    assert_eq!(session.command("set heartbeat 20ms"), Ok(true));
    assert_eq!(session.command("set loss 2%"), Ok(false));
    assert_as_written(
        &mut session,
        "raft 1;seed 3;set heartbeat 20ms;set loss 2%;@0ms timeout S1",
    );
    session.seek(ms(0));
    undo(&mut session, &earlier);
    assert_eq!(text(&session), old);
    session.seek(ms(800));
    assert_eq!(session.fingerprint(), fingerprint);
}

#[test]
fn a_setting_follows_the_script_if_that_changes_settings_at_time_0() {
    let mut session = opened("raft 1;@0ms set heartbeat 20ms");
    give(&mut session, "set heartbeat 30ms");
    assert!(
        text(&session).contains("@1us set heartbeat 30ms"),
        "{}",
        text(&session)
    );
    let mut other = opened("raft 1");
    give(&mut other, "set heartbeat 30ms\ncrash S1"); // one of these is not a setting
    assert!(
        text(&other).contains("@1us set heartbeat 30ms"),
        "{}",
        text(&other)
    );
}
