//! Captions end when a user changes the run, unless they have a condition.

use crate::undo::{last_given, undo};
use raft_core::Index;
use raft_scenario::Scenario;
use raft_session::session::Session;
use raft_session::view::frame::Frame;
use raft_trace::WorldTime;

const CAPTIONS: &str = "raft 1
servers 3
clients 1
@0ms timeout S1
@100ms say \"S1 leads.\" while leader S1
@200ms say \"All have the same log.\"
@400ms say \"Later.\"
@900ms end";

fn ms(ms: u64) -> WorldTime {
    WorldTime(ms * 1_000)
}

fn run_to(text: &str, at: WorldTime) -> Session {
    let mut session = Session::open(Scenario::parse(text).expect("a scenario"));
    session.play_to(at);
    session
}

/// What the author says at the playhead, and whether the condition of the caption holds.
fn said(session: &Session) -> (Option<String>, Option<bool>) {
    let Frame { said, said_holds, .. } = session.frame(Index(1), 0);
    (said, said_holds)
}

#[test]
fn the_captions_end_when_the_user_changes_the_run() {
    let mut session = run_to(CAPTIONS, ms(300));
    let earlier = session.clone();
    session.command("C1 put x=1").expect("a command");
    assert_eq!(said(&session), (Some(String::new()), None));
    session.play_to(ms(800));
    assert_eq!(said(&session).0.as_deref(), Some(""));
    let again = run_to(&session.scenario().to_string(), ms(800));
    assert_eq!(again.fingerprint(), session.fingerprint());
    assert_eq!(last_given(&session), "C1 put x=1");
    undo(&mut session, &earlier);
    session.play_to(ms(800));
    assert_eq!(said(&session).0.as_deref(), Some("Later."));
    assert_eq!(session.scenario(), run_to(CAPTIONS, ms(0)).scenario());
}

#[test]
fn a_caption_with_a_condition_stays_and_says_whether_it_holds() {
    let mut session = run_to(CAPTIONS, ms(150));
    session.command("crash S3").expect("a command");
    assert_eq!(said(&session), (Some("S1 leads.".into()), Some(true)));
    session.command("crash S1").expect("a command");
    assert_eq!(said(&session), (Some("S1 leads.".into()), Some(false)));
}

#[test]
fn a_new_initial_setting_ends_all_captions_without_a_condition() {
    let mut session = run_to(CAPTIONS, ms(0));
    let earlier = session.clone();
    session.command("set latency 20ms").expect("a setting");
    assert_eq!(said(&session).0.as_deref(), Some(""));
    session.play_to(ms(150));
    assert_eq!(said(&session).0.as_deref(), Some("S1 leads."));
    undo(&mut session, &earlier);
    assert_eq!(session.scenario(), run_to(CAPTIONS, ms(0)).scenario());
}

#[test]
fn the_subjects_of_a_caption_are_in_the_frame_and_not_in_the_trace() {
    let text = CAPTIONS.replace("log.\"", "log.\" about leader C1 leader->S3 S2:4 entry 1");
    let mut session = run_to(&text, ms(300));
    let about = session.frame(Index(1), 0).said_about.expect("subjects");
    assert_eq!(about.names, ["S1", "C1"]);
    assert_eq!((&*about.links[0].from, &*about.links[0].to), ("S1", "S3"));
    let entries: Vec<_> = about.entries.iter().map(|it| (&*it.server, it.index.0)).collect();
    assert_eq!(entries, [("S2", 4), ("S1", 1), ("S2", 1), ("S3", 1)]);
    assert_eq!(session.fingerprint(), run_to(CAPTIONS, ms(300)).fingerprint());
    session.play_to(ms(400));
    assert_eq!(session.frame(Index(1), 0).said_about, None);
}
