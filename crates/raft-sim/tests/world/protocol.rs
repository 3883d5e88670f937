//! Tests extensions to Figure 2: reads without a log entry, snapshots, leadership transfers, and rules that are
//! switched off.

use super::{ms, run};
use raft_core::{Body, Index, Payload};
use raft_trace::{Event, KeyValue, OpId, Outcome, Packet, Text};

/// The outcome of a get that read x=1, written by the first operation.
fn read_1() -> Outcome {
    Outcome::Ok {
        value: Some(Text::from("1")),
        tag: Some(OpId(0)),
    }
}

fn sent(run: &super::Run, which: impl Fn(&Body) -> bool) -> usize {
    run.raft_messages().iter().filter(|(_, m)| which(&m.body)).count()
}

/// The leader S1 writes x=1 to all servers and is then isolated. The others elect S2 and write x=2.
const TWO_VALUES: &str = "clients 2\nset client-timeout 300ms\n@10ms timeout S1\n@200ms C1 put x=1\n@400ms partition S1 C1 | S2 S3 S4 S5 C2\n\
    @410ms timeout S2\n@600ms C2 put x=2 via S2\n";

#[test]
fn an_isolated_leader_answers_stale_and_leader_local_reads() {
    for mode in ["stale", "leader-local"] {
        let run = run(&format!("{TWO_VALUES}@800ms C1 get x {mode} via S1\n@2s end"));
        assert_eq!(run.outcomes(1).last().unwrap().1, &read_1(), "{mode}");
    }
}

#[test]
fn an_isolated_leader_cannot_answer_a_linearizable_read() {
    for mode in ["read-index", "lease"] {
        let run = run(&format!(
            "{TWO_VALUES}@900ms set stickiness on\n@1000ms C1 get x {mode} via S1\n@2s end"
        ));
        assert_eq!(run.outcomes(1).last().unwrap().1, &Outcome::Unknown, "{mode}");
    }
}

#[test]
fn a_follower_answers_a_read_at_its_leaders_read_index() {
    let run =
        run("set reads read-index\n@10ms timeout S1\n@200ms C1 put x=1\n@400ms C1 get x via S3\n@1s end");
    assert_eq!(run.outcomes(1).last().unwrap().1, &read_1());
    assert_eq!(sent(&run, |body| matches!(body, Body::ReadIndex { .. })), 1);
    let answers = run.events(|event| match event {
        Event::Sent {
            packet: Packet::Response { from, .. },
            ..
        } => Some(from.0),
        _ => None,
    });
    assert_eq!(answers.last().unwrap().1, 3);
}

#[test]
fn a_lease_needs_no_round_of_heartbeats() {
    let text = "set stickiness on\nset drift-bound 1%\n@600ms C1 put x=1\n@1s C1 get x lease\n@2s end";
    let run = run(text);
    let (at, outcome) = *run.outcomes(1).last().unwrap();
    assert_eq!(outcome, &read_1());
    assert!(at <= ms(1_030), "there and back and nothing else: {at:?}");
}

#[test]
fn a_snapshot_catches_up_a_server_that_lacks_compacted_entries() {
    let run = run(
        "@10ms timeout S1\n@100ms C1 put x=1\n@200ms crash S5\n@300ms C1 put y=2\n@500ms snapshot S1\n\
                   @600ms restart S5\n@1s C1 put x=3\n@2s end",
    );
    assert!(sent(&run, |body| matches!(body, Body::InstallSnapshot { .. })) > 0);
    assert_eq!((run.value(5, "x"), run.value(5, "y")), (Some("3"), Some("2")));
    assert_eq!(run.state.servers[4].log.base().0, Index(3));
    assert_eq!(run.state.servers[4].log.last_index(), Index(4));
}

#[test]
fn a_server_restarts_from_its_snapshot_and_what_follows() {
    let run = run(
        "set snapshot-every 3\n@10ms timeout S1\n@100ms load C1 put every 30ms\n\
                   @1s crash S2\n@1100ms restart S2\n@2s load C1 stop\n@3s end",
    );
    let restored = run.events(|event| match event {
        Event::Restored { server, through } if server.0 == 2 => Some(*through),
        _ => None,
    });
    assert!(restored[0].0 == ms(1_100) && restored[0].1 > Index(0));
    let machines: Vec<_> = run.state.servers.iter().map(|s| &s.machine).collect();
    assert!(machines.windows(2).all(|pair| pair[0] == pair[1]));
    assert!(run.state.servers.iter().all(|s| s.log.base().0 > Index(10)));
}

#[test]
fn leadership_is_handed_over_without_waiting_for_a_timeout() {
    let run = run("set election-timeout 10s\n@10ms timeout S1\n@500ms transfer S1->S3\n@1s end");
    assert_eq!(run.leaders(), [3]);
    assert_eq!(sent(&run, |body| matches!(body, Body::TimeoutNow)), 1);
}

#[test]
fn pre_vote_prevents_a_returning_server_from_deposing_the_leader() {
    let text = |on| {
        format!("set pre-vote {on}\n@10ms timeout S1\n@200ms partition S5 | S1 S2 S3 S4\n@2s heal\n@3s end")
    };
    let term = |on| run(&text(on)).state.servers[0].term.0;
    assert_eq!(term("on"), term("on").min(2), "one election, however it began");
    assert!(term("off") > 3);
}

#[test]
fn a_leader_without_a_quorum_steps_down_with_check_quorum() {
    let text =
        |on| format!("set check-quorum {on}\n@10ms timeout S1\n@500ms partition S1 | S2 S3 S4 S5\n@2s end");
    assert_eq!(run(&text("off")).leaders().len(), 2);
    assert_eq!(run(&text("on")).leaders().len(), 1);
}

#[test]
fn a_rule_is_switched_off_and_on_again_while_the_cluster_runs() {
    let run = run("off synced-ack\n@10ms timeout S1\n@1s on synced-ack\n@2s end");
    let settings = run.events(|event| match event {
        Event::SettingChanged { setting } => Some(setting.to_string()),
        _ => None,
    });
    assert_eq!(settings, [(ms(1_000), "on synced-ack".to_owned())]);
}

#[test]
fn a_spare_server_becomes_a_learner_and_then_a_voter() {
    let run = run(
        "servers 4\nvoters 3\n@10ms timeout S1\n@100ms C1 put x=1\n@300ms learner S4\n@600ms add S4\n@1s crash S2\n@1s C1 put y=2\n@2s end",
    );
    let configuration = &run.state.servers[0].configuration;
    assert_eq!(configuration.voters.len(), 4);
    assert!(configuration.learners.is_empty());
    assert_eq!((run.value(4, "x"), run.value(4, "y")), (Some("1"), Some("2")));
}

#[test]
fn a_removed_leader_is_replaced() {
    let run = run("@10ms timeout S1\n@300ms remove S1\n@2s C1 put x=1\n@4s end");
    assert_eq!(run.leaders().len(), 1);
    assert!(!run.leaders().contains(&1));
    assert_eq!(run.value(2, "x"), Some("1"));
}

#[test]
fn several_members_change_at_once_by_joint_consensus() {
    let run = run(
        "servers 6\nvoters 3\n@10ms timeout S1\n@100ms C1 put x=1\n@300ms voters S4 S5 S6\n@2s crash S1 S2 S3\n@3s C1 put x=2 via S4\n@5s end",
    );
    let voters: Vec<u32> = run.state.servers[3]
        .configuration
        .voters
        .iter()
        .map(|id| id.0)
        .collect();
    assert_eq!(voters, [4, 5, 6]);
    assert_eq!(run.value(6, "x"), Some("2"));
}

#[test]
fn a_follower_that_is_a_little_behind_needs_no_snapshot_if_the_log_keeps_entries() {
    // S3 misses about 20 entries.
    let sent = |keep: u32| {
        let run = run(&format!(
            "servers 3\nset snapshot-every 10\nset snapshot-keep {keep}\n@10ms timeout S1\n@100ms load C1 put every 20ms via S1\n\
            @500ms crash S3\n@900ms restart S3\n@2s load C1 stop\n@3s end"
        ));
        let s1 = &run.state.servers[0];
        let base = s1.log.base().0.0;
        assert!((u64::from(keep)..u64::from(keep) + 10).contains(&(s1.last_applied.0 - base)));
        // The snapshot is the state of the machine after its last entry, not the latest one.
        let stored = KeyValue::from_bytes(&s1.snapshot.as_ref().unwrap().data);
        let mut replayed = stored.clone();
        for index in base + 1..=s1.last_applied.0 {
            if let Some(Payload::Command(command)) = s1.log.get(Index(index)).map(|entry| &entry.payload) {
                replayed.apply(command);
            }
        }
        assert_eq!(replayed, s1.machine);
        assert_eq!(stored == s1.machine, base == s1.last_applied.0);
        assert_eq!(run.state.servers[2].machine, s1.machine);
        let messages = run.raft_messages();
        let snapshots = messages
            .iter()
            .filter(|(_, m)| matches!(m.body, Body::InstallSnapshot { .. }));
        snapshots.count()
    };
    assert!(sent(0) > 0);
    assert_eq!(sent(30), 0);
}

#[test]
fn an_order_to_take_a_snapshot_keeps_no_entries() {
    let run =
        run("set snapshot-keep 30\n@10ms timeout S1\n@100ms C1 put x=1 via S1\n@500ms snapshot S1\n@1s end");
    let s1 = &run.state.servers[0];
    assert_eq!((s1.log.base().0, s1.last_applied), (Index(2), Index(2)));
}

/// S3 misses many entries, and S1 has only a snapshot of them.
const BEHIND: &str = "set snapshot-every 10\nset election-timeout 1s..2s\n@10ms timeout S1\n\
    @100ms load C1 put every 20ms via S1\n@500ms crash S3\n@900ms load C1 stop\n";

#[test]
fn the_acknowledgement_of_a_snapshot_waits_until_it_is_restored() {
    let run = run(&format!(
        "servers 3\nset restore 500ms\n{BEHIND}@1s restart S3\n@3s end"
    ));
    let restored = run.events(|event| match event {
        Event::Restored { server, through } if server.0 == 3 => Some(through.0),
        _ => None,
    });
    let messages = run.raft_messages();
    let first = |is: fn(&Body) -> bool| messages.iter().find(|(_, message)| is(&message.body)).unwrap().0;
    let sent = first(|body| matches!(body, Body::InstallSnapshot { .. }));
    let acknowledged = first(|body| matches!(body, Body::InstallSnapshotReply { .. }));
    assert_eq!(
        restored.last().unwrap().0,
        restored[0].0,
        "once, although the leader repeats it"
    );
    assert!(restored[0].0 > ms(500 + sent.0 / 1_000) && acknowledged > restored[0].0);
    assert_eq!(run.state.servers[2].machine, run.state.servers[0].machine);
}

#[test]
fn restoring_stands_still_during_a_pause_and_is_lost_in_a_crash() {
    let restored_at = |lines: &str| {
        let text = format!("servers 3\nset restore 500ms\n{BEHIND}@1s restart S3\n{lines}\n@9s end");
        let run = run(&text);
        assert_eq!(run.state.servers[2].machine, run.state.servers[0].machine);
        let restored = run
            .events(|event| matches!(event, Event::Restored { server, .. } if server.0 == 3).then_some(()));
        restored[0].0.0 / 1_000
    };
    let undisturbed = restored_at("");
    assert!((1_500..1_600).contains(&undisturbed), "{undisturbed}");
    assert_eq!(
        restored_at("@1200ms pause S3\n@1500ms resume S3"),
        undisturbed + 300
    );
    let again = restored_at("@1400ms crash S3\n@1500ms restart S3");
    assert!(again > 2_000, "from the beginning: {again}");
    let blocked = restored_at("@1s set storage blocking\n@1100ms set fsync S3 10ms");
    assert!(blocked.abs_diff(undisturbed) < 20, "{blocked}");
}

#[test]
fn a_learner_is_promoted_under_load_if_a_share_of_the_log_is_enough() {
    // With a slow link to S2, some committed entries are always on their way.
    let voters = |settings: &str, later: &str| {
        let run = run(&format!(
            "servers 2\nvoters 1\nset repair conflict-hint\n{settings}\nset latency S1->S2 50ms\n@300ms load C1 put every 20ms\n@3s learner S2\n{later}\n\
            @5s add S2\n@6s end"
        ));
        run.state.servers[0].configuration.voters.len()
    };
    assert_eq!(voters("set promote-at 100%", ""), 1);
    assert_eq!(voters("set promote-at 90%", ""), 2);
    let restart = "@3500ms crash S1\n@3510ms restart S1";
    assert_eq!(voters("set promote-at 90%", restart), 2, "also after a restart");
    assert_eq!(voters("", "@4s set promote-at 90%"), 2);
}

#[test]
fn a_server_alone_depends_on_the_second_voter_that_it_promotes() {
    let acknowledged = |second: &str| {
        let run = run(&format!(
            "servers 2\nvoters 1\nset repair conflict-hint\nset promote-at 90%\nset client-timeout 1s\n@300ms load C1 put every 20ms\n\
            @3s learner S2\n{second}\n@5s crash S2\n@7s end"
        ));
        let outcomes = run.outcomes(1);
        let late = outcomes.iter().filter(|(at, _)| *at > ms(5_100));
        late.filter(|(_, outcome)| matches!(outcome, Outcome::Ok { .. }))
            .count()
    };
    assert!(acknowledged("") > 50, "nobody needs a learner");
    assert_eq!(acknowledged("@4s add S2"), 0);
}

/// As `questions/ask-for-all.md` says.
#[test]
fn a_follower_refuses_the_second_heartbeat_after_a_lost_entry() {
    let run = run(
        "servers 2\nset latency 10ms\n@0ms timeout S1\n@300ms put x=1 via S1\n@305ms drop AppendEntries S1->S2\n@500ms end",
    );
    let mut accepted = Vec::new();
    for (at, message) in run.raft_messages() {
        if let Body::AppendEntriesReply { success, .. } = message.body
            && at > ms(325)
        {
            accepted.push(success);
        }
    }
    assert_eq!(accepted[..3], [true, false, true]);
    assert_eq!(run.value(1, "x"), Some("1"));
}
