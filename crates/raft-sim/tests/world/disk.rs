//! Tests when writes become durable, and what a crash or a loss of power erases.

use super::{ms, run};
use raft_core::{Body, Duration, Index, Message, NodeId, Term};
use raft_trace::{Endpoint, Event, Packet};

#[test]
fn a_promise_is_sent_only_when_it_is_durable() {
    let run = run("set fsync 5ms..10ms\n@10ms timeout S1\n@200ms load C1 put every 20ms\n@2s end");
    let (mut votes, mut copies, mut commits) = (0, 0, 0);
    let mut state = raft_trace::ClusterState::default();
    for event in &run.trace {
        state.apply(event);
        let on_disk = |server: NodeId| &state.servers[server.0 as usize - 1].durable;
        match &event.event {
            Event::Sent {
                packet: Packet::Raft { message },
                ..
            } => match message.body {
                Body::RequestVoteReply { granted: true } => {
                    assert_eq!(on_disk(message.from).hard_state.voted_for, Some(message.to));
                    votes += 1;
                }
                Body::AppendEntriesReply {
                    success: true, index, ..
                } => {
                    assert!(on_disk(message.from).log.last_index() >= index, "{event:?}");
                    copies += u32::from(index > Index(1));
                }
                _ => {}
            },
            // An entry does not count as committed before it is on three disks.
            Event::Committed { through, .. } => {
                let has_it = |id: &u32| on_disk(NodeId(*id)).log.last_index() >= *through;
                let safe = (1..=5).filter(has_it).count();
                assert!(safe >= 3, "{event:?} is safe on {safe}");
                commits += 1;
            }
            _ => {}
        }
    }
    assert_eq!(votes, 4);
    assert!(copies > 100 && commits > 50, "{copies} copies, {commits} commits");
}

#[test]
fn writes_that_wait_for_a_slow_disk_form_one_batch() {
    let run = run(
        "clients 3\nset fsync 100ms\n@10ms timeout S1\n@500ms C1 put x=1\n@520ms C2 put y=1\n\
        @530ms C3 put z=1\n@1s end",
    );
    let synced = run.events(|e| match e {
        Event::Synced {
            server: NodeId(1),
            through,
        } => Some(through.0),
        _ => None,
    });
    let late: Vec<u64> = synced
        .into_iter()
        .filter(|(at, _)| *at > ms(500))
        .map(|(_, through)| through)
        .collect();
    assert_eq!(late.len(), 2, "the first by itself, then both others");
    assert_eq!(late[1] - late[0], 2);
}

#[test]
fn a_loss_of_power_loses_unsynced_writes_and_waiting_messages() {
    // S1 asks for votes when its own vote is durable, at 110 ms. S2 votes 10 ms later and loses power while its disk is
    // still writing the vote.
    let run = run("set fsync 100ms\n@10ms timeout S1\n@160ms power-off S2\n@300ms end");
    let s2 = &run.state.servers[1];
    assert_eq!(
        (s2.term, s2.voted_for, s2.log.last_index()),
        (Term(0), None, Index(0))
    );
    let granted = run.events(|e| match e {
        Event::Noted {
            server: NodeId(2),
            note: raft_core::Note::VoteGranted { .. },
        } => Some(()),
        _ => None,
    });
    assert_eq!(granted.len(), 1);
    assert!(
        run.raft_messages().iter().all(|(_, m)| m.from != NodeId(2)),
        "it never got to promise anything"
    );
}

#[test]
fn a_crash_keeps_writes_but_drops_messages_that_waited_for_them() {
    let text = "set fsync 100ms\n@10ms timeout S1\n@160ms crash S2";
    let down = run(&format!("{text}\n@300ms end"));
    let s2 = &down.state.servers[1];
    assert_eq!((s2.term, s2.voted_for), (Term(1), Some(NodeId(1))));
    assert_eq!((s2.durable.hard_state.term, s2.pending.len()), (Term(0), 1));

    let back = run(&format!("{text}\n@200ms restart S2\n@300ms end"));
    let at_once = back.trace.iter().filter(|e| e.at == ms(200));
    let at_once: Vec<&Event> = at_once.map(|e| &e.event).collect();
    assert!(
        matches!(
            at_once[..],
            [
                Event::Restarted { .. },
                Event::Synced { .. },
                Event::TimerSet { .. }
            ]
        ),
        "{at_once:?}"
    );
    let s2 = &back.state.servers[1];
    assert_eq!(s2.durable.hard_state.voted_for, Some(NodeId(1)));
    let is_vote = |m: &Message| m.from == NodeId(2) && matches!(m.body, Body::RequestVoteReply { .. });
    assert!(
        !back.raft_messages().iter().any(|(_, m)| is_vote(m)),
        "the process that would have told of the vote is gone"
    );
}

#[test]
fn a_loss_of_power_after_a_crash_loses_unsynced_writes() {
    let run = run(
        "set fsync 100ms\n@10ms timeout S1\n@160ms crash S2\n@170ms power-off S2\n@180ms power-off S2\n@200ms power-on S2\n@200ms end",
    );
    let s2 = &run.state.servers[1];
    assert_eq!((s2.term, s2.up, s2.unpowered), (Term(0), true, false));
    let offs = run.events(|e| matches!(e, Event::PoweredOff { .. }).then_some(()));
    assert_eq!(offs.len(), 1, "who has no power cannot lose it");
}

#[test]
fn a_restart_keeps_term_vote_and_log_and_rebuilds_the_state_machine() {
    let run = run(
        "@10ms timeout S1\n@200ms C1 put x=1\n@500ms crash S2\n@500ms say \"down\"\n@600ms restart S2\n@1s end",
    );
    let s2 = &run.state.servers[1];
    assert_eq!((s2.term, s2.voted_for), (Term(1), Some(NodeId(1))));
    assert_eq!(s2.log, run.state.servers[0].log);
    assert_eq!(s2.machine.get("x"), Some("1"));
    let applied = run.events(|e| {
        matches!(
            e,
            Event::Applied {
                server: NodeId(2),
                ..
            }
        )
        .then_some(())
    });
    assert_eq!(applied.len(), 4, "no-op and put, before the crash and again");
}

#[test]
fn nothing_happens_in_a_server_that_is_down() {
    let run = run("@10ms timeout S1\n@300ms crash S1\n@1s restart S1\n@2s end");
    let down = run.trace.iter().filter(|e| e.at > ms(300) && e.at < ms(1_000));
    for event in down {
        let of_s1 = match &event.event {
            Event::TimerFired { server, .. }
            | Event::TimerSet { server, .. }
            | Event::Synced { server, .. }
            | Event::Written { server, .. }
            | Event::Noted { server, .. } => *server == NodeId(1),
            Event::Sent { packet, .. } => packet.from() == Endpoint::Server(NodeId(1)),
            _ => false,
        };
        assert!(!of_s1, "{event:?}");
    }
}

#[test]
fn a_disk_is_sometimes_very_slow() {
    let syncs = |fsync: &str| {
        let run = run(&format!(
            "servers 1\nset write 0ms\nset fsync {fsync}\n@0ms timeout S1\n@100ms load C1 put every 10ms\n@20s end"
        ));
        let written = run.events(|event| match event {
            Event::Written { write, .. } => Some(write.id),
            _ => None,
        });
        let synced = run.events(|event| match event {
            Event::Synced { through, .. } => Some(*through),
            _ => None,
        });
        let began = |through| written.iter().find(|(_, id)| *id == through).map(|(at, _)| *at);
        let times = synced
            .iter()
            .filter_map(|(at, through)| Some((*at - began(*through)?).0 / 1_000));
        times.collect::<Vec<u64>>()
    };
    let usual = syncs("2ms");
    assert!(usual.iter().all(|ms| *ms == 2), "{usual:?}");
    let times = syncs("2ms sometimes 200ms..300ms 1%");
    let slow = times.iter().filter(|ms| **ms >= 200).count();
    assert!(
        (1..50).contains(&slow) && times.contains(&2) && times.len() > 100,
        "{times:?}"
    );
}

#[test]
fn a_link_is_sometimes_very_slow() {
    let run = run("servers 3\nset latency S1->S2 5ms sometimes 1s 10%\n@0ms timeout S1\n@10s end");
    let voyages = run.link(Endpoint::Server(NodeId(1)), Endpoint::Server(NodeId(2)));
    let slow = voyages
        .iter()
        .filter(|one| one.arrives - one.sent.at == Duration::secs(1))
        .count();
    let share = slow * 100 / voyages.len();
    assert!((3..25).contains(&share), "{share} %");
    let others = run.link(Endpoint::Server(NodeId(1)), Endpoint::Server(NodeId(3)));
    assert!(
        others
            .iter()
            .all(|one| one.arrives - one.sent.at <= Duration::millis(15))
    );
}

#[test]
fn an_instant_disk_still_takes_a_microsecond() {
    for (write, takes) in [("0ms", 1), ("100us", 100)] {
        let run = run(&format!(
            "servers 1;set write {write};set fsync 0ms;@0ms timeout S1;@1ms end"
        ));
        let first = run.trace.iter().find(|e| matches!(e.event, Event::Synced { .. }));
        assert_eq!(first.unwrap().at.0, takes);
    }
}
