//! Tests followers that send the requests of clients on to the leader, and leaders that begin their term without a no-op.

use super::{ms, run};
use raft_core::{NodeId, Payload};
use raft_trace::{Event, Outcome, Packet};

const START: &str = "servers 3\nclients 2\nset latency 10ms\nset forwarding on\n@10ms timeout S1\n";

fn is_ok(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::Ok { .. })
}

#[test]
fn a_follower_sends_a_write_on_and_the_answer_back() {
    let run = run(&format!("{START}@200ms C1 put x=1 via S2\n@500ms end"));
    assert_eq!(run.requests(1), [(ms(200), 2)], "the client asks only once");
    let path = run.events(|event| match event {
        Event::Sent {
            packet: Packet::Forwarded { from, to, .. },
            ..
        } => Some((from.0, to.0)),
        _ => None,
    });
    let path: Vec<(u32, u32)> = path.into_iter().map(|(_, link)| link).collect();
    assert_eq!(path, [(2, 1), (1, 2)]);
    assert!(is_ok(run.outcomes(1)[0].1));
    assert_eq!(run.value(1, "x"), Some("1"));
}

#[test]
fn without_the_setting_a_follower_refuses_and_names_the_leader() {
    let text = START.replace("forwarding on", "forwarding off");
    let run = run(&format!("{text}@200ms C1 put x=1 via S2\n@500ms end"));
    assert_eq!(run.requests(1), [(ms(200), 2), (ms(220), 1)]);
}

#[test]
fn a_write_takes_effect_once_although_its_answer_is_lost_between_servers() {
    let run = run(&format!(
        "{START}@100ms drop Response S1->S2\n@200ms C1 put x=1 via S2\n@300ms C1 put x=2\n@2s end"
    ));
    assert!(run.outcomes(1).iter().all(|(_, outcome)| is_ok(outcome)));
    assert_eq!(
        run.requests(1)[..2],
        [(ms(200), 2), (ms(600), 3)],
        "it asks the next server"
    );
    assert_eq!(run.value(3, "x"), Some("2"));
}

#[test]
fn a_forwarded_read_is_as_fresh_as_the_leader_although_the_follower_is_behind() {
    let run = run(&format!(
        "{START}@150ms C1 put x=1 via S1\n@390ms hold AppendEntries S1->S2\n@400ms C1 put x=2 via S1\n\
        @500ms C2 get x via S2\n@1s end"
    ));
    let read = run.outcomes(2)[0].1;
    assert!(
        matches!(read, Outcome::Ok { value: Some(value), .. } if **value == *"2"),
        "{read:?}"
    );
}

#[test]
fn reads_that_only_a_leader_answers_are_forwarded_only_with_their_own_setting() {
    // S2 lacks the second write.
    for (setting, mode, requests, expected) in [
        ("on", "leader-local", 1, "2"),
        ("on", "lease", 1, "2"),
        ("on", "stale", 1, "1"),
        ("off", "leader-local", 2, "2"),
        ("off", "lease", 2, "2"),
    ] {
        let run = run(&format!(
            "set read-forwarding {setting}\n{START}@150ms C1 put x=1 via S1\n@390ms cut S1->S2\n@400ms C1 put x=2 via S1\n\
            @445ms mend S1->S2\n@445ms C2 get x {mode} via S2\n@1s end"
        ));
        let queries = run.trace.iter().filter(|e| {
            matches!(
                e.event,
                Event::Sent {
                    packet: Packet::Query { .. },
                    ..
                }
            )
        });
        assert_eq!(queries.count(), requests, "{setting} {mode}");
        let read = run.outcomes(2)[0].1;
        assert!(
            matches!(read, Outcome::Ok { value: Some(value), .. } if **value == *expected),
            "{mode}: {read:?}"
        );
    }
}

#[test]
fn a_lagging_follower_may_relay_an_answer_after_the_client_has_asked_another_one() {
    for mode in ["", "lease"] {
        let run = run(&format!(
            "set read-forwarding on;set election-timeout 5s;set client-retry 100ms;{START}\
            @200ms set latency S1->S2 900ms;@200ms C1 put x=1 via S1;@300ms hold Response S1->S2;@300ms hold Response S1->S3;\
            @300ms C2 get x {mode} via S2;@480ms deliver Response S1->S2;@500ms end"
        ));
        assert_eq!(run.value(2, "x"), None);
        assert!(is_ok(run.outcomes(2)[0].1));
    }
}

#[test]
fn a_client_that_cannot_see_what_the_servers_sent_on_does_not_call_a_write_failed() {
    let run = run(&format!(
        "{START}@200ms crash S1\n@200ms crash S3\n@210ms C1 put x=1 via S2 within 100ms\n@500ms end"
    ));
    assert_eq!(*run.outcomes(1)[0].1, Outcome::Unknown);
}

#[test]
fn a_leader_can_begin_its_term_without_a_noop() {
    let run = run("servers 3\nset no-op off\n@10ms timeout S1\n@200ms C1 put x=1 via S1\n@500ms end");
    let log = &run.state.server(NodeId(1)).unwrap().log;
    assert_eq!(log.last_index().0, 1);
    assert!(matches!(
        log.get(log.last_index()).unwrap().payload,
        Payload::Command(_)
    ));
}
