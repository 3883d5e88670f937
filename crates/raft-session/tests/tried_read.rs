//! Copies of a session, commands with a delay, and reads that are tried in a copy.

use crate::undo::undo;
use raft_session::session::{Session, TriedRead};
use raft_trace::{Outcome, PacketKind, WorldTime};

const CUT_OFF: &str = include_str!("../../../scenarios/leader-local-read.raft");

fn at(text: &str, millis: u64) -> Session {
    let mut session = Session::parse(text).expect("a scenario");
    session.play_to(WorldTime(millis * 1_000));
    session
}

fn value(read: &TriedRead) -> Option<&str> {
    match &read.outcome {
        Some(Outcome::Ok { value, .. }) => Some(value.as_deref().unwrap_or("nothing")),
        _ => None,
    }
}

fn missed(read: &TriedRead) -> Option<String> {
    read.missed.as_ref().map(ToString::to_string)
}

#[test]
fn a_copy_continues_as_a_branch_does_wherever_the_playhead_has_been() {
    let lines: Vec<&str> = CUT_OFF.lines().filter(|line| !line.contains(" say ")).collect();
    let text = lines.join("\n");
    for (furthest, now) in [(0, 0), (600, 600), (1_900, 600), (1_900, 1_234), (3_000, 3_000)] {
        let mut session = at(&text, furthest);
        session.seek(WorldTime(now * 1_000));
        let before = (session.scenario().to_string(), session.fingerprint());
        let earlier = session.clone();
        let mut copy = session.copy().copy();
        let run = |session: &mut Session| {
            session
                .branch_with("set heartbeat 20ms\n+30ms crash S2")
                .expect("commands");
            session.play_to(WorldTime(4_000_000));
            (session.scenario().to_string(), session.fingerprint())
        };
        let of_copy = run(&mut copy);
        assert_eq!(run(&mut session), of_copy, "at {now} ms");
        assert_eq!(at(&of_copy.0, 4_000).fingerprint(), of_copy.1);
        undo(&mut session, &earlier);
        assert_eq!((session.scenario().to_string(), session.fingerprint()), before);
    }
}

#[test]
fn a_delayed_command_takes_its_place_in_the_script_and_is_undone_with_the_others() {
    let text = "raft 1\n@150ms crash S1\n@900ms crash S2";
    let mut session = at(text, 100);
    let earlier = session.clone();
    session
        .command("set heartbeat 20ms\n+80ms crash S3\ncrash S4")
        .expect("commands");
    let times: Vec<u64> = session
        .scenario()
        .script
        .iter()
        .map(|timed| timed.at.0 / 1_000)
        .collect();
    assert_eq!(times, [100, 150, 180, 180, 900]);
    assert_eq!(session.at(), WorldTime(100_000));
    session.play_to(WorldTime(500_000));
    undo(&mut session, &earlier);
    assert_eq!(session.scenario().to_string(), at(text, 0).scenario().to_string());
    for wrong in [
        "end\n+1ms heal",
        "heal\n+86400000ms heal",
        "heal\n+1s heal",
        "+1ms heal",
    ] {
        assert!(session.command(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn an_answer_is_stale_only_after_a_client_was_told_of_a_newer_write() {
    let read = |millis| {
        at(CUT_OFF, millis)
            .try_read("C1 get x stale via S2")
            .expect("a read")
    };
    for (millis, found, misses) in [
        (300, "nothing", None),
        (1_210, "1", None),
        (1_550, "1", Some("put x=2")),
    ] {
        let read = read(millis);
        assert_eq!(
            (value(&read), missed(&read).as_deref()),
            (Some(found), misses),
            "at {millis} ms"
        );
    }
}

#[test]
fn a_read_lists_its_own_messages_and_no_others() {
    let kinds = |millis, line| -> Vec<(PacketKind, bool)> {
        let read = at(CUT_OFF, millis).try_read(line).expect("a read");
        read.messages
            .iter()
            .map(|message| (message.kind, message.lost))
            .collect()
    };
    let alone = [(PacketKind::Query, false), (PacketKind::Response, false)];
    assert_eq!(kinds(500, "C1 get x leader-local via S1"), alone);
    let count = |all: &[(PacketKind, bool)], one| all.iter().filter(|other| **other == one).count();
    assert_eq!(
        count(
            &kinds(500, "C1 get x read-index via S1"),
            (PacketKind::Heartbeat, false)
        ),
        4
    );
    assert_eq!(
        count(
            &kinds(1_550, "C1 get x read-index via S1"),
            (PacketKind::Heartbeat, true)
        ),
        3
    );
    assert!(at(CUT_OFF, 500).try_read("crash S1").is_err());
}
