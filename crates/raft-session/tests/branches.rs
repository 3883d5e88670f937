//! Comparing branches and removing them.

use raft_core::Index;
use raft_session::session::{CommandError, Session};
use raft_session::view::frame::{BranchComparison, Frame};
use raft_trace::WorldTime;

const STORY: &str =
    "raft 1;servers 3;clients 2;seed 7;@100ms timeout S1;@400ms C1 put x=1;@1s C1 put y=2;@3s end";

fn ms(ms: u64) -> WorldTime {
    WorldTime(ms * 1_000)
}

fn frame(session: &Session) -> Frame {
    session.frame(Index(1), 1_000)
}

/// A session whose first branch is known to its end, and a second branch that starts at this time with this command.
fn with_branch(at: WorldTime, line: &str) -> Session {
    let mut session = Session::parse(STORY).expect("a scenario");
    session.play_to(ms(3_000));
    session.seek(at);
    session.command(line).expect("a command");
    session
}

fn compare(session: &mut Session, branch: u32) -> BranchComparison {
    session
        .compare_branch(branch, Index(1), 1_000, u32::MAX)
        .expect("it is there")
}

#[test]
fn a_comparison_shows_what_a_switch_to_the_branch_shows() {
    let mut session = with_branch(ms(700), "crash S1");
    session.play_to(ms(1_500));
    let before = frame(&session);
    let seen = compare(&mut session, 0);
    assert_eq!(frame(&session), before, "the comparison changes nothing");
    session.switch(0);
    assert_eq!(seen.frame, frame(&session));
    assert_eq!(compare(&mut session, 1).frame, before);
    assert_eq!(session.at(), ms(1_500));
    assert_eq!((seen.frame.branch, before.branch), (0, 1));
}

#[test]
fn a_comparison_simulates_the_other_branch_in_slices() {
    let mut session = with_branch(ms(700), "crash S1");
    session.switch(0);
    session.seek(ms(2_500));
    let mut seen = 0;
    let mut slices = 0;
    while seen < 2_500_000 {
        let at = session
            .compare_branch(1, Index(1), 9, 20)
            .expect("it is there")
            .frame
            .at_us;
        assert!(at > seen, "every slice advances the branch");
        (seen, slices) = (at, slices + 1);
    }
    assert!(slices > 2);
    let whole = compare(&mut session, 1).frame;
    session.switch(1);
    let there = frame(&session);
    assert_eq!((whole.seq, &whole.servers), (there.seq, &there.servers));
    let mut fresh = Session::open(session.scenario().clone());
    fresh.seek(ms(2_500));
    assert_eq!(fresh.fingerprint(), session.fingerprint());
}

#[test]
fn a_comparison_with_an_ended_branch_shows_its_end() {
    let mut session = with_branch(ms(700), "C2 put z=3");
    session.play_to(ms(4_000));
    let first = compare(&mut session, 0).frame;
    assert_eq!((first.at_us, first.ended), (3_000_000, true));
}

#[test]
fn a_comparison_has_the_first_difference_of_each_log() {
    let mut session = with_branch(ms(700), "C2 put z=3");
    assert_eq!(
        compare(&mut session, 0).logs,
        [],
        "no server has received the command"
    );
    session.play_to(ms(1_500));
    let logs = compare(&mut session, 0).logs;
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

#[test]
fn only_another_existing_branch_can_be_compared() {
    let mut session = with_branch(ms(700), "crash S1");
    assert_eq!(session.compare_branch(1, Index(1), 9, 9), None);
    assert_eq!(session.compare_branch(7, Index(1), 9, 9), None);
}

#[test]
fn removing_a_branch_attaches_its_children_to_its_parent() {
    let mut session = with_branch(ms(700), "crash S1");
    session.play_to(ms(1_500));
    session.seek(ms(900));
    session.command("crash S2").expect("a command"); // branch 2 leaves branch 1
    session.switch(1);
    session.seek(ms(300));
    session.command("crash S3").expect("a command"); // branch 3 leaves branch 1 at a time before branch 1 left branch 0
    session.play_to(ms(400));
    let three = frame(&session);
    session.switch(2);
    session.to_end();
    let two = (session.fingerprint(), session.scenario().to_string());

    session.remove(1).expect("it is not the first");
    let tree: Vec<_> = session
        .branches()
        .into_iter()
        .map(|branch| (branch.id, branch.parent, branch.fork_us / 1_000, branch.command))
        .collect();
    assert_eq!(
        tree,
        [
            (0, None, 0, None),
            (2, Some(0), 700, Some("crash S1; crash S2".into())),
            (3, Some(0), 300, Some("crash S3".into())),
        ]
    );
    assert_eq!((session.fingerprint(), session.scenario().to_string()), two);
    session.switch(3);
    session.seek(ms(400));
    assert_eq!(frame(&session), three);
    session.switch(1); // this branch was removed
    assert_eq!(frame(&session).branch, 3);
    session.seek(ms(350));
    session.command("crash S1").expect("a command");
    assert_eq!(frame(&session).branch, 4, "every id is used once");
}

#[test]
fn removing_the_current_branch_switches_to_its_parent() {
    let mut session = with_branch(ms(700), "crash S1");
    session.play_to(ms(900));
    assert_eq!(session.undoable().as_deref(), Some("crash S1"));
    session.remove(1).expect("it is not the first");
    assert_eq!((frame(&session).branch, session.at()), (0, ms(900)));
    assert!(frame(&session).servers[0].up);
    assert_eq!(session.undoable(), None, "its commands are removed with it");
    assert_eq!(session.undo(), Ok(false));
}

#[test]
fn undo_still_works_for_commands_on_other_branches() {
    let mut session = with_branch(ms(700), "crash S1");
    session.switch(0);
    session.seek(ms(600));
    session.command("crash S2").expect("a command"); // starts branch 2
    session.play_to(ms(800));
    session.command("crash S3").expect("a command"); // extends branch 2
    session.remove(1).expect("it is not the first");
    assert_eq!(session.undo(), Ok(true));
    assert_eq!(session.undoable().as_deref(), Some("crash S2"));
    assert!(frame(&session).servers[2].up && !frame(&session).servers[1].up);
    assert_eq!(session.undo(), Ok(true));
    assert_eq!((frame(&session).branch, session.at()), (0, ms(600)));
    assert_eq!(session.undo(), Ok(false));
}

#[test]
fn the_first_branch_cannot_be_removed() {
    let mut session = with_branch(ms(700), "crash S1");
    assert!(matches!(session.remove(0), Err(CommandError::Refused(_))));
    assert_eq!(session.remove(9), Ok(()));
    assert_eq!(session.branches().len(), 2);
}

#[test]
fn removed_branches_do_not_count_towards_the_limit() {
    let mut session = Session::parse(STORY).expect("a scenario");
    session.play_to(ms(300));
    for n in 0..300 {
        session.switch(0);
        session.seek(WorldTime(200_000 - n * 10));
        session.command("C1 put a=b").expect("there is room");
        let newest = frame(&session).branch;
        session.remove(newest).expect("it is not the first");
    }
    assert_eq!(session.branches().len(), 1);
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
