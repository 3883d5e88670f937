//! Tests what a server does while its disk writes and syncs.

use super::{Run, ms, run, run_with_violations};
use raft_core::{Body, NodeId, Role, Timer};
use raft_trace::{Endpoint, Event, Packet, Property, WorldTime};

/// S1 leads from 40 ms on. Its disk becomes slow at 300 ms.
const SLOW_LEADER: &str = "set election-timeout 300ms..600ms\n@10ms timeout S1\n@300ms set fsync S1 2s\n";

/// When a server sent AppendEntries, and with how many entries.
fn appends(run: &Run, from: u32) -> Vec<(WorldTime, usize)> {
    run.events(|event| match event {
        Event::Sent {
            packet: Packet::Raft { message },
            ..
        } if message.from == NodeId(from) => match &message.body {
            Body::AppendEntries { entries, .. } => Some(entries.len()),
            _ => None,
        },
        _ => None,
    })
}

/// When a server's disk finished its batches.
fn syncs(run: &Run, id: u32) -> Vec<WorldTime> {
    let synced =
        run.events(|event| matches!(event, Event::Synced { server, .. } if server.0 == id).then_some(()));
    synced.into_iter().map(|(at, ())| at).collect()
}

#[test]
fn a_leader_that_waits_for_its_disk_loses_the_leadership() {
    let slow = format!("{SLOW_LEADER}@500ms C1 put x=1 via S1\n@2s end");
    assert_eq!(run(&slow).leaders(), [1], "heartbeats do not wait for the disk");

    let blocked = run(&format!("set storage blocking\n{slow}"));
    let late = appends(&blocked, 1).into_iter().filter(|(at, _)| *at > ms(530));
    assert_eq!(late.count(), 0, "it says nothing while it waits");
    let s1 = &blocked.state.servers[0];
    assert!(s1.role == Role::Leader && !s1.paused, "and does not know better");
    assert!(blocked.leaders().len() == 2, "the others elected another leader");
    assert!(
        s1.heartbeat_timer.is_some_and(|timer| timer.deadline < ms(600)),
        "overdue"
    );
}

#[test]
fn a_server_that_waited_hears_its_messages_before_its_timers() {
    // The disk takes longer than any election timeout. When S2 continues, it finds heartbeats.
    let run = run(
        "set storage blocking\nset fsync S2 1s\n@10ms timeout S1\n@100ms load C1 put every 50ms\n@5s end",
    );
    assert!(syncs(&run, 2).len() > 3);
    let fired = run.events(|event| {
        matches!(
            event,
            Event::TimerFired {
                server: NodeId(2),
                timer: Timer::Election
            }
        )
        .then_some(())
    });
    assert_eq!(fired, []);
    assert_eq!(run.leaders(), [1]);
}

#[test]
fn everything_that_waited_is_written_in_one_batch() {
    let run = run(
        "clients 4\nset storage blocking\nset client-retry never\nset election-timeout 1s..2s\nset fsync S1 100ms\n\
        @10ms timeout S1\n@500ms C1 put x=1 via S1\n@520ms C2 put y=1 via S1\n@530ms C3 put z=1 via S1\n@540ms C4 put x=2 via S1\n@1s end",
    );
    let late = syncs(&run, 1).into_iter().filter(|at| *at > ms(500));
    assert_eq!(late.count(), 2, "the first by itself, then all others");
    assert!((1..=4).all(|id| run.outcomes(id).len() == 1));
}

#[test]
fn an_order_waits_for_the_disk_and_a_pause_outlasts_it() {
    let text = "voters 4\nset storage blocking\nset election-timeout 5s..9s\n\
        @10ms timeout S1\n@300ms set fsync S1 2s\n@500ms C1 put x=1 via S1\n";
    let added = |run: &Run| run.state.servers[0].configuration.voters.len();
    let lines = "@600ms add S5 via S1\n@2600ms end";
    assert_eq!(added(&run(&format!("{text}{lines}"))), 5, "carried out at 2.5 s");
    let lines = "@600ms add S5 via S1\n@700ms pause S1\n@2600ms end";
    assert_eq!(added(&run(&format!("{text}{lines}"))), 4);
    let lines = "@600ms add S5 via S1\n@700ms pause S1\n@2700ms resume S1\n@2710ms end";
    assert_eq!(added(&run(&format!("{text}{lines}"))), 5);
    let run = run(&format!("{text}@700ms pause S1\n@800ms resume S1\n@2s end"));
    let late = appends(&run, 1).into_iter().filter(|(at, _)| *at > ms(530));
    assert_eq!(late.count(), 0, "after the pause it still waits for its disk");
}

#[test]
fn another_way_to_use_the_disk_applies_at_once() {
    let run = run(&format!(
        "{SLOW_LEADER}@500ms C1 put x=1 via S1\n@600ms set storage blocking\n@900ms set storage parallel\n@1s end"
    ));
    let silent = appends(&run, 1)
        .into_iter()
        .filter(|(at, _)| (ms(600)..ms(900)).contains(at));
    assert_eq!(silent.count(), 0);
    let late = appends(&run, 1).into_iter().filter(|(at, _)| *at >= ms(900));
    assert!(late.count() > 0);
}

#[test]
fn a_leader_that_writes_first_sends_entries_from_its_disk_only() {
    let run = run(&format!(
        "set storage write-first\nset inflight 8\n{SLOW_LEADER}@500ms load C1 put every 20ms\n@5s end"
    ));
    assert_eq!(run.leaders(), [1], "heartbeats go on");
    assert!(run.state.servers[1].commit_index.0 > 2);
    let mut on_disk = 0;
    for event in &run.trace {
        match &event.event {
            Event::Synced {
                server: NodeId(1), ..
            } => {
                let fold = &mut raft_trace::ClusterState::default();
                run.trace[..=event.seq.0 as usize]
                    .iter()
                    .for_each(|e| fold.apply(e));
                on_disk = fold.servers[0].durable.log.last_index().0;
            }
            Event::Sent {
                packet: Packet::Raft { message },
                ..
            } if message.from == NodeId(1) => {
                if let Body::AppendEntries {
                    prev_log_index,
                    entries,
                    ..
                } = &message.body
                {
                    assert!(prev_log_index.0 + entries.len() as u64 <= on_disk, "{event:?}");
                }
            }
            _ => {}
        }
    }
    let refused = run.events(|event| {
        matches!(
            event,
            Event::Noted {
                note: raft_core::Note::AppendRefused { .. },
                ..
            }
        )
        .then_some(())
    });
    assert_eq!(refused, [], "nobody is asked for entries that were not sent");
    let to_s2 = run.link(Endpoint::Server(NodeId(1)), Endpoint::Server(NodeId(2)));
    assert!(
        to_s2.len() < 300,
        "entries that wait are not repeated: {}",
        to_s2.len()
    );
}

#[test]
fn a_server_that_syncs_later_answers_before_it_has_synced() {
    // With this disk, a write that must be synced first takes 100 ms on the leader and on a follower.
    let text = "set sync-every 1s\nset fsync 100ms\n@10ms timeout S1\n@200ms C1 put x=1 via S1\n";
    let (run, violated) = run_with_violations(&format!("{text}@2s end"));
    let [(answered, _)] = run.outcomes(1)[..] else {
        panic!("one answer")
    };
    assert!(answered < ms(270), "{answered:?}");
    assert_eq!(violated, [] as [Property; 0], "the servers have chosen this");
    let (_, violated) = run_with_violations(&format!("{text}@500ms power-off S1 S2 S3\n@2s end"));
    assert_eq!(violated, [Property::Durability, Property::QuorumDurability]);
    assert_eq!(syncs(&run, 1).len(), 1, "all at once");
    let due = ms(1_000)..ms(1_200);
    assert!(
        due.contains(&syncs(&run, 1)[0]),
        "a second after the first write, and 100 ms to sync"
    );
    assert!(
        run.state
            .servers
            .iter()
            .all(|s| s.claimed.is_none() && s.durable.log == s.log)
    );
}

#[test]
fn a_loss_of_power_erases_what_is_not_synced_and_a_crash_does_not() {
    let text = "servers 3\nset sync-every 1s\n@10ms timeout S1\n@200ms C1 put x=1 via S1\n";
    let everywhere = |command: &str, at: u64| {
        let (run, violated) = run_with_violations(&format!("{text}@{at}ms {command} S1 S2 S3\n@2s end"));
        let logs = run.state.servers.iter().map(|s| s.log.last_index().0);
        (logs.collect::<Vec<_>>(), violated.contains(&Property::Durability))
    };
    assert_eq!(everywhere("crash", 400), ([2; 3].into(), false));
    assert_eq!(everywhere("power-off", 400), ([0; 3].into(), true));
    assert_eq!(
        everywhere("power-off", 1_300),
        ([2; 3].into(), false),
        "by then all are synced"
    );
}

#[test]
fn a_paused_server_syncs_when_it_continues() {
    let text = "set sync-every 300ms\n@10ms timeout S1\n@200ms pause S2\n@900ms resume S2\n@1s end";
    let (run, _) = run_with_violations(text);
    assert_eq!(syncs(&run, 2).len(), 1);
    assert!(syncs(&run, 2)[0] > ms(900));
}
