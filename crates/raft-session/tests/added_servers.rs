//! Servers that are added while the cluster runs.

use crate::undo::undo;
use raft_scenario::Scenario;
use raft_session::session::Session;
use raft_session::view::ARROW_FIELDS;
use raft_sim::World;
use raft_trace::{ClusterState, Event, Seq, WorldTime};

const BUSY: &str = "clients 2;set latency C2->S1 40ms;set message-cost 10us;@0ms timeout S1;\
    @100ms set election-timeout 200ms..400ms;@100ms load C2 put after 0ms via S1";
const LATER: &str = "@1s set latency S5->S1 30ms;@1s set fsync S4 5ms;@1s learner S5;@1500ms add S5;@1700ms add S4;\
    @2s cut S2<->S5;@2200ms crash S4;@2500ms restart S4";

fn played(lines: &str, until: u64) -> Session {
    let mut session = Session::parse(&format!("raft 1;{lines}")).expect("a scenario");
    session.play_to(WorldTime(until));
    session
}

#[test]
fn an_added_server_acts_like_one_that_was_spare_from_the_start() {
    let answers = |lines: &str| -> Vec<(WorldTime, Event)> {
        let session = played(lines, 3_000_000);
        assert!(session.holds("no-violation") && session.holds("term 1"));
        let events = session.trace().iter_from(Seq(0));
        let answers = events.filter(|event| matches!(event.event, Event::Returned { .. }));
        answers.map(|event| (event.at, event.event)).collect()
    };
    let added = answers(&format!(
        "servers 3;{BUSY};@900ms servers 5;@950ms servers 4;{LATER}"
    ));
    assert_eq!(added, answers(&format!("servers 5;voters 3;{BUSY};{LATER}")));
    assert!(added.len() > 20);
}

#[test]
fn the_trace_has_the_whole_state_of_added_servers() {
    let text = format!("raft 1;servers 3;{BUSY};@900ms servers 5;@900ms clients 3;{LATER};@3s end");
    let mut world = World::new(&Scenario::parse(&text).expect("a scenario"));
    let (mut derived, mut events) = (ClusterState::default(), Vec::new());
    while world.step(&mut events) {
        events.drain(..).for_each(|event| derived.apply(&event));
        assert_eq!(derived, world.view());
    }
    assert_eq!(derived.servers.len(), 5);
}

#[test]
fn a_command_adds_a_server_without_changing_the_past() {
    let mut session = played("@500ms C1 put x=1", 1_000_000);
    let earlier = session.clone();
    let before = session.fingerprint();
    session
        .command("servers 6\nlearner S6\n+500ms add S6")
        .expect("commands");
    session.play_to(WorldTime(2_000_000));
    assert!(session.holds("state x=1 on S6"));

    let mut replay = Session::parse(&session.scenario().to_string()).expect("a scenario");
    replay.play_to(session.at());
    assert_eq!(replay.fingerprint(), session.fingerprint());
    replay.seek(WorldTime(999_999));
    assert_eq!((replay.fingerprint(), replay.state().servers.len()), (before, 5));
    assert!(replay.command("crash S6").is_err(), "S6 does not exist yet");
    assert!(!replay.holds("term 0 on S6"));

    undo(&mut session, &earlier);
    assert_eq!(
        (session.fingerprint(), session.state().servers.len()),
        (before, 5)
    );
}

#[test]
fn the_diagram_has_the_lanes_of_the_playhead() {
    let (from, to) = (WorldTime(0), WorldTime(900_000));
    let mut grown = played("@500ms C1 put x=1;@1s servers 6;@1s learner S6", 2_000_000);
    grown.seek(to);
    assert_eq!(
        grown.arrows(from, to),
        played("@500ms C1 put x=1", 2_000_000).arrows(from, to)
    );
    let later = grown.arrows(WorldTime(1_100_000), WorldTime(2_000_000));
    assert!(later.chunks(ARROW_FIELDS).all(|row| row[2] < 5.0 && row[3] < 5.0));
}

#[test]
fn a_server_can_be_named_only_after_it_was_added() {
    let is_valid = |lines: &str| Scenario::parse(&format!("raft 1;{lines}")).is_ok();
    assert!(is_valid(
        "@1s servers 6;@1s learner S6;expect role follower on S6"
    ));
    assert!(!is_valid("@1s servers 6;@999ms learner S6"));
    assert!(!is_valid("@1s learner S6;@1s servers 6"));
    assert!(!is_valid("set fsync S6 1s;@1s servers 6"));
    assert!(!is_valid("@1s..2s servers 6"));
    assert!(!is_valid("@1s servers 102"));
    assert!(!is_valid("protocol two-phase-commit;@1s servers 6"));
}
