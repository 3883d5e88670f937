//! `note` puts words into the picture, and leaves the run as it is.

use crate::undo::{last_given, undo};
use raft_core::Duration;
use raft_scenario::{Command, Scenario, ShownAnnotations};
use raft_session::session::Session;
use raft_trace::WorldTime;

fn open(text: &str) -> Session {
    Session::open(Scenario::parse(text).unwrap_or_else(|error| panic!("{text}: {error}")))
}

fn played(text: &str) -> Session {
    let mut session = open(text);
    session.play_to(session.scenario().ends_at());
    session
}

fn notes(session: &Session) -> Vec<String> {
    let commands = session.scenario().script.iter().map(|timed| &timed.command);
    commands
        .filter(|command| matches!(command, Command::Annotate(..)))
        .map(ToString::to_string)
        .collect()
}

#[test]
fn notes_are_read_as_people_type_them() {
    for (written, canonical) in [
        ("note \"now; #1\"", "note \"now; #1\""),
        ("note B \"S1; C7 # servers 9\"", "note S2 \"S1; C7 # servers 9\""),
        ("Note B: 'behind'", "note S2 \"behind\""),
        ("note B“落后了，（很多）”", "note S2 \"落后了，（很多）\""),
        ("note C1 \"waits\"", "note C1 \"waits\""),
        ("note A -> C \"slow\"", "note S1->S3 \"slow\""),
        ("note A<->C \"cut\"", "note S1->S3 \"cut\""),
        ("note A:4..5 \"new\"", "note S1:4..5 \"new\""),
        ("note S1:4-5 \"new\"", "note S1:4..5 \"new\""),
        ("note S1:4 \"\"", "note S1:4 \"\""),
        (
            "note entries 2..3 \"a \\\"b\\\"\"",
            "note entry 2..3 \"a \\\"b\\\"\"",
        ),
    ] {
        for time in ["", "@5ms "] {
            let session = open(&format!("servers A B C\nclients 1\n{time}{written}"));
            assert_eq!(notes(&session), [canonical], "{time}{written}");
            assert_eq!(session.scenario().clients, 1);
            assert_eq!(
                open(&session.scenario().to_string()).scenario(),
                session.scenario()
            );
        }
    }
}

#[test]
fn a_step_can_point_at_the_leader_and_keeps_its_names() {
    let session = open("servers A B C\nleader B\nnote leader \"x\"\nnote A:1 \"S1\"");
    assert_eq!(notes(&session), ["note S2 \"x\"", "note S1:1 \"S1\""]);
    assert!(session.scenario().to_string().contains("note A:1 \"S1\""));
}

#[test]
fn mistakes_name_their_line() {
    let six = |time: &str| {
        [1, 2, 3, 4, 5, 6]
            .map(|n| format!("{time}note entry {n} \"x\"\n"))
            .concat()
    };
    for (text, line, expected) in [
        (format!("note S1 \"{}\"", "长".repeat(61)), 1, "60 characters"),
        (six("") + "note S1 \"x\"", 7, "at most 6 notes"),
        (
            format!("@2s note S1 \"x\"\n{}", six("@1s ")),
            1,
            "at most 6 notes",
        ),
        (six("").repeat(40), 201, "at most 200 notes"),
        (
            six("") + "say \"They stay.\"\nnote S1 \"x\"",
            8,
            "at most 6 notes",
        ),
        ("note S1 S2 \"x\"".into(), 1, "only one target"),
        ("note S1 behind".into(), 1, "quotes"),
        ("note log \"x\"".into(), 1, "S2:4..5"),
        ("@1s..2s note \"x\"".into(), 1, "not a range"),
        ("@1s note leader \"x\"".into(), 1, "names its server"),
    ] {
        let error = Scenario::parse(&text).expect_err(&text);
        assert!(
            error.line == line && error.expected.contains(expected),
            "{text}: {error}"
        );
    }
    open(&format!(
        "say \"First.\"\n{}say \"Next.\"\nnote S1 \"x\"",
        six("")
    ));
    open(&format!("{}@2s note S1 \"x\"\n@2s say \"Next.\"", six("@1s ")));
    open(&six("").repeat(2));
}

#[test]
fn notes_leave_the_fingerprint_alone() {
    let steps = "leader S1\nput x=1 to S2\ncrash S1\nelect S2\nwait 1s\n";
    let timed = "@0ms timeout S1\n@100ms..200ms crash S1\n";
    for (plain, annotated) in [
        (steps, steps.replace('\n', "\nnote S2 \"x\"\n")),
        (timed, format!("{timed}@100ms note S1 \"x\"\n@3s note \"y\"")),
    ] {
        assert_eq!(played(plain).fingerprint(), played(&annotated).fingerprint());
    }
}

#[test]
fn a_readers_command_ends_the_notes_and_undo_brings_them_back() {
    for caption in ["", "@1ms say \"A.\"", "@1ms say \"A.\" while no-leader"] {
        for has_looked_ahead in [false, true] {
            let text = format!("{caption}\n@2ms note S1 \"x\"\n@9ms note S2 \"y\"\n@1s end");
            let (mut session, at) = (open(&text), WorldTime(5_000));
            if has_looked_ahead {
                session.play_to(at + Duration::millis(10));
            }
            session.seek(at);
            let earlier = session.clone();
            session.command("crash S3").expect("a command");
            let mut shown = ShownAnnotations::default();
            for timed in &session.scenario().script {
                shown.apply(timed.at, &timed.command);
            }
            assert_eq!(shown.notes, [], "{}", session.scenario());
            assert_eq!(last_given(&session), "crash S3");
            let mut again = open(&session.scenario().to_string());
            for one in [&mut session, &mut again] {
                one.play_to(WorldTime(900_000));
            }
            assert_eq!(session.fingerprint(), again.fingerprint());
            undo(&mut session, &earlier);
            assert_eq!(session.scenario(), open(&text).scenario());
        }
    }
}
