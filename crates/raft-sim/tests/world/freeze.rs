//! Tests machines that stand still together with their clocks.

use super::{ms, run, run_with_violations};
use raft_core::{NodeId, Timer};
use raft_trace::{Event, Property};

#[test]
fn timers_run_on_after_a_freeze_but_are_due_after_a_pause() {
    let timeouts = |stop: &str| {
        let run = run(&format!(
            "servers 1\nset election-timeout 200ms\n@50ms {stop} S1\n@1050ms resume S1\n@1300ms end"
        ));
        run.events(|event| match event {
            Event::TimerFired {
                timer: Timer::Election,
                ..
            } => Some(()),
            _ => None,
        })
    };
    assert_eq!(timeouts("pause"), [(ms(1_050), ())]);
    assert_eq!(
        timeouts("freeze"),
        [(ms(1_200), ())],
        "150 ms of the timeout were left"
    );
}

#[test]
fn a_clock_is_behind_by_the_time_for_which_it_stood_still() {
    let run = run("servers 3\n@100ms freeze S2\n@200ms clock-jump S2 +300ms\n@600ms resume S2\n@700ms end");
    let jumps = run.events(|event| match event {
        Event::ClockJumped {
            server: NodeId(2),
            by,
        } => Some(*by),
        _ => None,
    });
    assert_eq!(jumps, [(ms(200), 300_000), (ms(600), -500_000)]);
}

#[test]
fn a_frozen_leader_trusts_a_lease_that_has_ended_and_a_paused_one_does_not() {
    let violated = |stop: &str| {
        let text = format!(
            "servers 3\nclients 2\nset latency 10ms\nset stickiness on\n@100ms timeout S1\n@600ms C1 put x=1 via S1\n\
            @790ms partition leader C2 | S1..S3 C1\n@800ms {stop} leader\n@1500ms C1 put x=2 via S2\n\
            @2400ms resume S1\n@2401ms C2 get x lease via S1\n@2600ms end"
        );
        run_with_violations(&text).1
    };
    assert_eq!(violated("pause"), []);
    assert!(violated("freeze").contains(&Property::ReadFreshness));
}

#[test]
fn a_server_that_crashes_while_it_is_frozen_starts_with_the_right_time() {
    let run =
        run("servers 3\n@100ms freeze S2\n@200ms crash S2\n@600ms restart S2\n@700ms resume S2\n@900ms end");
    let jumps = run.events(|event| matches!(event, Event::ClockJumped { .. }).then_some(()));
    assert_eq!(jumps, []);
}
