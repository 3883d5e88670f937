//! Clients with several operations under way at once.

use super::{Run, run};
use raft_trace::{ClientId, Event, Outcome};

/// The largest number of operations of C1 that were under way at once.
fn most_at_once(run: &Run) -> u32 {
    let (mut running, mut most) = (0, 0);
    for event in &run.trace {
        match event.event {
            Event::Invoked {
                client: ClientId(1), ..
            } => running += 1,
            Event::Returned {
                client: ClientId(1), ..
            } => running -= 1,
            _ => {}
        }
        most = most.max(running);
    }
    most
}

fn succeeded(run: &Run) -> usize {
    let outcomes = run.outcomes(1);
    outcomes
        .iter()
        .filter(|(_, outcome)| matches!(outcome, Outcome::Ok { .. }))
        .count()
}

const LOAD: &str =
    "@10ms timeout S1\n@300ms load C1 mixed 30% after 0ms of 20 keys\n@3s load C1 stop\n@6s end";

#[test]
fn a_client_has_as_many_operations_under_way_as_its_window() {
    let one = run(LOAD);
    assert_eq!(most_at_once(&one), 1);
    let many = run(&format!("set client-window 16\n{LOAD}"));
    assert_eq!(most_at_once(&many), 16);
    assert!(succeeded(&many) > 10 * succeeded(&one));
}

#[test]
fn waiting_operations_begin_as_soon_as_there_is_room() {
    let puts: String = (1..=5).map(|n| format!("@300ms C1 put x={n}\n")).collect();
    let run = run(&format!("set client-window 3\n@10ms timeout S1\n{puts}@2s end"));
    assert_eq!(most_at_once(&run), 3);
    assert_eq!(succeeded(&run), 5);
}

/// `run` also checks that each operation takes effect at most once and that all results are linearizable.
#[test]
fn operations_under_way_at_once_are_retried_safely() {
    let faults = "set client-window 8\nset client-retry 60ms\nset loss 10%\nset duplicate 10%\n\
        @1s crash S1\n@1500ms restart S1\n@2s timeout S3\n";
    let run = run(&format!("{faults}{LOAD}"));
    assert!(succeeded(&run) > 50);
}

#[test]
fn a_smaller_window_applies_to_operations_that_already_wait() {
    let puts: String = (1..=9).map(|n| format!("@300ms C1 put x={n}\n")).collect();
    let run = run(&format!(
        "set client-window 3\n@10ms timeout S1\n{puts}@301ms set client-window 1\n@2s end"
    ));
    let invoked = run.events(|event| matches!(event, Event::Invoked { .. }).then_some(()));
    let returned = run.outcomes(1);
    for n in 3..9 {
        assert_eq!(
            invoked[n].0,
            returned[n - 1].0,
            "operation {n} begins when all before it have ended"
        );
    }
}
