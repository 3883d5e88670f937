//! Comparing two variations of a run.

use raft_core::Index;
use raft_session::session::Session;
use raft_session::view::frame::{BranchComparison, Frame};
use raft_trace::WorldTime;

const STORY: &str =
    "raft 1;servers 3;clients 2;seed 7;@100ms timeout S1;@400ms C1 put x=1;@1s C1 put y=2;@3s end";

fn ms(ms: u64) -> WorldTime {
    WorldTime(ms * 1_000)
}

fn frame(session: &Session) -> Frame {
    session.frame(Index(1), 0)
}

/// A session that leaves the story at this time with this command.
fn with_branch(at: WorldTime, line: &str) -> Session {
    let mut session = Session::parse(STORY).expect("a scenario");
    session.play_to(ms(3_000));
    session.seek(at);
    session.command(line).expect("a command");
    session
}

fn story() -> Session {
    Session::parse(STORY).expect("a scenario")
}

fn compare(session: &Session) -> BranchComparison {
    session.compare(&mut story(), u32::MAX)
}

#[test]
fn a_comparison_shows_the_other_run_at_the_playhead_also_after_a_rewind() {
    let mut session = with_branch(ms(700), "crash S1");
    let mut other = session.reopen(story().scenario().clone());
    for at in [1_500, 900, 2_000] {
        session.seek(ms(at));
        let mut fresh = story();
        fresh.seek(ms(at));
        let (seen, there) = (session.compare(&mut other, u32::MAX).frame, frame(&fresh));
        assert_eq!(
            (seen.at_us, seen.seq, seen.servers),
            (there.at_us, there.seq, there.servers)
        );
    }
}

#[test]
fn a_comparison_simulates_the_other_run_in_slices() {
    let mut session = with_branch(ms(700), "crash S1");
    session.seek(ms(2_500));
    let mut other = story();
    let (mut seen, mut slices) = (0, 0);
    while seen < 2_500_000 {
        let at = session.compare(&mut other, 20).frame.at_us;
        assert!(at > seen, "every slice advances the run");
        (seen, slices) = (at, slices + 1);
    }
    assert!(slices > 2);
    assert_eq!(frame(&other), compare(&session).frame);
}

#[test]
fn a_comparison_with_an_ended_branch_shows_its_end() {
    let mut session = with_branch(ms(700), "C2 put z=3");
    session.play_to(ms(4_000));
    let first = compare(&session).frame;
    assert_eq!((first.at_us, first.ended), (3_000_000, true));
}

#[test]
fn a_comparison_has_the_first_difference_of_each_log() {
    let mut session = with_branch(ms(700), "C2 put z=3");
    assert_eq!(compare(&session).logs, [], "no server has received the command");
    session.play_to(ms(1_500));
    let logs = compare(&session).logs;
    let differences: Vec<_> = logs
        .iter()
        .map(|log| {
            let text = |cell: &Option<raft_session::view::frame::LogCell>| {
                cell.as_ref().map(|cell| cell.text.clone())
            };
            (
                log.server.as_str(),
                log.index.0,
                text(&log.here),
                text(&log.there),
            )
        })
        .collect();
    let (here, there) = (Some("z=3".to_owned()), Some("y=2".to_owned()));
    let all = ["S1", "S2", "S3"].map(|server| (server, 3, here.clone(), there.clone()));
    assert_eq!(differences, all);
}

/// Stepping back can stop between two commands that were given together.
#[test]
fn a_branch_has_only_the_commands_that_the_playhead_has_passed() {
    let mut session = Session::parse("raft 1;servers 3;@0ms timeout S1").expect("a scenario");
    session.play_to(WorldTime(300_000));
    session.command("crash S1; crash S2").expect("two commands");
    session.step_back();
    session.command("crash S3").expect("a command in the past");
    let up: Vec<bool> = frame(&session).servers.iter().map(|server| server.up).collect();
    assert_eq!(up, [false, true, false]);
}
