//! Sessions: every position shows what a new run shows there, no matter how the playhead got there.

use crate::undo::{last_given, undo};
use raft_core::Index;
use raft_scenario::Scenario;
use raft_session::session::{CommandError, Session};
use raft_session::view::frame::Frame;
use raft_session::view::scenario::ValueFrame;
use raft_trace::{Event, Property, Seq, WorldTime};
use serde_json::json;
use std::collections::BTreeMap;

const STORY: &str = r#"raft 1
title A leader crashes while its disk and network are slow
servers 5
clients 2
seed 7
set loss 3%
set duplicate 5%
set fsync 1ms..9ms
@100ms  timeout S1
@300ms  C1 put x=1
@300ms  C2 put y=2
@301ms  load C1 put every 20ms
@600ms  say "Now the leader crashes."
@600ms  crash S1
@900ms  set loss 20%
@1200ms partition S2 S3 | S4 S5 C1
@1500ms restart S1
@1800ms heal
@1900ms set loss 0%
@2000ms cut S2->S3
@2600ms C2 get x
@3s     end
expect no-violation
"#;

fn open(text: &str) -> Session {
    Session::open(Scenario::parse(text).expect("a scenario"))
}

fn ms(ms: u64) -> WorldTime {
    WorldTime(ms * 1_000)
}

fn frame(session: &Session) -> Frame {
    session.frame(Index(1), 1_000)
}

/// The frame at the playhead, without the values that depend on how much of the future is known.
fn seen(session: &Session) -> Frame {
    let frame = frame(session);
    Frame {
        end_us: 0,
        live: true,
        version: 0,
        branch: 0,
        limit: None,
        ..frame
    }
}

fn run_to(text: &str, at: WorldTime) -> Session {
    let mut session = open(text);
    session.play_to(at);
    session
}

/// Pseudorandom times in a run, the same in every test run.
fn times(count: u64, end: WorldTime) -> impl Iterator<Item = WorldTime> {
    (1..=count).map(move |n| WorldTime(n.wrapping_mul(0x9E37_79B9_7F4A_7C15) % end.0))
}

#[test]
fn a_seek_shows_what_a_new_run_shows() {
    let mut session = run_to(STORY, ms(3_000));
    assert!(frame(&session).ended);
    for at in times(40, ms(3_000)) {
        session.seek(at);
        assert_eq!(seen(&session), seen(&run_to(STORY, at)), "at {at:?}");
        assert_eq!(session.at(), at);
    }
}

#[test]
fn playing_in_slices_or_steps_gives_the_same_run() {
    let whole = run_to(STORY, ms(3_000));
    let mut slices = open(STORY);
    for n in 1..=3_000 {
        while slices.play_some(ms(n), 2) {}
        assert_eq!(slices.at(), ms(n));
    }
    assert_eq!(frame(&slices), frame(&whole));
    let mut steps = open(STORY);
    while steps.step_forward() {}
    assert_eq!(frame(&steps), frame(&whole));
}

#[test]
fn a_step_back_undoes_a_step_forward() {
    let mut session = open(STORY);
    let mut frames = vec![seen(&session)];
    while session.step_forward() {
        frames.push(seen(&session));
        if frames.len() % 7 == 0 {
            assert!(session.step_back());
            assert_eq!(seen(&session), frames[frames.len() - 2]);
            assert!(session.step_forward());
            assert_eq!(seen(&session), frames[frames.len() - 1]);
        }
    }
    while session.step_back() {
        frames.pop();
        assert_eq!(seen(&session), frames[frames.len() - 1]);
    }
    assert_eq!(frames.len(), 1);
}

#[test]
fn a_frame_contains_nothing_from_the_future() {
    let mut session = run_to(STORY, ms(3_000));
    session.seek(ms(310));
    let early = frame(&session);
    assert!(
        early.clients[0]
            .current
            .as_ref()
            .is_some_and(|op| op.returned_us.is_none())
    );
    assert_eq!(early.said, None);
    let loss = |frame: &Frame| {
        let given = frame.settings.iter().find(|one| one.name == "loss");
        given.map(|one| one.value.clone())
    };
    assert_eq!(loss(&early), Some(ValueFrame::Number(30_000)));
    session.seek(ms(1_000));
    let later = frame(&session);
    assert_eq!(later.said.as_deref(), Some("Now the leader crashes."));
    assert_eq!(loss(&later), Some(ValueFrame::Number(200_000)));
    assert!(!later.live && !later.ended && !later.servers[0].up);
}

#[test]
fn a_frame_contains_a_lost_message_for_30_ms() {
    let mut session = run_to(STORY, ms(3_000));
    let (mut arrivals, mut seen) = (BTreeMap::new(), [0, 0]);
    for event in session.events(Seq(0), u32::MAX) {
        match event.event {
            Event::Sent { message, arrives, .. } | Event::Duplicated { message, arrives, .. } => {
                arrivals.insert(message, arrives);
            }
            Event::Lost { message, .. } => {
                session.seek(event.at);
                let lost = frame(&session).lost;
                let lost = lost
                    .iter()
                    .find(|lost| lost.id == message)
                    .expect("the frame contains it");
                assert_eq!(lost.lost_us, event.at.0);
                assert_eq!(lost.on_arrival, event.at == arrivals[&message]);
                seen[usize::from(lost.on_arrival)] += 1;
                session.seek(WorldTime(event.at.0 + 30_001));
                assert!(frame(&session).lost.iter().all(|lost| lost.id != message));
            }
            _ => {}
        }
    }
    assert!(
        seen.iter().all(|&count| count > 10),
        "both kinds of loss: {seen:?}"
    );
}

#[test]
fn time_passes_when_nothing_happens() {
    let mut session = open("raft 1\nservers 1\nclients 0\nset election-timeout 10s\n@1ms crash S1");
    session.play_to(ms(5_000));
    assert_eq!(session.at(), ms(5_000));
    assert_eq!(session.known_until(), ms(5_000));
    assert!(!session.step_forward());
    assert_eq!(session.at(), ms(5_000));
    assert!(session.step_back());
    assert_eq!(session.at(), ms(0));
    session.to_end();
    assert_eq!(session.at(), session.known_until());
    session.seek(ms(2_000));
    assert_eq!(
        session.command("restart S1"),
        Ok(false),
        "it drops no known event"
    );
    assert_eq!((session.at(), session.known_until()), (ms(2_000), ms(2_000)));
}

#[test]
fn a_command_at_the_end_of_the_known_history_extends_the_branch() {
    let mut session = run_to(STORY, ms(500));
    assert_eq!(session.command("crash S5"), Ok(false));
    assert!(!session.state().servers[4].up);
    session.play_to(ms(700));
    assert!(!session.state().servers[0].up, "the script continues");
}

#[test]
fn a_command_removes_the_end_of_the_scenario_until_it_is_undone() {
    let mut session = run_to("raft 1\n@100ms timeout S1\n@600ms end\n", ms(500));
    let earlier = session.clone();
    session.command("crash S5").expect("a command");
    session.command("crash S4").expect("a command");
    assert!(!session.scenario().to_string().contains("end"));
    session.play_to(ms(900));
    assert_eq!(session.at(), ms(900));
    undo(&mut session, &earlier);
    session.play_to(ms(900));
    assert_eq!(session.at(), ms(600));
}

#[test]
fn a_command_in_the_past_drops_the_later_commands() {
    let mut session = run_to(STORY, ms(3_000));
    let whole = session.clone();
    session.seek(ms(550));
    assert_eq!(session.command("crash S5"), Ok(true));
    session.play_to(ms(5_000));
    assert!(session.state().servers[0].up);
    undo(&mut session, &whole);
    assert_eq!(
        (session.fingerprint(), session.scenario()),
        (whole.fingerprint(), whole.scenario())
    );
}

#[test]
fn the_text_of_every_branch_gives_the_same_run() {
    let mut session = run_to(STORY, ms(200));
    let mut branches = Vec::new();
    for (step, line) in STEERING.iter().enumerate() {
        let n = step as u64;
        match n % 4 {
            0 => session.play_to(WorldTime(session.at().0 + 1 + n * 37_003)),
            1 => while !session.seq().0.is_multiple_of(50) && session.step_forward() {},
            2 => {
                for _ in 0..n * 3 {
                    session.step_back();
                }
            }
            _ => {} // two commands at once
        }
        let before = session.clone();
        if session.command(line).expect(line) {
            branches.push(before);
        }
    }
    session.play_to(WorldTime(session.at().0 + 1_000_000));
    branches.push(session);
    assert!(branches.len() > 3);
    for (branch, mut session) in branches.into_iter().enumerate() {
        session.to_end();
        let again = run_to(&session.scenario().to_string(), session.at());
        assert_eq!(again.fingerprint(), session.fingerprint(), "branch {branch}");
        assert_eq!(again.state(), session.state());
        assert_eq!(again.trace().len(), session.trace().len());
    }
}

const STEERING: [&str; 16] = [
    "crash S2",
    "C1 put z=9",
    "load C2 get every 30ms",
    "timeout S3",
    "restart S2",
    "partition S1 S2 | S3 S4 S5",
    "set loss 10%",
    "timeout S4",
    "heal",
    "C2 del z via S1",
    "cut S1->S2",
    "load C2 stop",
    "crash S1 S2 S3",
    "say \"Three are down.\"",
    "restart S1 S2 S3",
    "set latency S1->S2 40ms..60ms",
];

#[test]
fn a_command_after_the_end_starts_a_branch_without_an_end() {
    let mut session = run_to(STORY, ms(3_000));
    let ended = session.fingerprint();
    session.command("C1 put a=b").expect("a command");
    assert_eq!(session.at(), WorldTime(3_000_001));
    session.play_to(ms(6_000));
    assert!(!session.state().ended);
    assert_eq!(session.at(), ms(6_000));
    let again = run_to(&session.scenario().to_string(), ms(6_000));
    assert_eq!(again.fingerprint(), session.fingerprint());
    undo(&mut session, &run_to(STORY, ms(3_000)));
    assert_eq!(session.fingerprint(), ended);
}

#[test]
fn an_invalid_command_changes_nothing() {
    let mut session = run_to(STORY, ms(500));
    let before = frame(&session);
    let Err(CommandError::Parse(error)) = session.command("crahs S1") else {
        panic!("accepted")
    };
    assert_eq!(error.nearest.as_deref(), Some("crash"));
    assert!(session.command("crash S9").is_err());
    assert_eq!(frame(&session), before);
    assert_eq!(
        session.scenario().to_string(),
        Scenario::parse(STORY).expect("a scenario").to_string()
    );
}

#[test]
fn events_are_returned_in_order() {
    let session = run_to(STORY, ms(1_000));
    let events = session.events(Seq(10), 5);
    assert_eq!(
        events.iter().map(|e| e.seq.0).collect::<Vec<_>>(),
        [10, 11, 12, 13, 14]
    );
    assert_eq!(session.events(Seq(u32::MAX), 5), []);
}

#[test]
fn a_frame_lists_the_settings_in_force_and_their_values_at_the_start() {
    let text = "raft 1\nset pre-vote on\noff synced-ack\n@100ms on synced-ack\n@200ms off one-vote\n@200ms set pre-vote off\n@1s end";
    let in_force = |at| {
        let settings = frame(&run_to(text, at)).settings.into_iter();
        json!(
            settings
                .map(|one| (one.name, one.scope, one.value, one.at_start))
                .collect::<Vec<_>>()
        )
    };
    let pre_vote = json!(["pre-vote", null, "on", null]);
    let on_again = json!(["rule", "synced-ack", "on", "off"]);
    assert_eq!(
        in_force(ms(50)),
        json!([pre_vote, ["rule", "synced-ack", "off", null]])
    );
    assert_eq!(in_force(ms(150)), json!([pre_vote, on_again]));
    assert_eq!(
        in_force(ms(250)),
        json!([
            on_again,
            ["rule", "one-vote", "off", null],
            ["pre-vote", null, "off", "on"]
        ])
    );
}

#[test]
fn undoing_a_command_gives_the_run_without_it() {
    for furthest in [700, 2_000] {
        let mut session = run_to(STORY, ms(furthest));
        session.seek(ms(700));
        let earlier = session.clone();
        session.command("crash S5").expect("a command");
        session.play_to(ms(1_300));
        let branch = session.branch();
        undo(&mut session, &earlier);
        assert_ne!(
            session.branch(),
            branch,
            "the numbers of events mean other events now"
        );
        assert_eq!(seen(&session), seen(&earlier));
        session.play_to(ms(3_000));
        assert_eq!(seen(&session), seen(&run_to(STORY, ms(3_000))));
    }
}

#[test]
fn repeating_an_undone_command_gives_the_same_run() {
    let mut session = run_to(STORY, ms(1_000));
    session.command("crash S4").expect("a command");
    session.play_to(ms(1_500));
    let first = session.fingerprint();
    undo(&mut session, &run_to(STORY, ms(1_000)));
    session.command("crash S4").expect("a command");
    session.play_to(ms(1_500));
    assert_eq!(session.fingerprint(), first);
}

#[test]
fn commands_given_together_happen_together() {
    let mut session = run_to(STORY, ms(1_000));
    session
        .command("cut S1->S2\ncut S2->S1; crash S5")
        .expect("three commands");
    assert_eq!(last_given(&session), "cut S1->S2; cut S2->S1; crash S5");
    let at = session.at();
    let script = &session.scenario().script;
    assert_eq!(
        script.iter().filter(|timed| timed.at == at).count(),
        4,
        "the commands and the end of the caption: {script:?}"
    );
    let frame = frame(&session);
    assert_eq!((frame.cuts.len(), frame.servers[4].up), (2, false));

    session.seek(ms(700));
    assert!(
        session.command("heal\ncrash S9").is_err(),
        "one invalid line refuses all lines"
    );
    assert!(session.command("end\nheal").is_err());
    assert_eq!(last_given(&session), "cut S1->S2; cut S2->S1; crash S5");
}

/// The scenarios that switch a rule off.
fn broken() -> impl Iterator<Item = (String, String)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios/broken");
    let files = std::fs::read_dir(folder).expect("the folder is there");
    files.map(|file| {
        let path = file.expect("a file").path();
        let text = std::fs::read_to_string(&path).expect("a text");
        (path.display().to_string(), text)
    })
}

#[test]
fn play_stops_after_the_moment_of_a_violation() {
    let mut stops = 0;
    for (name, text) in broken() {
        let mut session = open(&text);
        let mut violations = Vec::new();
        // Each slice is as long as one animation frame at ten times real speed. The second pass plays the known history.
        for again in [false, true] {
            let (mut news, mut at, mut seen) = (Seq(0), WorldTime(0), Vec::new());
            session.to_start();
            while at < WorldTime(40_000_000) && !frame(&session).ended {
                at = WorldTime(session.at().0 + 160_000);
                while session.play_until_violation(at, news, 200) {}
                if session.stopped_at_violation() {
                    news = session.seq();
                    let live = frame(&session).live;
                    assert!(
                        again || live,
                        "{name}: nothing after the violation is simulated yet"
                    );
                    seen.push((session.at(), session.seq()));
                }
            }
            if again {
                assert_eq!(seen, violations, "{name}");
            } else {
                violations = seen;
            }
        }
        let history = session.violations().iter().map(|v| (v.at, v.seq, v.property()));
        for (at, seq, property) in history {
            let Some(&(stopped, position)) = violations.iter().find(|(_, position)| *position > seq) else {
                panic!("{name}: did not stop at the violation at {at:?}");
            };
            assert_eq!(stopped, at, "{name}");
            let mut steps = open(&text);
            while steps.seq() <= seq && steps.step_forward() {}
            assert_eq!(steps.seq(), position, "{name}: not right after the moment");
            let context = session.violation_context(seq);
            assert!(!context.names.is_empty(), "{name}: the context has no server");
            assert!(
                context.events.is_sorted() && context.events.contains(&seq),
                "{name}"
            );
            assert!(context.events.iter().all(|event| *event <= seq), "{name}");
            if property == Property::LeaderCompleteness {
                let event = |seq: &Seq| format!("{:?}", session.trace().get(*seq).expect("an event").event);
                let elected = context
                    .events
                    .iter()
                    .any(|seq| event(seq).contains("role: Leader"));
                assert!(elected, "{name}: the context lacks the election of the leader");
            }
            stops += 1;
        }
    }
    assert!(stops > 50, "{stops}");
}

#[test]
fn the_context_of_a_second_vote_has_the_first_one() {
    let text = "raft 1;servers 3;off one-vote\n@100ms timeout S1\n@101ms timeout S2\n@1s end";
    let mut session = open(text);
    session.play_until_violation(ms(1_000), Seq(0), u32::MAX);
    let [violation] = session.violations() else {
        panic!("S2 votes twice")
    };
    let context = session.violation_context(violation.seq);
    assert_eq!(context.names, ["S2"]);
    let event = |seq: &Seq| format!("{:?}", session.trace().get(*seq).expect("an event").event);
    let [own, second] = &context.events[..] else {
        panic!("{context:?}")
    };
    assert!(event(own).starts_with("Written") && event(own).contains("voted_for: Some(NodeId(2))"));
    assert!(event(second).contains("RequestVoteReply { granted: true }"));
    let other = session.violation_context(*own);
    assert!(other.events == [*own] && other.names.is_empty());
}

mod long {
    use super::*;

    #[test]
    fn a_seek_in_a_long_run_starts_from_any_checkpoint() {
        let text =
            "raft 1\nservers 5\nclients 3\nseed 3\n@1ms load C1 put every 5ms\n@1ms load C2 put every 7ms";
        let mut session = run_to(text, ms(60_000));
        assert!(session.trace().len() > 50_000, "several checkpoints");
        for at in times(6, ms(60_000)) {
            session.seek(at);
            assert_eq!(seen(&session), seen(&run_to(text, at)), "at {at:?}");
        }
        session.seek(ms(20_000));
        session.command("crash S5").expect("a command");
        session.play_to(ms(50_000));
        let text = session.scenario().to_string();
        for at in times(6, ms(50_000)) {
            session.seek(at);
            assert_eq!(
                seen(&session),
                seen(&run_to(&text, at)),
                "on the branch at {at:?}"
            );
        }
    }

    #[test]
    fn a_branch_with_too_many_events_stops_with_a_sentence() {
        let storm =
            "raft 1\nservers 9\nclients 9\nset latency 1us\nset heartbeat 1ms\n@1ms load C1 put every 1ms";
        let mut session = run_to(storm, ms(3_600_000));
        assert!(session.at() < ms(3_600_000));
        let sentence = session.limit().expect("a limit");
        assert_eq!(frame(&session).limit.as_deref(), Some(&*sentence));
        assert!(!session.step_forward());
        assert_eq!(session.command("crash S1"), Err(CommandError::Refused(sentence)));
        session.seek(ms(1_000));
        session.command("crash S1").expect("a command in the past");
        assert_eq!(session.limit(), None);
        assert!(session.step_forward());
    }
}
