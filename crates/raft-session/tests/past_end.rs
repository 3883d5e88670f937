//! A cluster can keep running after the end of its scenario.

use crate::undo::undo;
use raft_session::session::Session;
use raft_trace::WorldTime;

const ENDLESS: &str = "raft 1;@0ms timeout S1;@100ms load C1 put every 100ms";

fn run_to(text: &str, ms: u64) -> Session {
    let mut session = Session::parse(text).expect("a scenario");
    session.play_to(WorldTime(ms * 1_000));
    session
}

fn ended() -> Session {
    run_to(&format!("{ENDLESS};@500ms end"), 500)
}

fn continued() -> Session {
    let mut session = ended();
    assert!(session.run_past_end() && !session.is_over());
    session.play_to(WorldTime(900_000));
    session
}

#[test]
fn the_run_continues_as_without_an_end_until_the_playhead_goes_back() {
    assert!(!run_to(ENDLESS, 500).run_past_end());
    let mut session = continued();
    assert_eq!(session.fingerprint(), run_to(ENDLESS, 900).fingerprint());
    assert_eq!(session.scenario(), ended().scenario());
    assert_eq!(session.last_commands().count(), 0);
    session.seek(WorldTime(700_000));
    assert_eq!(session.fingerprint(), run_to(ENDLESS, 700).fingerprint());
    let moves: [fn(&mut Session); 3] = [
        |session| session.seek(WorldTime(500_000)),
        Session::to_start,
        |session| while session.step_back() && session.at().0 > 500_000 {},
    ];
    for go_back in moves {
        let mut session = continued();
        go_back(&mut session);
        session.play_to(WorldTime(900_000));
        assert!(session.is_over());
        assert_eq!(session.fingerprint(), ended().fingerprint());
    }
}

#[test]
fn a_command_past_the_end_replays_and_can_be_undone() {
    for give in [Session::command, Session::branch_with] {
        let mut session = continued();
        session.look_ahead(WorldTime(1_500_000), u32::MAX);
        give(&mut session, "crash S1").expect("a command");
        session.to_start();
        session.play_to(WorldTime(2_000_000));
        assert_eq!(
            session.fingerprint(),
            run_to(&session.scenario().to_string(), 2_000).fingerprint()
        );
        session.to_start();
        undo(&mut session, &continued());
        assert_eq!(
            (session.at().0, session.scenario()),
            (900_000, ended().scenario())
        );
        session.play_to(WorldTime(2_000_000));
        assert_eq!(session.fingerprint(), run_to(ENDLESS, 2_000).fingerprint());
    }
}
