//! Tests the settings that change when servers give up on each other, and the order of events after a pause.

use super::{Run, ms, run, timer_durations};
use raft_core::{NodeId, Note, Timer};
use raft_trace::{Event, Packet, WorldTime};
use std::collections::BTreeSet;

/// S1 leads from 23 ms on, and sends a heartbeat every 50 ms.
fn cluster(script: &str) -> Run {
    run(&format!(
        "servers 3;set latency 10ms;set write 500us;set fsync 1ms;{script};@0ms timeout S1"
    ))
}

fn noted(run: &Run, wanted: impl Fn(&Note) -> bool) -> Vec<WorldTime> {
    let found = run
        .trace
        .iter()
        .filter(|e| matches!(&e.event, Event::Noted { note, .. } if wanted(note)));
    found.map(|e| e.at).collect()
}

fn step_downs(script: &str) -> Vec<WorldTime> {
    let run = cluster(&format!(
        "set election-timeout 5s;set quorum-timeout 120ms;{script};@3s end"
    ));
    noted(&run, |note| *note == Note::QuorumLost)
}

#[test]
fn a_leader_steps_down_one_quorum_timeout_after_the_last_reply_of_a_majority() {
    // The last reply of S3 arrives at 993 ms.
    assert_eq!(
        step_downs("set check-quorum on;@500ms crash S2;@1s crash S3"),
        [ms(1_113)]
    );
    assert_eq!(
        step_downs("set check-quorum on;@1s pause S1;@2s resume S1"),
        [ms(2_000)]
    );
}

#[test]
fn the_quorum_timeout_spares_a_leader_that_has_a_majority_or_does_not_check() {
    for script in [
        "set check-quorum on;@1s crash S2",
        "set check-quorum on;voters 1;@1s add S2",
        "set check-quorum on;voters 1;@500ms learner S2;@1s crash S2",
        "set check-quorum on;@1s set quorum-timeout auto;@2s set quorum-timeout 120ms",
        "set check-quorum on;off check-quorum;@1s crash S2 S3",
        "@1s crash S2 S3",
    ] {
        assert_eq!(step_downs(script), [], "{script}");
    }
}

#[test]
fn a_polling_follower_times_out_at_the_first_check_after_a_whole_timeout_of_silence() {
    let run = cluster("set election-timeout 200ms;set follower-timer polling;@2s end");
    let timers = run.events(|event| match event {
        Event::TimerSet {
            server: NodeId(2),
            deadline,
            ..
        } => Some(deadline.0),
        _ => None,
    });
    assert!(timers.len() > 30);
    let (_, first_check) = timers[1];
    for (heard, deadline) in &timers[1..] {
        assert_eq!(
            (deadline - first_check) % 200_000,
            0,
            "messages do not move the checks"
        );
        assert!((200_000..400_000).contains(&(deadline - heard.0)));
    }
}

#[test]
fn a_polling_follower_adopts_a_shorter_timeout() {
    let run =
        cluster("set election-timeout 60s;set follower-timer polling;@1s set election-timeout 200ms;@2s end");
    let last = *timer_durations(&run.trace, 2, Timer::Election).last().unwrap();
    assert!((200_000..400_000).contains(&last), "{last}");
}

#[test]
fn a_follower_can_stay_sticky_until_its_own_timeout() {
    for mechanism in ["pre-vote", "stickiness"] {
        // At 1,300 ms, the shortest timeout is over, but no timer has fired.
        let leaders = |until: &str, script: &str| {
            let settings =
                format!("set election-timeout 150ms..60s;set {mechanism} on;set sticky-until {until}");
            cluster(&format!("{settings};@1s crash S1;{script};@1600ms end")).leaders()
        };
        assert_eq!(leaders("min-timeout", "@1300ms timeout S2"), [2]);
        assert_eq!(leaders("own-timeout", "@1300ms timeout S2"), [0; 0]);
        assert_eq!(
            leaders(
                "own-timeout",
                "@1300ms timeout S2;@1400ms timeout S3;@1500ms timeout S3"
            ),
            [3]
        );
        assert_eq!(
            leaders("own-timeout", "@1200ms restart S1;@1300ms timeout S1"),
            [1],
            "its own leader"
        );
    }
}

#[test]
fn timers_and_senders_can_race_after_a_pause() {
    // What S1 handles when it resumes: `t` for its timer, and the number of each waiting read.
    let orders = |setting: &str| {
        let mut found = BTreeSet::new();
        for seed in 0..30 {
            let run = cluster(&format!(
                "seed {seed};clients 2;set client-window 2;set reads stale;set resume-order {setting};@500ms pause S1;\
                @501ms C1 get x via S1;@502ms C2 get x via S1;@503ms C1 get x via S1;@550ms resume S1;@551ms end"
            ));
            let mut order = String::new();
            for event in run.trace.iter().filter(|event| event.at == ms(550)) {
                match &event.event {
                    Event::TimerFired {
                        server: NodeId(1), ..
                    } => order.push('t'),
                    Event::Sent {
                        packet: Packet::Response { op, .. },
                        ..
                    } => order += &op.0.to_string(),
                    _ => {}
                }
            }
            found.insert(order);
        }
        Vec::from_iter(found)
    };
    assert_eq!(orders("timers-first"), ["t012"]);
    assert_eq!(orders("random"), ["021t", "102t", "t021", "t102"]);
}
