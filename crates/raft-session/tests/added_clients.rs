//! Clients that are added while the cluster runs.

use crate::undo::undo;
use raft_scenario::Scenario;
use raft_session::session::Session;
use raft_trace::{Event, WorldTime};

const BUSY: &str = "servers 3;set client-window 3;set latency C1->S1 40ms;@0ms load C1 put after 0ms";
const LATER: &str = "@1s set latency C3->S2 30ms;@1s partition S1 C1 | S2 S3 C3;@1s load C3 put after 0ms";

/// What the clients learn within three seconds, and when.
fn answers(lines: &str) -> Vec<(WorldTime, Event)> {
    let mut session = Session::parse(&format!("raft 1;{lines}")).expect("a scenario");
    session.play_to(WorldTime(3_000_000));
    let events = session.trace().iter_from(raft_trace::Seq(0));
    let answers = events.filter(|event| matches!(event.event, Event::Returned { .. }));
    answers.map(|event| (event.at, event.event)).collect()
}

#[test]
fn an_added_client_acts_like_one_that_was_idle_from_the_start() {
    let added = answers(&format!("{BUSY};@900ms clients 3;@950ms clients 2;{LATER}"));
    assert_eq!(added, answers(&format!("clients 3;{BUSY};{LATER}")));
    let is_new = |event: &Event| matches!(event, Event::Returned { client, .. } if client.0 == 3);
    assert!(added.iter().any(|(_, event)| is_new(event)));
}

#[test]
fn a_command_adds_a_client_without_changing_the_past() {
    let mut session = Session::parse("raft 1;clients 0").expect("a scenario");
    session.play_to(WorldTime(1_000_000));
    let before = session.fingerprint();
    let earlier = session.clone();
    session.command("clients 2\nC2 put x=1").expect("commands");
    session.play_to(WorldTime(2_000_000));
    assert!(session.holds("C2 ok"));

    let mut replay = Session::parse(&session.scenario().to_string()).expect("a scenario");
    replay.play_to(session.at());
    assert_eq!(replay.fingerprint(), session.fingerprint());
    replay.seek(WorldTime(999_999));
    assert_eq!((replay.fingerprint(), replay.state().clients.len()), (before, 0));
    assert!(replay.command("C2 put x=2").is_err(), "C2 does not exist yet");

    undo(&mut session, &earlier);
    assert_eq!(
        (session.fingerprint(), session.state().clients.len()),
        (before, 0)
    );
}

#[test]
fn a_client_can_be_named_only_after_it_was_added() {
    let is_valid = |lines: &str| Scenario::parse(&format!("raft 1;{lines}")).is_ok();
    assert!(is_valid("@1s clients 2;@1s C2 get x;expect C2 ok"));
    assert!(!is_valid("@1s clients 2;@999ms C2 get x"));
    assert!(!is_valid("@1s C2 get x;@1s clients 2"));
    assert!(!is_valid("@1s..2s clients 2"));
    assert!(!is_valid("@1s clients 10"));
}
