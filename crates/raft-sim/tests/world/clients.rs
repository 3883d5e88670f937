//! Tests how clients find the leader, retry and give up, and which outcomes they report.

use super::{Run, ms, run};
use raft_core::{Index, Payload};
use raft_trace::{Event, OpId, Operation, Outcome, Packet, Reply, Request, Text, WorldTime};

const DONE: Outcome = Outcome::Ok {
    value: None,
    tag: None,
};

/// The outcome of a get that read the value of this operation.
fn found(value: &str, tag: u32) -> Outcome {
    Outcome::Ok {
        value: Some(Text::from(value)),
        tag: Some(OpId(tag)),
    }
}

#[test]
fn a_client_follows_the_hint_to_the_leader_and_remembers_it() {
    let run = run("@10ms timeout S1\n@300ms C1 put x=1 via S4\n@500ms C1 get x\n@1s end");
    let asked: Vec<u32> = run.requests(1).into_iter().map(|(_, server)| server).collect();
    assert_eq!(asked, [4, 1, 1]);
    let outcomes: Vec<&Outcome> = run.outcomes(1).into_iter().map(|(_, outcome)| outcome).collect();
    assert_eq!(outcomes, [&DONE, &found("1", 0)]);
}

#[test]
fn a_client_that_gets_no_answer_asks_the_next_server() {
    let run = run(
        "set client-retry 100ms\n@10ms timeout S1\n@200ms crash S4 S5\n@300ms C1 put x=1 via S4\n@1s end",
    );
    let asked = run.requests(1);
    assert_eq!(asked, [(ms(300), 4), (ms(400), 5), (ms(500), 1)]);
    assert_eq!(*run.outcomes(1)[0].1, DONE);
}

#[test]
fn a_client_skips_a_server_that_has_twice_named_a_dead_leader() {
    for settings in [
        "",
        "set client-timeout 500ms",
        "set client-timeout 300ms",
        "set client-retry never",
    ] {
        let run = run(&format!(
            "servers 4\nset membership when-applied\n{settings}\n@0ms timeout S1\n@100ms put x=1 via S1\n@300ms remove S2\n\
             @1s crash S1\n@1100ms timeout S3\n@2s load C1 put after 100ms\n@10s end"
        ));
        let mut asked: Vec<u32> = run.requests(1).into_iter().map(|(_, server)| server).collect();
        asked.dedup();
        assert_eq!(asked, [1, 2, 1, 2, 1, 3], "{settings}");
        assert_eq!(*run.outcomes(1).last().expect("an outcome").1, DONE);
    }
}

#[test]
fn an_operation_with_only_refusals_has_failed() {
    let run = run("set election-timeout 60s\nset client-timeout 1s\n@0ms C1 put x=1\n@2s end");
    assert_eq!(run.outcomes(1), [(ms(1_000), &Outcome::Failed)]);
    let asked: Vec<u32> = run.requests(1).into_iter().map(|(_, server)| server).collect();
    assert!(asked.len() > 5, "it asks again after a short pause");
    assert!(
        asked.windows(2).all(|pair| pair[1] == pair[0] % 5 + 1),
        "one after the other: {asked:?}"
    );
}

#[test]
fn an_operation_with_an_unanswered_request_is_unknown() {
    let run = run("set election-timeout 60s\nset client-timeout 1s\n@0ms crash S2\n@0ms C1 put x=1\n@2s end");
    assert_eq!(run.outcomes(1), [(ms(1_000), &Outcome::Unknown)]);
}

#[test]
fn refusals_prove_nothing_when_messages_are_duplicated() {
    let text = "set election-timeout 60s\nset client-timeout 1s\n@0ms C1 put x=1\n@2s end";
    assert_eq!(
        run(&format!("set duplicate S1->C1 100%\n{text}")).outcomes(1),
        [(ms(1_000), &Outcome::Unknown)]
    );
    assert_eq!(
        run(&format!("set duplicate C1->S1 100%\n{text}")).outcomes(1),
        [(ms(1_000), &Outcome::Unknown)]
    );
}

#[test]
fn a_duplicated_refusal_does_not_answer_a_second_request() {
    // The client asks S1 at 0 and S2, which is down, at about 75 ms. It receives two refusals for two requests, but
    // both come from S1.
    let run = run(
        "set election-timeout 60s\nset client-timeout 300ms\nset duplicate S1->C1 100%\n@0ms crash S2\n\
        @0ms C1 put x=1 via S1\n@1s end",
    );
    assert_eq!(run.requests(1).len(), 2);
    assert_eq!(run.outcomes(1), [(ms(300), &Outcome::Unknown)]);
}

#[test]
fn a_restarted_leader_does_not_answer_old_requests() {
    // The put is on its way to the other servers when S1 crashes. A later leader commits it.
    let run = run(
        "set client-retry 10s\n@10ms timeout S1\n@300ms C1 put x=1 via S1\n@322ms crash S1\n@330ms restart S1\n\
        @400ms timeout S2\n@3s end",
    );
    assert_eq!(run.value(1, "x"), Some("1"));
    let answers = run.events(|e| {
        matches!(
            e,
            Event::Sent {
                packet: Packet::Response { .. },
                ..
            }
        )
        .then_some(())
    });
    assert_eq!(answers, []);
    assert_eq!(*run.outcomes(1)[0].1, Outcome::Unknown);
}

#[test]
fn operations_at_a_leader_without_a_majority_end_unknown() {
    let run = run(
        "set client-timeout 1s\n@10ms timeout S1\n@200ms partition S1 S2 C1 | S3 S4 S5\n\
        @300ms C1 put x=1 via S1\n@2s end",
    );
    assert_eq!(run.outcomes(1), [(ms(1_300), &Outcome::Unknown)]);
    assert!(run.state.servers.iter().all(|s| s.machine.get("x").is_none()));
}

#[test]
fn an_accepted_request_that_is_overwritten_is_refused_after_all() {
    let run = run(
        "set client-retry 5s\nset client-timeout 10s\n@10ms timeout S1\n@200ms partition S1 C1 | S2 S3 S4 S5\n\
        @300ms C1 put x=1 via S1\n@1s heal\n@3s end",
    );
    let replies = run.events(|e| match e {
        Event::Sent {
            packet: Packet::Response { from, reply, .. },
            ..
        } => Some((from.0, reply.clone())),
        _ => None,
    });
    let (first, then) = (&replies[0].1, &replies[1].1);
    assert!(
        matches!(first, (1, Reply::NotLeader { leader: Some(_) })),
        "{first:?}"
    );
    assert!(matches!(then, (2..=5, Reply::Done { .. })), "{then:?}");
    assert_eq!(*run.outcomes(1)[0].1, DONE);
    assert_eq!(run.value(1, "x"), Some("1"));
}

#[test]
fn a_retried_request_is_applied_once() {
    // The first answer to C1 is lost. C1's retry arrives after C2's put and must not undo it.
    let run = run(
        "clients 2\n@10ms timeout S1\n@200ms cut S1->C1\n@300ms C1 put x=1 via S1\n@450ms C2 put x=2 via S1\n\
        @600ms mend S1->C1\n@2s end",
    );
    let in_log = run.state.servers[0].log.last_index().0;
    assert_eq!(in_log, 4, "no-op, C1's put, C2's, C1's again");
    assert_eq!(*run.outcomes(1)[0].1, DONE);
    assert_eq!(run.value(3, "x"), Some("2"));
}

#[test]
fn a_request_asked_again_before_the_answer_is_proposed_once() {
    let run = run("servers 1\nset fsync 100ms\nset client-retry 70ms\n@500ms C1 put x=1\n@1s end");
    assert_eq!(run.requests(1).len(), 2);
    assert_eq!(run.state.servers[0].log.last_index().0, 2, "no-op and put");
}

#[test]
fn a_client_runs_one_operation_at_a_time() {
    let run = run("@10ms timeout S1\n@300ms C1 put x=1\n@300ms C1 put x=2\n@300ms C1 get x\n@1s end");
    let mut running = 0;
    for event in &run.trace {
        match event.event {
            Event::Invoked { .. } => running += 1,
            Event::Returned { .. } => running -= 1,
            _ => {}
        }
        assert!(running <= 1);
    }
    let outcomes: Vec<&Outcome> = run.outcomes(1).into_iter().map(|(_, outcome)| outcome).collect();
    assert_eq!(outcomes, [&DONE, &DONE, &found("2", 1)]);
}

#[test]
fn a_load_writes_new_values_until_it_is_stopped() {
    let run = run("@10ms timeout S1\n@1s load C1 put every 100ms\n@1550ms load C1 stop\n@3s end");
    let invoked = run.events(|e| match e {
        Event::Invoked {
            operation: Operation::Put { key, value },
            ..
        } => Some(format!("{key}={value}")),
        _ => None,
    });
    let (times, puts): (Vec<_>, Vec<_>) = invoked.into_iter().unzip();
    assert_eq!(times, [1_000, 1_100, 1_200, 1_300, 1_400, 1_500].map(ms));
    assert_eq!(puts, ["x=1", "y=2", "z=3", "x=4", "y=5", "z=6"]);
}

#[test]
fn a_load_waits_for_answers() {
    let run = run("@10ms timeout S1\n@1s load C1 put every 1ms\n@2s load C1 stop\n@3s end");
    let invoked = run.events(|e| matches!(e, Event::Invoked { .. }).then_some(()));
    assert!((10..40).contains(&invoked.len()), "{}", invoked.len());
    assert_eq!(run.state.clients[0].current, None);
}

/// Operation and attempt of each request of C1, in the order of sending.
fn requests(rules: &str) -> Vec<(u32, u32)> {
    let text = "set client-retry 100ms\n@10ms timeout S1\n@200ms crash S4 S5\n@300ms C1 put x=1 via S4\n@1s C1 del x\n@2s end";
    let run = run(&format!("{rules}{text}"));
    let sent = run.events(|event| match event {
        Event::Sent {
            packet: Packet::Request { op, command, .. },
            ..
        } => Some((*op, Request::decode(command).expect("a request"))),
        _ => None,
    });
    sent.into_iter()
        .map(|(_, (op, request))| {
            assert_eq!(request.op, op);
            (op.0, request.attempt)
        })
        .collect()
}

#[test]
fn a_retry_is_the_same_request() {
    assert_eq!(requests(""), [(0, 0), (0, 0), (0, 0), (1, 0)]);
    assert_eq!(requests("off client-session\n"), [(0, 1), (0, 2), (0, 3), (1, 1)]);
}

#[test]
fn a_get_names_the_write_that_it_saw() {
    let run = run(
        "@10ms timeout S1\n@300ms C1 get x\n@400ms C1 put x=1\n@500ms C1 get x\n@600ms C1 del x\n@700ms snapshot S1\n@800ms C1 get x\n@900ms C1 get x stale via S1\n@1s crash S1; @1100ms restart S1\n@1200ms C1 get x stale via S1\n@2s end",
    );
    let outcomes = run.outcomes(1).into_iter().map(|(_, outcome)| match outcome {
        Outcome::Ok { tag, .. } => tag.map(|op| op.0),
        other => panic!("{other:?}"),
    });
    let found: Vec<Option<u32>> = outcomes.collect();
    assert_eq!(found, [None, None, Some(1), None, Some(3), Some(3), Some(3)]);
}

/// S1 leads and is cut off with C1.
const DEPOSED: &str = "servers 3\nclients 2\nset client-timeout 3s\n@100ms timeout S1\n@300ms C1 put x=old via S1\n\
    @1s partition S1 C1 | S2 S3 C2";

#[test]
fn a_write_for_the_leader_alone_is_acknowledged_at_once_and_can_be_lost() {
    for write in ["put x=new", "del x"] {
        let text = format!(
            "{DEPOSED}\n@1100ms C1 {write} acknowledged-by leader via S1\n@3s heal\n@5s C2 get x\n@6s end"
        );
        let run = run(&text); // violates no property: the client asked for no more
        let (at, outcome) = run.outcomes(1)[1];
        assert!(at < ms(1_130) && *outcome == DONE, "{at:?} {outcome:?}");
        assert_eq!(run.outcomes(2)[0].1, &found("old", 0));
        assert!(
            run.state
                .servers
                .iter()
                .all(|server| server.machine.get("x") == Some("old"))
        );
    }
}

#[test]
fn a_majority_acknowledges_every_other_write() {
    let run = run(&format!(
        "{DEPOSED}\n@1100ms C1 put x=new via S1\n@3s heal\n@6s end"
    ));
    assert!(run.outcomes(1)[1].0 > ms(3_000));
}

#[test]
fn the_log_does_not_say_who_acknowledges() {
    let run = run("servers 3\n@100ms timeout S1\n@300ms C1 put x=1 acknowledged-by leader\n@1s end");
    let entry = run.state.servers[1].log.get(Index(2)).expect("the write");
    assert!(matches!(&entry.payload, Payload::Command(command) if command.as_bytes() == b"C1.0 put x=1"));
    assert_eq!(run.state.servers[1].machine.get("x"), Some("1"));
}

#[test]
fn a_load_can_write_to_the_leader_alone() {
    let latency = |by: &str| {
        let run = run(&format!(
            "servers 3\n@100ms timeout S1\n@400ms load C1 put after 0ms{by}\n@2s end"
        ));
        run.outcomes(1).len()
    };
    assert!(latency(" acknowledged-by leader") > latency("") * 3 / 2);
}

#[test]
fn answers_and_reads_wait_until_the_server_has_applied_the_entries() {
    let text = "servers 3\nclients 2\nset apply 100ms\nset latency 10ms\n@10ms timeout S1\n@500ms C1 put x=1 via S1\n\
        @540ms C2 get x read-index via S1\n@1s end";
    let run = run(text);
    let applied = run.events(|event| match event {
        Event::Applied { server, index } if server.0 == 1 => Some(index.0),
        _ => None,
    });
    let [(noop, 1), (put, 2)] = applied[..] else {
        panic!("{applied:?}")
    };
    assert!(noop < ms(200) && (ms(620)..ms(650)).contains(&put));
    for client in [1, 2] {
        let [(answered, Outcome::Ok { value, .. })] = run.outcomes(client)[..] else {
            panic!("one answer")
        };
        assert_eq!(answered, WorldTime(put.0 + 10_000), "C{client}");
        assert_eq!(value.as_deref(), (client == 2).then_some("1"));
    }
}

#[test]
fn a_slow_state_machine_falls_behind_and_catches_up() {
    let text = "servers 3\nset apply 30ms..50ms\n@10ms timeout S1\n@100ms load C1 put every 10ms queue 1000\n\
        @500ms pause S2\n@900ms resume S2\n@1s crash S3\n@1200ms restart S3\n";
    let lags = |run: &Run| -> Vec<u64> {
        let servers = run.state.servers.iter();
        servers.map(|s| s.commit_index.0 - s.last_applied.0).collect()
    };
    // Each client runs one operation at a time, so only servers that were away fall behind.
    let busy = run(&format!("{text}@1300ms end"));
    assert!(lags(&busy)[2] > 3, "{:?}", lags(&busy));
    let calm = run(&format!("{text}@1500ms load C1 stop\n@5s set apply 0ms\n@9s end"));
    assert_eq!(lags(&calm), [0; 3]);
}
